package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.environments.CallTaps;
import dev.ordeal.environments.EnvironmentException;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Talks to {@code calls.pl} in the network of one container. */
final class CallTap {
  private static final HexFormat HEX = HexFormat.of();

  /** Decides about a call from an address. */
  interface Decider {
    CallTaps.Decision decide(CallTaps.Handle call, String address, Place place, byte[] beginning);
  }

  /** What waits for a decision, by its word in {@code calls.pl}. */
  enum Place {
    FIRST,
    LATER,
    WAITED,
    PUSHED
  }

  private final String service;
  private final Decider decider;
  private final HelperProgram program;
  private final Map<String, CallTaps.Observer> observers = new ConcurrentHashMap<>();

  CallTap(String service, Decider decider) {
    this.service = service;
    this.decider = decider;
    program = new HelperProgram("the helper in the network of " + service);
  }

  /** Starts the program in a helper container, and waits until it sees all calls. */
  void start(DockerClient client, String helper) throws EnvironmentException {
    program.start(client, helper, this::hear, "ordeal-calls");
  }

  HelperProgram program() {
    return program;
  }

  /** Lets the calls from these addresses pass unheard. The program acknowledges that. */
  void ignore(Collection<String> addresses) {
    program.tell("ignore " + String.join(" ", addresses));
  }

  void forgetObservers() {
    observers.values().removeIf(each -> !each.awaitsClose());
  }

  private void hear(String[] words) {
    switch (words[0]) {
      case "call" -> {
        Place place = Place.valueOf(words[4].toUpperCase(Locale.ROOT));
        Call call =
            new Call(service, Integer.parseInt(words[3]), place == Place.FIRST, words[1], this);
        CallTaps.Decision decision = decider.decide(call, words[2], place, HEX.parseHex(words[5]));
        if (!decision.equals(CallTaps.Decision.PASS)) {
          observers.put(call.id(), decision.observer());
        }
        program.tell(decision.action().word());
      }
      case "sent" -> observer(words[1]).ifPresent(each -> each.sent(HEX.parseHex(words[2])));
      case "answer" -> observer(words[1]).ifPresent(each -> each.answered(HEX.parseHex(words[2])));
      default -> observer(words[1]).ifPresent(each -> each.closed(words[2].equals("caller")));
    }
  }

  private Optional<CallTaps.Observer> observer(String id) {
    return Optional.ofNullable(observers.get(id));
  }

  private record Call(String service, int port, boolean isFirst, String id, CallTap tap)
      implements CallTaps.Handle {
    @Override
    public void detachClient() {
      tap.program.tell("detach " + id);
    }

    @Override
    public void end() {
      tap.program.tell("end " + id);
      tap.observers.remove(id);
    }
  }
}

package dev.ordeal.runner.walk;

import dev.ordeal.harness.target.PodFault;
import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.runner.walk.WalkStep.Part;
import dev.ordeal.runner.walk.WalkStep.Way;
import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.workload.settings.Nearest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the lines of a scenario: {@code [TRIGGER:] ACTION [for TIME]}. Its methods throw {@link
 * IllegalArgumentException} with one line that says what would be right.
 *
 * @param cluster the nodes; empty for a test, which starts them later
 */
public record StepReader(Optional<List<String>> cluster, Faults faults) {
  private static final String EVENT =
      "(before|after) +(\\S+) +(\\w+)(?: +\"(.*?)\")?(?: +#([1-9]\\d{0,8}))?";
  private static final Pattern AT_EVENT = Pattern.compile(EVENT);
  private static final Pattern TRIGGERED =
      Pattern.compile("(?<trigger>at +[^\\s:]+|" + EVENT + ") *: *(?<action>[a-zA-Z].*)");
  private static final Pattern LASTING = Pattern.compile("(.*\\S) +for +([^\\s\"]+)");

  /** A line without its {@code for TIME}, and that time. */
  public record Lasting(String action, OptionalLong nanos) {
    public static Lasting of(String text) {
      Matcher form = LASTING.matcher(text);
      return form.matches()
          ? new Lasting(form.group(1), OptionalLong.of(TimeText.nanos(form.group(2))))
          : new Lasting(text, OptionalLong.empty());
    }
  }

  /** Reads a line. */
  public WalkStep read(String line) {
    Matcher triggered = TRIGGERED.matcher(line.strip());
    Optional<Trigger> trigger =
        triggered.matches() ? Optional.of(trigger(triggered.group("trigger"))) : Optional.empty();
    Lasting rest = Lasting.of(trigger.isPresent() ? triggered.group("action") : line.strip());
    WalkStep action = action(rest, line);
    if (trigger.isEmpty() && rest.nanos.isEmpty()) {
      return action;
    }
    if (action instanceof WalkStep.OfOperator
        || (!(action instanceof WalkStep.Reset) && action.fault().isEmpty())) {
      throw notAFault(line);
    }
    return trigger.isPresent()
            && trigger.get() instanceof Trigger.AtEvent at
            && action instanceof WalkStep.Out out
            && rest.nanos.isEmpty()
        ? new WalkStep.AtEvent(at.node(), at.kind(), at.count(), out)
        : new WalkStep.Scheduled(
            trigger, action, action instanceof WalkStep.Reset ? OptionalLong.empty() : rest.nanos);
  }

  private static IllegalArgumentException notAFault(String line) {
    return new IllegalArgumentException(
        "expected a line such as 'after n2 fsync \"log.*\" #3: power n2', 'at 1.5s: kill n1 for 2s' or 'at 1s: reset n1', found '"
            + line
            + "'");
  }

  /** Reads what {@link Trigger#words} returns. */
  public Trigger trigger(String words) {
    Matcher form = AT_EVENT.matcher(words);
    if (!form.matches()) {
      return new Trigger.AtTime(TimeText.nanos(words.replaceFirst("^at +", "")));
    }
    EventKind kind =
        new EventKind(
            form.group(1).equals("after"),
            find("event", form.group(3), ProgramEvent.Kind.values(), EventKind::word),
            form.group(4) == null ? "*" : form.group(4));
    String node = nodes(form.group(1), List.of(form.group(2))).get(0);
    return new Trigger.AtEvent(
        node, kind, form.group(5) == null ? 1 : Integer.parseInt(form.group(5)));
  }

  /**
   * Returns whether a fault is written as the nemesis records it, and not in a walk's own words.
   */
  public boolean isInjection(String action) {
    String[] words = action.split(" +", 2);
    return faults.known().stream()
            .anyMatch(each -> each.family().equals(words[0]) && !(each instanceof ActionFault))
        && (!words[0].equals(Part.LINKS.word) || action.contains("{"))
        && (!WalkStep.Reset.isStepOf(faults.family(words[0])) || LASTING.matcher(action).matches());
  }

  /** Reads a fault as the nemesis records it. */
  public FaultInjection injection(String action) {
    FaultInjection injection = InjectionText.read(action, faults);
    InjectionText.nodes(injection).forEach(this::checkNode);
    return injection;
  }

  private WalkStep action(Lasting text, String line) {
    List<String> words = new ArrayList<>(Arrays.asList(text.action.split(" +", -1)));
    String first = words.remove(0);
    Optional<Way> way = Stream.of(Way.values()).filter(each -> each.word.equals(first)).findFirst();
    if (way.isPresent() && !(way.get() == Way.PAUSE && text.action.contains("\"kind\""))) {
      return new WalkStep.Out(way.get(), nodes(first, words));
    }
    if (isInjection(text.action)) {
      return new WalkStep.Inject(faults.family(first), injection(text.action));
    }
    if (first.equals("delete") || (first.equals("write") && text.action.contains(":"))) {
      WalkStep change = ChangeText.read(text.action);
      return change.with(nodes(first, change.nodes()));
    }
    if (CallLines.WORDS.contains(first)) {
      return CallLines.read(text.action);
    }
    return switch (first) {
      case "write" -> new WalkStep.Write(nodes(first, words));
      case "read" -> new WalkStep.Read(nodes(first, words));
      case "send" -> {
        String what = words.isEmpty() ? "" : words.remove(0);
        if (what.equals("remove")) {
          yield new WalkStep.Operate(WalkStep.Procedure.SEND_REMOVE, nodes(what, words));
        }
        if (!what.equals("write") && !what.equals("read")) {
          throw new IllegalArgumentException(
              "expected 'send write n1', 'send read n1' or 'send remove n1', found '" + line + "'");
        }
        yield new WalkStep.Send(what.equals("write"), nodes(what, words));
      }
      case "upgrade", "rollback", "restart", "remove", "add", "replace" ->
          new WalkStep.Operate(
              find("step", first, WalkStep.Procedure.values(), WalkStep.Procedure::word),
              nodes(first, words));
      case "maintain" -> {
        if (words.size() < 2 || ActionFault.KINDS.contains(words.get(0))) {
          throw new IllegalArgumentException(
              "expected a task and a node, such as 'maintain snapshot n1', found '" + line + "'");
        }
        yield new WalkStep.Maintain(words.remove(0), nodes(first, words));
      }
      case CommandLines.AWAIT, CommandLines.WATCH, CommandLines.FAIL ->
          CommandLines.readCheck(text.action);

      case WalkStep.InterruptStart.WORD -> CommandLines.readInterruption(text.action);
      case WalkStep.Act.WORD -> new WalkStep.Act(only(words, "action switchover", line));
      case WalkStep.RefuseHost.WORD ->
          new WalkStep.RefuseHost(only(words, "refuse mail.example.org:25", line));
      case WalkStep.JumpClocks.WORD ->
          new WalkStep.JumpClocks(TimeText.nanos(only(words, "jump-clocks 86400s", line)));
      case CommandLines.RUN, CommandLines.START -> CommandLines.read(text.action);
      case "load" -> {
        String count = words.isEmpty() ? "" : words.remove(words.size() - 1);
        if (!count.matches(WalkText.WRITES)) {
          throw new IllegalArgumentException(
              "expected nodes and a number of writes below a million, as in 'load n1 n2 100', found '"
                  + line
                  + "'");
        }
        yield new WalkStep.Load(nodes(first, words), Integer.parseInt(count));
      }
      case WalkStep.FailDns.WORD -> new WalkStep.FailDns(nodes(first, words));
      case WalkStep.Move.WORD -> new WalkStep.Move(nodes(first, words));
      case WalkStep.Recreate.WORD -> new WalkStep.Recreate(nodes(first, words));
      case "kill-container", "evict", "roll-out", "scale-down" ->
          new WalkStep.OfPods(PodFault.named(first).orElseThrow(), nodes(first, words));
      case "back" -> new WalkStep.Back(nodes(first, words));
      case "reset" -> new WalkStep.Reset(nodes(first, words));
      case "wait" -> new WalkStep.Wait(TimeText.nanos(String.join(" ", words)));
      case "await-election" -> new WalkStep.AwaitElection(nodes(first, words));
      case WalkStep.AwaitRead.WORD -> new WalkStep.AwaitRead(nodes(first, words));
      case "pause-clients" -> new WalkStep.PauseClients(TimeText.nanos(String.join(" ", words)));
      case "fast" -> {
        if (!words.isEmpty()) {
          throw new IllegalArgumentException("expected 'fast' alone, found '" + line + "'");
        }
        yield new WalkStep.Fast();
      }
      case "slow-disk", "delay" -> {
        Part part = find("step", first, Part.values(), each -> each.word);
        // A fault with a length may leave out how slow it is.
        boolean isUsual = text.nanos.isPresent() && !text.action.matches(".* [\\d.]\\S*");
        long nanos =
            isUsual
                ? part.usualNanos
                : TimeText.nanos(words.isEmpty() ? "" : words.remove(words.size() - 1));
        yield new WalkStep.Slow(part, nodes(first, words), nanos);
      }
      default -> throw first.matches("at|before|after|.*:") ? notAFault(line) : unknownFault(first);
    };
  }

  private static String only(List<String> words, String example, String line) {
    if (words.size() != 1 || !words.get(0).matches("[\\w.:\\[\\]-]+")) {
      throw new IllegalArgumentException(
          "expected a line such as '%s', found '%s'".formatted(example, line));
    }
    return words.get(0);
  }

  private IllegalArgumentException unknownFault(String word) {
    List<String> known =
        Stream.of(
                Stream.of(Way.values()).map(each -> each.word),
                Stream.of(Part.DISK.word, "reset"),
                faults.known().stream()
                    .filter(each -> !(each instanceof ActionFault))
                    .map(Fault::family))
            .flatMap(each -> each)
            .distinct()
            .toList();
    return new IllegalArgumentException(Nearest.unknown("fault", word, known));
  }

  private static <T> T find(String what, String word, T[] all, Function<T, String> words) {
    List<String> known = Arrays.stream(all).map(words).toList();
    if (!known.contains(word)) {
      throw new IllegalArgumentException(Nearest.unknown(what, word, known));
    }
    return all[known.indexOf(word)];
  }

  private List<String> nodes(String step, List<String> named) {
    if (named.isEmpty()) {
      throw new IllegalArgumentException(
          "expected nodes after '"
              + step
              + "'"
              + cluster.map(nodes -> ", such as " + nodes.get(0)).orElse(""));
    }
    named.forEach(this::checkNode);
    return named.stream().distinct().toList();
  }

  private void checkNode(String node) {
    if (cluster.isPresent() && !cluster.get().contains(node)) {
      throw new IllegalArgumentException(
          "unknown node '%s' (available: %s)".formatted(node, String.join(" ", cluster.get())));
    }
  }
}

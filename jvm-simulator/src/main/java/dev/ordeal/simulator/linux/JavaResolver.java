package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import dev.ordeal.simulator.net.HostNetwork;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Resolves names for a hosted Java program as its own JVM would: from the JDK's cache, the
 * container's hosts file, and then the name server. Call it in a thread of the program.
 */
public final class JavaResolver {
  private static final int CACHE_SECONDS = 30;
  private static final int NEGATIVE_CACHE_SECONDS = 10;

  /** The C library asks twice, and waits five seconds each time. */
  private static final long TIME_OUT_MILLIS = 10_000;

  private record Answer(List<InetAddress> addresses, String error, long untilNanos) {}

  private final HostKernel kernel;
  private final Map<String, Answer> cache = new HashMap<>();

  JavaResolver(HostKernel kernel) {
    this.kernel = kernel;
  }

  public String hostName() {
    return kernel.hostName();
  }

  public List<InetAddress> addresses(String name) throws UnknownHostException {
    Answer answer = cache.get(name);
    if (answer == null || answer.untilNanos() <= kernel.clocks().monotonic()) {
      answer = lookUp(name);
      cache.put(name, answer);
    }
    if (answer.addresses().isEmpty()) {
      throw new UnknownHostException(name + ": " + answer.error());
    }
    return answer.addresses();
  }

  private Answer lookUp(String name) throws UnknownHostException {
    List<InetAddress> found = new ArrayList<>();
    for (List<String> row : hosts()) {
      if (row.stream().skip(1).anyMatch(name::equalsIgnoreCase)) {
        found.add(InetAddress.getByName(row.get(0)));
      }
    }
    if (found.isEmpty() && timesOut()) {
      return failure("Temporary failure in name resolution");
    }
    List<InetAddress> named = new ArrayList<>();
    for (InetAddress each :
        found.isEmpty()
            ? kernel.network().names().addressesOf(name.replaceFirst("\\.$", ""))
            : found) {
      named.add(InetAddress.getByAddress(name, each.getAddress()));
    }
    return named.isEmpty()
        ? failure("Name or service not known")
        : new Answer(named, "", expiry("ttl", CACHE_SECONDS));
  }

  private Answer failure(String error) {
    return new Answer(List.of(), error, expiry("negative.ttl", NEGATIVE_CACHE_SECONDS));
  }

  private long expiry(String setting, int usualSeconds) {
    long seconds =
        Stream.of(
                Security.getProperty("networkaddress.cache." + setting),
                System.getProperty("sun.net.inetaddr." + setting))
            .filter(text -> text != null && text.matches("-?\\d{1,9}"))
            .findFirst()
            .map(Integer::valueOf)
            .orElse(usualSeconds);
    return seconds < 0
        ? Long.MAX_VALUE
        : kernel.clocks().monotonic() + TimeUnit.SECONDS.toNanos(seconds);
  }

  public Optional<String> nameOf(InetAddress address) {
    return hosts().stream()
        .filter(row -> row.get(0).equals(address.getHostAddress()))
        .map(row -> row.get(1))
        .findFirst()
        .or(() -> timesOut() ? Optional.empty() : kernel.network().names().nameOf(address));
  }

  private boolean timesOut() {
    boolean isDropped = kernel.network().names().dropQuery();
    if (isDropped) {
      JavaProcess.ofCaller()
          .orElseThrow()
          .call(Sys.POLL)
          .number(0)
          .number(0)
          .number(TIME_OUT_MILLIS)
          .run();
    }
    return isDropped;
  }

  /** Returns the rows with an IPv4 address and at least one name. */
  private static List<List<String>> hosts() {
    try (InputStream in = new FileInputStream(HostNetwork.HOSTS)) {
      return Struct.decode(in.readAllBytes())
          .lines()
          .map(line -> List.of(line.split("#", 2)[0].strip().split("\\s+")))
          .filter(row -> row.size() > 1 && row.get(0).matches("\\d+(\\.\\d+){3}"))
          .toList();
    } catch (IOException unreadable) {
      return List.of();
    }
  }
}

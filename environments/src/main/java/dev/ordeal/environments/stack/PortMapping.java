package dev.ordeal.environments.stack;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * An entry of {@code ports} or {@code expose}.
 *
 * @param published the port or range on the host; empty if the engine chooses it
 * @param target the port or range in the container
 */
public record PortMapping(Optional<String> published, String target, String protocol) {
  private static final Pattern SHORT =
      Pattern.compile("(?:(?:.*:)?([\\d-]*):)?([\\d-]+)(?:/(\\w+))?");
  private static final Pattern RANGE = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?");

  public static PortMapping of(JsonNode entry) {
    Matcher text = SHORT.matcher(entry.asString(""));
    return text.matches()
        ? of(Optional.ofNullable(text.group(1)), text.group(2), Optional.ofNullable(text.group(3)))
        : of(
            ComposeValues.text(entry.path("published")),
            entry.path("target").asString(""),
            ComposeValues.text(entry.path("protocol")));
  }

  private static PortMapping of(
      Optional<String> published, String target, Optional<String> protocol) {
    return new PortMapping(
        published.filter(port -> !port.isEmpty()), target, protocol.orElse("tcp"));
  }

  public boolean isTcp() {
    return protocol.equals("tcp");
  }

  public List<Integer> targets() {
    return numbers(target);
  }

  public List<Integer> publishedPorts() {
    return published.map(PortMapping::numbers).orElse(List.of());
  }

  /** Returns its entries for {@code expose}, one for each port of a range. */
  public List<String> exposed() {
    return targets().stream().map(port -> port + (isTcp() ? "" : "/" + protocol)).toList();
  }

  private static List<Integer> numbers(String ports) {
    Matcher range = RANGE.matcher(ports);
    return range.matches()
        ? IntStream.rangeClosed(
                Integer.parseInt(range.group(1)),
                Integer.parseInt(Objects.requireNonNullElse(range.group(2), range.group(1))))
            .boxed()
            .toList()
        : List.of();
  }
}

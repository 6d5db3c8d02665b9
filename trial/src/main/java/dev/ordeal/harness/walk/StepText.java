package dev.ordeal.harness.walk;

import dev.ordeal.harness.walk.WalkStep.Part;
import dev.ordeal.harness.walk.WalkStep.Way;
import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.workload.settings.Nearest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A step of a walk as a line of a scenario. */
public final class StepText {
  /** The words that such a line begins with. */
  public static final List<String> WORDS =
      List.of(
          "write",
          "read",
          "send",
          "kill",
          "power",
          "cut",
          "pause",
          "fill-disk",
          "fail-fsync",
          "pause-clients",
          "back",
          "slow-disk",
          "delay",
          "fast",
          "wait",
          "await-election",
          "before",
          "after");

  private static final Pattern AT_EVENT =
      Pattern.compile(
          "(before|after) +(\\S+) +(\\w+)(?: +\"(.*)\")?(?: +#([1-9]\\d{0,8}))? *: *(\\w.*)");

  private StepText() {}

  /** Returns the line of a step. */
  public static String of(WalkStep step) {
    String nodes = String.join(" ", step.nodes());
    if (step instanceof WalkStep.Out out) {
      return out.way().word + " " + nodes;
    }
    if (step instanceof WalkStep.Slow slow) {
      return slow.part().word + " " + nodes + " " + TimeText.of(slow.nanos());
    }
    if (step instanceof WalkStep.Wait wait) {
      return "wait " + TimeText.of(wait.nanos());
    }
    if (step instanceof WalkStep.AwaitElection) {
      return "await-election " + nodes;
    }
    if (step instanceof WalkStep.PauseClients pause) {
      return "pause-clients " + TimeText.of(pause.nanos());
    }
    if (step instanceof WalkStep.AtEvent trap) {
      return event(trap.node(), trap.kind(), trap.count()) + ": " + of(trap.then());
    }
    if (step instanceof WalkStep.Send send) {
      return (send.writes() ? "send write " : "send read ") + nodes;
    }
    if (step instanceof WalkStep.Fast) {
      return "fast";
    }
    if (step instanceof WalkStep.Back) {
      return "back " + nodes;
    }
    return (step instanceof WalkStep.Write ? "write " : "read ") + nodes;
  }

  /**
   * Returns the text for a node's event of the given kind, where {@code count} says which
   * occurrence.
   */
  public static String event(String node, EventKind kind, int count) {
    String when = kind.after() ? "after" : "before";
    return "%s %s %s \"%s\" #%s"
        .formatted(when, node, EventKind.word(kind.action()), kind.pattern(), count);
  }

  /**
   * Reads a line.
   *
   * @param nodes the nodes of the cluster
   * @throws IllegalArgumentException with one line that says what would be right
   */
  public static WalkStep read(String line, List<String> nodes) {
    List<String> words = new ArrayList<>(Arrays.asList(line.strip().split(" +", -1)));
    String first = words.remove(0);
    return switch (first) {
      case "before", "after" -> atEvent(line, nodes);
      case "write" -> new WalkStep.Write(nodes(first, words, nodes));
      case "read" -> new WalkStep.Read(nodes(first, words, nodes));
      case "send" -> {
        String what = words.isEmpty() ? "" : words.remove(0);
        if (!what.equals("write") && !what.equals("read")) {
          throw new IllegalArgumentException(
              "expected 'send write n1' or 'send read n1', found '" + line + "'");
        }
        yield new WalkStep.Send(what.equals("write"), nodes(what, words, nodes));
      }
      case "back" -> new WalkStep.Back(nodes(first, words, nodes));
      case "wait" -> new WalkStep.Wait(TimeText.nanos(String.join(" ", words)));
      case "await-election" -> new WalkStep.AwaitElection(nodes(first, words, nodes));
      case "pause-clients" -> new WalkStep.PauseClients(TimeText.nanos(String.join(" ", words)));
      case "fast" -> {
        if (!words.isEmpty()) {
          throw new IllegalArgumentException("expected 'fast' alone, found '" + line + "'");
        }
        yield new WalkStep.Fast();
      }
      case "slow-disk", "delay" -> {
        long nanos = TimeText.nanos(words.isEmpty() ? "" : words.remove(words.size() - 1));
        Part part = find("step", first, Part.values(), each -> each.word);
        yield new WalkStep.Slow(part, nodes(first, words, nodes), nanos);
      }
      default ->
          new WalkStep.Out(
              find("fault", first, Way.values(), each -> each.word), nodes(first, words, nodes));
    };
  }

  private static WalkStep atEvent(String line, List<String> nodes) {
    Matcher form = AT_EVENT.matcher(line.strip());
    if (!form.matches() || !(read(form.group(6), nodes) instanceof WalkStep.Out then)) {
      throw new IllegalArgumentException(
          "expected a line such as 'after n2 fsync \"log.*\" #3: power n2', found '" + line + "'");
    }
    EventKind kind =
        new EventKind(
            form.group(1).equals("after"),
            find("event", form.group(3), ProgramEvent.Kind.values(), EventKind::word),
            form.group(4) == null ? "*" : form.group(4));
    String node = nodes(form.group(1), List.of(form.group(2)), nodes).get(0);
    int count = form.group(5) == null ? 1 : Integer.parseInt(form.group(5));
    return new WalkStep.AtEvent(node, kind, count, then);
  }

  private static <T> T find(String what, String word, T[] all, Function<T, String> words) {
    List<String> known = Arrays.stream(all).map(words).toList();
    if (!known.contains(word)) {
      throw new IllegalArgumentException(Nearest.unknown(what, word, known));
    }
    return all[known.indexOf(word)];
  }

  private static List<String> nodes(String step, List<String> named, List<String> nodes) {
    if (named.isEmpty()) {
      throw new IllegalArgumentException(
          "expected nodes after '%s', such as %s".formatted(step, nodes.get(0)));
    }
    for (String node : named) {
      if (!nodes.contains(node)) {
        throw new IllegalArgumentException(
            "unknown node '%s' (available: %s)".formatted(node, String.join(" ", nodes)));
      }
    }
    return named.stream().distinct().toList();
  }
}

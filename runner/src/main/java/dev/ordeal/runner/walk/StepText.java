package dev.ordeal.runner.walk;

import dev.ordeal.harness.target.PodFault;
import dev.ordeal.nemesis.Faults;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** A step of a walk as a line of a scenario. */
public final class StepText {
  /** The words that such a line begins with. */
  public static final List<String> WORDS =
      Stream.of(
              List.of(
                  "write",
                  "delete",
                  "read",
                  "send",
                  "load",
                  CommandLines.RUN,
                  CommandLines.START,
                  CommandLines.AWAIT,
                  CommandLines.WATCH,
                  CommandLines.FAIL,
                  WalkStep.InterruptStart.WORD,
                  WalkStep.Act.WORD,
                  WalkStep.RefuseHost.WORD,
                  WalkStep.JumpClocks.WORD),
              CallLines.WORDS,
              List.of(
                  "kill",
                  "power",
                  "vanish",
                  "cut",
                  "pause",
                  "fill-disk",
                  "fail-fsync",
                  "reset",
                  "pause-clients",
                  "back",
                  "slow-disk",
                  "delay",
                  "fast",
                  "wait",
                  "await-election",
                  WalkStep.AwaitRead.WORD,
                  "upgrade",
                  "rollback",
                  "restart",
                  WalkStep.Move.WORD,
                  WalkStep.Recreate.WORD,
                  WalkStep.FailDns.WORD,
                  PodFault.KILL_CONTAINER.word(),
                  PodFault.EVICT.word(),
                  PodFault.ROLL_OUT.word(),
                  PodFault.SCALE_DOWN.word(),
                  "remove",
                  "add",
                  "replace",
                  "maintain",
                  "before",
                  "after"))
          .flatMap(List::stream)
          .toList();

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
    if (step instanceof WalkStep.AwaitRead) {
      return WalkStep.AwaitRead.WORD + " " + nodes;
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
    if (step instanceof WalkStep.Scheduled line) {
      return line.trigger().map(trigger -> trigger.words() + ": ").orElse("")
          + of(line.action())
          + length(line.nanos());
    }
    if (step instanceof WalkStep.Inject inject) {
      return InjectionText.of(inject.injection());
    }
    if (step instanceof WalkStep.Operate operate) {
      return operate.procedure().word() + " " + nodes;
    }
    if (step instanceof WalkStep.Maintain task) {
      return "maintain " + task.kind() + " " + nodes;
    }
    if (step instanceof WalkStep.Load load) {
      return "load " + nodes + " " + load.count();
    }
    if (step instanceof WalkStep.Reset) {
      return "reset " + nodes;
    }
    if (step instanceof WalkStep.Send send) {
      return (send.writes() ? "send write " : "send read ") + nodes;
    }
    if (step instanceof WalkStep.Change change) {
      return ChangeText.of(change);
    }
    if (step instanceof WalkStep.Run run) {
      return CommandLines.of(run);
    }
    if (step instanceof WalkStep.OfCalls ofCalls) {
      return CallLines.of(ofCalls);
    }
    if (step instanceof WalkStep.OfSuite run) {
      return CommandLines.of(run);
    }
    if (step instanceof WalkStep.Move) {
      return WalkStep.Move.WORD + " " + nodes;
    }
    if (step instanceof WalkStep.Recreate) {
      return WalkStep.Recreate.WORD + " " + nodes;
    }
    if (step instanceof WalkStep.FailDns) {
      return WalkStep.FailDns.WORD + " " + nodes;
    }
    if (step instanceof WalkStep.OfPods pods) {
      return pods.kind().word() + " " + nodes;
    }
    if (step instanceof WalkStep.Fast) {
      return "fast";
    }
    if (step instanceof WalkStep.Back) {
      return "back " + nodes;
    }
    return (step instanceof WalkStep.Write ? "write " : "read ") + nodes;
  }

  /** Returns the end of the line of a fault that lasts this long. */
  public static String length(OptionalLong nanos) {
    return nanos.isPresent() ? " for " + TimeText.of(nanos.getAsLong()) : "";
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
    return new StepReader(Optional.of(nodes), Faults.BUILT_IN).read(line);
  }
}

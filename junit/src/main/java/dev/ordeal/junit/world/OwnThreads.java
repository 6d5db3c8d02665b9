package dev.ordeal.junit.world;

import dev.ordeal.environments.simulated.jvm.TestBed;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads from thread dumps where the application's own code stands. */
record OwnThreads(TestMethod test, TestBed bed) {
  private static final int THREADS_MAX = 5;
  private static final Pattern FRAME =
      Pattern.compile("(?m)^ +at (?:[^(\\n]*/)?([^/\\n]+\\(.*\\))$");
  private static final Pattern AWAITED = Pattern.compile("(?m)^ +waits for (.*) in ");

  /** A proxy has the package of the application, no line, and a name that differs between runs. */
  private static final Pattern GENERATED =
      Pattern.compile("\\$.*\\((<generated>|Unknown Source)\\)");

  /** A thread with its frames, the innermost first. */
  private record Dumped(String name, Optional<String> awaited, List<String> frames) {
    static Dumped of(String text) {
      return new Dumped(
          text.substring(1, text.lastIndexOf('"', (text + "\n").indexOf('\n'))),
          AWAITED.matcher(text).results().map(each -> each.group(1)).findFirst(),
          FRAME.matcher(text).results().map(each -> each.group(1)).toList());
    }
  }

  private Stream<Dumped> of(String node) {
    String dump = node.equals(TestBed.HOST) ? bed.threads() : bed.threads(node);
    return Stream.of(dump.split("\n\n", -1))
        .filter(each -> each.matches("(?s)\"[^\n]*\".*"))
        .map(Dumped::of);
  }

  private Optional<String> ownLine(Dumped thread) {
    String own = test.organisation();
    return thread.frames.stream()
        .filter(GENERATED.asPredicate().negate())
        .filter(frame ->
            own.isEmpty() ? Character.isUpperCase(frame.charAt(0)) : frame.startsWith(own + "."))
        .findFirst();
  }

  /** Returns the application's lines at which the threads of a node stand. */
  List<String> lines(String node) {
    return of(node)
        .flatMap(each -> ownLine(each).stream())
        .distinct()
        .limit(THREADS_MAX)
        .map(line -> node + " was at " + line)
        .toList();
  }

  /** Returns the application's line at which a thread stands, if it runs any of its code. */
  Optional<String> line(String node, String thread) {
    return of(node)
        .filter(each -> each.name.equals(thread))
        .flatMap(each -> ownLine(each).stream())
        .findFirst();
  }

  /**
   * Says for what the threads of a node wait: those in the application's code, and those that wait
   * for a lock or for one of these dependencies.
   */
  List<String> waits(String node, List<String> dependencies) {
    return of(node)
        .flatMap(each ->
            waitOf(each, dependencies).stream()
                .map(words -> "%s \"%s\" %s".formatted(node, each.name, words)))
        // The JDK numbers pools for the whole JVM, so two runs of a seed would differ.
        .map(line -> line.replaceAll("(?i)(?<=pool-)\\d+", "*"))
        .limit(THREADS_MAX)
        .toList();
  }

  private Optional<String> waitOf(Dumped thread, List<String> dependencies) {
    Optional<String> line = ownLine(thread);
    Optional<String> awaited = thread.awaited.map(what -> "waits for " + what);
    if (line.isEmpty()) {
      return awaited.filter(what ->
          what.contains("a lock")
              || dependencies.stream().anyMatch(each -> what.endsWith(" to " + each)));
    }
    String call =
        thread
            .frames
            .get(Math.max(0, thread.frames.indexOf(line.get()) - 1))
            .replaceFirst("\\(.*", "")
            .replaceFirst("^.*\\$Proxy\\d+\\.", "")
            .replaceFirst("^dev\\.ordeal\\..*\\.", "");
    return Optional.of(awaited.orElse("is in " + call) + " at " + line.get());
  }
}

package dev.ordeal.simulator;

import dev.ordeal.simulator.event.ProgramEvent;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plays a script of single lines with simulated hosts, and prints what their programs wrote.
 *
 * <p>Each line is a verb, a host and what else the verb needs, as in {@code start n1 Clocks all}.
 */
final class Script {
  private static final long MILLION = 1_000_000;

  private final Simulation simulation = Simulation.begin(1);
  private final Path directory = Files.createTempDirectory("simulated");
  private final ContainerSteps containers = new ContainerSteps();
  private final Map<String, Host> hosts = new LinkedHashMap<>();

  private final Map<Host, Map<String, String>> properties = new LinkedHashMap<>();

  private Script() throws IOException {}

  /** Plays the script; {@code again} begins another simulation in the same JVM. */
  public static void main(String[] lines) throws IOException {
    Script script = new Script();
    for (String line : lines) {
      if (line.equals("again")) {
        script.end();
        script = new Script();
      } else {
        script.play(List.of(line.split(" ")));
      }
    }
    script.end();
  }

  /** Returns what the programs wrote, each line behind the name of its host. */
  static List<String> run(String... lines) throws Exception {
    // Comparisons of runs are about the first simulation of a JVM too.
    if (List.of(lines).contains("again") || List.of(lines).contains("trace")) {
      return SimulatorTester.run(Script.class, List.of(), lines);
    }
    return ScriptWorker.play(lines);
  }

  private Host host(String name) throws IOException {
    if (!hosts.containsKey(name)) {
      hosts.put(name, simulation.addHost(name, directory.resolve(name)));
    }
    return hosts.get(name);
  }

  private void play(List<String> words) throws IOException {
    if (words.get(0).equals("wait")) {
      simulation.run(simulation.now() + Long.parseLong(words.get(1)) * MILLION);
      return;
    }
    if (words.get(0).equals("trace")) {
      System.out.println("trace " + simulation.trace().hash());
      return;
    }
    if (words.get(0).equals("shortcuts")) {
      simulation.takeShortcuts();
      return;
    }
    if (words.get(0).equals("outside")) {
      simulation.outside(() -> new Thread(() -> {}));
      return;
    }
    if (words.get(0).equals("notes")) {
      simulation.notes().forEach(note -> System.out.println("note: " + note));
      return;
    }
    if (words.get(0).equals("budget")) {
      simulation.limitSteps(Long.parseLong(words.get(1)));
      return;
    }
    Host host = host(words.get(1));
    switch (words.get(0)) {
      case "host" -> {}
      case "start" -> start(host, words.get(2), words.subList(3, words.size()));
      case "exec" -> exec(host, words.subList(2, words.size()));
      case "serve" -> host.start(System.out);
      case "print" -> host.run("task", () -> print(words.get(2)));
      case "watch" -> watch(host);
      case "power-off-at" -> powerOffAt(host, String.join(" ", words.subList(2, words.size())));
      case "asserts" -> host.setAssertions(words.subList(2, words.size()));
      case "options" -> setOptions(host, words.subList(2, words.size()));
      case "exception" -> System.out.println("exception: " + host.lastException().orElse("none"));
      case "failed-calls" -> host.failedCalls().forEach(System.out::println);
      case "child" -> startChild(host, words.subList(2, words.size()));
      case "prepare" -> host.prepareFiles("data", Path.of(words.get(2)));
      case "posix" -> host.disk().actAsPosix();
      case "ext4" -> host.disk().actAsExt4();
      case "window" -> host.network().setWindow(Integer.parseInt(words.get(2)));
      case "split" -> host.network().splitPackets();
      case "kill" -> host.kill();
      case "pause" -> host.pause();
      case "resume" -> host.resume();
      case "power-off" -> host.powerOff();
      case "skew" -> host.clock().skew(simulation.now(), Long.parseLong(words.get(2)));
      case "jump" -> host.jumpClock(Long.parseLong(words.get(2)) * MILLION);
      case "wall" -> host.clock().shiftWall(Long.parseLong(words.get(2)) * MILLION);
      case "full" -> host.disk().trouble().setFull(true);
      case "slow" -> host.disk().trouble().setSlow(200 * MILLION, 300 * MILLION);
      case "unable" -> host.disk().trouble().setFailing(true);
      case "put" -> Files.write(directory.resolve(host.name()).resolve(words.get(2)), new byte[1]);
      case "cut" -> host.network().setCut(host(words.get(2)).network(), true);
      case "lose" ->
          host.network()
              .impair(host(words.get(2)).network(), 0, 0, Double.parseDouble(words.get(3)));
      case "disorder" ->
          host.network()
              .disorder(
                  host(words.get(2)).network(),
                  Double.parseDouble(words.get(3)),
                  Double.parseDouble(words.get(4)),
                  20 * MILLION);
      case "date" -> host.setBeginning(Instant.parse(words.get(2)));
      case "heal" -> host.network().setCut(host(words.get(2)).network(), false);
      case "sh" -> exec(host, ContainerSteps.shell(words.subList(2, words.size())));
      case "terminate" -> host.terminate();
      default -> containers.play(words.get(0), new LinuxHost(host), words.subList(2, words.size()));
    }
  }

  private void setOptions(Host host, List<String> options) {
    host.setOptions(options);
    properties.put(
        host,
        options.stream()
            .filter(option -> option.startsWith("-D"))
            .map(option -> option.substring(2).split("=", 2))
            .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1])));
  }

  private void watch(Host host) {
    simulation.watch(event -> {
      if (event.host().equals(host.name())) {
        System.out.println(inWords(event));
      }
      return false;
    });
  }

  private void powerOffAt(Host host, String wanted) {
    simulation.watch(event -> {
      boolean isIt = inWords(event).equals(wanted);
      if (isIt) {
        simulation.execute(host::powerOff);
      }
      return isIt;
    });
  }

  private static String inWords(ProgramEvent event) {
    return (event.after() ? "after " : "before ") + event.kind() + " " + event.subject();
  }

  private void start(Host host, String program, List<String> arguments) throws IOException {
    List<Path> classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .toList();
    List<String> all = new ArrayList<>(arguments);
    all.add(directory.resolve(host.name()).toString());
    String main = "dev.ordeal.simulator.programs." + program;
    Path log = directory.resolve(host.name() + ".log");
    host.start(
        new Program(classPath, main, all, properties.getOrDefault(host, Map.of()), Map.of(), log),
        code -> System.out.println(host + " ended with " + code));
  }

  /** Starts a Linux program. */
  private void exec(Host host, List<String> command) throws IOException {
    host.start(
        new LinuxProgram(command, Map.of(), directory.resolve(host.name() + ".log")),
        code -> System.out.println(host + " ended with " + code));
  }

  /** Prints in a thread that would keep a program alive. */
  private static void print(String word) {
    Thread thread = new Thread(() -> System.out.println(word));
    thread.setDaemon(false);
    thread.start();
  }

  private void end() throws IOException {
    for (String name : hosts.keySet()) {
      Path log = directory.resolve(name + ".log");
      if (Files.exists(log)) {
        // Each line begins with its time.
        Files.readAllLines(log)
            .forEach(line -> System.out.println(name + ": " + line.replaceFirst("^\\S+ ", "")));
      }
    }
    simulation.defects().forEach(each -> System.out.println(each.kind() + ": " + each.sentence()));
    simulation.problems().forEach(problem -> System.out.println("problem: " + problem));
    simulation.close();
  }

  private static void startChild(Host host, List<String> command) {
    host.allowChildren(Map.of());
    host.run(
        "parent",
        () -> {
          try {
            System.out.println(
                command + " ended with " + new ProcessBuilder(command).start().waitFor());
          } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
          }
        });
  }
}

package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.Containers;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.ErrorLines;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.simulated.container.ContainerSpec;
import dev.ordeal.environments.simulated.machine.Machine;
import dev.ordeal.environments.simulated.machine.MachineDisk;
import dev.ordeal.harness.target.DeletedData;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Port;
import dev.ordeal.report.log.ProcessMark;
import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.LinuxHost;
import dev.ordeal.simulator.linux.ContainerFiles;
import dev.ordeal.simulator.process.DiskDamage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A simulated host that runs one node of a target, as its launch command says. */
final class JvmMachine implements Machine {
  private static final String LOGS = "logs";
  private static final String THREADS = "threads.txt";

  /** A question costs the node a connection. */
  private static final long ASK_NANOS = 250_000_000L;

  private final SimulationLoop loop;
  private final Host host;
  private Launch launch;
  private final Path directory;
  private final List<Port> clientPorts;
  private final ClientHost clients;
  private NodeCommand command;
  private final RestartTimer restarts;
  private StartHooks hooks;
  private Optional<HealthMonitor> health = Optional.empty();
  private final List<String> endings = new ArrayList<>();

  /** A log of process starts and unprompted exits, which the history does not record. */
  private final StringBuilder lives = new StringBuilder();

  private final NavigableMap<Long, String> crashes = new TreeMap<>();
  private final NodeDamage damage = new NodeDamage();

  /** Outside of Compose, as long as Kubernetes waits. */
  private Duration stopGrace = Duration.ofSeconds(30);

  private boolean keptDown;
  private boolean isService;
  private long diskErrorsAtStart;
  private int starts;
  private int erased;
  private boolean halted;
  private boolean keepsWrites;
  private boolean needsNewContainer;
  private boolean logsLastExceptions;
  private int exitCode;
  private String lastWords = "none";
  private boolean ready;
  private boolean asking;
  private long askAgain;

  /** The process that the harness ended. */
  private int killed;

  JvmMachine(
      SimulationLoop loop,
      Host host,
      NodeCommand command,
      Path directory,
      List<Port> clientPorts,
      ClientHost clients) {
    this.loop = loop;
    this.host = host;
    this.launch = command.launch();
    this.directory = directory;
    this.clientPorts = clientPorts;
    this.clients = clients;
    this.command = command;
    hooks = new StartHooks(host, command);
    this.restarts = new RestartTimer(loop, this::start);
    command.prepare(host);
  }

  private Path log() {
    return log(directory);
  }

  /** Returns the file of the Antithesis SDK. */
  Path assertions() {
    return assertions(directory);
  }

  static Path assertions(Path directory) {
    return log(directory).resolveSibling("antithesis.jsonl");
  }

  /** Outside of the node's own directory, since no fault may harm it. */
  static Path log(Path directory) {
    return directory
        .resolveSibling(LOGS)
        .resolve(directory.getFileName())
        .resolve(Deployment.NODE_LOG);
  }

  @Override
  public String name() {
    return host.name();
  }

  @Override
  public int starts() {
    return starts;
  }

  @Override
  public boolean lives() {
    return host.isRunning() || restarts.isPending();
  }

  @Override
  public boolean runs() {
    return host.isRunning() && !host.isPaused();
  }

  @Override
  public boolean hasHalted() {
    return halted;
  }

  /** Returns whether its process has ended by itself with an error. */
  boolean hasCrashed() {
    return halted && exitCode != 0;
  }

  /** Starts a service of a Compose file, which has no supervisor besides its restart policy. */
  void startAsService(Duration grace) {
    stopGrace = grace;
    isService = true;
    start();
  }

  /** An operator who mends a disk also starts the service that the disk has ended. */
  @Override
  public boolean staysDown() {
    return isService
        && halted
        && !damage.hasHappened()
        && host.disk().trouble().affectedCalls() == diskErrorsAtStart;
  }

  Optional<String> crashSince(long nanos) {
    return crashes.tailMap(nanos).values().stream().findFirst();
  }

  Containers.Status status(String service) {
    Containers.Life life =
        host.isRunning()
            ? Containers.Life.RUNNING
            : restarts.isPending() ? Containers.Life.RESTARTING : Containers.Life.STOPPED;
    return new Containers.Status(
        service,
        life,
        loop.now() - restarts.startedAt(),
        exitCode,
        List.copyOf(crashes.values()),
        runs() && health.filter(HealthMonitor::passes).isPresent());
  }

  Optional<String> restartsInWords() {
    return restarts.total() == 0
        ? Optional.empty()
        : Optional.of(
            name()
                + " ended by itself and was restarted "
                + Phrases.count(restarts.total(), "time"));
  }

  boolean restartsAfterFailure() {
    return command.container().filter(container -> container.restart().afterFailure()).isPresent();
  }

  /** Returns the exit code of its last process; empty before the first one, and while one runs. */
  OptionalInt exitCode() {
    return starts == 0 || host.isRunning() ? OptionalInt.empty() : OptionalInt.of(exitCode);
  }

  StartHooks hooks() {
    return hooks;
  }

  /** Returns the health check of its present or last process, if its container has one. */
  Optional<HealthMonitor> health() {
    return health;
  }

  @Override
  public String lastWords() {
    return lastWords;
  }

  /** Returns the last exception of the present or last process, in one line. */
  Optional<String> lastException() {
    return ErrorLines.finalException(new LinuxHost(host).linesBeforeErrorExit())
        .or(host::lastException)
        .map(this::withoutWorkFolder);
  }

  List<String> lastExceptionChain() {
    return host.lastExceptionChain().stream().map(this::withoutWorkFolder).toList();
  }

  private String withoutWorkFolder(String line) {
    return line.replace(directory.getParent() + "/", "");
  }

  /** Describes how the node fails to serve. Whose fault that is, only real processes can tell. */
  String symptoms() {
    String state =
        isListening()
            ? " listens"
            : host.isRunning() ? " does not listen on all its client ports" : " has ended";
    List<Integer> open = host.network().openPorts();
    if (command.container().isPresent() && clientPorts.isEmpty() && runs()) {
      state = " runs";
    } else if (command.container().isPresent() && !isListening() && !open.isEmpty()) {
      state += ", but on " + open + " (a target file can give other 'ports')";
    }
    String label =
        host.isLastExceptionOfSimulator()
            ? "its last exception, which the simulator threw: "
            : "its last exception: ";
    List<String> parts = new ArrayList<>(List.of(name() + state));
    restartsInWords().ifPresent(parts::add);
    lastException().ifPresent(line -> parts.add(label + line));
    parts.addAll(failedCalls());
    if (clients.isBroken()) {
      parts.add("the classes of the client cannot be loaded");
    }
    return String.join("; ", parts);
  }

  List<String> failedCalls() {
    return host.failedCalls();
  }

  /** Writes a script into a folder that starts the node as a real process. */
  void writeStartScript(Path folder) throws IOException {
    if (command.container().isEmpty()) {
      StartScript.write(launch, command.seenHome(), host, folder);
    }
  }

  /** Returns how its processes ended by themselves, in words. */
  List<String> endings() {
    return Collections.unmodifiableList(endings);
  }

  @Override
  public boolean isListening() {
    return runs() && clientPorts.stream().allMatch(port -> host.network().listens(port.number()));
  }

  /** Asks why the node cannot serve. A container that no client talks to must only run. */
  CompletableFuture<Optional<String>> unready() {
    return command.container().isPresent()
            && clientPorts.isEmpty()
            && (!runs() || restarts.isUnstable())
        ? CompletableFuture.completedFuture(Optional.of("it does not keep running"))
        : clients.unready(name());
  }

  /** Returns the last answer of the node, and asks it again after a while. */
  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The answer is never exceptional.
  public boolean isReady() {
    if (!asking && loop.now() >= askAgain) {
      asking = true;
      askAgain = loop.now() + ASK_NANOS;
      clients
          .unready(name())
          .thenAccept(reason ->
              loop.execute(() -> {
                ready = reason.isEmpty();
                asking = false;
              }));
    }
    return runs() && ready;
  }

  @Override
  public MachineDisk faultyDisk() {
    return new JvmDisk(host.disk().trouble());
  }

  @Override
  public void start() {
    if (host.isRunning()) {
      return;
    }
    damage.repair(loop.now()).forEach(this::noteLife);
    keptDown = false;
    int number = ++starts;
    noteLife(ProcessMark.SIMULATED_START);
    restarts.started();
    diskErrorsAtStart = host.disk().trouble().affectedCalls();
    if (needsNewContainer) {
      needsNewContainer = false;
      hooks = new StartHooks(host, command);
      command.prepare(host);
    }
    halted = false;
    ready = false;
    try {
      Path data = directory.resolve(WorkDirectory.DATA);
      if (!Files.isSymbolicLink(data)) {
        WorkDirectory.fillData(data, launch.dataFiles());
      }
      if (number == 1 || host.isPoweredOff()) {
        host.disk().sync();
      }
      command.start(host, log(), code -> ended(number, code));
      hooks.run();
      if (number > 1) {
        clients.started(host.name());
      }
      health =
          command
              .container()
              .flatMap(ContainerSpec::healthCheck)
              .map(check -> new HealthMonitor(loop, host, check));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start node " + name(), e);
    }
  }

  /** Lets later processes run another command; if {@code anew}, on an empty disk. */
  void install(NodeCommand next, boolean anew) throws IOException {
    if (anew) {
      if (lives()) {
        kill("it is replaced");
      }
      erase();
      WorkDirectory.resetConfig(directory, next.launch().files());
      WorkDirectory.fillData(directory.resolve(WorkDirectory.DATA), next.launch().dataFiles());
      syncDisk();
    } else if (!next.launch().files().equals(launch.files())) {
      host.disk().commit();
      WorkDirectory.updateConfig(directory, launch.files(), next.launch().files());
      syncDisk();
    }
    noteLife(anew ? "is replaced" : "gets another version");
    // Compose keeps a container, and with it its files, unless something about it has changed.
    needsNewContainer |= next.container().isPresent() && !next.equals(command);
    command = next;
    launch = next.launch();
    if (next.container().isEmpty()) {
      next.prepare(host);
    }
  }

  /** Lets the next start create a new container, and returns the files that go with the old one. */
  List<String> discardContainer() {
    needsNewContainer = true;
    host.disk().commit();
    Path root = directory.resolve(ContainerFiles.ROOT_FOLDER);
    try (Stream<Path> files =
        Files.find(
            root, Integer.MAX_VALUE, (path, file) -> file.isRegularFile() && file.size() > 0)) {
      return files.map(file -> "/" + root.relativize(file)).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot list the files of " + name(), e);
    }
  }

  List<Containers.LogEntry> printed() {
    new LinuxHost(host).saveLog();
    return SimulatedLog.read(log());
  }

  private void noteLife(String what) {
    lives.append(
        String.format(
            Locale.ROOT, "%.6f [%s] %s\n", loop.now() / 1e9, ProcessMark.SIMULATED_THREAD, what));
  }

  private void ended(int number, int code) {
    exitCode = code;
    health.ifPresent(HealthMonitor::stop);
    if (killed == number) {
      return;
    }
    Optional<String> cause = logsLastExceptions && code != 0 ? lastException() : Optional.empty();
    noteLife(ProcessMark.simulatedExit(code, cause));
    lastWords = "exit code " + code;
    if (isService && code != 0) {
      crashes.put(loop.now(), lastWords + lastException().map(": "::concat).orElse(""));
    }
    damage.exited();
    command.container().ifPresent(container -> restarts.ended(container.restart(), code));
    if (!restarts.isPending()) {
      halted = true;
      endings.add("process " + number + " of " + name() + " exited by itself with code " + code);
    }
  }

  /** Notes that the harness ends the process, which no restart policy undoes. */
  private void endedBy(String why) {
    killed = starts;
    keepDown();
    lastWords = why;
    restarts.cancel();
  }

  @Override
  public String kill(String why) {
    endedBy(why);
    host.kill();
    return "its files stay as they are";
  }

  @Override
  public String powerOff() {
    if (keepsWrites) {
      vanish();
      return "its disk keeps all writes";
    }
    endedBy("the power fails");
    keepLogFiles();
    List<String> lost = host.powerOff();
    return lost.isEmpty()
        ? "all files were synced to disk"
        : "these files lose what was not synced to disk: " + String.join(", ", lost);
  }

  /** Spares the logs that the program writes itself: the harness reads them after the trial. */
  private void keepLogFiles() {
    try {
      for (String file : launch.logFiles()) {
        host.disk().writeThrough(command.realFile(file));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the logs of " + name(), e);
    }
  }

  /** Lets the log of its processes name the last exception of each that crashes. */
  void logLastExceptions() {
    logsLastExceptions = true;
  }

  Launch launch() {
    return launch;
  }

  void keepWrites() {
    keepsWrites = true;
  }

  void vanish() {
    endedBy("its machine vanishes");
    host.vanish();
  }

  Duration stopGrace() {
    return stopGrace;
  }

  void terminate() {
    endedBy("it is shut down");
    host.terminate();
  }

  @Override
  public void keepDown() {
    keptDown = true;
  }

  /** Returns whether its process has ended by itself, and no fault has hit it since. */
  boolean awaitsStart() {
    return (halted && !keptDown) || restarts.isPending();
  }

  NodeDamage damage() {
    return damage;
  }

  boolean hasLostData() {
    return erased > 0 || damage.hasHappened();
  }

  DiskDamage.Places placesOfData() {
    List<Path> spared = new ArrayList<>(logs());
    Path top = host.disk().directory();
    spared.add(top.resolve(WorkDirectory.CONFIG));
    spared.addAll(new LinuxHost(host).sharedVolumes());
    return new DiskDamage.Places(
        List.of(top.resolve(WorkDirectory.DATA), top.resolve(ContainerFiles.VOLUMES_FOLDER)),
        spared);
  }

  void syncDisk() {
    host.disk().sync();
  }

  @Override
  public int erase() {
    erased++;
    hooks = new StartHooks(host, command);
    host.disk().commit();
    try {
      return command.erase(host, directory.resolve(WorkDirectory.DATA));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete the data of " + name(), e);
    }
  }

  @Override
  public void pause() {
    restarts.hold();
    host.pause();
  }

  @Override
  public void resume() {
    host.resume();
    if (restarts.isPending()) {
      start();
    }
  }

  @Override
  public long steps() {
    return host.steps();
  }

  @Override
  public int inputsWaiting() {
    return host.threadsWaiting();
  }

  @Override
  public long nanoTime() {
    return host.clock().nanoTime(loop.now());
  }

  @Override
  public void jumpClock(long nanos) {
    host.jumpClock(nanos);
  }

  @Override
  public long wallMillis() {
    return host.clock().nanosSince(0, loop.now()) / 1_000_000;
  }

  @Override
  public void shiftWallClock(long nanos) {
    host.clock().shiftWall(nanos);
  }

  @Override
  public void skewClock(long perMillion) {
    host.clock().skew(loop.now(), perMillion);
  }

  /** Returns the node's logs; some may not exist. */
  List<Path> logs() {
    List<Path> logs = new ArrayList<>(List.of(log()));
    launch.logFiles().stream().map(command::realFile).filter(command::owns).forEach(logs::add);
    return logs;
  }

  /** Copies the node's logs, and adds what its threads do at the end. */
  void copyLogs(Path to) throws IOException {
    for (Path log : logs()) {
      if (Files.exists(log)) {
        Files.copy(log, to.resolve(log.getFileName()));
      }
    }
    DeletedData.append(name(), erased, to.resolve(Deployment.NODE_LOG));
    Files.writeString(to.resolve("process.log"), lives);
    command.recordPrograms(host, to);
    Files.writeString(to.resolve(THREADS), host.threadDump());
  }

  Host host() {
    return host;
  }
}

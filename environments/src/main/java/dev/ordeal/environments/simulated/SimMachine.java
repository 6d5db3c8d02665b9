package dev.ordeal.environments.simulated;

import dev.ordeal.environments.simulated.machine.Machine;
import dev.ordeal.environments.simulated.machine.MachineDisk;
import dev.ordeal.harness.target.SimulatedTarget;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Completion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A simulated machine with its disk, clock and log, and at most one process. The end of a process
 * counts as a power loss, so data that was not forced may be lost.
 */
final class SimMachine implements Machine {

  private record LogLine(long nanos, String words) {}

  private final SimWorld world;
  private final String name;
  private final List<String> nodes;
  private final SimulatedTarget target;
  private final SimRandom random;
  private final PowerLossDisk disk;
  private final Clock clock = new Clock();

  /** The outgoing links, by receiver. */
  private final Map<String, Consumer<byte[]>> links = new LinkedHashMap<>();

  private final List<LogLine> log = new ArrayList<>();
  private SimProcess process;
  private int starts;

  /** The inputs that all processes have handled. The count must survive a restart. */
  private long steps;

  private boolean halted;
  private boolean wiped;
  private boolean upgraded;
  private String lastWords = "none";

  SimMachine(
      SimWorld world, String name, List<String> nodes, SimulatedTarget target, SimRandom random) {
    this.world = world;
    this.name = name;
    this.nodes = nodes;
    this.target = target;
    this.random = random;
    this.disk = new PowerLossDisk(world, name, new SimRandom(random.split()));
  }

  @Override
  public String name() {
    return name;
  }

  List<String> nodes() {
    return nodes;
  }

  @Override
  public MachineDisk faultyDisk() {
    return disk.state();
  }

  PowerLossDisk disk() {
    return disk;
  }

  Clock clock() {
    return clock;
  }

  /** Connects this machine to another one over the network. */
  void connect(SimMachine other, Network network) {
    String link = name + '>' + other.name;
    links.put(
        other.name,
        network.sender(name, other.name, arriving -> other.receive(name, link, arriving)));
  }

  @Override
  public long nanoTime() {
    return clock.read(world.now());
  }

  @Override
  public long wallMillis() {
    return clock.readWallMillis(world.now());
  }

  @Override
  public void shiftWallClock(long nanos) {
    clock.shiftWall(nanos);
  }

  boolean isUpgraded() {
    return upgraded;
  }

  /** Later processes run the next version of the system. */
  void upgrade() {
    upgraded = true;
  }

  @Override
  public void jumpClock(long nanos) {
    clock.jump(nanos);
    clockChanged();
  }

  @Override
  public void skewClock(long perMillion) {
    clock.skew(world.now(), perMillion);
    clockChanged();
  }

  private void clockChanged() {
    if (process != null) {
      process.clockChanged();
    }
  }

  @Override
  public int starts() {
    return starts;
  }

  /** Returns the process, or null if none is running. */
  SimProcess process() {
    return process;
  }

  @Override
  public boolean lives() {
    return process != null;
  }

  @Override
  public boolean runs() {
    return process != null && !process.isPaused();
  }

  @Override
  public boolean hasHalted() {
    return halted;
  }

  @Override
  public String lastWords() {
    return lastWords;
  }

  @Override
  public boolean isListening() {
    return runs() && process.isListening();
  }

  @Override
  public boolean isReady() {
    return runs() && process.ready();
  }

  /** Every end of a process counts as a power loss. */
  @Override
  public String powerOff() {
    return lives() ? kill("the power fails") : "no process was running";
  }

  @Override
  public int erase() {
    wiped = true;
    return disk.erase();
  }

  boolean isWiped() {
    return wiped;
  }

  @Override
  public void pause() {
    process.pause();
  }

  @Override
  public void resume() {
    process.resume();
  }

  @Override
  public long steps() {
    return steps;
  }

  /** Counts an input that a process has handled. */
  void stepped() {
    steps++;
  }

  @Override
  public int inputsWaiting() {
    return process.inputsWaiting();
  }

  @Override
  public void start() {
    if (process == null) {
      halted = false;
      starts++;
      world.note("start", name, starts);
      log("process " + starts + " starts");
      process = new SimProcess(world, this, new SimRandom(random.split()));
      wiped = false;
      process.begin(target);
    }
  }

  @Override
  public String kill(String why) {
    world.note("end", name, starts);
    log("process " + starts + " ends: " + why);
    lastWords = why;
    SimProcess ended = process;
    process = null;
    String lost = disk.losePower();
    log(lost);
    if (ended != null) {
      ended.end();
    }
    return lost;
  }

  /** Ends the process on its own request; this counts as a power loss too. */
  void halt(String why) {
    kill(why);
    halted = true;
  }

  void send(String to, byte[] message) {
    links.get(to).accept(message);
  }

  /** Receives a peer's message; it is lost unless a process is listening. */
  private void receive(String from, String link, byte[] message) {
    if (process != null && process.isListening()) {
      process.receive(from, link, message);
    }
  }

  /** Receives a client's request. */
  void call(int client, long number, Operation operation, Consumer<Completion> answer) {
    if (process != null && process.isListening()) {
      process.call(client, number, operation, answer);
    } else {
      answer.accept(Completion.fail(operation.value(), "connection refused"));
    }
  }

  /** Writes a line to the node's log, with the simulated time. */
  void log(String line) {
    log.add(new LogLine(world.now(), line));
  }

  /** Formats the log, which is rarely read. */
  String logged() {
    StringBuilder text = new StringBuilder();
    for (LogLine each : log) {
      text.append(String.format(Locale.ROOT, "%13.6f %s%n", each.nanos() / 1e9, each.words()));
    }
    return text.toString();
  }
}

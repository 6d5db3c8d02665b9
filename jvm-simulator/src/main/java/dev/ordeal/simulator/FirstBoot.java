package dev.ordeal.simulator;

import dev.ordeal.simulator.linux.DiskCopy;
import dev.ordeal.simulator.linux.EntryScript;
import dev.ordeal.simulator.linux.OutputCopies;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The disk and the output that a container's entry script leaves when it starts its server. A
 * container that begins with them is like one that was restarted at that moment.
 *
 * <p>The script runs alone in a simulation with a fixed seed, so the result does not depend on
 * which trial has asked for it.
 */
public final class FirstBoot {
  /** The script starts this long before the trial, so that nothing it writes is dated later. */
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private static final long POLL_NANOS = 1_000_000;

  /** A script with fewer system calls is not worth the check of a shortcut. */
  private static final long LEAST_CALLS = 10_000;

  private final ContainerSetup setup;
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
  private final DiskCopy disk;
  private final List<String> notes;
  private Optional<String> refusal = Optional.empty();
  private boolean hasAsserted;
  private boolean isKept;

  /**
   * Runs the script of a container that has not started yet. Call it {@link Simulation#outside}.
   *
   * @param folder holds the files as long as this object is used
   */
  public FirstBoot(Host of, List<String> command, Map<String, String> environment, Path folder)
      throws IOException {
    setup = ContainerSetup.of(of, command, environment);
    // Replicas must not draw the same identity.
    Simulation simulation = Simulation.begin(of.name().hashCode());
    try {
      Host host =
          setup.create(simulation, folder.resolve("host"), LIMIT, line -> hasAsserted = true);
      LinuxProgram program = new LinuxProgram(command, environment, folder.resolve("log"));
      host.setCopies(new OutputCopies(output, errors));
      Optional<EntryScript.Server> server = runScript(simulation, host, program, Long.MAX_VALUE);
      host.kill();
      disk = new DiskCopy(new LinuxHost(host).container(), folder.resolve("copy"));
      notes = simulation.notes();
      if (server.isPresent()
          && simulation.linuxCalls() >= LEAST_CALLS
          && simulation.defects().isEmpty()
          && !hasAsserted) {
        tryRestart(simulation, host, program, server.get());
      }
    } finally {
      simulation.endHosts();
    }
  }

  /** The disk is kept if the script starts the same server on it, with at most half the work. */
  private void tryRestart(
      Simulation simulation, Host host, LinuxProgram program, EntryScript.Server first)
      throws IOException {
    host.setCopies(
        new OutputCopies(OutputStream.nullOutputStream(), OutputStream.nullOutputStream()));
    Optional<EntryScript.Server> again =
        runScript(simulation, host, program, simulation.linuxCalls() / 2);
    isKept = again.equals(Optional.of(first));
    if (!host.isRunning()) {
      refusal =
          Optional.of("refuses existing data" + host.lastException().map(": "::concat).orElse(""));
    } else if (again.isPresent() && !isKept) {
      refusal = Optional.of("gives its server other arguments or variables on existing data");
    }
  }

  private static Optional<EntryScript.Server> runScript(
      Simulation simulation, Host host, LinuxProgram program, long mostCalls) throws IOException {
    long before = simulation.linuxCalls();
    long end = simulation.now() + LIMIT.toNanos();
    host.start(program, code -> {});
    EntryScript script = host.kernel().orElseThrow().watchEntryScript();
    while (simulation.run(simulation.now() + POLL_NANOS)
        && simulation.now() < end
        && simulation.linuxCalls() - before <= mostCalls
        && host.isRunning()
        && !script.usesNetwork()) {
      if (script.server().isPresent()) {
        return script.server();
      }
    }
    return Optional.empty();
  }

  /** Returns whether a container shares no files with others that one of them could write. */
  public static boolean canRunAlone(Host host) {
    return DiskCopy.fits(new LinuxHost(host).container());
  }

  /** Returns whether it was made with this container's image, settings and mounted files. */
  public boolean isOf(Host host, List<String> command, Map<String, String> environment)
      throws IOException {
    return setup.equals(ContainerSetup.of(host, command, environment)) && disk.isCurrent();
  }

  /** Says what the script does that rules its disk out, if that was worth keeping. */
  public Optional<String> refusal() {
    return refusal;
  }

  /** Returns whether containers can start from its disk. */
  public boolean isKept() {
    return isKept;
  }

  /** Gives a container the disk. It gets the output too, since wait strategies count its lines. */
  public void restore(Host host) throws IOException {
    disk.restore(new LinuxHost(host).container());
    notes.forEach(host::note);
    if (host.copies().isPresent()) {
      output.writeTo(host.copies().get().output());
      errors.writeTo(host.copies().get().errors());
    }
  }
}

package dev.ordeal.runner;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.compose.ComposeSnapshot;
import dev.ordeal.environments.simulated.jvm.JvmDeployment;
import dev.ordeal.environments.simulated.jvm.JvmFallbacks;
import dev.ordeal.environments.simulated.jvm.ProgramWorld;
import dev.ordeal.harness.Progress;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.Event;
import dev.ordeal.history.HistoryWriter;
import dev.ordeal.history.JsonlHistory;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.WorkerChannel.Failed;
import dev.ordeal.runner.WorkerChannel.Message;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.simulator.kept.Keeping;
import dev.ordeal.simulator.linux.MachineAdvice;
import dev.ordeal.simulator.process.DiskAction;
import dev.ordeal.targetapi.installed.WorkerLauncher;
import dev.ordeal.targetapi.log.Log;
import dev.ordeal.workload.WorkloadPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The program in the JVM of a {@link SimulatorWorker}. It only simulates; its caller judges. */
final class WorkerMain implements TrialListener {
  private static final String SLF4J_VERBOSITY = "slf4j.internal.verbosity";

  private final WorkerChannel channel;
  private TrialLifecycle.Seen last;

  private WorkerMain(WorkerChannel channel) {
    this.channel = channel;
  }

  /**
   * Answers requests until its socket is closed.
   *
   * @param arguments the path of the socket, and by how many bytes this JVM may grow
   */
  public static void main(String[] arguments) {
    // The caller has shown SLF4J's warnings already. Simulated programs must not see the property.
    System.setProperty(SLF4J_VERBOSITY, "ERROR");
    Log.of(WorkerMain.class); // Starts SLF4J, if it is there.
    System.clearProperty(SLF4J_VERBOSITY);
    try (SocketChannel socket = SocketChannel.open(UnixDomainSocketAddress.of(arguments[0]))) {
      WorkerMain worker = new WorkerMain(new WorkerChannel(socket));
      WorkerMemory memory = new WorkerMemory(Long.parseLong(arguments[1]));
      WorkerLauncher.OF_THIS_JVM.set(Optional.of(new WorkerNeeds(worker.channel)));
      worker.channel.send(new WorkerChannel.Ready());
      while (true) {
        Message answer = worker.answer(worker.channel.receive());
        if (!(answer instanceof Failed failed && failed.broken()) && memory.isUsedUp()) {
          worker.channel.send(new WorkerChannel.UsedUp());
        }
        worker.channel.send(answer);
      }
    } catch (IOException callerIsGone) {
      // Threads of a client library must not keep this JVM alive.
      System.exit(0);
    }
  }

  private static Failed failed(TrialException e) {
    return new Failed(e.kind(), e.getMessage(), false, StartSwitches.of(e));
  }

  private Message answer(Message request) {
    try {
      if (request instanceof WorkerChannel.Search search) {
        return searched(record(search), search);
      }
      if (request instanceof WorkerChannel.Look look) {
        return new WorkerChannel.Looked(look(look));
      }
      if (request instanceof WorkerChannel.Survey survey) {
        TrialPlan plan = read(survey.trial()).plan();
        return new WorkerChannel.Surveyed(
            JvmDeployment.survey(
                plan.target(),
                plan.cluster("survey"),
                ProgramWorld.DEFAULT.with(plan.environment().settings())));
      }
      if (request instanceof WorkerChannel.Run run) {
        last = store(run);
        return new WorkerChannel.Ran(
            last.course(), last.trace().orElseThrow(), last.remarks(), Secrets.known());
      }
      return new WorkerChannel.RanAgain(last.again().run(List.of()).difference().stream().toList());
    } catch (TrialException e) {
      return failed(e);
    } catch (EnvironmentException e) {
      return failed(TrialException.of(e));
    } catch (IllegalArgumentException e) {
      return new Failed(TrialException.Kind.REFUSED, e.getMessage(), false);
    } catch (UncheckedIOException e) {
      return new Failed(
          TrialException.Kind.FAILED,
          "cannot use a file of the trial (%s); %s"
              .formatted(e.getCause().getMessage(), MachineAdvice.onFailedWrite()),
          true);
    } catch (OutOfMemoryError e) {
      String advice = "give the JVM more, as in ORDEAL_JAVA_OPTIONS=-Xmx8g";
      return new Failed(TrialException.Kind.FAILED, "out of memory, no verdict: " + advice, true);
    } catch (Exception | Error e) {
      return new Failed(TrialException.Kind.FAILED, "the harness failed, no verdict: " + e, true);
    }
  }

  static TrialSimulator.Scripted read(WorkerChannel.TrialText trial)
      throws ReflectiveOperationException {
    Constructor<? extends TrialSimulator.Reader> reader =
        Class.forName(trial.reader())
            .asSubclass(TrialSimulator.Reader.class)
            .getDeclaredConstructor();
    reader.setAccessible(true);
    trial.secrets().forEach(Secrets::add);
    trial.compose().forEach(ComposeSnapshot::remember);
    Registry known = Registry.load();
    List<IllegalArgumentException> unmade = new ArrayList<>();
    Registry registry =
        new Registry(
            known.environments(),
            including(known.targets(), trial.target(), Target.class, Target::name, unmade),
            including(
                known.workloads(),
                trial.workload(),
                WorkloadPlan.class,
                WorkloadPlan::name,
                unmade),
            known.faults());
    if (unmade.isEmpty()) {
      return reader.newInstance().read(trial.text(), registry);
    }
    // What is registered may return an object of that class once it has its settings.
    try {
      TrialSimulator.Scripted named = reader.newInstance().read(trial.text(), registry);
      if (trial.target().isOf(ServicesTarget.clientsOf(named.plan().target()))
          && trial.workload().isOf(named.plan().workload())) {
        return named;
      }
    } catch (IllegalArgumentException notRegistered) {
      unmade.get(0).addSuppressed(notRegistered);
    }
    throw unmade.get(0);
  }

  /** Returns what is registered, with the caller's object in place of one of the same name. */
  private static <T> List<T> including(
      List<T> known,
      Portable wanted,
      Class<T> kind,
      Function<T, String> name,
      List<IllegalArgumentException> unmade) {
    if (wanted.values().isEmpty() && known.stream().anyMatch(wanted::isOf)) {
      return known;
    }
    try {
      T made = wanted.make(kind);
      return Stream.concat(
              Stream.of(made),
              known.stream().filter(each -> !name.apply(each).equals(name.apply(made))))
          .toList();
    } catch (IllegalArgumentException e) {
      unmade.add(e);
      return known;
    }
  }

  private TrialLifecycle.Seen store(WorkerChannel.Run request) throws Exception {
    RunDirectory run = RunDirectory.open(Path.of(request.directory()));
    return simulate(
        request.keepsClasses(),
        () -> {
          erase(run);
          TrialSimulator.Scripted trial = read(request.trial()).with(request.trial().inspection());
          return TrialLifecycle.scripted(trial.plan(), trial.script(), this).runUnjudged(run);
        },
        () -> said("beginning again, since a Java program needs its image's JVM"));
  }

  /** Removes what an abandoned attempt has written, in this worker or in one that was replaced. */
  private static void erase(RunDirectory run) throws IOException {
    Files.deleteIfExists(run.history());
    Files.deleteIfExists(run.events());
    if (Files.exists(run.nodes())) {
      WorkDirectory.eraseData(run.nodes());
    }
  }

  private Recording record(WorkerChannel.Search search) throws Exception {
    return simulate(
        search.keepsClasses(),
        () -> {
          TrialSimulator.Scripted trial = read(search.trial()).with(search.trial().inspection());
          return Recording.of(trial.plan(), trial.script(), new SlowTrial());
        },
        () -> {});
  }

  /** Tells the progress of a search's trial only if it takes long, and what holds up its start. */
  private final class SlowTrial implements TrialListener {
    private static final long EVERY_NANOS = 2_000_000_000L;
    private long toldNanos = System.nanoTime();
    private boolean hasBegun;

    @Override
    public void began(long environmentNanos) {
      hasBegun = true;
    }

    @Override
    public void said(String line) {
      if (!hasBegun) {
        WorkerMain.this.said(line);
      }
    }

    @Override
    public void progress(Progress progress) {
      if (System.nanoTime() - toldNanos > EVERY_NANOS) {
        toldNanos = System.nanoTime();
        WorkerMain.this.progress(progress);
      }
    }
  }

  private static SimulatedState look(WorkerChannel.Look look) throws Exception {
    return simulate(
        look.keepsClasses(),
        () -> {
          TrialSimulator.Scripted trial = read(look.trial());
          return SimulatedState.of(trial.plan(), trial.script(), look.atNanos());
        },
        () -> {});
  }

  private static <T> T simulate(
      boolean keepsClasses, Keeping.Simulating<T, Exception> simulation, DiskAction beforeFallback)
      throws Exception {
    return JvmFallbacks.run(
        () -> keepsClasses ? Keeping.run(simulation, WorkerMain::sayWhyNotKept) : simulation.run(),
        beforeFallback);
  }

  private static void sayWhyNotKept(String reason) {
    System.err.println("each process loads its classes anew, which is slower: " + reason);
  }

  private static Message searched(Recording recording, WorkerChannel.Search search)
      throws IOException {
    try (HistoryWriter file = JsonlHistory.writer(Path.of(search.history()))) {
      for (Event event : recording.history().events()) {
        file.append(event);
      }
    }
    return new WorkerChannel.Searched(
        recording.course(),
        recording.trace(),
        LongStream.of(recording.footprint().toLongArray()).boxed().toList(),
        recording.begunAtNanos(),
        recording.endedAtNanos(),
        recording.used());
  }

  @Override
  public void began(long environmentNanos) {
    tell(new WorkerChannel.Began(environmentNanos));
  }

  @Override
  public void said(String line) {
    tell(new WorkerChannel.Said(line));
  }

  @Override
  public void progress(Progress progress) {
    tell(new WorkerChannel.Progressed(progress));
  }

  /** Ends the trial if the caller is gone. */
  private void tell(Message message) {
    try {
      channel.send(message);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

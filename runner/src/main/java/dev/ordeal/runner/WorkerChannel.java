package dev.ordeal.runner;

import dev.ordeal.environments.Shortcut;
import dev.ordeal.environments.Trace;
import dev.ordeal.environments.compose.ComposeSnapshot;
import dev.ordeal.environments.compose.ServiceState;
import dev.ordeal.harness.Progress;
import dev.ordeal.harness.TrialException;
import dev.ordeal.history.text.Json;
import dev.ordeal.simulator.event.ProgramEvent;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.StdConverter;

/**
 * The messages between a {@link SimulatorWorker} and its JVM, a line each. They have a socket of
 * their own, since any library can print to standard output.
 */
final class WorkerChannel {
  private static final JsonMapper JSON =
      Json.JSON.rebuild().addMixIn(ProgramEvent.class, AsSentEvent.class).build();

  /** An event without an {@code Optional}, which Jackson does not know. */
  record SentEvent(
      String host, boolean after, ProgramEvent.Kind kind, String subject, String peer) {}

  @JsonSerialize(converter = ToSentEvent.class)
  @JsonDeserialize(converter = FromSentEvent.class)
  private interface AsSentEvent {}

  static final class ToSentEvent extends StdConverter<ProgramEvent, SentEvent> {
    @Override
    public SentEvent convert(ProgramEvent event) {
      return new SentEvent(
          event.host(), event.after(), event.kind(), event.subject(), event.peer().orElse(null));
    }
  }

  static final class FromSentEvent extends StdConverter<SentEvent, ProgramEvent> {
    @Override
    public ProgramEvent convert(SentEvent sent) {
      return new ProgramEvent(
          sent.host(), sent.after(), sent.kind(), sent.subject(), Optional.ofNullable(sent.peer()));
    }
  }

  /** A request, a call of the listener while it is carried out, or its answer. */
  sealed interface Message {}

  /** A trial as text, with the class of its {@link TrialSimulator.Reader}. */
  record TrialText(
      String reader,
      String text,
      Portable target,
      Portable workload,
      List<ComposeSnapshot> compose,
      List<String> secrets,
      Inspection inspection) {
    TrialText with(Inspection other) {
      return new TrialText(reader, text, target, workload, compose, secrets, other);
    }
  }

  /** Asks to run a trial of a search, and to write only its history, to a new file. */
  record Search(TrialText trial, String history, boolean keepsClasses) implements Message {}

  record Searched(
      Course course,
      Trace trace,
      List<Long> footprint,
      long begunAtNanos,
      long endedAtNanos,
      Set<Shortcut> used)
      implements Message {}

  /** Asks for the {@link SimulatedState} of a trial at a time of the simulation. */
  record Look(TrialText trial, long atNanos, boolean keepsClasses) implements Message {}

  record Looked(SimulatedState state) implements Message {}

  /** Asks what the containers of a Compose file do without clients or faults. */
  record Survey(TrialText trial) implements Message {}

  record Surveyed(List<ServiceState> states) implements Message {}

  /** Asks to run a trial, and to write its history and logs to the directory of its run. */
  record Run(TrialText trial, String directory, boolean keepsClasses) implements Message {}

  record Ran(Course course, Trace trace, List<String> remarks, List<String> secrets)
      implements Message {}

  /** Asks for the {@link SecondRun} of the last {@link Run}. */
  record RunAgain() implements Message {}

  record RanAgain(List<String> differences) implements Message {}

  /** Reports a failed request. If it is marked as broken, the worker must not be used again. */
  record Failed(TrialException.Kind kind, String message, boolean broken, List<String> switches)
      implements Message {
    Failed(TrialException.Kind kind, String message, boolean broken) {
      this(kind, message, broken, List.of());
    }
  }

  /** Comes before an answer if the worker should get no further trial. */
  record UsedUp() implements Message {}

  /** A worker's first message. */
  record Ready() implements Message {}

  /** A worker's call of {@code WorkerLauncher}, which gets {@link Supplied} or {@link Failed}. */
  sealed interface Need extends Message {}

  record NeedFiles(List<String> paths) implements Need {}

  record NeedJars(List<String> coordinates, List<String> exclusions) implements Need {}

  record NeedImage(String name, String folder, boolean mayPull) implements Need {}

  @SuppressWarnings("ArrayRecordComponent") // Messages are not compared.
  record NeedBuild(byte[] context, Map<String, String> options) implements Need {}

  /** The files that the worker can read now, and the digests of the images that it can run. */
  record Supplied(List<String> paths, List<String> images) implements Message {}

  record Began(long environmentNanos) implements Message {}

  record Said(String line) implements Message {}

  record Progressed(Progress progress) implements Message {}

  private static final List<Class<?>> TYPES =
      Stream.of(Message.class, Need.class)
          .<Class<?>>flatMap(type -> Stream.of(type.getPermittedSubclasses()))
          .toList();

  private final BufferedReader in;
  private final Writer out;

  WorkerChannel(SocketChannel socket) {
    in = new BufferedReader(Channels.newReader(socket, StandardCharsets.UTF_8));
    out = new OutputStreamWriter(Channels.newOutputStream(socket), StandardCharsets.UTF_8);
  }

  synchronized void send(Message message) throws IOException {
    out.write(message.getClass().getSimpleName() + JSON.writeValueAsString(message) + "\n");
    out.flush();
  }

  /** Waits for a message; throws {@link EOFException} if the other side has ended. */
  Message receive() throws IOException {
    String line = in.readLine();
    for (Class<?> type : TYPES) {
      if (line != null && line.startsWith(type.getSimpleName() + "{")) {
        return (Message)
            Json.checked(() -> JSON.readValue(line.substring(line.indexOf('{')), type));
      }
    }
    throw new EOFException();
  }
}

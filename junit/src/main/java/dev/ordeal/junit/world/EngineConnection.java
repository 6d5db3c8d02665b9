package dev.ordeal.junit.world;

import dev.ordeal.junit.docker.EngineRequest;
import dev.ordeal.junit.docker.EngineResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/** Carries the calls of a test's threads to the container engine of the present run. */
public final class EngineConnection {
  private static final long POLL_NANOS = 10_000_000;
  private static final int NO_CONTENT = 204;

  /** A JVM simulates one run at a time. */
  private static volatile SimulatedWorld world;

  /** The status and the body of an answer. */
  public record Answer(int status, InputStream body) {}

  private EngineConnection() {}

  static void open(SimulatedWorld ofRun) {
    world = ofRun;
  }

  /** Makes a call. Reading its body waits in simulated time. */
  public static Answer call(EngineRequest request) throws IOException {
    StackTraceElement[] caller = new Throwable().getStackTrace();
    EngineResponse response =
        world.ask(
            answer -> answer.accept(world.test().engine().answer(request, ownFrames(caller))));
    InputStream body = new BodyStream(world.test(), response.body());
    // A client reads no body here, but must wait all the same, as for a container to stop.
    return new Answer(
        response.status(),
        response.status() == NO_CONTENT ? new ByteArrayInputStream(body.readAllBytes()) : body);
  }

  /** Returns the frames of the code that has called Testcontainers. */
  public static List<String> ownFrames(StackTraceElement[] stack) {
    return TestFailure.shown(stack).stream()
        .filter(frame ->
            Stream.of("org.testcontainers.", "com.github.dockerjava.", "org.rnorth.", "java.")
                .noneMatch(frame.getClassName()::startsWith))
        .map(TestFailure::words)
        .toList();
  }

  private static final class BodyStream extends InputStream {
    private final RunningTest test;
    private final EngineResponse.Body body;
    private ByteArrayInputStream part = new ByteArrayInputStream(new byte[0]);
    private boolean isOver;

    BodyStream(RunningTest test, EngineResponse.Body body) {
      this.test = test;
      this.body = body;
    }

    @Override
    public int read() throws IOException {
      return fill() ? part.read() : -1;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
      if (length == 0) {
        return 0;
      }
      return fill() ? part.read(into, from, length) : -1;
    }

    private boolean fill() throws IOException {
      if (part.available() == 0 && !isOver) {
        CompletableFuture<Boolean> filled = new CompletableFuture<>();
        test.execute(() -> poll(filled));
        try {
          filled.get();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw new InterruptedIOException();
        } catch (ExecutionException e) {
          throw new IOException(e);
        }
      }
      return !isOver;
    }

    private void poll(CompletableFuture<Boolean> filled) {
      Optional<byte[]> next = isOver ? Optional.empty() : body.next();
      isOver = next.isEmpty();
      next.ifPresent(bytes -> part = new ByteArrayInputStream(bytes));
      if (isOver || part.available() > 0) {
        filled.complete(true);
      } else {
        test.stage().after(POLL_NANOS, () -> poll(filled));
      }
    }

    @Override
    public void close() {
      isOver = true;
    }
  }
}

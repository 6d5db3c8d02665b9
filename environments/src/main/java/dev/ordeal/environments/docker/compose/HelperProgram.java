package dev.ordeal.environments.docker.compose;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.StreamType;
import dev.ordeal.environments.EnvironmentException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Exchanges lines with a program in a helper container. The program is an exec, since Docker would
 * write the output of a container's own process, and so the traffic, to disk.
 */
final class HelperProgram extends ResultCallback.Adapter<Frame> {
  private static final int PATIENCE_SECONDS = 30;

  private final String name;
  private final Commands commands = new Commands();
  private final Semaphore acknowledgements = new Semaphore(0);
  private final StringBuilder output = new StringBuilder();
  private final StringBuilder errors = new StringBuilder();
  private volatile Consumer<String[]> listener = words -> {};
  private volatile boolean hasEnded;

  /** Prepares a program that messages call by this name. */
  HelperProgram(String name) {
    this.name = name;
  }

  /**
   * Starts the program, and waits until it is ready.
   *
   * @param lines hears the words of each line, except for a single word, which is an
   *     acknowledgement
   */
  void start(DockerClient client, String helper, Consumer<String[]> lines, String... command)
      throws EnvironmentException {
    listener = lines;
    String exec =
        client
            .execCreateCmd(helper)
            .withAttachStdin(true)
            .withAttachStdout(true)
            .withAttachStderr(true)
            .withCmd(command)
            .exec()
            .getId();
    client.execStartCmd(exec).withStdIn(commands).exec(this);
    if (!awaitAcknowledgement()) {
      throw new EnvironmentException(
          hasEnded && !errors.isEmpty() ? errors.toString().strip() : name + " does not answer");
    }
  }

  /** Returns false if the program has ended, or does not answer. */
  boolean awaitAcknowledgement() {
    try {
      return !hasEnded
          && acknowledgements.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS)
          && !hasEnded;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  boolean hasEnded() {
    return hasEnded;
  }

  /** Adds a line to the program's input, without waiting. */
  void tell(String line) {
    commands.add(line);
  }

  @Override
  public void onNext(Frame frame) {
    String text = new String(frame.getPayload(), ISO_8859_1);
    if (frame.getStreamType() == StreamType.STDERR) {
      LoggerFactory.getLogger(HelperProgram.class).warn("{} says: {}", name, text.strip());
      errors.replace(0, errors.length(), text);
      return;
    }
    int from = 0;
    for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', from)) {
      hear(output.append(text, from, end).toString().split(" ", -1));
      output.setLength(0);
      from = end + 1;
    }
    output.append(text, from, text.length());
  }

  private void hear(String[] words) {
    if (words.length == 1) {
      acknowledgements.release();
    } else {
      listener.accept(words);
    }
  }

  /** The client also calls this when the program ends, or its connection breaks. */
  @Override
  public void close() throws IOException {
    hasEnded = true;
    commands.close();
    acknowledgements.release();
    super.close();
  }

  void stop() {
    try {
      close();
    } catch (IOException e) {
      // The program ends with its helper.
    }
  }

  /** The input of the program. Any thread can add a line without waiting. */
  private static final class Commands extends InputStream {
    private final BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();
    private final CountDownLatch hasEnded = new CountDownLatch(1);
    private InputStream line = InputStream.nullInputStream();

    void add(String words) {
      lines.add(Optional.of(words + "\n"));
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      if (line.available() == 0) {
        try {
          line = new ByteArrayInputStream(lines.take().orElse("").getBytes(ISO_8859_1));
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
      int count = line.read(buffer, offset, length);
      if (count < 0) {
        hasEnded.countDown();
      }
      return count;
    }

    @Override
    public void close() {
      lines.clear();
      lines.add(Optional.empty());
      try {
        // The client prints a stack trace if its connection is closed while it writes a line.
        if (!hasEnded.await(1, TimeUnit.SECONDS)) {
          hasEnded.countDown();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}

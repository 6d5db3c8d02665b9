package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.process.SimulatedProcess;
import dev.ordeal.simulator.thread.Draw;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A Linux program that a simulated Java program has started, with pipes as its standard streams.
 */
public final class ChildProgram extends Process {
  private final HostKernel kernel;
  private final ChildStream input;
  private final ChildStream output;
  private final ChildStream errors;
  private final CountDownLatch running = new CountDownLatch(1);
  private int exitCode;

  /** Starts it with the command and the folder of the builder, and only these variables. */
  public ChildProgram(
      ThreadLoop loop,
      SimulatedProcess parent,
      HostFiles files,
      ProcessBuilder builder,
      Map<String, String> environment)
      throws IOException {
    String folder = builder.directory() == null ? Command.HOME : builder.directory().getPath();
    Command command = Unsimulated.get(() -> new Command(builder.command(), environment, folder));
    kernel = new HostKernel(loop, parent, files, command, loop.draw(Draw.SECURE), this::ended);
    input = new ChildStream(kernel);
    output = new ChildStream(kernel);
    errors = new ChildStream(kernel);
    kernel.start(List.of(input, output, errors));
  }

  private void ended(int code) {
    if (isAlive() && !kernel.isEnded()) {
      exitCode = code;
      Stream.of(input, output, errors).forEach(ChildStream::closed);
      running.countDown();
    }
  }

  @Override
  public OutputStream getOutputStream() {
    return input.output();
  }

  @Override
  public InputStream getInputStream() {
    return output.input();
  }

  @Override
  public InputStream getErrorStream() {
    return errors.input();
  }

  @Override
  public boolean isAlive() {
    return running.getCount() > 0;
  }

  @Override
  public int waitFor() throws InterruptedException {
    running.await();
    return exitCode;
  }

  @Override
  public boolean waitFor(long time, TimeUnit unit) throws InterruptedException {
    return running.await(time, unit);
  }

  @Override
  public int exitValue() {
    if (isAlive()) {
      throw new IllegalThreadStateException("the program still runs");
    }
    return exitCode;
  }

  /** Returns none, since they end with it. */
  @Override
  public Stream<ProcessHandle> descendants() {
    return Stream.empty();
  }

  @Override
  public void destroy() {
    kernel.close();
    ended(SimulatedProcess.KILLED);
  }
}

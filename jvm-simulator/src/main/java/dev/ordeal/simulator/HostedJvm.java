package dev.ordeal.simulator;

import dev.ordeal.simulator.linux.JavaProcess;
import dev.ordeal.simulator.linux.Unsimulated;
import dev.ordeal.simulator.linux.ptrace.Sys;
import dev.ordeal.simulator.process.Assertions;
import dev.ordeal.simulator.process.JvmOptions;
import dev.ordeal.simulator.process.SimulatedProcess;
import dev.ordeal.simulator.process.SystemProperties;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.security.Security;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the Java programs of a host's container in the JVM simulator, one after the other. */
final class HostedJvm {
  /** The worker's other properties describe the real machine. */
  private static final Pattern INHERITED =
      Pattern.compile(
          "java\\.(vm|version|vendor|runtime|specification|class\\.version).*|os\\..*|.*\\.(separator|encoding)|sun\\.(arch|cpu|boot|management).*|jdk\\.debug");

  private final ThreadLoop loop;
  private final Host host;
  private Optional<JavaProcess.Listener> listener = Optional.empty();
  private Optional<SimulatedProcess> last = Optional.empty();
  private SystemProperties properties = new SystemProperties();
  private int starts;

  HostedJvm(ThreadLoop loop, Host host) {
    this.loop = loop;
    this.host = host;
  }

  Optional<JavaProcess.Listener> listener() {
    return listener;
  }

  void setListener(JavaProcess.Listener next) {
    listener = Optional.of(next);
  }

  Optional<SimulatedProcess> running() {
    return last.filter(process -> !process.isEnded());
  }

  List<String> idleOptions() {
    return Stream.concat(
            last.stream().flatMap(process -> process.options().idle().stream()),
            properties.unread().stream().map("-D"::concat))
        .toList();
  }

  void run(JavaProcess real, HostedProgram program, Consumer<String> refused) throws IOException {
    properties = new SystemProperties();
    properties.putAll(System.getProperties());
    properties.keySet().removeIf(name -> !INHERITED.matcher(name.toString()).matches());
    properties.putAll(program.defaults());
    properties.give(program.properties());
    SimulatedProcess process =
        new SimulatedProcess(
            loop,
            host.network(),
            host.clock(),
            host.disk(),
            properties,
            real.environment(),
            output(real, 1),
            real::exited);
    process.setErr(output(real, 2));
    process.setIn(input(real));
    process.setAssertions(new Assertions(program.assertions()));
    process.confine(real);
    ProgramClasses classes =
        Unsimulated.get(() ->
            ProgramClasses.of(
                host.name(),
                host.name() + program.classPath().stream().map(HostedProgram.Entry::seen).toList(),
                ClassFiles.ofContainer(program.classPath())));
    process.setProgram(classes, new JvmOptions(program.options()));
    last = Optional.of(process);
    int number = ++starts;
    loop.start(
        process,
        "start",
        () -> {
          classes.begin(number);
          program.security().forEach(Security::setProperty);
          new Launcher(process, classes, program.mainClass(), program.arguments(), loop::note)
              .start();
        });
    real.host(
        process,
        why -> {
          refused.accept(why);
          loop.report(
              "%s: %s needs its image's JVM, since %s".formatted(host, program.mainClass(), why));
        });
  }

  private static PrintStream output(JavaProcess real, int descriptor) {
    OutputStream stream =
        new OutputStream() {
          @Override
          public void write(int value) {
            write(new byte[] {(byte) value}, 0, 1);
          }

          @Override
          public void write(byte[] data, int from, int length) {
            real.files().write(descriptor, Arrays.copyOfRange(data, from, from + length));
          }
        };
    return new PrintStream(stream, true, StandardCharsets.UTF_8);
  }

  private static InputStream input(JavaProcess real) {
    return new InputStream() {
      @Override
      public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
      }

      @Override
      public int read(byte[] into, int from, int length) {
        byte[] part = new byte[Math.min(length, Short.MAX_VALUE)];
        int count =
            (int) Math.max(0, real.call(Sys.READ).number(0).reply(part).number(part.length).run());
        System.arraycopy(part, 0, into, from, count);
        return count == 0 && length > 0 ? -1 : count;
      }
    };
  }
}

package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.process.JdkInternals;
import dev.ordeal.simulator.process.SimulatedProcess;
import dev.ordeal.simulator.thread.CurrentLoop;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What a hosted Java program does with signals: as a JVM does, unless it has set a handler. */
@SuppressWarnings("ReferenceEquality")
public final class JavaSignals {
  private static final List<Integer> SHUTDOWN =
      List.of(Signal.SIGHUP, Signal.SIGINT, Signal.SIGTERM);

  /** The JDK's types, which cannot be named here. */
  private static final class Jdk {
    private static final Class<?> SIGNAL = JdkInternals.type("jdk.internal.misc.Signal");
    private static final Class<?> HANDLER = JdkInternals.type("jdk.internal.misc.Signal$Handler");
    private static final VarHandle NUMBER = JdkInternals.field(SIGNAL, "number");
    private static final MethodHandle HANDLE = JdkInternals.method(HANDLER, "handle", SIGNAL);
    private static final Object DEFAULT = JdkInternals.constant(HANDLER, "SIG_DFL");
    private static final Object IGNORE = JdkInternals.constant(HANDLER, "SIG_IGN");

    /** Programs call the handler that they have replaced. */
    private static final Object TERMINATOR =
        Unsimulated.get(() ->
            Proxy.newProxyInstance(
                null,
                new Class<?>[] {HANDLER},
                (proxy, method, arguments) -> {
                  if (method.getDeclaringClass() == HANDLER) {
                    shutDown((int) NUMBER.get(arguments[0]));
                  }
                  return method.invoke(DEFAULT, arguments);
                }));
  }

  private record Handler(Object signal, Object handler) {}

  private final JavaProcess process;
  private final Map<Integer, Handler> handlers = new HashMap<>();

  JavaSignals(JavaProcess process) {
    this.process = process;
  }

  void begin() {
    Stream.concat(SHUTDOWN.stream(), Stream.of(Signal.SIGQUIT, Signal.SIGPIPE))
        .filter(number -> !process.task().process().signals().action(number).ignores())
        .forEach(number -> process.setHandled(number, true));
  }

  /** Answers the JDK's {@code Signal.handle}, and returns the earlier handler. */
  public Object handle(Object signal, Object handler) {
    int number = (int) Jdk.NUMBER.get(signal);
    process.setHandled(number, handler != Jdk.DEFAULT);
    return Optional.ofNullable(handlers.put(number, new Handler(signal, handler)))
        .map(Handler::handler)
        .orElse(SHUTDOWN.contains(number) ? Jdk.TERMINATOR : Jdk.DEFAULT);
  }

  void deliver(int number, SimulatedProcess program) {
    Handler own = handlers.get(number);
    if (own == null ? SHUTDOWN.contains(number) : own.handler() != Jdk.IGNORE) {
      CurrentLoop.get()
          .start(
              program,
              Signal.name(number) + " handler",
              own == null
                  ? () -> shutDown(number)
                  : () -> JdkInternals.call(Jdk.HANDLE, own.handler(), own.signal()));
    }
  }

  private static void shutDown(int signal) {
    ((SimulatedProcess) CurrentLoop.get().current().owner())
        .exit(ExitStatus.killedBy(signal).shellCode());
  }
}

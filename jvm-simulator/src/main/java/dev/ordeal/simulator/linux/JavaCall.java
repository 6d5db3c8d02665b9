package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.util.Optional;

/**
 * A system call of a Java thread, which the kernel answers like any other of its {@link
 * JavaProcess}. Arguments are added in their order.
 */
public final class JavaCall {
  private final JavaProcess process;
  private final Call call;
  private Runnable readReply = () -> {};
  private int count;

  JavaCall(JavaProcess process, Sys sys) {
    this.process = process;
    // Several threads may wait in the kernel at once, so each call has a task of its own.
    call = new Call(new Task(process.task().process(), process.id(), process.task().tracee()), sys);
  }

  public JavaCall number(long value) {
    call.setArg(count++, value);
    return this;
  }

  public JavaCall text(String value) {
    return bytes(Struct.text(value));
  }

  public JavaCall bytes(byte[] value) {
    return number(call.scratch(value));
  }

  /** Adds a descriptor, by the number that the JDK has for it. */
  public JavaCall file(int number) {
    return number(process.files().inKernel(number));
  }

  /** Adds a buffer that the call fills. */
  public JavaCall reply(byte[] into) {
    long address = call.scratch(into);
    readReply =
        () -> System.arraycopy(call.memory().read(address, into.length), 0, into, 0, into.length);
    return number(address);
  }

  /** Returns the result, or the negated error number. */
  public long run() {
    return run(call.kernel().table()::answer);
  }

  long run(CallTable.Handler handler) {
    call.kernel().tasks().add(call.task());
    try {
      long result = JavaProcess.within(Optional.empty(), () -> TaskRunner.answer(call, handler));
      readReply.run();
      return result;
    } catch (RuntimeException e) {
      // The program must not take an error of the simulator for its own.
      throw process.refuse("its " + call.sys() + " cannot be simulated: " + e);
    } finally {
      call.kernel().tasks().remove(call.task());
      call.task().restoreWakeUps();
    }
  }
}

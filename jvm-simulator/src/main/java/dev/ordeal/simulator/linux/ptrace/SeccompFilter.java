package dev.ordeal.simulator.linux.ptrace;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Says which system calls need no tracer. All others stop the thread; see seccomp(2). */
public final class SeccompFilter {
  static final int INSTRUCTION_BYTES = 8;

  private static final int LOAD = 0x20;
  private static final int JUMP_IF_EQUAL = 0x15;
  private static final int JUMP_IF_ANY_BIT = 0x45;
  private static final int RETURN = 0x06;
  private static final int NUMBER = 0;
  private static final int ARCHITECTURE = 4;
  private static final int ADDRESS_LOW = 8;
  private static final int ADDRESS_HIGH = 12;
  private static final int ARGUMENTS = 16;
  private static final int LITTLE_ENDIAN_64 = 0xc000_0000;
  private static final int TRAP = 0x0003_0000;
  private static final int ERRNO = 0x0005_0000;
  private static final int TRACE = 0x7ff0_0000;
  private static final int ALLOW = 0x7fff_0000;

  private final Map<Sys, Integer> actions = new EnumMap<>(Sys.class);

  private final List<Condition> conditions = new ArrayList<>();
  private int otherwise = TRACE;

  private record Condition(Sys call, int argument, int bits) {}

  /** Lets the kernel run a call, unless an argument has any of these bits. */
  public void allowWithout(Sys call, int argument, int bits) {
    conditions.add(new Condition(call, argument, bits));
  }

  /** Lets the kernel run a call. */
  public void allow(Sys call) {
    actions.put(call, ALLOW);
  }

  /** Skips a call, which fails with this error number, or succeeds if that is 0. */
  public void answer(Sys call, int errno) {
    actions.put(call, ERRNO | errno);
  }

  /** Lets the kernel run all calls that have no answer, except these. */
  public void stopOnly(Set<Sys> calls) {
    calls.forEach(call -> actions.put(call, TRACE));
    otherwise = ALLOW;
  }

  boolean stopsByDefault() {
    return otherwise == TRACE;
  }

  byte[] program() {
    ByteArrayOutputStream code = new ByteArrayOutputStream();
    // Calls of 32-bit code have other numbers.
    add(code, LOAD, ARCHITECTURE, 0, 0);
    add(code, JUMP_IF_EQUAL, LITTLE_ENDIAN_64 | Cpu.CURRENT.abi().elfMachine(), 1, 0);
    add(code, RETURN, TRAP, 0, 0);
    long afterOwnCall = Vdso.RUN_CALL_ADDRESS + Registers.SYSCALL_BYTES;
    add(code, LOAD, ADDRESS_HIGH, 0, 0);
    add(code, JUMP_IF_EQUAL, (int) (afterOwnCall >> Integer.SIZE), 0, 3);
    add(code, LOAD, ADDRESS_LOW, 0, 0);
    add(code, JUMP_IF_EQUAL, (int) afterOwnCall, 0, 1);
    add(code, RETURN, ALLOW, 0, 0);
    add(code, LOAD, NUMBER, 0, 0);
    for (Condition each : conditions) {
      add(code, JUMP_IF_EQUAL, each.call.number(), 0, 4);
      add(code, LOAD, ARGUMENTS + each.argument * Long.BYTES, 0, 0);
      add(code, JUMP_IF_ANY_BIT, each.bits, 0, 1);
      add(code, RETURN, TRACE, 0, 0);
      add(code, RETURN, ALLOW, 0, 0);
    }
    actions.forEach((call, action) -> {
      if (Cpu.CURRENT.number(call).isPresent()) {
        add(code, JUMP_IF_EQUAL, call.number(), 0, 1);
        add(code, RETURN, action, 0, 0);
      }
    });
    add(code, RETURN, otherwise, 0, 0);
    return code.toByteArray();
  }

  private static void add(
      ByteArrayOutputStream code, int operation, int operand, int skipIfTrue, int skipIfFalse) {
    code.writeBytes(
        Struct.of(INSTRUCTION_BYTES)
            .putShort((short) operation)
            .put((byte) skipIfTrue)
            .put((byte) skipIfFalse)
            .putInt(operand)
            .array());
  }
}

package dev.ordeal.benchmarks.mutants;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * A line of a library's source, and the edits that can be made to its bytecode.
 *
 * @param type the name of the class, without its package
 */
record SourceLine(String type, String method, int number) {
  static SourceLine at(String type, String method, int number) {
    return new SourceLine(type, method, number);
  }

  /** Always takes the line's only conditional jump, so a plain {@code if} skips its body. */
  Edit skip() {
    return new Edit(
        this, (code, line, edit) -> force(code, only(jumps(line), "conditions"), true, edit));
  }

  /** Never takes the line's only conditional jump, so a plain {@code if} enters its body. */
  Edit enter() {
    return new Edit(
        this, (code, line, edit) -> force(code, only(jumps(line), "conditions"), false, edit));
  }

  /** Never takes one of several conditional jumps, counted from 1. */
  Edit neverJump(int position) {
    return new Edit(
        this, (code, line, edit) -> force(code, jumps(line).get(position - 1), false, edit));
  }

  /** Leaves out a call that returns nothing, or goes on as if it had returned true. */
  Edit drop(String name) {
    return alwaysDiffering(name, SourceLine::leaveOut);
  }

  /** Takes the result of a call for true. */
  Edit assumeTrue(String name) {
    return new Edit(
        this,
        (code, line, edit) -> code.insert(call(line, name), counter("decide", "(ZZI)Z", 1, edit)));
  }

  /** Subtracts one from an even result, so that half of the members count as a majority. */
  Edit makeOdd(String name) {
    return new Edit(
        this,
        (code, line, edit) -> code.insert(call(line, name), counter("makeOdd", "(II)I", edit)));
  }

  Edit addToResult(String name, int amount) {
    return alwaysDiffering(
        name, (code, call) -> code.insert(call, add(Type.getReturnType(call.desc), amount)));
  }

  Edit addToArgument(String name, int amount) {
    return alwaysDiffering(
        name,
        (code, call) -> {
          Type argument = only(List.of(Type.getArgumentTypes(call.desc)), "arguments");
          code.insertBefore(call, add(argument, amount));
        });
  }

  /** Refuses an edit whose place is missing or ambiguous. */
  <T> T only(List<T> matches, String what) {
    if (matches.size() != 1) {
      throw new IllegalArgumentException(
          "%s.%s:%s matches %s %s, expected one"
              .formatted(type, method, number, matches.size(), what));
    }
    return matches.get(0);
  }

  private Edit alwaysDiffering(String name, BiConsumer<InsnList, MethodInsnNode> change) {
    return new Edit(
        this,
        (code, line, edit) -> {
          MethodInsnNode call = call(line, name);
          code.insertBefore(call, counter("count", "(ZI)V", 1, edit));
          change.accept(code, call);
        });
  }

  private MethodInsnNode call(List<AbstractInsnNode> line, String name) {
    return only(
        all(line, MethodInsnNode.class).filter(call -> call.name.equals(name)).toList(),
        "calls of " + name);
  }

  /** Returns a call of the {@link LineCounter}, with these as its last arguments. */
  private static InsnList counter(String method, String descriptor, int... constants) {
    InsnList code = new InsnList();
    for (int each : constants) {
      code.add(new LdcInsnNode(each));
    }
    code.add(
        new MethodInsnNode(
            Opcodes.INVOKESTATIC, Type.getInternalName(LineCounter.class), method, descriptor));
    return code;
  }

  private static List<JumpInsnNode> jumps(List<AbstractInsnNode> line) {
    return all(line, JumpInsnNode.class).filter(jump -> jump.getOpcode() != Opcodes.GOTO).toList();
  }

  private static <T> Stream<T> all(List<AbstractInsnNode> line, Class<T> kind) {
    return line.stream().filter(kind::isInstance).map(kind::cast);
  }

  /** The jump stays conditional, so that the method's stack frames stay valid. */
  private static void force(InsnList code, JumpInsnNode jump, boolean isTaken, int edit) {
    int published = compareWithZero(code, jump);
    code.insertBefore(jump, counter("jumps", "(II)Z", published));
    code.insertBefore(jump, counter("decide", "(ZZI)Z", isTaken ? 1 : 0, edit));
    jump.setOpcode(Opcodes.IFNE);
  }

  /** Turns the operands of a jump into one int, and returns the opcode that tests it alike. */
  private static int compareWithZero(InsnList code, JumpInsnNode jump) {
    int opcode = jump.getOpcode();
    if (opcode <= Opcodes.IFLE) {
      return opcode;
    }
    if (opcode <= Opcodes.IF_ICMPLE) {
      code.insertBefore(
          jump, new MethodInsnNode(Opcodes.INVOKESTATIC, "java/lang/Integer", "compare", "(II)I"));
      return opcode - Opcodes.IF_ICMPEQ + Opcodes.IFEQ;
    }
    if (opcode == Opcodes.IFNULL || opcode == Opcodes.IFNONNULL) {
      code.insertBefore(jump, new InsnNode(Opcodes.ACONST_NULL));
    }
    code.insertBefore(jump, counter("compare", "(Ljava/lang/Object;Ljava/lang/Object;)I"));
    return opcode == Opcodes.IF_ACMPEQ || opcode == Opcodes.IFNULL ? Opcodes.IFEQ : Opcodes.IFNE;
  }

  private static void leaveOut(InsnList code, MethodInsnNode call) {
    Type[] arguments = Type.getArgumentTypes(call.desc);
    for (int i = arguments.length - 1; i >= 0; i--) {
      code.insertBefore(
          call, new InsnNode(arguments[i].getSize() == 2 ? Opcodes.POP2 : Opcodes.POP));
    }
    if (call.getOpcode() != Opcodes.INVOKESTATIC) {
      code.insertBefore(call, new InsnNode(Opcodes.POP));
    }
    boolean isVoid = Type.getReturnType(call.desc).equals(Type.VOID_TYPE);
    code.set(call, new InsnNode(isVoid ? Opcodes.NOP : Opcodes.ICONST_1));
  }

  private static InsnList add(Type type, int amount) {
    InsnList code = new InsnList();
    code.add(
        type.equals(Type.LONG_TYPE) ? new LdcInsnNode((long) amount) : new LdcInsnNode(amount));
    code.add(new InsnNode(type.getOpcode(Opcodes.IADD)));
    return code;
  }
}

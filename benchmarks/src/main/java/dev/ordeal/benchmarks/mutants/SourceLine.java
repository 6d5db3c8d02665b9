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
    return new Edit(this, (code, line) -> force(code, only(jumps(line), "conditions"), true));
  }

  /** Never takes the line's only conditional jump, so a plain {@code if} enters its body. */
  Edit enter() {
    return new Edit(this, (code, line) -> force(code, only(jumps(line), "conditions"), false));
  }

  /** Never takes one of several conditional jumps, counted from 1. */
  Edit neverJump(int position) {
    return new Edit(this, (code, line) -> force(code, jumps(line).get(position - 1), false));
  }

  /** Leaves out a call that returns nothing. */
  Edit drop(String name) {
    return ofCall(name, (code, call) -> replace(code, call, Opcodes.NOP));
  }

  /** Leaves out a call, and goes on as if it had returned true. */
  Edit assumeTrue(String name) {
    return ofCall(name, (code, call) -> replace(code, call, Opcodes.ICONST_1));
  }

  Edit addToResult(String name, int amount) {
    return ofCall(
        name, (code, call) -> code.insert(call, add(Type.getReturnType(call.desc), amount)));
  }

  Edit addToArgument(String name, int amount) {
    return ofCall(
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

  private Edit ofCall(String name, BiConsumer<InsnList, MethodInsnNode> change) {
    return new Edit(
        this,
        (code, line) -> {
          List<MethodInsnNode> calls =
              all(line, MethodInsnNode.class).filter(call -> call.name.equals(name)).toList();
          change.accept(code, only(calls, "calls of " + name));
        });
  }

  private static List<JumpInsnNode> jumps(List<AbstractInsnNode> line) {
    return all(line, JumpInsnNode.class).filter(jump -> jump.getOpcode() != Opcodes.GOTO).toList();
  }

  private static <T> Stream<T> all(List<AbstractInsnNode> line, Class<T> kind) {
    return line.stream().filter(kind::isInstance).map(kind::cast);
  }

  /** The jump stays conditional, so that the method's stack frames stay valid. */
  private static void force(InsnList code, JumpInsnNode jump, boolean isTaken) {
    boolean comparesTwo =
        jump.getOpcode() >= Opcodes.IF_ICMPEQ && jump.getOpcode() <= Opcodes.IF_ACMPNE;
    code.insertBefore(jump, new InsnNode(comparesTwo ? Opcodes.POP2 : Opcodes.POP));
    code.insertBefore(jump, new InsnNode(isTaken ? Opcodes.ICONST_1 : Opcodes.ICONST_0));
    jump.setOpcode(Opcodes.IFNE);
  }

  private static void replace(InsnList code, MethodInsnNode call, int opcode) {
    Type[] arguments = Type.getArgumentTypes(call.desc);
    for (int i = arguments.length - 1; i >= 0; i--) {
      code.insertBefore(
          call, new InsnNode(arguments[i].getSize() == 2 ? Opcodes.POP2 : Opcodes.POP));
    }
    if (call.getOpcode() != Opcodes.INVOKESTATIC) {
      code.insertBefore(call, new InsnNode(Opcodes.POP));
    }
    code.set(call, new InsnNode(opcode));
  }

  private static InsnList add(Type type, int amount) {
    InsnList code = new InsnList();
    code.add(
        type.equals(Type.LONG_TYPE) ? new LdcInsnNode((long) amount) : new LdcInsnNode(amount));
    code.add(new InsnNode(type.getOpcode(Opcodes.IADD)));
    return code;
  }
}

package dev.ordeal.simulator.agent;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.POP2;
import static org.objectweb.asm.Opcodes.PUTSTATIC;
import static org.objectweb.asm.Opcodes.SIPUSH;

import dev.ordeal.simulator.process.JdkInitialisers;
import dev.ordeal.simulator.process.JdkState;
import dev.ordeal.simulator.process.JdkStatic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/** Redirects accesses to the fields listed in {@link JdkStatic} to the calling process's copies. */
final class OwnStatics {
  private final Map<String, List<JdkStatic>> byType = new HashMap<>();
  private final Map<String, HookMethod> hooks = new HashMap<>();

  OwnStatics() {
    for (JdkStatic row : JdkStatic.ALL) {
      byType.computeIfAbsent(row.type(), type -> new ArrayList<>()).add(row);
      byType.putIfAbsent(outermost(row.type()), new ArrayList<>());
    }
    for (String hook :
        List.of("getObject", "getLong", "getInt", "putObject", "putLong", "putInt")) {
      hooks.put(hook, HookMethod.named("StaticHooks." + hook));
    }
  }

  private static String outermost(String className) {
    int nested = className.indexOf('$');
    return nested < 0 ? className : className.substring(0, nested);
  }

  /** Returns whether a class can access one of the listed fields, even a private one. */
  boolean concerns(String className) {
    return byType.containsKey(outermost(className));
  }

  /**
   * Emits the replacement for a field instruction; returns false if the field is shared by the
   * whole JVM.
   */
  boolean rewrite(MethodVisitor out, int opcode, String owner, String name, String descriptor) {
    for (JdkStatic row : byType.getOrDefault(owner, List.of())) {
      if ((opcode == GETSTATIC || opcode == PUTSTATIC) && row.has(name)) {
        Type type = Type.getType(descriptor);
        boolean isObject = type.getSort() >= Type.ARRAY;
        String kind = isObject ? "Object" : type.getSort() == Type.LONG ? "Long" : "Int";
        out.visitFieldInsn(GETSTATIC, owner, name, descriptor);
        out.visitIntInsn(SIPUSH, JdkState.numberOf(row, name));
        hooks.get((opcode == GETSTATIC ? "get" : "put").concat(kind)).call(out);
        if (isObject) {
          out.visitTypeInsn(CHECKCAST, type.getInternalName());
        }
        if (opcode == PUTSTATIC) {
          out.visitFieldInsn(PUTSTATIC, owner, name, descriptor);
        }
        return true;
      }
    }
    return false;
  }

  /**
   * Returns a class file with a copy of a rewritten class's initialiser. The copy does not write
   * the real static fields.
   */
  static byte[] copyOfInitialiser(byte[] rewritten) {
    ClassWriter writer = new ClassWriter(0);
    new ClassReader(rewritten)
        .accept(
            new ClassVisitor(ASM9) {
              @Override
              public void visit(
                  int version, int access, String name, String generic, String up, String[] all) {
                writer.visit(version, ACC_FINAL, name + "$Again", null, "java/lang/Object", null);
              }

              @Override
              public MethodVisitor visitMethod(
                  int access, String name, String descriptor, String generic, String[] thrown) {
                return name.equals("<clinit>")
                    ? new WithoutWrites(
                        writer.visitMethod(ACC_STATIC, JdkInitialisers.METHOD, "()V", null, null))
                    : null;
              }
            },
            0);
    return writer.toByteArray();
  }

  private static final class WithoutWrites extends MethodVisitor {
    WithoutWrites(MethodVisitor next) {
      super(ASM9, next);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
      if (opcode == PUTSTATIC) {
        super.visitInsn(Type.getType(descriptor).getSize() == 2 ? POP2 : POP);
      } else {
        super.visitFieldInsn(opcode, owner, name, descriptor);
      }
    }
  }
}

package dev.ordeal.simulator.agent;

import dev.ordeal.simulator.race.Switcher;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Makes a JDK class that is not thread-safe call {@link Switcher#step} before each write. The whole
 * JVM uses such a class, so that is done only when a switch needs it.
 */
final class JdkStepRewriter implements ClassFileTransformer, Consumer<Class<?>> {
  private final Instrumentation instrumentation;
  private final Set<Class<?>> wanted = ConcurrentHashMap.newKeySet();

  JdkStepRewriter(Instrumentation instrumentation) {
    this.instrumentation = instrumentation;
  }

  @Override
  public void accept(Class<?> type) {
    if (wanted.isEmpty()) {
      instrumentation.addTransformer(this, true);
    }
    List<Class<?>> fresh = new ArrayList<>();
    for (Class<?> each = type;
        each != Object.class && wanted.add(each);
        each = each.getSuperclass()) {
      fresh.add(each);
    }
    try {
      instrumentation.retransformClasses(fresh.toArray(new Class<?>[0]));
    } catch (UnmodifiableClassException e) {
      throw new IllegalStateException("this JDK cannot rewrite " + type, e);
    }
  }

  @Override
  public byte[] transform(
      ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] file) {
    if (redefined == null || !wanted.contains(redefined)) {
      return null;
    }
    ClassReader reader = new ClassReader(file);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String method, String descriptor, String signature, String[] exceptions) {
            MethodVisitor next =
                super.visitMethod(access, method, descriptor, signature, exceptions);
            return (access & Opcodes.ACC_STATIC) != 0 || method.equals("<init>")
                ? next
                : new Body(next);
          }
        },
        0);
    return writer.toByteArray();
  }

  private static final class Body extends MethodVisitor {
    /** A format writes to these objects of its own, so each use of them is a step too. */
    private static final Set<String> OF_FORMATS = Set.of("calendar", "digitList");

    Body(MethodVisitor next) {
      super(Opcodes.ASM9, next);
    }

    private void step() {
      mv.visitVarInsn(Opcodes.ALOAD, 0);
      mv.visitMethodInsn(
          Opcodes.INVOKESTATIC,
          Type.getInternalName(Switcher.class),
          "step",
          "(Ljava/lang/Object;)V",
          false);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
      if (opcode == Opcodes.PUTFIELD || OF_FORMATS.contains(name)) {
        step();
      }
      super.visitFieldInsn(opcode, owner, name, descriptor);
    }

    @Override
    public void visitInsn(int opcode) {
      if (PlaceRewriter.isStore(opcode)) {
        step();
      }
      super.visitInsn(opcode);
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
      super.visitMaxs(maxStack + 1, maxLocals);
    }
  }
}

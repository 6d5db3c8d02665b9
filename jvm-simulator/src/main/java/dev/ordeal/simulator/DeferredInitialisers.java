package dev.ordeal.simulator;

import static org.objectweb.asm.Opcodes.ACC_ENUM;
import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNCHRONIZED;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.F_SAME;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.H_INVOKESTATIC;
import static org.objectweb.asm.Opcodes.H_INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.ICONST_1;
import static org.objectweb.asm.Opcodes.IFNE;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.PUTSTATIC;
import static org.objectweb.asm.Opcodes.RETURN;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;

/**
 * Lets a static block of the project start containers, as in Testcontainers' singleton pattern. No
 * simulated thread can wait within a class initialiser, so such an initialiser becomes an ordinary
 * method. The class's constructors and static methods call it, and so does code that uses its
 * fields.
 *
 * <p>This type is internal.
 */
public final class DeferredInitialisers {
  private static final String BODY = "$deferred$clinit";
  private static final String ENSURE = "$deferred$ensure";
  private static final String BEGUN = "$deferred$begun";
  private static final int ADDED = ACC_STATIC | ACC_SYNTHETIC;

  private final Function<String, Optional<byte[]>> project;
  private final Map<String, Boolean> deferred = new ConcurrentHashMap<>();

  /** Takes the project's class files, by names with slashes. */
  DeferredInitialisers(Function<String, Optional<byte[]>> project) {
    this.project = project;
  }

  /** Runs those of a class and its ancestors, for code that reads their fields by reflection. */
  public static void run(Class<?> type) throws ReflectiveOperationException {
    if (type.getSuperclass() != null) {
      run(type.getSuperclass());
    }
    for (Method each : type.getDeclaredMethods()) {
      if (each.getName().equals(ENSURE)) {
        each.setAccessible(true);
        each.invoke(null);
      }
    }
  }

  private boolean isOrExtendsDeferred(String type) {
    if (!deferred.containsKey(type)) {
      deferred.put(
          type,
          project
              .apply(type)
              .map(ClassReader::new)
              .filter(file -> (file.getAccess() & (ACC_INTERFACE | ACC_ENUM)) == 0)
              .filter(
                  file ->
                      startsContainers(file, "<clinit>", new HashSet<>())
                          || isOrExtendsDeferred(file.getSuperName()))
              .isPresent());
    }
    return deferred.get(type);
  }

  /** Follows the calls of static methods within the class. */
  private static boolean startsContainers(ClassReader file, String method, Set<String> seen) {
    List<Handle> calls = new ArrayList<>();
    MethodVisitor collector =
        new MethodVisitor(ASM9) {
          @Override
          public void visitMethodInsn(
              int opcode, String owner, String name, String type, boolean isInterface) {
            calls.add(
                new Handle(
                    opcode == INVOKESTATIC ? H_INVOKESTATIC : H_INVOKEVIRTUAL,
                    owner,
                    name,
                    type,
                    isInterface));
          }

          @Override
          public void visitInvokeDynamicInsn(
              String name, String type, Handle bootstrap, Object... arguments) {
            Stream.of(arguments)
                .filter(Handle.class::isInstance)
                .map(Handle.class::cast)
                .forEach(calls::add);
          }
        };
    file.accept(
        new ClassVisitor(ASM9) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String type, String signature, String[] thrown) {
            return name.equals(method) ? collector : null;
          }
        },
        ClassReader.SKIP_DEBUG);
    return calls.stream()
        .anyMatch(
            call ->
                ((call.getName().equals("start") || call.getName().equals("deepStart"))
                        && (call.getOwner().startsWith("org/testcontainers/")
                            || call.getOwner().endsWith("Container")))
                    || (call.getTag() == H_INVOKESTATIC
                        && call.getOwner().equals(file.getClassName())
                        && seen.add(call.getName())
                        && startsContainers(file, call.getName(), seen)));
  }

  /** Returns a class of the project, unchanged unless it has or uses such an initialiser. */
  byte[] rewrite(byte[] original) {
    ClassReader file = new ClassReader(original);
    ClassWriter writer = new ClassWriter(file, 0);
    Rewriter rewriter = new Rewriter(writer, file);
    file.accept(rewriter, 0);
    return rewriter.hasChanged ? writer.toByteArray() : original;
  }

  private final class Rewriter extends ClassVisitor {
    private final String self;
    private final String parent;
    private final boolean defers;
    private boolean hasBody;
    private boolean hasChanged;

    Rewriter(ClassVisitor next, ClassReader file) {
      super(ASM9, next);
      self = file.getClassName();
      parent = file.getSuperName();
      defers = isOrExtendsDeferred(self);
      hasChanged = defers;
    }

    @Override
    public FieldVisitor visitField(
        int access, String name, String type, String signature, Object constant) {
      boolean isWritten = defers && (access & ACC_STATIC) != 0 && constant == null;
      return super.visitField(
          isWritten ? access & ~ACC_FINAL : access, name, type, signature, constant);
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String type, String signature, String[] thrown) {
      boolean isBody = defers && name.equals("<clinit>");
      hasBody |= isBody;
      return new MethodVisitor(
          ASM9,
          super.visitMethod(
              isBody ? ACC_PRIVATE | ADDED : access,
              isBody ? BODY : name,
              type,
              signature,
              thrown)) {
        @Override
        public void visitCode() {
          super.visitCode();
          if (defers
              && !isBody
              && ((access & ACC_STATIC) != 0 || name.equals("<init>"))
              && !name.startsWith("lambda$")) {
            ensure(mv, self);
          }
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String field, String descriptor) {
          if ((opcode == GETSTATIC || opcode == PUTSTATIC) && !owner.equals(self)) {
            ensure(mv, owner);
          }
          super.visitFieldInsn(opcode, owner, field, descriptor);
        }
      };
    }

    private void ensure(MethodVisitor code, String type) {
      if (isOrExtendsDeferred(type)) {
        hasChanged = true;
        code.visitMethodInsn(INVOKESTATIC, type, ENSURE, "()V", false);
      }
    }

    /** The added method is synchronized, so that other threads wait as they would for the JVM. */
    @Override
    public void visitEnd() {
      if (defers) {
        super.visitField(ACC_PRIVATE | ADDED, BEGUN, "Z", null, null).visitEnd();
        MethodVisitor code =
            super.visitMethod(ACC_PUBLIC | ACC_SYNCHRONIZED | ADDED, ENSURE, "()V", null, null);
        Label end = new Label();
        code.visitCode();
        code.visitFieldInsn(GETSTATIC, self, BEGUN, "Z");
        code.visitJumpInsn(IFNE, end);
        code.visitInsn(ICONST_1);
        code.visitFieldInsn(PUTSTATIC, self, BEGUN, "Z");
        ensure(code, parent);
        if (hasBody) {
          code.visitMethodInsn(INVOKESTATIC, self, BODY, "()V", false);
        }
        code.visitLabel(end);
        code.visitFrame(F_SAME, 0, null, 0, null);
        code.visitInsn(RETURN);
        code.visitMaxs(1, 0);
        code.visitEnd();
      }
      super.visitEnd();
    }
  }
}

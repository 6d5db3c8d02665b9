package dev.ordeal.simulator;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.ATHROW;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.F_FULL;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.ICONST_1;
import static org.objectweb.asm.Opcodes.IFNE;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.MONITORENTER;
import static org.objectweb.asm.Opcodes.MONITOREXIT;
import static org.objectweb.asm.Opcodes.PUTSTATIC;
import static org.objectweb.asm.Opcodes.RETURN;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/**
 * Lets a static block of the project start containers, as in Testcontainers' singleton pattern. No
 * simulated thread can wait within a class initialiser, so such an initialiser becomes an ordinary
 * method. The class's constructors and static methods call it, and so does code that uses its
 * fields.
 */
public final class DeferredInitialisers {
  private static final String BODY = "$deferred$clinit";
  private static final String ENSURE = "$deferred$ensure";
  private static final String BEGUN = "$deferred$begun";
  private static final int ADDED = ACC_STATIC | ACC_SYNTHETIC;

  private final ContainerStarts starts;
  private final Set<String> deferred = ConcurrentHashMap.newKeySet();

  /** Takes the project's class files, by names with slashes. */
  DeferredInitialisers(Function<String, Optional<byte[]>> project) {
    this.starts = new ContainerStarts(project);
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

  /** Runs that of a class where reflection has the JVM initialise it. */
  public static void ensure(Class<?> type) {
    if (type.getClassLoader() instanceof ProgramClasses classes
        && classes.initialisers().deferred.contains(type.getName())) {
      try {
        run(type);
      } catch (InvocationTargetException e) {
        throw new ExceptionInInitializerError(e.getCause());
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("cannot initialise " + type.getName(), e);
      }
    }
  }

  /** Returns a class of the project, unchanged unless it has or uses such an initialiser. */
  byte[] rewrite(byte[] original) {
    ClassReader file = new ClassReader(original);
    ClassWriter writer = new ClassWriter(file, 0);
    Rewriter rewriter = new Rewriter(writer, file);
    file.accept(rewriter, 0);
    if (rewriter.defers) {
      deferred.add(file.getClassName().replace('/', '.'));
    }
    return rewriter.hasChanged ? writer.toByteArray() : original;
  }

  private final class Rewriter extends ClassVisitor {
    private final String self;
    private final String parent;
    private final boolean defers;
    private final boolean isInterface;
    private final InterfaceFields finalFields;
    private boolean hasBody;
    private boolean hasChanged;

    Rewriter(ClassVisitor next, ClassReader file) {
      super(ASM9, next);
      self = file.getClassName();
      parent = file.getSuperName();
      defers = starts.inInitialiser(self);
      isInterface = (file.getAccess() & ACC_INTERFACE) != 0;
      finalFields = new InterfaceFields(self);
      hasChanged = defers;
    }

    @Override
    public FieldVisitor visitField(
        int access, String name, String type, String signature, Object constant) {
      boolean isWritten = defers && !isInterface && (access & ACC_STATIC) != 0 && constant == null;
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
          if (opcode == GETSTATIC || opcode == PUTSTATIC) {
            // A superclass may not be accessible, but its subclass passes the call on.
            starts
                .declaring(owner, field)
                .map(declaring -> starts.isInterface(declaring) ? declaring : owner)
                .filter(used -> !used.equals(self) || (isInterface && (access & ACC_STATIC) == 0))
                .ifPresent(used -> ensure(mv, used));
          }
          if (isBody && opcode == PUTSTATIC && owner.equals(self)) {
            put(mv, field, descriptor);
          } else {
            super.visitFieldInsn(opcode, owner, field, descriptor);
          }
        }

        @Override
        public void visitMaxs(int stack, int locals) {
          super.visitMaxs(isBody ? stack + InterfaceFields.STACK : stack, locals);
        }
      };
    }

    private void put(MethodVisitor code, String field, String descriptor) {
      if (isInterface) {
        finalFields.put(code, field, descriptor);
      } else {
        code.visitFieldInsn(PUTSTATIC, self, field, descriptor);
      }
    }

    private void ensure(MethodVisitor code, String type) {
      if (starts.inInitialiser(type)) {
        hasChanged = true;
        code.visitMethodInsn(INVOKESTATIC, type, ENSURE, "()V", starts.isInterface(type));
      }
    }

    @Override
    public void visitEnd() {
      if (defers) {
        super.visitField(
                (isInterface ? ACC_PUBLIC | ACC_FINAL : ACC_PRIVATE) | ADDED,
                BEGUN,
                "Z",
                null,
                null)
            .visitEnd();
        writeEnsure(super.visitMethod(ACC_PUBLIC | ADDED, ENSURE, "()V", null, null));
        if (isInterface) {
          finalFields.keepVariable(cv);
        }
      }
      super.visitEnd();
    }

    /** It locks the class, so that other threads wait as they would for the JVM. */
    private void writeEnsure(MethodVisitor code) {
      Label start = new Label();
      Label end = new Label();
      Label failed = new Label();
      Object[] lock = {"java/lang/Class"};
      code.visitCode();
      code.visitTryCatchBlock(start, end, failed, null);
      code.visitLdcInsn(Type.getObjectType(self));
      code.visitInsn(DUP);
      code.visitVarInsn(ASTORE, 0);
      code.visitInsn(MONITORENTER);
      code.visitLabel(start);
      code.visitFieldInsn(GETSTATIC, self, BEGUN, "Z");
      code.visitJumpInsn(IFNE, end);
      code.visitInsn(ICONST_1);
      put(code, BEGUN, "Z");
      ensure(code, parent);
      if (hasBody) {
        code.visitMethodInsn(INVOKESTATIC, self, BODY, "()V", isInterface);
      }
      code.visitLabel(end);
      code.visitFrame(F_FULL, 1, lock, 0, null);
      unlock(code, RETURN);
      code.visitLabel(failed);
      code.visitFrame(F_FULL, 1, lock, 1, new Object[] {"java/lang/Throwable"});
      unlock(code, ATHROW);
      code.visitMaxs(1 + InterfaceFields.STACK, 1);
      code.visitEnd();
    }

    private static void unlock(MethodVisitor code, int exit) {
      code.visitVarInsn(ALOAD, 0);
      code.visitInsn(MONITOREXIT);
      code.visitInsn(exit);
    }
  }
}

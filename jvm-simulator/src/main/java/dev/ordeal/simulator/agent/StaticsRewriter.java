package dev.ordeal.simulator.agent;

import static org.objectweb.asm.Opcodes.ACC_ABSTRACT;
import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SUPER;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.PUTSTATIC;
import static org.objectweb.asm.Opcodes.RETURN;
import static org.objectweb.asm.Opcodes.V1_8;
import static org.objectweb.asm.Opcodes.V9;

import dev.ordeal.simulator.kept.Boxing;
import dev.ordeal.simulator.kept.ClassShape;
import dev.ordeal.simulator.kept.ClassShapes;
import dev.ordeal.simulator.kept.ClassState;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/**
 * Rewrites a class that is kept for many processes: its initialiser becomes an ordinary method, and
 * {@link ClassState#ensure} is called wherever the JVM would initialise a class.
 */
final class StaticsRewriter extends ClassVisitor {
  private static final String STATE = Type.getInternalName(ClassState.class);
  private static final String STATE_TYPE = Type.getDescriptor(ClassState.class);
  private static final String LOOKUP = "Ljava/lang/invoke/MethodHandles$Lookup;";
  private static final int HIDDEN = ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC;

  /** Call sites that these link hold no object of a process. */
  private static final Set<String> STATELESS =
      Set.of(
          "java/lang/invoke/LambdaMetafactory.metafactory",
          "java/lang/invoke/LambdaMetafactory.altMetafactory",
          "java/lang/invoke/StringConcatFactory.makeConcat",
          "java/lang/invoke/StringConcatFactory.makeConcatWithConstants",
          "java/lang/runtime/ObjectMethods.bootstrap",
          "java/lang/runtime/SwitchBootstraps.typeSwitch");

  private final ClassShapes shapes;
  private final ClassShape self;
  private final boolean hasState;

  /** The final fields that only a real initialiser may write. */
  private List<ClassShape.Variable> locked = List.of();

  private StaticsRewriter(ClassVisitor next, ClassShapes shapes, ClassShape self) {
    super(ASM9, next);
    this.shapes = shapes;
    this.self = self;
    this.hasState = shapes.hasState(self);
  }

  /** Rewrites a class of the class path that the shapes describe. */
  static byte[] rewrite(ClassShapes shapes, byte[] original) {
    ClassReader reader = new ClassReader(original);
    ClassShape self = shapes.find(reader.getClassName()).orElseThrow();
    // Its version is raised, and the new one demands frames.
    boolean needsFrames = isOldInterface(self, reader.readUnsignedShort(6));
    ClassWriter writer = new ClassWriter(reader, needsFrames ? ClassWriter.COMPUTE_FRAMES : 0);
    reader.accept(new StaticsRewriter(writer, shapes, self), 0);
    return writer.toByteArray();
  }

  /** Returns whether it needs a static method, but may have none. */
  private static boolean isOldInterface(ClassShape shape, int major) {
    return shape.isInterface() && shape.hasInitialiser() && major < V1_8;
  }

  /** Differs between classes, so that a use through a subclass finds the one that is meant. */
  private static String stateField(ClassShape shape) {
    return ClassState.ADDED + Integer.toHexString(shape.name().hashCode());
  }

  @Override
  public void visit(
      int version, int access, String name, String signature, String parent, String[] interfaces) {
    int major = version & 0xffff;
    if (major >= V9) {
      locked = self.variables().stream().filter(ClassShape.Variable::isFinal).toList();
    }
    if (isOldInterface(self, major)) {
      super.visit(V1_8, (access | ACC_ABSTRACT) & ~ACC_SUPER, name, signature, parent, interfaces);
    } else {
      super.visit(version, access, name, signature, parent, interfaces);
    }
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String name, String descriptor, String signature, String[] exceptions) {
    if (name.equals("<clinit>")) {
      return new Body(super.visitMethod(HIDDEN, ClassState.INITIALISER, "()V", null, null), true);
    }
    MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
    return new Body(next, (access & ACC_STATIC) != 0 || name.equals("<init>"));
  }

  @Override
  public void visitEnd() {
    if (hasState) {
      int access = ACC_PUBLIC | ACC_STATIC | ACC_FINAL | ACC_SYNTHETIC;
      super.visitField(access, stateField(self), STATE_TYPE, null, null).visitEnd();
      MethodVisitor code = super.visitMethod(ACC_STATIC, "<clinit>", "()V", null, null);
      code.visitCode();
      lookup(code);
      code.visitMethodInsn(INVOKESTATIC, STATE, "of", "(" + LOOKUP + ")" + STATE_TYPE, false);
      code.visitFieldInsn(PUTSTATIC, self.name(), stateField(self), STATE_TYPE);
      end(code);
    }
    if (!locked.isEmpty()) {
      // Never called. HotSpot takes no final field for a constant that an ordinary method writes.
      MethodVisitor code = super.visitMethod(HIDDEN, ClassState.ADDED + "vary", "()V", null, null);
      code.visitCode();
      for (ClassShape.Variable each : locked) {
        code.visitFieldInsn(GETSTATIC, self.name(), each.name(), each.descriptor());
        code.visitFieldInsn(PUTSTATIC, self.name(), each.name(), each.descriptor());
      }
      end(code);
    }
    super.visitEnd();
  }

  private static void lookup(MethodVisitor code) {
    code.visitMethodInsn(
        INVOKESTATIC, "java/lang/invoke/MethodHandles", "lookup", "()" + LOOKUP, false);
  }

  private static void end(MethodVisitor code) {
    code.visitInsn(RETURN);
    code.visitMaxs(2, 0);
    code.visitEnd();
  }

  private final class Body extends ClassUses {
    /** Whether the method can be the first use of its class. */
    private final boolean isEntry;

    Body(MethodVisitor next, boolean isEntry) {
      super(next, shapes);
      this.isEntry = isEntry;
    }

    /** Names the class as the instruction does, since it may not be accessible itself. */
    private void ensure(String through, ClassShape shape) {
      if (shapes.hasState(shape)) {
        mv.visitFieldInsn(GETSTATIC, through, stateField(shape), STATE_TYPE);
        mv.visitMethodInsn(INVOKEVIRTUAL, STATE, "ensure", "()V", false);
      }
    }

    @Override
    void use(String through, ClassShape shape) {
      // An object shows that its class is initialised, but a proxy not that its interface is.
      boolean isReady = shape.name().equals(self.name()) && (isEntry || !self.isInterface());
      if (!isReady) {
        ensure(through, shape);
      }
    }

    @Override
    public void visitCode() {
      super.visitCode();
      if (isEntry) {
        ensure(self.name(), self);
      }
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {

      if (opcode == PUTSTATIC
          && owner.equals(self.name())
          && locked.stream().anyMatch(each -> each.name().equals(name))) {
        Boxing.emit(mv, descriptor);
        mv.visitFieldInsn(GETSTATIC, owner, stateField(self), STATE_TYPE);
        mv.visitLdcInsn(name);
        String put = "(Ljava/lang/Object;" + STATE_TYPE + "Ljava/lang/String;)V";
        mv.visitMethodInsn(INVOKESTATIC, STATE, "put", put, false);
      } else {
        super.visitFieldInsn(opcode, owner, name, descriptor);
      }
    }

    @Override
    public void visitInvokeDynamicInsn(
        String name, String descriptor, Handle bootstrap, Object... arguments) {
      if (!STATELESS.contains(bootstrap.getOwner() + "." + bootstrap.getName())
          || Stream.of(arguments).anyMatch(ConstantDynamic.class::isInstance)) {
        linksForGood();
      }

      super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
    }

    @Override
    public void visitLdcInsn(Object value) {
      // The probes of JaCoCo are meant to outlive a process.
      if (value instanceof ConstantDynamic constant && !constant.getName().equals("$jacocoData")) {
        linksForGood();
      }
      super.visitLdcInsn(value);
    }

    private void linksForGood() {
      lookup(mv);
      HookMethod.named("KeptHooks.linksForGood").call(mv);
    }
  }
}

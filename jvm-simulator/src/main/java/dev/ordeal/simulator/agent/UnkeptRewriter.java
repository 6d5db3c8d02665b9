package dev.ordeal.simulator.agent;

import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SUPER;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.RETURN;
import static org.objectweb.asm.Opcodes.V1_5;

import dev.ordeal.simulator.kept.ClassShape;
import dev.ordeal.simulator.kept.ClassShapes;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/**
 * Rewrites a class of a loader that a program has created. It ends with its process, and the JVM
 * initialises it. But it must initialise the kept classes that it uses or extends.
 */
final class UnkeptRewriter extends ClassVisitor {
  private static final HookMethod USE = HookMethod.named("KeptHooks.use");
  private static final HookMethod EXTEND = HookMethod.named("KeptHooks.initialiseAncestors");

  private final ClassShapes shapes;
  private final ClassShape self;

  private UnkeptRewriter(ClassVisitor next, ClassShapes shapes, ClassShape self) {
    super(ASM9, next);
    this.shapes = shapes;
    this.self = self;
  }

  static byte[] rewrite(ClassShapes shapes, byte[] original) {
    ClassReader reader = new ClassReader(original);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(new UnkeptRewriter(writer, shapes, ClassShape.read(original)), 0);
    return writer.toByteArray();
  }

  @Override
  public void visit(
      int version, int access, String name, String signature, String parent, String[] interfaces) {
    if ((version & 0xffff) >= V1_5) {
      super.visit(version, access, name, signature, parent, interfaces);
    } else {
      // Older files cannot have a class as a constant.
      super.visit(
          V1_5,
          self.isInterface() ? access & ~ACC_SUPER : access,
          name,
          signature,
          parent,
          interfaces);
    }
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String name, String descriptor, String signature, String[] exceptions) {
    return new ClassUses(
        super.visitMethod(access, name, descriptor, signature, exceptions), shapes) {
      @Override
      public void visitCode() {
        super.visitCode();
        if (name.equals("<clinit>") && shapes.inheritsState(self)) {
          mv.visitLdcInsn(Type.getObjectType(self.name()));
          EXTEND.call(mv);
        }
      }

      @Override
      void useMember(String owner, String member) {
        if (!owner.equals(self.name())) {
          super.useMember(owner, member);
        } else if (!self.triggers().contains(member)) {
          self.interfaces().forEach(each -> super.useMember(each, member));
          super.useMember(self.parent(), member);
        }
      }

      @Override
      void use(String through, ClassShape shape) {
        // The loader may have a class of its own with that name, so the hook decides.
        if (shapes.hasState(shape)) {
          mv.visitLdcInsn(Type.getObjectType(through));
          mv.visitLdcInsn(shape.name().replace('/', '.'));
          USE.call(mv);
        }
      }
    };
  }

  @Override
  public void visitEnd() {
    if (!self.hasInitialiser() && shapes.inheritsState(self)) {
      MethodVisitor code = visitMethod(ACC_STATIC, "<clinit>", "()V", null, null);
      code.visitCode();
      code.visitInsn(RETURN);
      code.visitMaxs(0, 0);
      code.visitEnd();
    }
    super.visitEnd();
  }
}

package dev.ordeal.simulator.agent;

import dev.ordeal.simulator.kept.ClassState;
import dev.ordeal.simulator.race.Place;
import dev.ordeal.simulator.race.Site;
import dev.ordeal.simulator.race.Switcher;
import dev.ordeal.simulator.race.WatchedClasses;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Makes a watched class call {@link Switcher#before} wherever it may use what threads share. */
final class PlaceRewriter extends ClassVisitor {
  private static final String SWITCHER = Type.getInternalName(Switcher.class);

  /** A method with more places might grow beyond what the JVM compiles, or loads. */
  private static final int MOST_PLACES = 1_000;

  /** Objects of these types never change, or belong to one thread. */
  private static final Pattern UNSHARED =
      Pattern.compile(
          "\\[.*|java/(lang/(?!Iterable|Appendable|AutoCloseable|Runnable|StringBu|invoke/VarHandle)|time/|math/|util/(stream/|Optional)).*");

  private final WatchedClasses watched;
  private final String self;
  private final boolean isOwn;
  private final Survey survey = new Survey();
  private int major;
  private boolean isInterface;
  private final List<Reference> references = new ArrayList<>();

  /** A method reference such as {@code list::add} has no instruction, so it becomes a lambda. */
  private record Reference(Handle target, Handle lambda, int line) {}

  /** What must be known of a method before its first instruction. */
  private static final class Size extends MethodVisitor {
    private int places;
    private int locals;
    private int firstLine;

    Size() {
      super(Opcodes.ASM9);
    }

    @Override
    public void visitLineNumber(int line, Label start) {
      firstLine = firstLine == 0 ? line : firstLine;
    }

    @Override
    public void visitInsn(int opcode) {
      places += isLoad(opcode) || isStore(opcode) ? 1 : 0;
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
      places++;
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      places++;
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
      locals = maxLocals;
    }
  }

  private static final class Survey extends ClassVisitor {
    private final Set<String> finals = new HashSet<>();
    private final Map<String, Size> methods = new HashMap<>();

    Survey() {
      super(Opcodes.ASM9);
    }

    @Override
    public FieldVisitor visitField(
        int access, String name, String descriptor, String signature, Object value) {
      if ((access & Opcodes.ACC_FINAL) != 0) {
        finals.add(name);
      }
      return null;
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      Size size = new Size();
      methods.put(name + descriptor, size);
      return size;
    }
  }

  private PlaceRewriter(ClassVisitor next, WatchedClasses watched, ClassReader reader) {
    super(Opcodes.ASM9, next);
    this.watched = watched;
    this.self = reader.getClassName();
    this.isOwn = watched.isOwn(self.replace('/', '.'));
    reader.accept(survey, ClassReader.SKIP_FRAMES);
  }

  static byte[] rewrite(WatchedClasses watched, byte[] original) {
    ClassReader reader = new ClassReader(original);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(new PlaceRewriter(writer, watched, reader), 0);
    try {
      return writer.toByteArray();
    } catch (MethodTooLargeException | ClassTooLargeException e) {
      return original;
    }
  }

  private static boolean isLoad(int opcode) {
    return opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD;
  }

  static boolean isStore(int opcode) {
    return opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE;
  }

  @Override
  public void visit(
      int version, int access, String name, String signature, String parent, String[] interfaces) {
    major = version & 0xffff;
    isInterface = (access & Opcodes.ACC_INTERFACE) != 0;
    super.visit(version, access, name, signature, parent, interfaces);
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String name, String descriptor, String signature, String[] exceptions) {
    MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
    Size size = survey.methods.get(name + descriptor);
    // A generated class may have another name next time, and the JVM decides when it calls a
    // loader.
    boolean varies = (size.firstLine == 0 && self.contains("$")) || self.contains("ClassLoader");
    return varies || name.equals("<clinit>") || size.places > MOST_PLACES
        ? next
        : new Body(next, access, name, size);
  }

  @Override
  public void visitEnd() {
    references.forEach(this::addLambda);
    super.visitEnd();
  }

  private void addLambda(Reference reference) {
    int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
    Handle lambda = reference.lambda;
    Handle target = reference.target;
    Size size = new Size();
    Body code =
        new Body(
            super.visitMethod(access, lambda.getName(), lambda.getDesc(), null, null),
            access,
            lambda.getName(),
            size);
    Label start = new Label();
    code.visitCode();
    code.visitLabel(start);
    code.visitLineNumber(reference.line, start);
    for (Type each : Type.getArgumentTypes(lambda.getDesc())) {
      code.visitVarInsn(each.getOpcode(Opcodes.ILOAD), size.locals);
      size.locals += each.getSize();
    }
    code.visitMethodInsn(
        target.isInterface() ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL,
        target.getOwner(),
        target.getName(),
        target.getDesc(),
        target.isInterface());
    code.visitInsn(Type.getReturnType(lambda.getDesc()).getOpcode(Opcodes.IRETURN));
    code.visitMaxs(size.locals, size.locals);
    code.visitEnd();
  }

  private final class Body extends MethodVisitor {
    private final int access;
    private final String name;
    private final String method;
    private final Size size;
    private int line;
    private int moreLocals;

    /** A constructor cannot pass its object on before it has called that of its superclass. */
    private boolean isReady;

    private int unconstructed;

    Body(MethodVisitor next, int access, String name, Size size) {
      super(Opcodes.ASM9, next);
      this.access = access;
      this.name = name;
      this.method = self.replace('/', '.') + "." + name;
      this.size = size;
      this.line = size.firstLine;
      this.isReady = !name.equals("<init>");
    }

    /** Takes the subject from the stack. */
    private void tell(Place.Action action, String owner, String member) {
      mv.visitLdcInsn(new Site(watched, method, line, action, owner, member).register());
      mv.visitMethodInsn(Opcodes.INVOKESTATIC, SWITCHER, "before", "(Ljava/lang/Object;I)V", false);
    }

    /** Tells of the object below these operands, and leaves the stack as it was. */
    private void tellBelow(Place.Action action, String owner, String member, Type... operands) {
      int local = size.locals;
      for (int i = operands.length - 1; i >= 0; i--) {
        mv.visitVarInsn(operands[i].getOpcode(Opcodes.ISTORE), local);
        local += operands[i].getSize();
      }
      moreLocals = Math.max(moreLocals, local - size.locals);
      mv.visitInsn(Opcodes.DUP);
      tell(action, owner, member);
      for (Type operand : operands) {
        local -= operand.getSize();
        mv.visitVarInsn(operand.getOpcode(Opcodes.ILOAD), local);
      }
    }

    @Override
    public void visitCode() {
      super.visitCode();
      if ((access & Opcodes.ACC_SYNCHRONIZED) != 0) {
        if ((access & Opcodes.ACC_STATIC) == 0) {
          mv.visitVarInsn(Opcodes.ALOAD, 0);
        } else if (major >= Opcodes.V1_5) {
          mv.visitLdcInsn(Type.getObjectType(self));
        } else {
          return; // Older files cannot have a class as a constant.
        }
        tell(Place.Action.LOCK, self, name);
      }
    }

    @Override
    public void visitLineNumber(int number, Label start) {
      line = number;
      super.visitLineNumber(number, start);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
      unconstructed += opcode == Opcodes.NEW ? 1 : 0;
      super.visitTypeInsn(opcode, type);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String field, String descriptor) {
      // Otherwise each message that a library hands to another thread would be a conflict.
      boolean initialises = !isOwn && opcode == Opcodes.PUTFIELD && name.equals("<init>");
      boolean isConstant =
          (opcode == Opcodes.GETSTATIC && owner.startsWith("java/"))
              || field.startsWith("$")
              || (owner.equals(self)
                  && survey.finals.contains(field)
                  && !(isOwn && opcode != Opcodes.GETSTATIC));
      if (isReady && !initialises && !isConstant) {
        switch (opcode) {
          case Opcodes.GETFIELD -> tellBelow(Place.Action.READ, owner, field);
          case Opcodes.PUTFIELD ->
              tellBelow(Place.Action.WRITE, owner, field, Type.getType(descriptor));
          default -> {
            mv.visitInsn(Opcodes.ACONST_NULL);
            tell(
                opcode == Opcodes.GETSTATIC ? Place.Action.READ : Place.Action.WRITE, owner, field);
          }
        }
      }
      super.visitFieldInsn(opcode, owner, field, descriptor);
    }

    @Override
    public void visitInsn(int opcode) {
      if (opcode == Opcodes.MONITORENTER && isReady) {
        tellBelow(Place.Action.LOCK, self, "monitor");
      } else if (isLoad(opcode) && (isOwn || opcode < Opcodes.BALOAD)) {
        // The message of a NullPointerException names the index, so that stays on the stack.
        mv.visitInsn(Opcodes.DUP2);
        mv.visitInsn(Opcodes.POP);
        tell(Place.Action.READ, self, "element");
      } else if (isStore(opcode) && (isOwn || opcode < Opcodes.BASTORE)) {
        tellBelow(Place.Action.WRITE, self, "element", Type.INT_TYPE, stored(opcode));
      }
      super.visitInsn(opcode);
    }

    private static Type stored(int opcode) {
      return switch (opcode) {
        case Opcodes.LASTORE -> Type.LONG_TYPE;
        case Opcodes.FASTORE -> Type.FLOAT_TYPE;
        case Opcodes.DASTORE -> Type.DOUBLE_TYPE;
        case Opcodes.AASTORE -> Type.getType(Object.class);
        default -> Type.INT_TYPE;
      };
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String called, String descriptor, boolean isInterface) {
      if (called.equals("<init>")) {
        isReady |= unconstructed-- == 0;
      } else if (opcode == Opcodes.INVOKESTATIC) {
        if (!owner.startsWith("java/") || owner.equals("java/nio/file/Files")) {
          mv.visitInsn(Opcodes.ACONST_NULL);
          tell(Place.Action.CALL, owner, called);
        }
      } else if (!UNSHARED.matcher(owner).matches()
          && (isOwn || !owner.equals("java/lang/StringBuilder"))) {
        tellBelow(Place.Action.CALL, owner, called, Type.getArgumentTypes(descriptor));
      }
      super.visitMethodInsn(opcode, owner, called, descriptor, isInterface);
    }

    @Override
    public void visitInvokeDynamicInsn(
        String called, String descriptor, Handle bootstrap, Object... arguments) {
      Object[] replaced = arguments.clone();
      Type[] captured = Type.getArgumentTypes(descriptor);
      if (isOwn
          && captured.length == 1
          && bootstrap.getName().equals("metafactory")
          && arguments[1] instanceof Handle target
          && (target.getTag() == Opcodes.H_INVOKEVIRTUAL
              || target.getTag() == Opcodes.H_INVOKEINTERFACE)
          && target.getOwner().matches("java/(util/|text/|lang/StringBu).*")) {
        String hidden =
            ClassState.ADDED + "lambda$" + name.replace("<init>", "new") + "$" + references.size();
        Handle lambda =
            new Handle(
                Opcodes.H_INVOKESTATIC,
                self,
                hidden,
                "(" + captured[0] + target.getDesc().substring(1),
                isInterface);
        references.add(new Reference(target, lambda, line));
        replaced[1] = lambda;
      }
      super.visitInvokeDynamicInsn(called, descriptor, bootstrap, replaced);
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
      super.visitMaxs(maxStack + 2, maxLocals + moreLocals);
    }
  }
}

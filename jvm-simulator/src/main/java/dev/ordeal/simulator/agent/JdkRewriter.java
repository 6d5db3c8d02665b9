package dev.ordeal.simulator.agent;

import static org.objectweb.asm.Opcodes.ASM9;

import dev.ordeal.simulator.hook.Replaces;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Rewrites the classes of the JDK through which a program could notice the real world. */
final class JdkRewriter {
  /** What a prologue needs on the stack besides what the method had. */
  private static final int MORE_STACK = 6;

  /** Classes that ask for the time, or wait by means of {@code Unsafe}, begin with one of these. */
  private static final List<String> PACKAGES =
      List.of(
          "java/util/concurrent/",
          "java/util/Timer",
          "java/util/Date",
          "java/util/GregorianCalendar",
          "java/util/JapaneseImperialCalendar",
          "java/util/zip/Zip",
          "java/time/Clock",
          "javax/management/",
          "sun/util/calendar/",
          "sun/util/locale/provider/CalendarProviderImpl",
          "sun/security/ssl/",
          "sun/security/util/Cache",
          "java/util/Random",
          "java/util/logging/",
          "jdk/internal/logger/",
          "java/lang/ThreadGroup",
          "java/rmi/",
          "sun/rmi/",
          "java/net/",
          "jdk/internal/util/random/",
          "jdk/internal/net/http/",
          "sun/net/",
          "com/sun/net/");

  /** These park the carrier itself, so their calls must reach the JVM. */
  private static final Set<String> PARKING =
      Set.of("java/util/concurrent/locks/LockSupport", "java/lang/VirtualThread");

  /** Those of containers come first, since they must bypass the others. */
  private static final List<JdkEdit> EDITS =
      Stream.of(ContainerEdits.REQUIRED, ContainerEdits.OPTIONAL, JdkEdit.ALL)
          .flatMap(List::stream)
          .toList();

  private static final HookMethod IS_IN_CONTAINER =
      new HookMethod("dev/ordeal/simulator/thread/CurrentLoop", "isInSandbox", "()Z");

  private final Replacements replacements = Replacements.in(Replaces.Where.JDK);
  private final Map<JdkEdit, HookMethod> hooks = new HashMap<>();
  private final OwnStatics statics = new OwnStatics();
  private final Set<String> types = new HashSet<>();
  private final List<String> prefixes = new ArrayList<>(PACKAGES);
  private final Set<JdkEdit> done = new HashSet<>(ContainerEdits.OPTIONAL);

  JdkRewriter() {
    for (JdkEdit edit : EDITS) {
      if (edit.hook() != null) {
        hooks.put(edit, HookMethod.named(edit.hook()));
      }
      if (edit.type().endsWith("*")) {
        prefixes.add(edit.type().replace("*", ""));
      } else {
        types.add(edit.type());
      }
    }
  }

  /** Returns whether this class of the JDK may have to change. */
  boolean concerns(String className) {
    for (String prefix : prefixes) {
      if (className.startsWith(prefix)) {
        return true;
      }
    }
    return types.contains(className) || statics.concerns(className);
  }

  /** Returns the changes that found no place yet. */
  List<JdkEdit> missing() {
    return EDITS.stream().filter(edit -> !done.contains(edit)).toList();
  }

  /** Returns the rewritten class; null if nothing had to change. */
  byte[] rewrite(String className, byte[] original) {
    List<JdkEdit> edits = EDITS.stream().filter(edit -> edit.concerns(className)).toList();
    ClassReader reader = new ClassReader(original);
    ClassWriter writer = new ClassWriter(reader, 0);
    boolean[] changed = {false};
    reader.accept(
        new ClassVisitor(ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] exceptions) {
            MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
            List<JdkEdit> own =
                edits.stream().filter(edit -> edit.concerns(name, descriptor)).toList();
            if (own.stream().anyMatch(edit -> edit.kind() == JdkEdit.Kind.FOR_JVM)) {
              next = new ForJvm(next);
            }
            return new Body(next, className, access, descriptor, own, changed);
          }
        },
        0);
    return changed[0] ? writer.toByteArray() : null;
  }

  /** Returns a class file that holds the initialiser of {@code type} as an ordinary method. */
  byte[] copyOfInitialiser(Class<?> type) {
    String name = Type.getInternalName(type);
    try (InputStream file = type.getModule().getResourceAsStream(name + ".class")) {
      return OwnStatics.copyOfInitialiser(rewrite(name, file.readAllBytes()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private final class Body extends MethodVisitor {
    private final String className;
    private final int access;
    private final String descriptor;
    private final List<JdkEdit> edits;
    private final boolean[] changed;

    Body(
        MethodVisitor next,
        String className,
        int access,
        String descriptor,
        List<JdkEdit> edits,
        boolean[] changed) {
      super(ASM9, next);
      this.className = className;
      this.access = access;
      this.descriptor = descriptor;
      this.edits = edits;
      this.changed = changed;
    }

    private HookMethod use(JdkEdit edit) {
      changed[0] = true;
      done.add(edit);
      return hooks.get(edit);
    }

    // ---- the beginning of a method

    @Override
    public void visitCode() {
      super.visitCode();
      for (JdkEdit edit : edits) {
        if (edit.at() == null && edit.kind() != JdkEdit.Kind.PASS_RETURN) {
          begin(edit, use(edit));
        }
      }
    }

    private void begin(JdkEdit edit, HookMethod hook) {
      Label rest = new Label();
      switch (edit.kind()) {
        case FOR_JVM -> {
          return;
        }
        case CALL_FIRST -> {
          pass(hook);
          hook.call(mv);
          return;
        }
        case REPLACE_ARGUMENT -> {
          pass(hook);
          hook.call(mv);
          mv.visitVarInsn(Opcodes.ASTORE, firstArgument());
          return;
        }
        case RETURN_IF_TRUE -> {
          pass(hook);
          hook.call(mv);
          mv.visitJumpInsn(Opcodes.IFEQ, rest);
          returnNothing();
        }
        case RETURN_UNLESS_NULL -> {
          pass(hook);
          hook.call(mv);
          mv.visitInsn(Opcodes.DUP);
          mv.visitJumpInsn(Opcodes.IFNULL, rest);
          returnUnboxed(Type.getReturnType(hook.descriptor()));
          mv.visitLabel(rest);
          mv.visitFrame(Opcodes.F_SAME1, 0, null, 1, new Object[] {"java/lang/Object"});
          mv.visitInsn(Opcodes.POP);
          return;
        }
        case REPLACE_IN_CONTAINER -> {
          IS_IN_CONTAINER.call(mv);
          mv.visitJumpInsn(Opcodes.IFEQ, rest);
          pass(hook);
          callForResult(hook);
          mv.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
        }
        case REPLACE_IF_SIMULATED -> {
          mv.visitVarInsn(Opcodes.ALOAD, 0);
          HookMethod.named("ThreadHooks.isSimulated").call(mv);
          mv.visitJumpInsn(Opcodes.IFEQ, rest);
          pass(hook);
          hook.call(mv);
          mv.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
        }
        default -> throw new IllegalStateException(edit + " is for an instruction");
      }
      mv.visitLabel(rest);
      mv.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
      // Otherwise the method's own first frame could come at the same place.
      mv.visitInsn(Opcodes.NOP);
    }

    /** Loads as many of the method's arguments as the hook takes. */
    private void pass(HookMethod hook) {
      pass(hook.arguments(), hook.name().startsWith("lookup") ? firstArgument() : 0);
    }

    private void pass(Type[] arguments, int first) {
      int index = first;
      for (Type argument : arguments) {
        mv.visitVarInsn(argument.getOpcode(Opcodes.ILOAD), index);
        index += argument.getSize();
      }
    }

    private int firstArgument() {
      return (access & Opcodes.ACC_STATIC) == 0 ? 1 : 0;
    }

    private void returnUnboxed(Type box) {
      Type result = Type.getReturnType(descriptor);
      if (result.getSort() < Type.ARRAY) {
        String name = result.getClassName() + "Value";
        mv.visitMethodInsn(
            Opcodes.INVOKEVIRTUAL,
            box.getInternalName(),
            name,
            Type.getMethodDescriptor(result),
            false);
      }
      mv.visitInsn(result.getOpcode(Opcodes.IRETURN));
    }

    private void returnNothing() {
      Type result = Type.getReturnType(descriptor);
      if (result.getSort() != Type.VOID) {
        mv.visitInsn(Opcodes.ACONST_NULL);
      }
      mv.visitInsn(result.getOpcode(Opcodes.IRETURN));
    }

    // ---- the end of a method

    @Override
    public void visitInsn(int opcode) {
      if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
        for (JdkEdit edit : edits) {
          if (edit.kind() == JdkEdit.Kind.PASS_RETURN) {
            passReturn(use(edit));
          }
        }
      }
      super.visitInsn(opcode);
    }

    private void passReturn(HookMethod hook) {
      Type result = Type.getReturnType(descriptor);
      Type[] all = hook.arguments();
      pass(Arrays.copyOfRange(all, result.getSort() == Type.VOID ? 0 : 1, all.length), 0);
      callForResult(hook);
    }

    private void callForResult(HookMethod hook) {
      Type result = Type.getReturnType(descriptor);
      hook.call(mv);
      // A hook cannot name a private type of the JDK.
      if (!result.equals(Type.getReturnType(hook.descriptor()))) {
        mv.visitTypeInsn(Opcodes.CHECKCAST, result.getInternalName());
      }
    }

    // ---- instructions

    private JdkEdit editAt(String name) {
      for (JdkEdit edit : edits) {
        if (name.equals(edit.at())) {
          return edit;
        }
      }
      return null;
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String itsDescriptor, boolean isInterface) {
      JdkEdit edit = editAt(name);
      if (edit != null) {
        change(edit, () -> super.visitMethodInsn(opcode, owner, name, itsDescriptor, isInterface));
        return;
      }
      HookMethod hook =
          PARKING.contains(className) && name.endsWith("park")
              ? null
              : replacements.find(opcode, owner, name, itsDescriptor);
      if (hook == null) {
        super.visitMethodInsn(opcode, owner, name, itsDescriptor, isInterface);
      } else {
        changed[0] = true;
        hook.call(mv);
      }
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String type) {
      boolean reads = opcode == Opcodes.GETSTATIC || opcode == Opcodes.GETFIELD;
      JdkEdit edit = reads ? editAt(name) : null;
      if (edit != null) {
        change(edit, () -> super.visitFieldInsn(opcode, owner, name, type));
      } else if (statics.rewrite(mv, opcode, owner, name, type)) {
        changed[0] = true;
      } else {
        super.visitFieldInsn(opcode, owner, name, type);
        if (!className.equals(owner)) {
          changed[0] |= ProgramRewriter.passStream(mv, opcode, owner, name, type);
        }
      }
    }

    private void change(JdkEdit edit, Runnable instruction) {
      HookMethod hook = use(edit);
      switch (edit.kind()) {
        case PASS_RESULT -> instruction.run();
        case PASS_ARGUMENT_AND_RESULT -> {
          boolean wide = hook.arguments()[0].getSize() == 2;
          mv.visitInsn(wide ? Opcodes.DUP2 : Opcodes.DUP);
          instruction.run();
        }
        case REPLACE -> {}
        default -> throw new IllegalStateException(edit + " is for the beginning of a method");
      }
      hook.call(mv);
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
      super.visitMaxs(maxStack + MORE_STACK, maxLocals);
    }
  }

  /** Returns the classes whose changes the check at the start needs. */
  static List<String> needed() {
    List<String> names = new ArrayList<>();
    for (JdkEdit edit : EDITS) {
      if (!edit.type().endsWith("*") && !ContainerEdits.OPTIONAL.contains(edit)) {
        names.add(edit.type().replace('/', '.'));
      }
    }
    names.add("java.util.concurrent.CompletableFuture");
    names.add("jdk.internal.net.http.HttpClientImpl");
    names.add("jdk.internal.random.L32X64MixRandom");
    names.add("java.util.ImmutableCollections$SetN");
    names.add("java.util.ImmutableCollections$SetN$SetNIterator");
    return names;
  }
}

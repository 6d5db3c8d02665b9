package dev.ordeal.simulator.kept;

import static org.objectweb.asm.Opcodes.ACC_ABSTRACT;
import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_NATIVE;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ASM9;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;

/**
 * What a class file says about the initialisation of its class. Names are as in class files.
 *
 * @param hasBodies whether it has instance methods that are not abstract
 * @param variables the static fields that get their values when the program runs
 * @param triggers the static fields and static native methods, each as name and descriptor
 */
public record ClassShape(
    String name,
    String parent,
    List<String> interfaces,
    boolean isInterface,
    boolean hasInitialiser,
    boolean hasBodies,
    List<Variable> variables,
    Set<String> triggers) {

  /**
   * A static field.
   *
   * @param first its value before the initialiser runs; null for null and zero
   */
  public record Variable(String name, String descriptor, boolean isFinal, Object first) {}

  /** Reads a class file. */
  public static ClassShape read(byte[] file) {
    ClassReader reader = new ClassReader(file);
    Members members = new Members();
    reader.accept(members, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
    return new ClassShape(
        reader.getClassName(),
        reader.getSuperName(),
        List.of(reader.getInterfaces()),
        (reader.getAccess() & ACC_INTERFACE) != 0,
        members.hasInitialiser,
        members.hasBodies,
        members.variables,
        members.triggers);
  }

  private static final class Members extends ClassVisitor {
    private final List<Variable> variables = new ArrayList<>();
    private final Set<String> triggers = new HashSet<>();
    private boolean hasInitialiser;
    private boolean hasBodies;

    Members() {
      super(ASM9);
    }

    @Override
    public FieldVisitor visitField(
        int access, String name, String descriptor, String signature, Object value) {
      if ((access & ACC_STATIC) != 0) {
        triggers.add(name + descriptor);
        boolean isFinal = (access & ACC_FINAL) != 0;
        if (value == null || !isFinal) {
          variables.add(new Variable(name, descriptor, isFinal, value));
        }
      }
      return null;
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      hasInitialiser |= name.equals("<clinit>");
      hasBodies |= (access & (ACC_STATIC | ACC_ABSTRACT)) == 0;
      if ((access & ACC_STATIC) != 0 && (access & ACC_NATIVE) != 0) {
        triggers.add(name + descriptor);
      }
      return null;
    }
  }
}

package dev.ordeal.simulator;

import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.PUTSTATIC;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;

/**
 * The members of a class file, and what each method refers to. Overloads count as one method.
 *
 * @param parents its interfaces and then its superclass, the order in which the JVM looks for a
 *     field
 * @param mentionsJdbc the methods with a {@code jdbc:tc:} address, whose driver starts a container
 */
record ClassOutline(
    boolean isInterface,
    List<String> parents,
    Set<String> fields,
    Map<String, Set<Member>> methods,
    Set<String> mentionsJdbc) {
  /** A method or static field, with the class through which code names it. */
  record Member(String owner, String name) {}

  static ClassOutline of(byte[] bytes) {
    ClassReader file = new ClassReader(bytes);
    ClassOutline outline =
        new ClassOutline(
            (file.getAccess() & ACC_INTERFACE) != 0,
            Stream.concat(Stream.of(file.getInterfaces()), Stream.ofNullable(file.getSuperName()))
                .toList(),
            new HashSet<>(),
            new HashMap<>(),
            new HashSet<>());
    file.accept(
        new ClassVisitor(ASM9) {
          @Override
          public FieldVisitor visitField(
              int access, String name, String type, String signature, Object constant) {
            outline.fields.add(name);
            return null;
          }

          @Override
          public MethodVisitor visitMethod(
              int access, String name, String type, String signature, String[] thrown) {
            return outline.collector(name);
          }
        },
        ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    return outline;
  }

  String superclass() {
    return parents.get(parents.size() - 1);
  }

  private MethodVisitor collector(String method) {
    Set<Member> used = methods.computeIfAbsent(method, any -> new HashSet<>());
    return new MethodVisitor(ASM9) {
      @Override
      public void visitMethodInsn(
          int opcode, String owner, String name, String type, boolean ofInterface) {
        used.add(new Member(owner, name));
      }

      @Override
      public void visitFieldInsn(int opcode, String owner, String name, String type) {
        if (opcode == GETSTATIC || opcode == PUTSTATIC) {
          used.add(new Member(owner, name));
        }
      }

      @Override
      public void visitInvokeDynamicInsn(
          String name, String type, Handle bootstrap, Object... arguments) {
        Stream.of(arguments).forEach(this::visitLdcInsn);
      }

      @Override
      public void visitLdcInsn(Object constant) {
        if (constant instanceof Handle handle) {
          used.add(new Member(handle.getOwner(), handle.getName()));
        } else if (constant instanceof String text && text.startsWith("jdbc:tc:")) {
          mentionsJdbc.add(method);
        }
      }
    };
  }
}

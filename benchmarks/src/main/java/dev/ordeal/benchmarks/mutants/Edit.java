package dev.ordeal.benchmarks.mutants;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;

/** A change to one line of a class in a jar. */
record Edit(SourceLine line, Change change) {
  /** Changes a method, and has the {@link LineCounter} count the changed place. */
  interface Change {
    /**
     * Changes the instructions of a line among those of its method.
     *
     * @param number that of the edit among those of its mutant
     */
    void apply(InsnList code, List<AbstractInsnNode> line, int number);
  }

  /** Rewrites the class, and returns its full name. */
  String applyTo(FileSystem jar, int number) throws IOException {
    Path file;
    try (Stream<Path> all = Files.walk(jar.getPath("/"))) {
      file =
          line.only(all.filter(each -> each.endsWith(line.type() + ".class")).toList(), "classes");
    }
    ClassNode type = new ClassNode();
    new ClassReader(Files.readAllBytes(file)).accept(type, 0);
    MethodNode method =
        line.only(
            type.methods.stream()
                .filter(each -> each.name.equals(line.method()) && !instructions(each).isEmpty())
                .toList(),
            "methods");
    change.apply(method.instructions, instructions(method), number);
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    type.accept(writer);
    Files.write(file, writer.toByteArray());
    return Type.getObjectType(type.name).getClassName();
  }

  private List<AbstractInsnNode> instructions(MethodNode method) {
    List<AbstractInsnNode> found = new ArrayList<>();
    boolean isInLine = false;
    for (AbstractInsnNode each : method.instructions) {
      if (each instanceof LineNumberNode mark) {
        isInLine = mark.line == line.number();
      } else if (isInLine) {
        found.add(each);
      }
    }
    return found;
  }
}

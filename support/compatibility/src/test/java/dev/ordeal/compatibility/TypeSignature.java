package dev.ordeal.compatibility;

import static org.objectweb.asm.Opcodes.ACC_ABSTRACT;
import static org.objectweb.asm.Opcodes.ACC_DEPRECATED;
import static org.objectweb.asm.Opcodes.ACC_ENUM;
import static org.objectweb.asm.Opcodes.ACC_PROTECTED;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ASM9;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;

/** What a class file shows to other packages. Names are as in class files: {@code a/b/C$D}. */
final class TypeSignature {
  private static final Pattern OWN_TYPE = Pattern.compile("L(dev/ordeal/[^;<]+)");

  /**
   * A type of Ordeal that a signature names.
   *
   * @param member the name of a method or field; empty in the declaration of the type itself
   * @param descriptor tells overloaded methods apart
   * @param type what is named
   */
  record Mention(Optional<String> member, String descriptor, String type) {}

  private final ClassWriter stripped = new ClassWriter(0);
  private final List<String> supertypes = new ArrayList<>();
  private final Set<Mention> mentions = new LinkedHashSet<>();
  private final String name;
  private final Set<String> hidden;
  private Optional<String> outer = Optional.empty();
  private int access;
  private boolean sealed;

  TypeSignature(byte[] classFile) {
    this(classFile, Set.of());
  }

  private TypeSignature(byte[] classFile, Set<String> hidden) {
    this.hidden = hidden;
    ClassReader reader = new ClassReader(classFile);
    name = reader.getClassName();
    reader.accept(new Stripper(), ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
  }

  /** Returns this type as if these types, and the members that name them, were package-private. */
  TypeSignature hiding(Set<String> types) {
    return new TypeSignature(classFile(), types);
  }

  String name() {
    return name;
  }

  String packageName() {
    return name.substring(0, name.lastIndexOf('/'));
  }

  Optional<String> outer() {
    return outer;
  }

  List<String> supertypes() {
    return supertypes;
  }

  /** Leaves out deprecated members. */
  Set<Mention> mentions() {
    return mentions;
  }

  boolean isPublicOrProtected() {
    return isPublicOrProtected(access);
  }

  private static boolean isPublicOrProtected(int access) {
    return (access & (ACC_PUBLIC | ACC_PROTECTED)) != 0;
  }

  boolean isDeprecated() {
    return (access & ACC_DEPRECATED) != 0;
  }

  boolean isSealed() {
    return sealed && (access & ACC_ENUM) == 0;
  }

  /** Returns the class file with public and protected declarations only. */
  byte[] classFile() {
    return stripped.toByteArray();
  }

  private void mention(Optional<String> member, String descriptor, String signature) {
    OWN_TYPE
        .matcher(signature)
        .results()
        .forEach(type -> mentions.add(new Mention(member, descriptor, type.group(1))));
  }

  private static String descriptors(List<String> types) {
    return "L" + String.join(";L", types) + ";";
  }

  /** Has no delegate, so whatever it does not copy is dropped. */
  private final class Stripper extends ClassVisitor {
    Stripper() {
      super(ASM9);
    }

    @Override
    public void visit(
        int version, int flags, String type, String generic, String parent, String[] interfaces) {
      access = accessOfType(flags);
      stripped.visit(version, access, type, generic, parent, interfaces);
      supertypes.add(parent);
      supertypes.addAll(List.of(interfaces));
      mention(Optional.empty(), "", generic == null ? descriptors(supertypes) : generic);
    }

    @Override
    public void visitPermittedSubclass(String subclass) {
      stripped.visitPermittedSubclass(subclass);
      sealed = true;
    }

    @Override
    public void visitInnerClass(String inner, String outerName, String simpleName, int flags) {
      if (inner.equals(name)) {
        stripped.visitInnerClass(inner, outerName, simpleName, accessOfType(flags));
        access = accessOfType(flags) | (access & ACC_DEPRECATED);
        outer = Optional.ofNullable(outerName);
      }
    }

    @Override
    public FieldVisitor visitField(
        int flags, String field, String descriptor, String generic, Object value) {
      if (isPublicOrProtected(flags) && !namesHidden(descriptor, generic)) {
        stripped.visitField(flags, field, descriptor, generic, null);
        member(flags, field, descriptor, generic, List.of());
      }
      return null;
    }

    @Override
    public MethodVisitor visitMethod(
        int flags, String method, String descriptor, String generic, String[] thrown) {
      // Left out, an abstract method would count as newly added, which breaks subtypes.
      boolean isAbstract = (flags & ACC_ABSTRACT) != 0;
      if (isPublicOrProtected(flags) && (isAbstract || !namesHidden(descriptor, generic))) {
        stripped.visitMethod(flags, method, descriptor, generic, thrown);
        member(flags, method, descriptor, generic, thrown == null ? List.of() : List.of(thrown));
      }
      return null;
    }

    private int accessOfType(int flags) {
      return hidden.contains(name) ? flags & ~(ACC_PUBLIC | ACC_PROTECTED) : flags;
    }

    private boolean namesHidden(String descriptor, String generic) {
      return OWN_TYPE
          .matcher(generic == null ? descriptor : generic)
          .results()
          .anyMatch(type -> hidden.contains(type.group(1)));
    }

    private void member(
        int flags, String member, String descriptor, String generic, List<String> thrown) {
      if ((flags & (ACC_SYNTHETIC | ACC_DEPRECATED)) == 0) {
        String signature = generic == null ? descriptor : generic;
        mention(Optional.of(member), descriptor, signature + descriptors(thrown));
      }
    }
  }
}

package dev.ordeal.simulator;

import dev.ordeal.simulator.ClassOutline.Member;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Finds the class initialisers that may start a container, by following calls through the project.
 * It errs towards yes. Names have slashes.
 */
final class ContainerStarts {
  private static final String INITIALISER = "<clinit>";
  private static final String LIBRARY = "org/testcontainers/";

  private final Function<String, Optional<byte[]>> project;
  private final Map<String, Optional<ClassOutline>> outlines = new ConcurrentHashMap<>();
  private final Map<Member, Boolean> starts = new ConcurrentHashMap<>();

  ContainerStarts(Function<String, Optional<byte[]>> project) {
    this.project = project;
  }

  private Optional<ClassOutline> outline(String type) {
    return outlines.computeIfAbsent(type, name -> project.apply(name).map(ClassOutline::of));
  }

  boolean isInterface(String type) {
    return outline(type).filter(ClassOutline::isInterface).isPresent();
  }

  /** Returns the class of the project that declares a field. */
  Optional<String> declaring(String owner, String field) {
    return outline(owner)
        .flatMap(type ->
            type.fields().contains(field)
                ? Optional.of(owner)
                : type.parents().stream()
                    .flatMap(parent -> declaring(parent, field).stream())
                    .findFirst());
  }

  /**
   * Returns whether the initialiser of a class of the project, or of a superclass, may start one.
   */
  boolean inInitialiser(String type) {
    Member initialiser = new Member(type, INITIALISER);
    return outline(type).isPresent()
        && (starts.containsKey(initialiser) ? starts.get(initialiser) : search(initialiser));
  }

  private boolean search(Member first) {
    Set<Member> seen = new HashSet<>(List.of(first));
    Deque<Member> unread = new ArrayDeque<>(seen);
    while (!unread.isEmpty()) {
      Member member = unread.pop();
      if (callsEngine(member)) {
        starts.put(first, true);
        return true;
      }
      outline(member.owner()).stream()
          .flatMap(type -> next(member, type).stream())
          .filter(each -> starts.getOrDefault(each, true) && seen.add(each))
          .forEach(unread::add);
    }
    seen.forEach(each -> starts.put(each, false));
    return false;
  }

  private boolean callsEngine(Member member) {
    String owner = member.owner();
    return (List.of("start", "deepStart").contains(member.name())
            && (owner.startsWith(LIBRARY)
                || (owner.endsWith("Container") && outline(owner).isEmpty())))
        || owner.equals(LIBRARY + "DockerClientFactory")
        || outline(owner).filter(type -> type.mentionsJdbc().contains(member.name())).isPresent();
  }

  private static List<Member> next(Member member, ClassOutline type) {
    List<Member> next = new ArrayList<>(type.methods().getOrDefault(member.name(), Set.of()));
    next.add(new Member(member.owner(), INITIALISER));
    if (member
        .name()
        .equals("<init>")) { // Anybody may call the new object, through any of its types.
      type.methods().keySet().forEach(name -> next.add(new Member(member.owner(), name)));
    } else if (member.name().equals(INITIALISER)) {
      next.add(new Member(type.superclass(), INITIALISER));
    } else {
      type.parents().forEach(parent -> next.add(new Member(parent, member.name())));
    }
    return next;
  }
}

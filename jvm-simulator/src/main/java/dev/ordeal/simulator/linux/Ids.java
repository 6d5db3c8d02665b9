package dev.ordeal.simulator.linux;

/** The four ids that a process has of its user, or of its group; see credentials(7). */
record Ids(int real, int effective, int saved, int ofFiles) {
  /** In an argument, keeps an id as it is. */
  static final int UNCHANGED = -1;

  static Ids all(int id) {
    return new Ids(id, id, id, id);
  }

  boolean has(int id) {
    return id == real || id == effective || id == saved;
  }

  /** Answers setuid(2). */
  Ids set(int id, boolean isPrivileged) {
    if (id == UNCHANGED) {
      throw Errno.EINVAL.error();
    }
    require(isPrivileged || id == real || id == saved);
    return isPrivileged ? all(id) : new Ids(real, id, saved, id);
  }

  /** Answers setreuid(2). */
  Ids set(int newReal, int newEffective, boolean isPrivileged) {
    require(isPrivileged || or(newReal, real) == real || newReal == effective);
    boolean saves = newReal != UNCHANGED || or(newEffective, real) != real;
    return set(
        newReal, newEffective, saves ? or(newEffective, effective) : UNCHANGED, isPrivileged);
  }

  /** Answers setresuid(2). */
  Ids set(int newReal, int newEffective, int newSaved, boolean isPrivileged) {
    int acting = or(newEffective, effective);
    Ids next = new Ids(or(newReal, real), acting, or(newSaved, saved), acting);
    require(isPrivileged || (has(next.real) && has(acting) && has(next.saved)));
    return next;
  }

  /** Answers setfsuid(2), which never fails. */
  Ids setOfFiles(int id, boolean isPrivileged) {
    return id != UNCHANGED && (isPrivileged || has(id))
        ? new Ids(real, effective, saved, id)
        : this;
  }

  /** Returns them for a new program that acts with this id. */
  Ids executing(int id) {
    return new Ids(real, id, id, id);
  }

  static int or(int id, int unchanged) {
    return id == UNCHANGED ? unchanged : id;
  }

  private static void require(boolean isAllowed) {
    if (!isAllowed) {
      throw Errno.EPERM.error();
    }
  }

  /** Returns them as {@code /proc} shows them. */
  String inWords() {
    return real + "\t" + effective + "\t" + saved + "\t" + ofFiles;
  }
}

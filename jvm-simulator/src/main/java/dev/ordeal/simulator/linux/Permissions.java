package dev.ordeal.simulator.linux;

/** The type, mode and owner of a file, which only the simulation knows. */
record Permissions(int mode, Owner owner) {
  /** Those of a folder such as {@code /tmp}. */
  static final Permissions PUBLIC_FOLDER = new Permissions(Inode.S_IFDIR | 01777, Owner.ROOT);

  private static final int USUAL = 0644;
  private static final int OF_OTHERS = 077;

  static Permissions of(Inode file) {
    return new Permissions(file.mode, file.owner);
  }

  /** Leaves out of a real mode what depends on the caller's umask. */
  static int usualMode(int real) {
    return (real & Inode.S_IFMT)
        | USUAL
        | ((real & Inode.ALL_EXECUTE) == 0 ? 0 : Inode.ALL_EXECUTE);
  }

  static boolean isPrivate(int mode) {
    return (mode & OF_OTHERS) == 0;
  }

  void giveTo(Inode file) {
    file.mode = mode;
    file.owner = owner;
  }
}

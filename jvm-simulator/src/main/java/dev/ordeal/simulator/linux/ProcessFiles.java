package dev.ordeal.simulator.linux;

import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** What a process has of the file system, besides its descriptors. */
final class ProcessFiles {
  /** By their addresses. An entry stays until its address is mapped again. */
  private final NavigableMap<Long, MappingCalls.Mapping> mappings = new TreeMap<>();

  private Inode folder;
  private Optional<Inode> program = Optional.empty();
  private int umask = 022;

  void inherit(ProcessFiles parent) {
    mappings.putAll(parent.mappings);
    folder = parent.folder;
    program = parent.program;
    umask = parent.umask;
  }

  NavigableMap<Long, MappingCalls.Mapping> mappings() {
    return mappings;
  }

  Inode folder() {
    return folder;
  }

  void setFolder(Inode newFolder) {
    if (!newFolder.isFolder()) {
      throw Errno.ENOTDIR.error();
    }
    folder = newFolder;
  }

  Optional<Inode> program() {
    return program;
  }

  void executed(Inode newProgram) {
    program = Optional.of(newProgram);
    mappings.clear();
  }

  /** Returns the permissions of a new file for which it has asked for these. */
  int masked(int permissions) {
    return permissions & Inode.PERMISSIONS & ~umask;
  }

  /** Returns the old mask. */
  int setUmask(int mask) {
    int old = umask;
    umask = mask & 0777;
    return old;
  }
}

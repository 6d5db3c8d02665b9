package dev.ordeal.simulator.linux;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Who a process is, and what it may therefore do. All its threads have the same credentials. */
final class Credentials {
  static final int READ = 4;
  static final int WRITE = 2;
  static final int EXECUTE = 1;

  private static final int OWNER_SHIFT = 6;
  private static final int GROUP_SHIFT = 3;

  private final Capabilities capabilities;
  private Ids users;
  private Ids groups;
  private List<Integer> otherGroups;

  Credentials(Owner owner, List<Integer> otherGroups) {
    users = Ids.all(owner.user());
    groups = Ids.all(owner.group());
    this.otherGroups = otherGroups;
    capabilities = new Capabilities(owner.user() == 0);
  }

  Credentials(Credentials parent) {
    users = parent.users;
    groups = parent.groups;
    otherGroups = parent.otherGroups;
    capabilities = new Capabilities(parent.capabilities);
  }

  Ids users() {
    return users;
  }

  void setUsers(Ids next) {
    capabilities.userChanged(users, next);
    users = next;
  }

  Ids groups() {
    return groups;
  }

  void setGroups(Ids next) {
    groups = next;
  }

  List<Integer> otherGroups() {
    return otherGroups;
  }

  void setOtherGroups(List<Integer> next) {
    otherGroups = next;
  }

  Capabilities capabilities() {
    return capabilities;
  }

  Owner effective() {
    return new Owner(users.effective(), groups.effective());
  }

  /** Returns those by which access(2) decides. */
  Credentials real() {
    return new Credentials(new Owner(users.real(), groups.real()), otherGroups);
  }

  /** Takes the ids of a program that has the bits for that. */
  void executed(Inode program) {
    Owner before = effective();
    int mode = capabilities.gainsNothing() ? 0 : program.mode;
    users = users.executing((mode & Inode.S_ISUID) == 0 ? before.user() : program.owner.user());
    groups = groups.executing((mode & Inode.S_ISGID) == 0 ? before.group() : program.owner.group());
    capabilities.executed(users, !before.equals(effective()));
  }

  boolean maySignal(Credentials other) {
    return capabilities.has(Capabilities.KILL)
        || IntStream.of(users.real(), users.effective())
            .anyMatch(id -> id == other.users.real() || id == other.users.saved());
  }

  // ---- files

  boolean isIn(int group) {
    return group == groups.ofFiles() || otherGroups.contains(group);
  }

  /** Returns the owner of a file that it creates in a folder. */
  Owner ownerIn(Inode folder) {
    return new Owner(
        users.ofFiles(),
        (folder.mode & Inode.S_ISGID) == 0 ? groups.ofFiles() : folder.owner.group());
  }

  /** Fails with EACCES unless it may use a file in these ways, whoever runs Ordeal. */
  void require(Inode file, int ways) {
    int granted =
        file.mode >> (owns(file) ? OWNER_SHIFT : isIn(file.owner.group()) ? GROUP_SHIFT : 0);
    if (capabilities.has(Capabilities.DAC_OVERRIDE)) {
      granted =
          READ | WRITE | (file.isFolder() || (file.mode & Inode.ALL_EXECUTE) != 0 ? EXECUTE : 0);
    }
    if ((granted & ways) != ways) {
      throw Errno.EACCES.error();
    }
  }

  private boolean owns(Inode file) {
    return file.owner.user() == users.ofFiles();
  }

  boolean actsAsOwner(Inode file) {
    return owns(file) || capabilities.has(Capabilities.FOWNER);
  }

  void requireOwner(Inode file) {
    if (!actsAsOwner(file)) {
      throw Errno.EPERM.error();
    }
  }

  boolean mayGive(Inode file, Owner next) {
    return capabilities.has(Capabilities.CHOWN)
        || (owns(file)
            && next.user() == file.owner.user()
            && (next.group() == file.owner.group() || isIn(next.group())));
  }

  /** Returns its lines of {@code /proc/PID/status}, without the last line break. */
  String inWords() {
    return "Uid:\t%s\nGid:\t%s\nGroups:\t%s"
        .formatted(
            users.inWords(),
            groups.inWords(),
            otherGroups.stream().map(group -> group + " ").collect(Collectors.joining()));
  }
}

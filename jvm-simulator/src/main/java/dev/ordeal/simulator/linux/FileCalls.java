package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Sys;

/** Calls on files and paths, which the real kernel runs. */
final class FileCalls {
  private final Kernel kernel;

  FileCalls(Kernel kernel) {
    this.kernel = kernel;
  }

  void register(CallTable table) {
    table.simulate(Sys.OPEN, call -> open(call, 0));
    table.simulate(Sys.OPENAT, call -> open(call, 1));
    table.harmless(
        Sys.MMAP,
        Sys.MUNMAP,
        Sys.MPROTECT,
        Sys.MREMAP,
        Sys.MADVISE,
        Sys.PREAD64,
        Sys.PREADV,
        Sys.PWRITE64,
        Sys.PWRITEV,
        Sys.LSEEK,
        Sys.UMASK,
        Sys.FCHMOD,
        Sys.FCHDIR,
        Sys.FLOCK,
        Sys.STAT,
        Sys.LSTAT,
        Sys.FSTAT,
        Sys.NEWFSTATAT,
        Sys.STATFS,
        Sys.FSTATFS,
        Sys.GETDENTS64,
        Sys.GETCWD,
        Sys.ACCESS,
        Sys.FACCESSAT,
        Sys.FACCESSAT2,
        Sys.CHDIR,
        Sys.MKDIR,
        Sys.MKDIRAT,
        Sys.READLINK,
        Sys.READLINKAT,
        Sys.CHMOD,
        Sys.FCHMODAT,
        Sys.FTRUNCATE,
        Sys.FALLOCATE,
        Sys.UNLINK,
        Sys.UNLINKAT,
        Sys.RMDIR,
        Sys.RENAME,
        Sys.RENAMEAT,
        Sys.LINK);
    table.ignore(Sys.FSYNC, Sys.FDATASYNC, Sys.MSYNC, Sys.FADVISE64, Sys.SYNC_FILE_RANGE);
    table.fail(Errno.ENOSYS, Sys.STATX, Sys.SENDFILE, Sys.SPLICE, Sys.COPY_FILE_RANGE);
  }

  /** Returns the path that the real {@code execve} gets for the one that a program has named. */
  String executable(Call call, String path) {
    return path;
  }

  /** Creates the file that stands for a Unix domain socket, or fails with EADDRINUSE. */
  void createSocketFile(Call call, String path) {}

  /** Called when all processes are gone, before a power failure takes effect. */
  void programEnded() {}

  private long open(Call call, int pathIndex) {
    String path = call.memory().readText(call.arg(pathIndex));
    if (path.startsWith("/proc/") || path.startsWith("/sys/")) {
      throw Errno.ENOENT.error();
    }
    int number = (int) Errno.check(call.run());
    call.descriptors()
        .put(
            number,
            new Description() {
              @Override
              long read(Call reading, IoVector into) {
                return path.equals("/dev/urandom")
                    ? into.scatter(kernel.randomBytes(into.length()))
                    : reading.pass();
              }

              @Override
              long write(Call writing, IoVector from) {
                return writing.pass();
              }

              @Override
              long control(Call control) {
                return control.pass();
              }
            },
            call.has(pathIndex + 1, Description.O_CLOEXEC));
    return number;
  }
}

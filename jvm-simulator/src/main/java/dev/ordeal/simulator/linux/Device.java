package dev.ordeal.simulator.linux;

import java.util.List;

/** One of the few devices that programs can open. */
final class Device extends OpenFile {
  static final List<String> NAMES =
      List.of("/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom");

  Device(Kernel kernel, Inode inode, int flags) {
    super(kernel, inode, flags);
  }

  @Override
  long read(Call call, IoVector into) {
    return inode.name.text().endsWith("random")
        ? into.scatter(kernel.randomBytes(into.length()))
        : call.pass();
  }

  @Override
  long write(Call call, IoVector from) {
    if (!writes()) {
      return Errno.EBADF.result();
    }
    return inode.name.text().endsWith("full") ? Errno.ENOSPC.result() : from.length();
  }

  @Override
  long seek(Call call, long offset, int whence) {
    return 0;
  }
}

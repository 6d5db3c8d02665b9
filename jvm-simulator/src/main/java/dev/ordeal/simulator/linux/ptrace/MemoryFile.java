package dev.ordeal.simulator.linux.ptrace;

/** A file in memory that this JVM has open, and that ends with it. */
public final class MemoryFile implements AutoCloseable {
  private static final int MFD_CLOEXEC = 1;

  private final NativeAccess linux;
  private final long descriptor;

  MemoryFile(NativeAccess linux, long name, long bytes) {
    this.linux = linux;
    descriptor =
        Ptrace.require(linux.call(Sys.MEMFD_CREATE, name, MFD_CLOEXEC, 0, 0), Sys.MEMFD_CREATE);
    Ptrace.require(linux.call(Sys.FTRUNCATE, descriptor, bytes, 0, 0), Sys.FTRUNCATE);
  }

  long descriptor() {
    return descriptor;
  }

  /** Returns the path by which another process opens it. */
  public String path() {
    return "/proc/" + linux.call(Sys.GETPID, 0, 0, 0, 0) + "/fd/" + descriptor;
  }

  @Override
  public void close() {
    linux.call(Sys.CLOSE, descriptor, 0, 0, 0);
  }
}

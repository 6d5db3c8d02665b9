package dev.ordeal.simulator.linux.ptrace;

/** A file that this JVM keeps within reach, even if it loses its name and all other descriptors. */
public final class HeldFile implements AutoCloseable {
  private static final int O_PATH_AND_CLOEXEC = 0x28_0000;

  private final NativeAccess linux;
  private final long descriptor;

  /** Holds what a descriptor of a stopped thread refers to. */
  public HeldFile(NativeAccess linux, Tracee owner, int itsDescriptor) {
    this.linux = linux;
    NativeBuffer buffer = new NativeBuffer(linux);
    long path = buffer.add(Struct.text("/proc/" + owner.id() + "/fd/" + itsDescriptor));
    long result = linux.call(Sys.OPENAT, Ptrace.AT_FDCWD, path, O_PATH_AND_CLOEXEC, 0);
    buffer.close();
    descriptor = Ptrace.require(result, Sys.OPENAT);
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

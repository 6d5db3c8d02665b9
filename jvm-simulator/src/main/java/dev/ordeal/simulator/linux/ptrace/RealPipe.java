package dev.ordeal.simulator.linux.ptrace;

import java.nio.ByteBuffer;

/** A pipe between this JVM and a program. The JVM's reads and writes never block. */
public final class RealPipe implements AutoCloseable {
  private static final int O_NONBLOCK_CLOEXEC = 0x8_0800;
  private static final int FIONREAD = 0x541b;

  private final NativeAccess linux;
  private final NativeBuffer buffer;
  private final ByteBuffer bytes;
  private final int reading;
  private final int writing;

  /** Opens both ends. */
  public RealPipe(NativeAccess linux) {
    this.linux = linux;
    buffer = new NativeBuffer(linux);
    bytes = linux.view(buffer.rest(), NativeBuffer.BYTES);
    Ptrace.require(linux.call(Sys.PIPE2, buffer.rest(), O_NONBLOCK_CLOEXEC, 0, 0), Sys.PIPE2);
    reading = buffer.intAt(buffer.rest());
    writing = buffer.intAt(buffer.rest() + Integer.BYTES);
  }

  /** Returns the path by which another process opens either end. */
  public String path() {
    return "/proc/" + ProcessHandle.current().pid() + "/fd/" + reading;
  }

  /** Returns whether the pipe has no unread bytes. */
  public boolean isEmpty() {
    linux.call(Sys.IOCTL, reading, FIONREAD, buffer.rest(), 0);
    return buffer.intAt(buffer.rest()) == 0;
  }

  /** Writes the next part of some data; returns false if the pipe is full. */
  public boolean write(ByteBuffer data) {
    int length = Math.min(data.remaining(), NativeBuffer.BYTES);
    bytes.put(0, data, data.position(), length);
    int written = (int) Math.max(0, linux.call(Sys.WRITE, writing, buffer.rest(), length, 0));
    data.position(data.position() + written);
    return written > 0;
  }

  /** Reads up to one page; returns no bytes if the pipe is empty. */
  public byte[] read() {
    long count = linux.call(Sys.READ, reading, buffer.rest(), NativeBuffer.BYTES, 0);
    byte[] data = new byte[(int) Math.max(0, count)];
    bytes.get(0, data);
    return data;
  }

  @Override
  public void close() {
    linux.call(Sys.CLOSE, reading, 0, 0, 0);
    linux.call(Sys.CLOSE, writing, 0, 0, 0);
    buffer.close();
  }
}

package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Reads and writes what sendmsg(2) and recvmsg(2) carry beside the data; see cmsg(3). */
final class ControlMessages {
  static final int MSG_CTRUNC = 8;
  private static final int HEADER_BYTES = 16;
  private static final int SOL_SOCKET = 1;
  private static final int SCM_RIGHTS = 1;
  private static final int SCM_CREDENTIALS = 2;
  private static final int MOST_DESCRIPTORS = 253;
  private static final int MOST_BYTES = 20_480;

  private final Call call;
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();
  private final int room;
  private boolean isCut;

  /** Begins the control messages for a receiver, who has room for so many bytes. */
  ControlMessages(Call call, long room) {
    this.call = call;
    this.room = (int) Math.min(room & Long.MAX_VALUE, MOST_BYTES);
  }

  /** Returns the descriptors that a sender's control messages name, which are all open. */
  static List<Integer> descriptors(Call call, LinuxSocket socket, long address, long length) {
    if (length < 0 || length > MOST_BYTES) {
      throw Errno.ENOBUFS.error();
    }
    ByteBuffer all = call.memory().struct(address, (int) length);
    List<Integer> numbers = new ArrayList<>();
    for (int at = 0; at + HEADER_BYTES <= length; at += aligned((int) all.getLong(at))) {
      long size = all.getLong(at);
      boolean isOwn = all.getInt(at + Long.BYTES) == SOL_SOCKET;
      int type = all.getInt(at + Long.BYTES + Integer.BYTES);
      if (size < HEADER_BYTES
          || size > length - at
          || (isOwn && type != SCM_RIGHTS && type != SCM_CREDENTIALS)) {
        throw Errno.EINVAL.error();
      }
      if (socket.family != LinuxSocket.AF_UNIX
          && !UdpSocket.isHint(all.getInt(at + Long.BYTES), type)) {
        throw call.kernel()
            .refuse("the control message " + type + " in TCP or UDP", Errno.EOPNOTSUPP);
      }
      for (int i = HEADER_BYTES;
          isOwn && type == SCM_RIGHTS && i + Integer.BYTES <= size;
          i += Integer.BYTES) {
        numbers.add(all.getInt(at + i));
      }
    }
    if (numbers.size() > MOST_DESCRIPTORS) {
      throw Errno.EINVAL.error();
    }
    numbers.forEach(call.descriptors()::get);
    return numbers;
  }

  private static int aligned(int bytes) {
    return (bytes + Long.BYTES - 1) & -Long.BYTES;
  }

  void addCredentials(Peer sender) {
    add(SOL_SOCKET, SCM_CREDENTIALS, sender.bytes());
  }

  /** Gives the receiver as many of the descriptors as it has room for. */
  void addDescriptors(List<PassedDescriptor> passed, boolean closeOnExec) {
    int most = Math.min(passed.size(), (room - written.size() - HEADER_BYTES) / Integer.BYTES);
    List<Integer> numbers = new ArrayList<>();
    try {
      while (numbers.size() < most) {
        numbers.add(passed.get(numbers.size()).addTo(call, closeOnExec));
      }
    } catch (ErrnoException e) {
      // As on Linux, a process that can open no more gets a message that is cut.
    }
    isCut |= numbers.size() < passed.size();
    if (!numbers.isEmpty()) {
      add(SOL_SOCKET, SCM_RIGHTS, Struct.ints(numbers.stream().mapToInt(each -> each).toArray()));
    }
  }

  void add(int level, int type, byte[] data) {
    int left = room - written.size();
    int size = HEADER_BYTES + data.length;
    isCut |= left < size;
    if (left >= HEADER_BYTES) {
      byte[] whole =
          Struct.of(aligned(size))
              .putLong(Math.min(size, left))
              .putInt(level)
              .putInt(type)
              .put(data)
              .array();
      written.write(whole, 0, Math.min(whole.length, left));
    }
  }

  byte[] bytes() {
    return written.toByteArray();
  }

  /** Returns what the message's flags say of them. */
  int flags() {
    return isCut ? MSG_CTRUNC : 0;
  }
}

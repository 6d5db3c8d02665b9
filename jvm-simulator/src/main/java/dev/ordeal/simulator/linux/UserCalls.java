package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Calls that read and change the {@link Credentials} of a process. The real ones never change. */
final class UserCalls {
  private static final int MOST_GROUPS = 65536;
  private static final int VERSION_1 = 0x1998_0330;
  private static final int VERSION_2 = 0x2007_1026;
  private static final int VERSION_3 = 0x2008_0522;
  private static final int SETS_BYTES = 3 * Integer.BYTES;

  /** A change of the ids of the user, or of the group. */
  private interface Change {
    Ids of(Call call, Ids ids, boolean isPrivileged);
  }

  private UserCalls() {}

  static void register(CallTable table) {
    table.simulate(Sys.GETUID, call -> call.credentials().users().real());
    table.simulate(Sys.GETEUID, call -> call.credentials().users().effective());
    table.simulate(Sys.GETGID, call -> call.credentials().groups().real());
    table.simulate(Sys.GETEGID, call -> call.credentials().groups().effective());
    table.simulate(Sys.GETRESUID, call -> tell(call, call.credentials().users()));
    table.simulate(Sys.GETRESGID, call -> tell(call, call.credentials().groups()));
    registerPair(table, Sys.SETUID, Sys.SETGID, (call, ids, may) -> ids.set(call.intArg(0), may));
    registerPair(
        table,
        Sys.SETREUID,
        Sys.SETREGID,
        (call, ids, may) -> ids.set(call.intArg(0), call.intArg(1), may));
    registerPair(
        table,
        Sys.SETRESUID,
        Sys.SETRESGID,
        (call, ids, may) -> ids.set(call.intArg(0), call.intArg(1), call.intArg(2), may));
    registerPair(
        table, Sys.SETFSUID, Sys.SETFSGID, (call, ids, may) -> ids.setOfFiles(call.intArg(0), may));
    table.simulateForFree(Sys.GETGROUPS, UserCalls::tellGroups);
    table.simulateForFree(Sys.SETGROUPS, UserCalls::setGroups);
    table.simulate(Sys.CAPGET, UserCalls::tellCapabilities);
    table.simulate(Sys.CAPSET, UserCalls::setCapabilities);
    table.fail(Errno.EPERM, Sys.KEYCTL, Sys.ADD_KEY, Sys.REQUEST_KEY); // As under Docker.
  }

  private static void registerPair(CallTable table, Sys ofUser, Sys ofGroup, Change change) {
    table.simulate(
        ofUser,
        call -> {
          Credentials own = call.credentials();
          Ids old = own.users();
          own.setUsers(change.of(call, old, own.capabilities().has(Capabilities.SETUID)));
          return ofUser == Sys.SETFSUID ? old.ofFiles() : 0;
        });
    table.simulate(
        ofGroup,
        call -> {
          Credentials own = call.credentials();
          Ids old = own.groups();
          own.setGroups(change.of(call, old, own.capabilities().has(Capabilities.SETGID)));
          return ofGroup == Sys.SETFSGID ? old.ofFiles() : 0;
        });
  }

  private static long tell(Call call, Ids ids) {
    call.reply(0, Struct.ints(ids.real()));
    call.reply(1, Struct.ints(ids.effective()));
    return call.reply(2, Struct.ints(ids.saved()));
  }

  private static long tellGroups(Call call) {
    int[] groups = call.credentials().otherGroups().stream().mapToInt(group -> group).toArray();
    if (call.intArg(0) != 0) {
      if (call.intArg(0) < groups.length) {
        throw Errno.EINVAL.error();
      }
      call.memory().write(call.arg(1), Struct.ints(groups));
    }
    return groups.length;
  }

  private static long setGroups(Call call) {
    int count = call.intArg(0);
    if (!call.credentials().capabilities().has(Capabilities.SETGID)) {
      throw Errno.EPERM.error();
    }
    if (count < 0 || count > MOST_GROUPS) {
      throw Errno.EINVAL.error();
    }
    ByteBuffer groups = call.memory().struct(call.arg(1), count * Integer.BYTES);
    call.credentials()
        .setOtherGroups(
            IntStream.range(0, count)
                .mapToObj(i -> groups.getInt(i * Integer.BYTES))
                .sorted()
                .toList());
    return 0;
  }

  /** Returns the length of the data; for an unknown version, names the right one instead. */
  private static OptionalInt dataBytes(Call call) {
    return switch (call.memory().readInt(call.arg(0))) {
      case VERSION_1 -> OptionalInt.of(SETS_BYTES);
      case VERSION_2, VERSION_3 -> OptionalInt.of(2 * SETS_BYTES);
      default -> {
        call.memory().writeInt(call.arg(0), VERSION_3);
        yield OptionalInt.empty();
      }
    };
  }

  private static LinuxProcess named(Call call) {
    int id = call.memory().readInt(call.arg(0) + Integer.BYTES);
    return id == 0
        ? call.process()
        : call.kernel().task(id).orElseThrow(Errno.ESRCH::error).process();
  }

  private static long tellCapabilities(Call call) {
    OptionalInt bytes = dataBytes(call);
    if (call.arg(1) == 0) {
      return 0;
    }
    ByteBuffer data = Struct.of(bytes.orElseThrow(Errno.EINVAL::error));
    Capabilities.Sets sets = named(call).credentials().capabilities().sets();
    for (int shift = 0; data.hasRemaining(); shift += Integer.SIZE) {
      data.putInt((int) (sets.effective() >> shift))
          .putInt((int) (sets.permitted() >> shift))
          .putInt((int) (sets.inheritable() >> shift));
    }
    return call.reply(1, Struct.bytes(data));
  }

  private static long setCapabilities(Call call) {
    byte[] given =
        call.memory().read(call.arg(1), dataBytes(call).orElseThrow(Errno.EINVAL::error));
    if (named(call) != call.process()) {
      throw Errno.EPERM.error();
    }
    ByteBuffer data = Struct.wrap(Arrays.copyOf(given, 2 * SETS_BYTES));
    call.credentials()
        .capabilities()
        .set(new Capabilities.Sets(nextSet(data), nextSet(data), nextSet(data)));
    return 0;
  }

  private static long nextSet(ByteBuffer data) {
    long high = data.getInt(data.position() + SETS_BYTES);
    return (high << Integer.SIZE) | Integer.toUnsignedLong(data.getInt());
  }
}

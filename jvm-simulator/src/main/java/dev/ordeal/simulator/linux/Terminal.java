package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** A pseudo-terminal with its open ends and its session; see pty(7) and ioctl_tty(2). */
final class Terminal {
  private static final int O_NOCTTY = 0x100;
  private static final int TCGETS = 0x5401;
  private static final int TCSETS = 0x5402;
  private static final int TCSETSW = 0x5403;
  private static final int TCSETSF = 0x5404;
  private static final int TCSBRK = 0x5409;
  private static final int TCFLSH = 0x540b;
  private static final int TIOCSCTTY = 0x540e;
  private static final int TIOCGPGRP = 0x540f;
  private static final int TIOCSPGRP = 0x5410;
  private static final int TIOCGWINSZ = 0x5413;
  private static final int TIOCSWINSZ = 0x5414;
  private static final int TIOCNOTTY = 0x5422;
  private static final int TIOCGSID = 0x5429;
  private static final int TIOCGPTPEER = 0x5441;
  private static final int TIOCGPTN = 0x8004_5430;
  private static final int TIOCSPTLCK = 0x4004_5431;
  private static final int TCOFLUSH = 1;

  private record Session(LinuxProcess leader, int foreground) {}

  private final Kernel kernel;
  private final Terminals terminals;
  private final int index;
  private final Inode inode;
  private final LineDiscipline discipline = new LineDiscipline(this::signalForeground);
  private final Master master;
  private final List<Slave> slaves = new ArrayList<>();
  private Optional<Session> session = Optional.empty();
  private boolean locked = true;
  private boolean hadSlave;

  /** Takes the output in place of the master, if this is the terminal of a container. */
  private Optional<Consumer<byte[]>> log = Optional.empty();

  /** The bytes of its {@code struct winsize}. */
  private long window;

  Terminal(Kernel kernel, Terminals terminals, int index) {
    this.kernel = kernel;
    this.terminals = terminals;
    this.index = index;
    inode = Inode.withoutFile(Inode.S_IFCHR, kernel.nextInodeNumber());
    master = new Master();
  }

  int index() {
    return index;
  }

  Inode inode() {
    return inode;
  }

  boolean controls(LinuxProcess process) {
    return session.filter(own -> own.leader.session() == process.session()).isPresent();
  }

  int openMaster(Call call, int flags) {
    return master.open(call, flags);
  }

  /** Returns a slave that prints to the harness. Its master stays open, and never types. */
  Description attach(Consumer<byte[]> output) {
    log = Optional.of(output);
    locked = false;
    inode.mode |= 0666;
    master.retain();
    Slave slave = new Slave();
    slaves.add(slave);
    return slave;
  }

  int openSlave(Call call, int flags) {
    if (locked) {
      throw Errno.EIO.error();
    }
    Slave slave = new Slave();
    int descriptor = slave.open(call, flags);
    slaves.add(slave);
    hadSlave = true;
    if ((flags & O_NOCTTY) == 0) {
      offerTo(call.process());
    }
    return descriptor;
  }

  /** Becomes the controlling terminal of a session's leader, if both are free. */
  void offerTo(LinuxProcess process) {
    if (session.isEmpty()
        && process.session() == process.id()
        && terminals.controlling(process).isEmpty()) {
      session = Optional.of(new Session(process, process.group()));
      process.atExit(() -> leave(process));
    }
  }

  private void leave(LinuxProcess process) {
    if (session.filter(own -> own.leader == process).isPresent()) {
      signalForeground(Signal.SIGHUP);
      session = Optional.empty();
    }
  }

  private void signalForeground(int number) {
    session.ifPresent(own ->
        kernel.processes().stream()
            .filter(each -> each.group() == own.foreground)
            .forEach(each -> signal(each, number)));
  }

  private void signal(LinuxProcess process, int number) {
    if (!kernel.isEnded()) {
      process.signals().send(new Signal(number, Signal.SI_KERNEL, 0, 0));
    }
  }

  private void wakeEnds() {
    master.changed();
    slaves.forEach(Slave::changed);
  }

  /** The master, or one opening of the slave. */
  abstract class End extends Pollable {
    End() {
      super(Terminal.this.kernel);
    }

    Terminal terminal() {
      return Terminal.this;
    }

    abstract String path();

    abstract ByteQueue incoming();

    abstract ByteQueue outgoing();

    abstract boolean isHungUp();

    abstract void put(byte[] data);

    @Override
    int available() {
      return incoming().size();
    }

    @Override
    int readiness(Task asking) {
      return (incoming().isEmpty() ? 0 : POLLIN)
          | (LineDiscipline.room(outgoing()) == 0 ? 0 : POLLOUT)
          | (isHungUp() ? POLLHUP : 0);
    }

    @Override
    long write(Call call, IoVector from) {
      int done = 0;
      try {
        while (done < from.length()) {
          await(call.task(), POLLOUT);
          byte[] part = from.gather(done, LineDiscipline.room(outgoing()));
          if (part.length == 0 || !master.isOpen()) {
            throw Errno.EIO.error();
          }
          put(part);
          done += part.length;
          wakeEnds();
        }
        return done;
      } catch (ErrnoException e) {
        return done > 0 ? done : e.result();
      }
    }

    @Override
    long ioctl(Call call) {
      switch (call.intArg(1)) {
        case TCGETS -> call.reply(2, discipline.settings());
        case TCSETS, TCSETSW, TCSETSF -> configure(call);
        case TCSBRK -> {} // Output reaches the master at once, so nothing is left to drain.
        case TCFLSH -> {
          if (call.intArg(2) != TCOFLUSH && this != master) {
            discipline.discardInput();
            wakeEnds();
          }
        }
        case TIOCGWINSZ -> call.reply(2, Struct.longs(window));
        case TIOCSWINSZ -> resize(call.memory().readLong(call.arg(2)));
        case TIOCSCTTY -> {
          offerTo(call.process());
          return controls(call.process()) ? 0 : Errno.EPERM.result();
        }
        case TIOCNOTTY -> leave(call.process());
        case TIOCGSID -> call.reply(2, Struct.ints(sessionFor(call).leader.id()));
        case TIOCGPGRP -> call.reply(2, Struct.ints(sessionFor(call).foreground));
        case TIOCSPGRP ->
            session =
                Optional.of(
                    new Session(sessionFor(call).leader, call.memory().readInt(call.arg(2))));
        case FIONREAD, FIONBIO, TIOCGPTN -> super.ioctl(call);
        default ->
            throw kernel.refuse("ioctl 0x%x on a terminal".formatted(call.intArg(1)), Errno.ENOTTY);
      }
      return 0;
    }

    private Session sessionFor(Call call) {
      return session
          .filter(any -> this == master || controls(call.process()))
          .orElseThrow(Errno.ENOTTY::error);
    }

    private void configure(Call call) {
      if (call.intArg(1) == TCSETSF) {
        discipline.discardInput();
      }
      discipline.set(call.memory().read(call.arg(2), LineDiscipline.TERMIOS_BYTES));
      wakeEnds();
    }

    private void resize(long size) {
      if (size != window) {
        window = size;
        signalForeground(Signal.SIGWINCH);
      }
    }
  }

  private final class Master extends End {
    @Override
    String path() {
      return Terminals.MASTER;
    }

    @Override
    Inode attributes() {
      return Terminals.device();
    }

    @Override
    ByteQueue incoming() {
      return discipline.output();
    }

    @Override
    ByteQueue outgoing() {
      return discipline.input();
    }

    @Override
    boolean isHungUp() {
      return hadSlave && slaves.isEmpty();
    }

    @Override
    void put(byte[] data) {
      discipline.type(data);
    }

    @Override
    long read(Call call, IoVector into) {
      await(call.task(), POLLIN);
      if (incoming().isEmpty()) {
        throw Errno.EIO.error();
      }
      byte[] data = incoming().read(into.length(), false);
      slaves.forEach(Slave::changed);
      return into.scatter(data);
    }

    @Override
    long ioctl(Call call) {
      return switch (call.intArg(1)) {
        case TIOCGPTN -> call.reply(2, Struct.ints(index));
        case TIOCGPTPEER -> openSlave(call, call.intArg(2));
        case TIOCSPTLCK -> {
          locked = call.memory().readInt(call.arg(2)) != 0;
          yield 0;
        }
        default -> super.ioctl(call);
      };
    }

    @Override
    void closed() {
      terminals.remove(Terminal.this);
      discipline.discardInput();
      session.ifPresent(own -> signal(own.leader, Signal.SIGHUP));
      wakeEnds();
    }
  }

  private final class Slave extends End {
    @Override
    String path() {
      return "/dev/pts/" + index;
    }

    @Override
    Inode attributes() {
      return inode;
    }

    @Override
    ByteQueue incoming() {
      return discipline.input();
    }

    @Override
    ByteQueue outgoing() {
      return discipline.output();
    }

    @Override
    boolean isHungUp() {
      return !master.isOpen();
    }

    @Override
    void put(byte[] data) {
      log.ifPresentOrElse(output -> output.accept(data), () -> discipline.print(data));
    }

    @Override
    long read(Call call, IoVector into) {
      OptionalLong limit = discipline.readLimitNanos();
      if (limit.isEmpty() || (isNonBlocking() && limit.getAsLong() > 0)) {
        await(call.task(), POLLIN);
      } else {
        call.task()
            .await(
                () -> !incoming().isEmpty() || isHungUp(),
                kernel.clocks().timeOut(limit.getAsLong()));
      }
      byte[] data = discipline.readInput(into.length());
      master.changed();
      return into.scatter(data);
    }

    @Override
    void closed() {
      slaves.remove(this);
      master.changed();
    }
  }
}

package dev.ordeal.simulator.linux;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The error numbers of Linux. */
public enum Errno {
  EPERM(1),
  ENOENT(2),
  ESRCH(3),
  EINTR(4),
  EIO(5),
  ENXIO(6),
  ENOEXEC(8),
  EBADF(9),
  ECHILD(10),
  EAGAIN(11),
  ENOMEM(12),
  EACCES(13),
  EFAULT(14),
  EBUSY(16),
  EEXIST(17),
  EXDEV(18),
  ENODEV(19),
  ENOTDIR(20),
  EISDIR(21),
  EINVAL(22),
  EMFILE(24),
  ENOTTY(25),
  EFBIG(27),
  ENOSPC(28),
  ESPIPE(29),
  EROFS(30),
  EPIPE(32),
  ERANGE(34),
  ENAMETOOLONG(36),
  ENOSYS(38),
  ENOTEMPTY(39),
  ELOOP(40),
  EIDRM(43),
  ENODATA(61),
  ENOTSOCK(88),
  EDESTADDRREQ(89),
  EMSGSIZE(90),
  EPROTOTYPE(91),
  ENOPROTOOPT(92),
  EPROTONOSUPPORT(93),
  EOPNOTSUPP(95),
  EAFNOSUPPORT(97),
  EADDRINUSE(98),
  EADDRNOTAVAIL(99),
  ENETUNREACH(101),
  ECONNABORTED(103),
  ECONNRESET(104),
  ENOBUFS(105),
  EISCONN(106),
  ENOTCONN(107),
  ETIMEDOUT(110),
  ECONNREFUSED(111),
  EHOSTUNREACH(113),
  EALREADY(114),
  EINPROGRESS(115),
  /** Never reaches a program: the call begins again after the signal's handler, or gets EINTR. */
  ERESTARTSYS(512);

  private static final Map<Long, Errno> BY_RESULT =
      Stream.of(values()).collect(Collectors.toMap(Errno::result, each -> each));

  private final int number;

  Errno(int number) {
    this.number = number;
  }

  int number() {
    return number;
  }

  /** Returns what a call returns that fails with this error. */
  public long result() {
    return -number;
  }

  /** Returns the exception by which a call fails with this error. */
  ErrnoException error() {
    return new ErrnoException(result());
  }

  /** Returns the error of a result; empty if it is none of these. */
  static Optional<Errno> of(long result) {
    return Optional.ofNullable(BY_RESULT.get(result));
  }

  static String nameOf(long result) {
    return of(result).map(Errno::name).orElse("error " + -result);
  }

  /** Returns the result of a real call, or throws its error. */
  static long check(long result) {
    if (result < 0) {
      throw new ErrnoException(result);
    }
    return result;
  }
}

package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A system call at which a task has stopped. */
final class Call {
  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

  private final Task task;
  private final Sys sys;
  private final long[] arguments;
  private byte[] scratch = new byte[0];
  private boolean changed;
  private boolean passed;
  private List<String> subjects = List.of();
  private Optional<String> gap = Optional.empty();

  Call(Task task, Sys sys) {
    this.task = task;
    this.sys = sys;
    this.arguments = task.tracee().registers().arguments();
  }

  Sys sys() {
    return sys;
  }

  Task task() {
    return task;
  }

  LinuxProcess process() {
    return task.process();
  }

  /** Returns the thread that the first argument names, where 0 is the caller. */
  Task namedTask() {
    return intArg(0) == 0 ? task : kernel().task(intArg(0)).orElseThrow(Errno.ESRCH::error);
  }

  Kernel kernel() {
    return task.kernel();
  }

  TaskMemory memory() {
    return task.memory();
  }

  Credentials credentials() {
    return process().credentials();
  }

  Descriptors descriptors() {
    return process().descriptors();
  }

  /** Returns an argument, counted from 0. */
  long arg(int index) {
    return arguments[index];
  }

  /** Returns an argument of the type {@code int}, whose upper half may hold anything. */
  int intArg(int index) {
    return (int) arguments[index];
  }

  /** Returns whether an argument has any of these bits. */
  boolean has(int index, long bits) {
    return (arguments[index] & bits) != 0;
  }

  /** Returns what the descriptor in an argument refers to, or fails with EBADF. */
  Description description(int index) {
    return descriptors().get(intArg(index));
  }

  /** Returns the same if it has this type, or fails with an error. */
  <T> T description(int index, Class<T> type, Errno otherwise) {
    Description found = description(index);
    if (!type.isInstance(found)) {
      throw otherwise.error();
    }
    return type.cast(found);
  }

  /** Writes a result to where an argument points, unless that is null; returns 0 for success. */
  long reply(int index, byte[] result) {
    memory().writeIfWanted(arg(index), result);
    return 0;
  }

  /** Changes an argument for {@link #run()}. The program's registers keep their values. */
  void setArg(int index, long value) {
    arguments[index] = value;
    changed = true;
  }

  /**
   * Returns an address at which each real call finds this data. What it writes there can be read
   * until the task waits.
   */
  long scratch(byte[] data) {
    int offset = (scratch.length + Long.BYTES - 1) & -Long.BYTES;
    scratch = Arrays.copyOf(scratch, offset + data.length);
    System.arraycopy(data, 0, scratch, offset, data.length);
    return kernel().spawner().pages().put(offset, data);
  }

  /** Forgets that data, to make room for more. */
  void clearScratch() {
    scratch = new byte[0];
  }

  /** The same for a text. */
  long scratch(String text) {
    return scratch(Struct.text(text));
  }

  /** The same for a list of texts such as {@code argv}, each with its final zero. */
  long scratch(Stream<byte[]> texts) {
    long[] addresses = texts.mapToLong(this::scratch).toArray();
    return scratch(Struct.longs(Arrays.copyOf(addresses, addresses.length + 1)));
  }

  /** Lets the real kernel run this call now; returns its result or the negated error number. */
  long run() {
    return run(sys, arguments);
  }

  /** The same for any call that does not wait. Each costs one more stop of the thread. */
  long run(Sys other, long... otherArguments) {
    kernel().spawner().pages().put(0, scratch);
    return kernel().inTracer(() -> task.tracee().run(other, otherArguments));
  }

  /** Opens a real file that exists. */
  long open(String path, int flags) {
    return run(Sys.OPENAT, PathArgument.AT_FDCWD, scratch(path), flags);
  }

  /**
   * Leaves the call to the real kernel, which saves a stop. Use it only as {@code return
   * call.pass()}.
   */
  long pass() {
    passed = !changed && task.tracee().canProceed() && !task.signals().arePending();
    return passed ? 0 : run();
  }

  boolean isPassed() {
    return passed;
  }

  /** Adds a path or an address that an argument points to, for logs and messages. */
  void mention(String subject) {
    if (!subject.isEmpty() && !subjects.contains(subject)) {
      subjects =
          subjects.isEmpty()
              ? List.of(subject)
              : Stream.concat(subjects.stream(), Stream.of(subject)).toList();
    }
  }

  List<String> subjects() {
    return subjects;
  }

  /** Says what the simulation lacks, in case the call fails. */
  void setGap(String words) {
    gap = Optional.of(Struct.printable(words));
  }

  Optional<String> gap() {
    return gap;
  }

  /** Returns its name with its paths and addresses. */
  String inWords() {
    return sys + quotedSubjects();
  }

  private String quotedSubjects() {
    return subjects.stream()
        .map(each -> " \"" + CONTROL.matcher(Struct.printable(each)).replaceAll("?") + "\"")
        .collect(Collectors.joining());
  }

  @Override
  public String toString() {
    return Arrays.stream(arguments)
        .mapToObj(Long::toHexString)
        .collect(Collectors.joining(", ", sys + "(", ")" + quotedSubjects()));
  }
}

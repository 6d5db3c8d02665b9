package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.GeneratedFile.Tree;
import dev.ordeal.simulator.linux.ptrace.Cpu;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The folders that {@code /proc} has for each process and thread. */
final class ProcessViews {
  /** Real use of memory differs between runs, so each process shows so many pages. */
  private static final int PAGES = 4096;

  private static final int PAGE_KIB = 4;

  /** The fields of {@code stat} that follow {@code rsslim}. */
  private static final int OTHER_STAT_FIELDS = 27;

  private final HostKernel kernel;
  private final HostFiles files;
  private final Mounts mounts;

  /** A thread, or a whole process under the name and state of its first thread. */
  private record Subject(
      LinuxProcess process, int id, String name, String state, Affinity affinity) {
    static Subject of(Task task) {
      return new Subject(
          task.process(),
          task.id(),
          task.name(),
          task.waits() ? "S (sleeping)" : "R (running)",
          task.affinity());
    }

    static Subject of(LinuxProcess process) {
      if (process.isEnded()) {
        return new Subject(
            process,
            process.id(),
            process.shortName(),
            "Z (zombie)",
            Affinity.all(process.kernel()));
      }
      Subject first = of(process.tasks().get(0));
      return new Subject(process, process.id(), process.shortName(), first.state, first.affinity);
    }
  }

  ProcessViews(HostKernel kernel, HostFiles files, Mounts mounts) {
    this.kernel = kernel;
    this.files = files;
    this.mounts = mounts;
  }

  Tree addTo(Tree proc, Task reader) {
    for (LinuxProcess process : kernel.processes()) {
      proc.folder(
          String.valueOf(process.id()),
          () -> of(Subject.of(process)).folder("task", () -> threads(process)));
    }
    String self = String.valueOf(reader.process().id());
    return proc.add("self", new GeneratedFile.Link(self))
        .add("thread-self", new GeneratedFile.Link(self + "/task/" + reader.id()));
  }

  private Tree threads(LinuxProcess process) {
    Tree all = new Tree();
    process
        .tasks()
        .forEach(task -> all.folder(String.valueOf(task.id()), () -> of(Subject.of(task))));
    return all;
  }

  private Tree of(Subject subject) {
    LinuxProcess process = subject.process;
    Tree tree =
        new Tree()
            .text("stat", () -> numbers(subject))
            .text("status", () -> status(subject))
            .line("statm", PAGES + " " + PAGES + " 0 0 0 0 0")
            .line("comm", subject.name)
            .text("cmdline", () -> real(process, "cmdline"))
            .text("environ", () -> real(process, "environ"))
            .text("maps", () -> stack(process))
            .text("limits", () -> process.limits().text(kernel.isContainer()))
            .line("cgroup", "0::/")
            .text("mounts", () -> MachineViews.mounts(mounts))
            .text("mountinfo", () -> MachineViews.mountInfo(mounts))
            .folder("net", new SocketViews(kernel)::tree)
            .folder("fd", () -> descriptors(process))
            .folder("fdinfo", () -> positions(process));
    if (Cpu.CURRENT.hasSmaps()) {
      tree.text("smaps", ProcessViews::memoryUse);
    }
    if (!process.isEnded()) {
      tree.add("root", new GeneratedFile.Link("/"))
          .add("cwd", new GeneratedFile.Link(pathOf(process.files().folder())));
      process
          .files()
          .program()
          .ifPresent(file -> tree.add("exe", new GeneratedFile.Link(pathOf(file))));
    }
    return tree;
  }

  private String pathOf(Inode file) {
    return mounts.seen(file.name) + (files.isNamed(file) ? "" : " (deleted)");
  }

  private Tree descriptors(LinuxProcess process) {
    Tree all = new Tree();
    for (int number : process.descriptors().numbers()) {
      if (process.descriptors().get(number) instanceof Terminal.End end) {
        all.add(String.valueOf(number), new GeneratedFile.Link(end.path()));
        continue;
      }
      Inode file = process.descriptors().get(number).attributes();
      all.add(
          String.valueOf(number),
          files.isNamed(file)
              ? new GeneratedFile.Link(pathOf(file))
              : new GeneratedFile.Unnamed(describe(file), process, number));
    }
    return all;
  }

  private static Tree positions(LinuxProcess process) {
    Tree all = new Tree();
    for (int number : process.descriptors().numbers()) {
      Description open = process.descriptors().get(number);
      int flags = open instanceof OpenFile file ? file.realFlags() : ((Pollable) open).accessMode();
      all.text(
          String.valueOf(number),
          () ->
              real(process, "fdinfo/" + number).lines().findFirst().orElse("")
                  + "\nflags:\t0%o\n".formatted(flags));
    }
    return all;
  }

  private String describe(Inode file) {
    return switch (file.type()) {
      case Description.S_IFSOCK -> "socket:[" + file.number + "]";
      case Description.S_IFIFO -> "pipe:[" + file.number + "]";
      case 0 -> "anon_inode:[" + file.number + "]";
      default -> pathOf(file);
    };
  }

  private static String numbers(Subject subject) {
    LinuxProcess process = subject.process;
    return "%s (%s) %s %s %s %s 0 -1 0 0 0 0 0 0 0 0 0 20 0 %s 0 %s %s %s 18446744073709551615%s\n"
        .formatted(
            subject.id,
            subject.name,
            subject.state.charAt(0),
            process.parentId(),
            process.group(),
            process.session(),
            threadCount(process),
            process.startTicks(),
            PAGES * Inode.BLOCK_BYTES,
            PAGES,
            " 0".repeat(OTHER_STAT_FIELDS));
  }

  private static int threadCount(LinuxProcess process) {
    return Math.max(1, process.tasks().size());
  }

  private String status(Subject subject) {
    return """
    Name:\t%s
    State:\t%s
    Tgid:\t%s
    Pid:\t%s
    PPid:\t%s
    TracerPid:\t0
    %6$s
    VmSize:\t%7$s kB
    VmHWM:\t%7$s kB
    VmRSS:\t%7$s kB
    Threads:\t%8$s
    Cpus_allowed_list:\t%9$s
    voluntary_ctxt_switches:\t0
    nonvoluntary_ctxt_switches:\t0
    """
            .formatted(
                subject.name,
                subject.state,
                subject.process.id(),
                subject.id,
                subject.process.parentId(),
                subject.process.credentials().inWords(),
                PAGES * PAGE_KIB,
                threadCount(subject.process),
                subject.affinity.range())
        + subject.process.credentials().capabilities().inWords();
  }

  /** Returns a file that the real kernel makes from the memory of the process. */
  private static String real(LinuxProcess process, String name) throws IOException {
    return process.isEnded()
        ? ""
        : Files.readString(Path.of("/proc/" + process.realId(), name), StandardCharsets.ISO_8859_1);
  }

  /** Shows all memory as one mapping. */
  private static String memoryUse() {
    return "00000000-%x rw-p 00000000 00:00 0\n".formatted(Cpu.CURRENT.abi().stackEnd())
        + Stream.of("Size", "Rss", "Pss", "Shared_Dirty")
            .map(name -> name + ": " + PAGES * PAGE_KIB + " kB\n")
            .collect(Collectors.joining());
  }

  /** Shows only the stack, whose bounds glibc looks up here. */
  private static String stack(LinuxProcess process) throws IOException {
    return real(process, "maps")
        .lines()
        .filter(line -> line.endsWith("[stack]"))
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }
}

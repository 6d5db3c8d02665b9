package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.GeneratedFile.Tree;
import dev.ordeal.simulator.linux.ptrace.Cpu;
import dev.ordeal.simulator.linux.ptrace.Struct;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of {@code /proc} and {@code /sys} that describe the machine as a whole. */
final class MachineViews {
  static final int MOST_OPEN_FILES = 1 << 20;

  private static final int KIB = 1024;

  private record Mount(String source, String path, String type, String options, int device) {}

  private static final List<Mount> OF_KERNEL =
      List.of(
          new Mount("proc", "/proc", "proc", "ro", AttributeCalls.DEVICE),
          new Mount("sysfs", "/sys", "sysfs", "ro", AttributeCalls.DEVICE),
          new Mount("cgroup2", "/sys/fs/cgroup", "cgroup2", "ro", AttributeCalls.DEVICE));

  private final HostKernel kernel;
  private final int boots;

  MachineViews(HostKernel kernel, int boots) {
    this.boots = boots;
    this.kernel = kernel;
  }

  Tree proc() {
    return new Tree()
        .text("cpuinfo", () -> Cpu.CURRENT.info(kernel.processors()))
        .text("meminfo", MachineViews::memory)
        .text("stat", this::activity)
        .text(
            "uptime",
            () ->
                String.format(
                    Locale.ROOT, "%s.%02d 0.00\n", ticks() / Clocks.TICKS, ticks() % Clocks.TICKS))
        .text(
            "loadavg", () -> "0.00 0.00 0.00 1/%s %s\n".formatted(kernel.tasks().size(), lastId()))
        .line("version", "Linux version " + MachineCalls.RELEASE + " #1")
        .line("filesystems", "\text4\nnodev\ttmpfs\nnodev\tproc\nnodev\tsysfs\nnodev\tcgroup2")
        .line("swaps", "Filename\tType\tSize\tUsed\tPriority")
        .line("vmstat", "pgpgin 0\npgpgout 0\npswpin 0\npswpout 0\npgfault 0\npgmajfault 0")
        .text("diskstats", () -> "")
        .add("mounts", new GeneratedFile.Link("self/mounts"))
        .add("net", new GeneratedFile.Link("self/net"))
        .folder("sys", this::settings);
  }

  private static String uuid(byte[] entropy) {
    // A random UUID differs from one of a name only in the digit for its version.
    return new StringBuilder(UUID.nameUUIDFromBytes(entropy) + "\n")
        .replace(14, 15, "4")
        .toString();
  }

  private Tree settings() {
    Tree settings = new Tree();
    if (kernel.isContainer()) {
      settings
          .text("kernel/random/uuid", () -> uuid(kernel.randomBytes(16)))
          .text("kernel/random/boot_id", () -> uuid(Struct.encode(kernel.name() + " " + boots)))
          .line("kernel/random/entropy_avail", 256)
          .line("kernel/ngroups_max", 65_536)
          .line("kernel/threads-max", 65_536);
    }
    return settings
        .line("kernel/cap_last_cap", Capabilities.LAST)
        .line("kernel/hostname", kernel.hostName())
        .line("kernel/ostype", "Linux")
        .line("kernel/osrelease", MachineCalls.RELEASE)
        .line("kernel/pid_max", 4_194_304)
        .line("fs/file-max", MOST_OPEN_FILES)
        .line("fs/nr_open", MOST_OPEN_FILES)
        .line("fs/pipe-max-size", 1 << 20)
        .line("net/core/somaxconn", 4096)
        .line("net/ipv4/ip_local_port_range", "40000\t65535")
        .line("vm/max_map_count", 1 << 20)
        .line("vm/overcommit_memory", 1)
        .line("vm/swappiness", 0);
  }

  Tree sys() {
    String all = "0-" + (kernel.processors() - 1);
    Tree sys =
        new Tree()
            .line("devices/system/cpu/online", all)
            .line("devices/system/cpu/possible", all)
            .line("devices/system/cpu/present", all)
            .line("kernel/mm/transparent_hugepage/enabled", "always madvise [never]")
            .line(
                "kernel/mm/transparent_hugepage/defrag",
                "always defer defer+madvise madvise [never]")
            .line("kernel/mm/transparent_hugepage/hpage_pmd_size", 2 << 20)
            .line("fs/cgroup/cgroup.controllers", "cpu memory")
            .line("fs/cgroup/cpu.max", "max 100000")
            .line("fs/cgroup/memory.max", "max")
            .line("fs/cgroup/memory.high", "max")
            .line("fs/cgroup/memory.current", MachineCalls.MEMORY_BYTES / 2);
    for (int i = 0; i < kernel.processors(); i++) {
      String topology = "devices/system/cpu/cpu" + i + "/topology/";
      sys.line(topology + "core_id", i)
          .line(topology + "physical_package_id", 0)
          .line(topology + "thread_siblings_list", i)
          .line(topology + "core_cpus_list", i);
    }
    if (kernel.isContainer()) {
      NetworkDevice.of(kernel.network())
          .forEach(device -> sys.folder("class/net/" + device.name(), device::files));
    }
    return sys;
  }

  private static List<Mount> all(Mounts mounts) {
    return Stream.concat(mounts.listed().stream().map(MachineViews::describe), OF_KERNEL.stream())
        .toList();
  }

  private static Mount describe(Mounts.Entry entry) {
    String options = entry.readOnly() ? "ro" : "rw";
    String path = entry.seen().replace(" ", "\\040");
    if (path.isEmpty()) {
      return new Mount("/dev/root", "/", "ext4", options, entry.device());
    }
    return entry.real().isOnDisk()
        ? new Mount("/dev/node", path, "ext4", options, entry.device())
        : new Mount("tmpfs", path, "tmpfs", options, entry.device());
  }

  static String mounts(Mounts mounts) {
    return all(mounts).stream()
        .map(each -> "%s %s %s %s 0 0\n".formatted(each.source, each.path, each.type, each.options))
        .collect(Collectors.joining());
  }

  static String mountInfo(Mounts mounts) {
    List<Mount> all = all(mounts);
    StringBuilder text = new StringBuilder();
    for (Mount each : all) {
      text.append(
          "%s 1 0:%s / %s %s - %s %s %4$s\n"
              .formatted(
                  all.indexOf(each) + 1,
                  each.device,
                  each.path,
                  each.options,
                  each.type,
                  each.source));
    }
    return text.toString();
  }

  private static String memory() {
    long total = MachineCalls.MEMORY_BYTES / KIB;
    return "MemTotal: %s kB\nMemFree: %s kB\nMemAvailable: %2$s kB\n".formatted(total, total / 2)
        + Stream.of(
                "Buffers",
                "Cached",
                "SwapCached",
                "Active",
                "Inactive",
                "SwapTotal",
                "SwapFree",
                "Dirty",
                "Shmem",
                "Slab",
                "SReclaimable")
            .map(name -> name + ": 0 kB\n")
            .collect(Collectors.joining());
  }

  /** Computing takes no time, so the processors have always been idle. */
  private String activity() {
    String times = "cpu%s 0 0 0 %s 0 0 0 0 0 0\n";
    StringBuilder text = new StringBuilder(times.formatted(" ", ticks() * kernel.processors()));
    for (int i = 0; i < kernel.processors(); i++) {
      text.append(times.formatted(i, ticks()));
    }
    long boot = (kernel.clocks().wall() - kernel.clocks().monotonic()) / TimeStruct.SECOND;
    return text
        + "intr 0\nctxt 0\nbtime %s\nprocesses %s\nprocs_running 1\nprocs_blocked 0\nsoftirq 0\n"
            .formatted(boot, lastId());
  }

  private long ticks() {
    return kernel.clocks().ticks();
  }

  private int lastId() {
    return kernel.tasks().stream().mapToInt(Task::id).max().orElse(0);
  }
}

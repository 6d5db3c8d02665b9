package dev.ordeal.simulator.linux;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The pseudo-terminals of a program, and their names in {@code /dev}. */
final class Terminals {
  static final String MASTER = "/dev/ptmx";

  private final List<Terminal> all = new ArrayList<>();

  GeneratedFile.Tree addTo(GeneratedFile.Tree dev) {
    return dev.add("ptmx", new GeneratedFile.Driver(device(), this::create))
        .add("tty", new GeneratedFile.Driver(device(), this::openControlling))
        .folder("pts", this::slaves);
  }

  /** Describes a device that every user may open. */
  static Inode device() {
    Inode inode = Inode.withoutFile(Inode.S_IFCHR, 0);
    inode.mode |= 0666;
    return inode;
  }

  private GeneratedFile.Tree slaves() {
    GeneratedFile.Tree pts = new GeneratedFile.Tree();
    all.forEach(each ->
        pts.add(
            String.valueOf(each.index()), new GeneratedFile.Driver(each.inode(), each::openSlave)));
    return pts;
  }

  private int create(Call call, int flags) {
    int index = 0;
    while (index < all.size() && all.get(index).index() == index) {
      index++;
    }
    Terminal terminal = new Terminal(call.kernel(), this, index);
    int descriptor = terminal.openMaster(call, flags);
    all.add(index, terminal);
    return descriptor;
  }

  /** Creates the terminal of a container, before any other, and returns its slave. */
  Description createFirst(Kernel kernel, Consumer<byte[]> output) {
    all.add(new Terminal(kernel, this, 0));
    return all.get(0).attach(output);
  }

  private int openControlling(Call call, int flags) {
    return controlling(call.process()).orElseThrow(Errno.ENXIO::error).openSlave(call, flags);
  }

  Optional<Terminal> controlling(LinuxProcess process) {
    return all.stream().filter(each -> each.controls(process)).findFirst();
  }

  void remove(Terminal terminal) {
    all.remove(terminal);
  }
}

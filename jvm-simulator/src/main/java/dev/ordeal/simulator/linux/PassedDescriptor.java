package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.HeldFile;
import java.util.Optional;

/** A descriptor on its way through a Unix domain socket, which keeps its description open. */
final class PassedDescriptor {
  private final HostKernel kernel;
  private final Description description;
  private final Optional<HeldFile> file;

  /** Takes a descriptor of the calling process. */
  PassedDescriptor(HostKernel kernel, Call call, int number) {
    this.kernel = kernel;
    description = call.descriptors().get(number);
    if (description instanceof OpenFile open) {
      open.share(call, number);
      file = Optional.of(new HeldFile(kernel.spawner().linux(), call.task().tracee(), number));
    } else {
      file = Optional.empty();
    }
    description.retain();
    kernel.passedDescriptors().add(this);
  }

  /** Gives the calling process a descriptor for it, with no more rights than the sender had. */
  int addTo(Call call, boolean closesOnExec) {
    if (description instanceof Pollable simulated) {
      return simulated.addTo(call, closesOnExec);
    }
    int flags = ((OpenFile) description).realFlags() | (closesOnExec ? Description.O_CLOEXEC : 0);
    int number = (int) Errno.check(call.open(file.orElseThrow().path(), flags));
    call.descriptors().put(number, description, closesOnExec);
    return number;
  }

  /** Ends its way, unless that has ended already. */
  void release() {
    if (kernel.passedDescriptors().remove(this)) {
      file.ifPresent(HeldFile::close);
      description.release();
    }
  }
}

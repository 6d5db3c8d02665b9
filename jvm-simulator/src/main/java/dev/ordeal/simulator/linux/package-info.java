/**
 * Runs unmodified Linux programs in virtual time: servers on a {@code HostKernel}, and nodes on
 * standard input and output on a {@code StdioKernel}. Read {@code Kernel}, {@code TaskRunner} and
 * {@code CallTable} first.
 *
 * <p>No thread of a program ever waits in the real kernel. It stops at each system call, and a
 * simulated thread answers with ordinary blocking code. The subpackage {@code ptrace} controls the
 * real processes.
 *
 * <p>A call that is not simulated is either absent or refused. An absent call, such as {@code
 * clone3}, fails as on an older kernel, so that programs use another one. A refused call fails too,
 * and the run has a note. {@code LanguageSuiteTests} compares the kernel with Linux, and its {@code
 * suite-differences.txt} gives the reason for each test that differs.
 *
 * <p>Threads switch only at system calls. A thread that waits for another one in a loop without
 * such calls would therefore never end, so it is noticed, and rests while the others run.
 *
 * <p>These are the families, with their main classes. Those that end in {@code Calls} answer system
 * calls.
 *
 * <ul>
 *   <li>Kernel and dispatch: {@code Launches}, {@code Tracing}, {@code Call}, {@code Errno}, {@code
 *       FailedCalls}
 *   <li>Processes and threads: {@code LinuxProcess}, {@code Task}, {@code Executable}, {@code
 *       ElfLoader}, {@code ResourceLimits}; {@code ProcessCalls}, {@code SchedulingCalls}, {@code
 *       FutexCalls}
 *   <li>Signals: {@code Signal}, {@code ProcessSignals}, {@code TaskSignals}; {@code SignalCalls}
 *   <li>Users: {@code Credentials}, {@code Capabilities}, {@code Permissions}; {@code UserCalls}
 *   <li>Memory: {@code TaskMemory}, {@code SharedMapping}; {@code MappingCalls}, {@code
 *       SharedMemoryCalls}, {@code SemaphoreCalls}
 *   <li>Time: {@code Clocks}, {@code IntervalTimer}, {@code Deadline}; {@code TimeCalls}
 *   <li>Descriptors: {@code Descriptors}, {@code Description}, {@code Pollable}, {@code Pipe},
 *       {@code Epoll}, {@code Terminal}, {@code Console}; {@code DescriptorCalls}, {@code
 *       PollCalls}
 *   <li>Files: {@code FileSystem}, {@code PathResolver}, {@code InodeTable}, {@code OpenFile},
 *       {@code FileChanges}; {@code FileCalls}, {@code NameCalls}, {@code AttributeCalls}, {@code
 *       CopyCalls}, {@code LockCalls}, {@code WatchCalls}
 *   <li>The machine, with /proc and /sys: {@code GeneratedFiles}, {@code MachineViews}, {@code
 *       ProcessViews}, {@code SocketViews}; {@code MachineCalls}
 *   <li>Sockets: {@code LinuxSocket}, {@code TcpSocket}, {@code UdpSocket}, {@code UnixSocket},
 *       {@code RouteSocket}; {@code SocketCalls}
 *   <li>Containers and mounts: {@code Container}, {@code ContainerMounts}, {@code Mounts}, {@code
 *       ImageFiles}, {@code Layer}, {@code Volume}, {@code Exec}
 *   <li>Java programs that the JVM simulator runs: {@code JavaProcess}, {@code JavaCall}, {@code
 *       JavaFiles}, {@code JavaSignals}, {@code JavaResolver}
 *   <li>Busy and stalled threads: {@code Progress}, {@code GoMonitors}, {@code ProcessorBudget},
 *       {@code ThreadStall}
 * </ul>
 */
package dev.ordeal.simulator.linux;

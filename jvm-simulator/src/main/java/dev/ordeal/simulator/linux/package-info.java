/**
 * Runs unmodified Linux programs in virtual time: servers on a {@code HostKernel}, and nodes on
 * standard input and output on a {@code StdioKernel}. Read {@code Kernel}, {@code TaskRunner} and
 * {@code CallTable} first.
 *
 * <p>No thread of a program ever waits in the real kernel. It stops at each system call, and a
 * simulated thread answers with ordinary blocking code. The subpackage {@code ptrace} controls the
 * real processes.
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

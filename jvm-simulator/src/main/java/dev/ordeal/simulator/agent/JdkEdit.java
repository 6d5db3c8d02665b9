package dev.ordeal.simulator.agent;

import static dev.ordeal.simulator.agent.JdkEdit.Kind.CALL_FIRST;
import static dev.ordeal.simulator.agent.JdkEdit.Kind.PASS_ARGUMENT_AND_RESULT;
import static dev.ordeal.simulator.agent.JdkEdit.Kind.PASS_RESULT;
import static dev.ordeal.simulator.agent.JdkEdit.Kind.PASS_RETURN;
import static dev.ordeal.simulator.agent.JdkEdit.Kind.REPLACE;
import static dev.ordeal.simulator.agent.JdkEdit.Kind.REPLACE_ARGUMENT;
import static dev.ordeal.simulator.agent.JdkEdit.Kind.REPLACE_IF_SIMULATED;
import static dev.ordeal.simulator.agent.JdkEdit.Kind.RETURN_IF_TRUE;
import static dev.ordeal.simulator.agent.JdkEdit.Kind.RETURN_UNLESS_NULL;

import java.util.List;

/**
 * A change to methods of the JDK. The agent checks at the start that each one found its place, so a
 * JDK that differs from what we know is refused.
 *
 * @param type the class, as in {@code java/lang/Thread}; a final * stands for all that begin so
 * @param method the method, with its descriptor if only one overload is meant; * for all
 * @param kind what is inserted
 * @param at the instruction to change, by the name of the method that it calls or of the field that
 *     it reads; null for a change at the beginning
 * @param hook the method that is called, as in {@code ThreadHooks.start}; null if there is none
 */
record JdkEdit(String type, String method, Kind kind, String at, String hook) {

  enum Kind {
    /** At the beginning: calls the hook with the method's own arguments. */
    CALL_FIRST,
    /** The same; then returns at once if the hook returned true. */
    RETURN_IF_TRUE,
    /** The same; then returns what the hook returned, unboxed if need be, unless that is null. */
    RETURN_UNLESS_NULL,
    /** Leaves the whole method to the hook if the thread that it concerns is simulated. */
    REPLACE_IF_SIMULATED,
    /** Leaves the whole method to the hook, and to no other, if the caller is in a container. */
    REPLACE_IN_CONTAINER,

    /** Replaces the first argument by what the hook returns for it. */
    REPLACE_ARGUMENT,
    /** At the end: passes what the method returns through the hook, and then its own arguments. */
    PASS_RETURN,
    /** At an instruction: passes its result through the hook. */
    PASS_RESULT,
    /** The same; the hook gets the last argument of the instruction too. */
    PASS_ARGUMENT_AND_RESULT,
    /** Calls the hook instead. */
    REPLACE,
    /** Lets the whole method run for the JVM, as class initialisers do; see {@link ForJvm}. */
    FOR_JVM
  }

  private static final String SYSTEM = "java/lang/System";
  private static final String LOADER = "java/lang/ClassLoader";
  private static final String RUNTIME = "sun/management/RuntimeImpl";
  private static final String THREADS = "sun/management/ThreadImpl";
  private static final String CLASSES = "sun/management/ClassLoadingImpl";
  private static final String FILES = "sun/nio/fs/UnixFileSystem";
  private static final String INFOS = ")[Ljava/lang/management/ThreadInfo;";
  private static final String THREAD = "java/lang/Thread";
  private static final String VIRTUAL = "java/lang/VirtualThread";
  private static final String CLASS = "java/lang/Class";
  private static final String FOR_NAME = "forName(Ljava/lang/String;";
  private static final String LOOKUP = "java/lang/invoke/MethodHandles$Lookup";
  private static final String CHANNELS = "sun/nio/ch/SelectorProviderImpl";
  private static final String CONCURRENT = "java/util/concurrent/";
  private static final String ASYNCHRONOUS_FILE = "sun/nio/ch/SimpleAsynchronousFileChannelImpl";
  private static final String FILE_ATTRIBUTES = "sun/nio/fs/UnixFileAttributes";
  private static final String FILE_CALLS = "sun/nio/fs/UnixNativeDispatcher";
  private static final String FILE_CHANNEL = "sun/nio/ch/FileChannelImpl";
  private static final String LINUX_FILES = "sun/nio/fs/LinuxFileSystem";
  private static final String FILE_COPIES = "sun/nio/ch/FileDispatcherImpl";
  private static final String FILE_WRITES = "sun/nio/ch/UnixFileDispatcherImpl";
  private static final String OLDER_FILES = "java/io/UnixFileSystem";
  private static final String OUTPUT = "java/io/FileOutputStream";
  private static final String RANDOM_ACCESS = "java/io/RandomAccessFile";
  private static final String QUEUE = "java/lang/ref/ReferenceQueue";
  private static final String RESOLVER = "java/net/InetAddress$PlatformResolver";
  private static final String INTERFACE = "java/net/NetworkInterface";
  private static final String MACHINE = "com/sun/management/internal/OperatingSystemImpl";
  private static final String POOL = "sun/management/MemoryPoolImpl";
  private static final String MEMORY = "sun/management/MemoryImpl";
  private static final String BUFFER_POOL = "sun/management/ManagementFactoryHelper$1";
  private static final String EMITTER = "sun/management/NotificationEmitterSupport";
  private static final String STORE = "sun/nio/fs/UnixFileStore";
  private static final String SETS = "java/util/ImmutableCollections*";

  static final List<JdkEdit> ALL =
      List.of(
          first(CONCURRENT + "ThreadPoolExecutor", "getTask", CALL_FIRST, "ThreadHooks.nextTask"),
          first(CONCURRENT + "ForkJoinTask", "doExec", CALL_FIRST, "ThreadHooks.nextTask"),
          // A thread of a program is run by a virtual thread, its counterpart.
          first(THREAD, "start", RETURN_IF_TRUE, "ThreadHooks.start"),
          first(THREAD, "isAlive()Z", REPLACE_IF_SIMULATED, "ThreadHooks.isAlive"),
          first(THREAD, "isInterrupted()Z", REPLACE_IF_SIMULATED, "ThreadHooks.isInterrupted"),
          first(THREAD, "interrupt()V", REPLACE_IF_SIMULATED, "ThreadHooks.interrupt"),
          first(THREAD, "join(J)V", REPLACE_IF_SIMULATED, "ThreadHooks.join"),
          first(THREAD, "getState", REPLACE_IF_SIMULATED, "ThreadHooks.getState"),
          first(THREAD, "getStackTrace", REPLACE_IF_SIMULATED, "ThreadHooks.getStackTrace"),
          first(THREAD, "setContextClassLoader", CALL_FIRST, "ThreadHooks.setContextClassLoader"),
          first(
              THREAD,
              "setDefaultUncaughtExceptionHandler",
              RETURN_IF_TRUE,
              "ThreadHooks.setHandler"),
          first(THREAD, "getDefaultUncaughtExceptionHandler", PASS_RETURN, "ThreadHooks.handler"),
          at(THREAD, "<init>", "isDaemon", REPLACE, "ThreadHooks.isDaemon"),
          first(CONCURRENT + "locks/LockSupport", "unpark", REPLACE_ARGUMENT, "ThreadHooks.toWake"),
          first(
              "java/lang/Throwable",
              "printStackTrace(Ljava/io/PrintStream;)V",
              REPLACE_ARGUMENT,
              "SystemHooks.traceTo"),

          // Virtual threads run on our scheduler, which also gives them back their monitors.
          first(
              VIRTUAL,
              "start(Ljdk/internal/vm/ThreadContainer;)V",
              CALL_FIRST,
              "ThreadHooks.starting"),
          at(
              VIRTUAL,
              "submitRunContinuation",
              "runContinuation",
              PASS_ARGUMENT_AND_RESULT,
              "ThreadHooks.task"),
          at(VIRTUAL, "parkOnCarrierThread", "park", REPLACE, "ThreadHooks.parkPinned"),
          first("java/lang/Object", "wait(J)V", CALL_FIRST, "ThreadHooks.waiting"),
          first("java/lang/Object", "wait(J)V", PASS_RETURN, "ThreadHooks.waited"),
          first(VIRTUAL, "unblockVirtualThreads", RETURN_IF_TRUE, "ThreadHooks.isUnblockerIdle"),

          // Each process has its own common pool, whose threads end with it.
          at(CONCURRENT + "ForkJoinPool", "*", "common", PASS_RESULT, "ThreadHooks.commonPool"),
          at(CONCURRENT + "ForkJoinTask", "*", "common", PASS_RESULT, "ThreadHooks.commonPool"),
          at(
              CONCURRENT + "CompletableFuture*",
              "*",
              "ASYNC_POOL",
              PASS_RESULT,
              "ThreadHooks.commonPool"),
          at(
              "jdk/internal/net/http/HttpClientImpl*",
              "*",
              "ASYNC_POOL",
              PASS_RESULT,
              "ThreadHooks.asyncPool"),
          at(CONCURRENT + "ForkJoin*", "*", "currentThread", REPLACE, "ThreadHooks.currentThread"),

          // The JVM keeps what ends these threads when nobody uses them any more.
          at("java/util/Timer", "<init>", "register", REPLACE, "ThreadHooks.whenUnused"),
          at(
              "jdk/internal/net/http/HttpClientFacade",
              "<init>",
              "register",
              REPLACE,
              "ThreadHooks.whenUnused"),
          at(
              CONCURRENT + "Executors$AutoShutdownDelegatedExecutorService",
              "<init>",
              "register",
              REPLACE,
              "ThreadHooks.whenUnused"),
          at(
              "jdk/internal/net/http/HttpClientImpl",
              "*",
              "refersTo",
              REPLACE,
              "HttpHooks.isCollected"),
          // The HTTP client and server check whether they are called from their own thread.
          at(
              "jdk/internal/net/http/HttpClientImpl*",
              "*",
              "currentThread",
              REPLACE,
              "ThreadHooks.currentThread"),
          at(
              "sun/net/httpserver/ServerImpl",
              "*",
              "currentThread",
              REPLACE,
              "ThreadHooks.currentThread"),
          // These threads do nothing if another one seems to run them.
          at(
              "jdk/internal/misc/InnocuousThread",
              "run",
              "currentThread",
              REPLACE,
              "ThreadHooks.currentThread"),

          // Each process has its own JDK; see also the table of JdkStatic.
          at(SYSTEM, "getProperties", "props", PASS_RESULT, "SystemHooks.properties"),
          at(SYSTEM, "getProperty", "props", PASS_RESULT, "SystemHooks.properties"),
          at(SYSTEM, "setProperty", "props", PASS_RESULT, "SystemHooks.properties"),
          at(SYSTEM, "clearProperty", "props", PASS_RESULT, "SystemHooks.properties"),
          first(SYSTEM, "setProperties", RETURN_IF_TRUE, "SystemHooks.setProperties"),
          first(LOADER, "getSystemClassLoader", PASS_RETURN, "LoaderHooks.systemLoader"),
          // The JDK caches method references into the system class loader for ever, which would
          // leak each process's classes.
          forJvm(LOOKUP, "canBeCached"),
          at(
              "javax/net/ssl/SSLContext",
              "getDefault",
              "compareAndSet",
              REPLACE,
              "SecurityHooks.firstContext"),
          first(
              "jdk/internal/logger/BootstrapLogger",
              "redirectTemporaryLoggers",
              RETURN_IF_TRUE,
              "SystemHooks.keepsPlainLoggers"),

          // A process's command line takes effect. Paths become absolute before other hooks run.
          first(
              LOADER,
              "<init>(Ljava/lang/Void;Ljava/lang/String;Ljava/lang/ClassLoader;)V",
              PASS_RETURN,
              "LoaderHooks.created"),
          first(
              LOADER,
              "defineClass(Ljava/lang/String;[BIILjava/security/ProtectionDomain;)Ljava/lang/Class;",
              RETURN_UNLESS_NULL,
              "LoaderHooks.transformed"),
          first(FILES, "defaultDirectory", PASS_RETURN, "DirectoryHooks.bytes"),
          first(
              FILES,
              "needToResolveAgainstDefaultDirectory",
              PASS_RETURN,
              "DirectoryHooks.resolves"),
          at(OLDER_FILES, "resolve", "userDir", PASS_RESULT, "DirectoryHooks.name"),
          first(OLDER_FILES, "getFileForSysCalls", PASS_RETURN, "DirectoryHooks.absoluteFile"),
          first(OLDER_FILES, "canonicalize", REPLACE_ARGUMENT, "DirectoryHooks.absolute"),
          first(OLDER_FILES, "createFileExclusively", REPLACE_ARGUMENT, "DirectoryHooks.absolute"),
          first("java/io/FileInputStream", "open", REPLACE_ARGUMENT, "DirectoryHooks.toRead"),
          first(OUTPUT, "open", REPLACE_ARGUMENT, "DirectoryHooks.absolute"),
          first(RANDOM_ACCESS, "open", REPLACE_ARGUMENT, "DirectoryHooks.absolute"),
          first("java/io/DeleteOnExitHook", "add", RETURN_IF_TRUE, "DirectoryHooks.deleteOnExit"),

          // The management beans describe the calling process and its threads.
          first(
              "java/lang/management/ManagementFactory",
              "getPlatformMBeanServer",
              RETURN_UNLESS_NULL,
              "ManagementHooks.beans"),
          first("java/lang/management/RuntimeMXBean", "getPid", PASS_RETURN, "ManagementHooks.pid"),
          first(RUNTIME, "getInputArguments", RETURN_UNLESS_NULL, "ManagementHooks.options"),
          first(RUNTIME, "getName", RETURN_UNLESS_NULL, "ManagementHooks.name"),
          first(RUNTIME, "getStartTime", PASS_RETURN, "ManagementHooks.startTime"),
          first(RUNTIME, "getUptime", PASS_RETURN, "ManagementHooks.uptime"),
          first(CLASSES, "getLoadedClassCount", PASS_RETURN, "ManagementHooks.noClasses"),
          first(CLASSES, "getTotalLoadedClassCount", PASS_RETURN, "MachineHooks.none"),
          first(CLASSES, "getUnloadedClassCount", PASS_RETURN, "MachineHooks.none"),
          first(THREAD, "getAllThreads", PASS_RETURN, "ManagementHooks.threads"),
          first(THREAD, "getAllStackTraces", RETURN_UNLESS_NULL, "ManagementHooks.stackTraces"),
          first(THREAD, "getThreadGroup", PASS_RETURN, "ManagementHooks.group"),
          at(THREADS, "getAllThreadIds", "getThreads", PASS_RESULT, "ManagementHooks.threads"),
          first(THREADS, "getThreadCount", PASS_RETURN, "ManagementHooks.threadCount"),
          first(THREADS, "getPeakThreadCount", PASS_RETURN, "ManagementHooks.threadCount"),
          first(THREADS, "getDaemonThreadCount", PASS_RETURN, "ManagementHooks.daemonCount"),
          first(THREADS, "getTotalStartedThreadCount", PASS_RETURN, "ManagementHooks.startedCount"),
          first(THREADS, "getTotalThreadAllocatedBytes", PASS_RETURN, "MachineHooks.none"),
          first(THREADS, "getThreadInfo([JI" + INFOS, RETURN_UNLESS_NULL, "ManagementHooks.infos"),
          first(
              THREADS,
              "getThreadInfo([JZZI" + INFOS,
              RETURN_UNLESS_NULL,
              "ManagementHooks.infosWithLocks"),
          first(THREADS, "dumpAllThreads(ZZI" + INFOS, RETURN_UNLESS_NULL, "ManagementHooks.dump"),
          first(THREADS, "getCurrentThreadCpuTime", PASS_RETURN, "ManagementHooks.ownTime"),
          first(THREADS, "getCurrentThreadUserTime", PASS_RETURN, "ManagementHooks.ownTime"),
          first(THREADS, "getThreadCpuTime(J)J", PASS_RETURN, "ManagementHooks.timeOf"),
          first(THREADS, "getThreadUserTime(J)J", PASS_RETURN, "ManagementHooks.timeOf"),
          first(
              "sun/rmi/transport/GC",
              "setLatencyTarget",
              RETURN_IF_TRUE,
              "MachineHooks.hidesCollector"),

          // Programs for JDK 11 to 21 call these as they start.
          first(SYSTEM, "setSecurityManager", RETURN_IF_TRUE, "RemovedHooks.acceptsManager"),
          first("java/security/Policy", "setPolicy", RETURN_IF_TRUE, "RemovedHooks.accepts"),
          first(
              "javax/security/auth/Subject",
              "getSubject",
              RETURN_UNLESS_NULL,
              "RemovedHooks.subject"),
          first(
              "javax/security/auth/Subject", "getSubject", RETURN_IF_TRUE, "RemovedHooks.accepts"),

          // The JDK does these once for all processes.
          forJvm("sun/security/jca/ProviderConfig", "getProvider"),

          // Chance comes from the seed.
          at(
              "java/util/Random",
              "<init>",
              "seedUniquifier",
              PASS_RESULT,
              "RandomHooks.seedOfRandom"),
          at(
              "java/util/SplittableRandom",
              "<init>",
              "getAndAdd",
              PASS_RESULT,
              "RandomHooks.seedOfSplittable"),
          at(
              CONCURRENT + "ThreadLocalRandom",
              "localInit",
              "getAndAdd",
              PASS_RESULT,
              "RandomHooks.seedOfThread"),
          at(
              CONCURRENT + "ThreadLocalRandom",
              "localInit",
              "addAndGet",
              PASS_RESULT,
              "RandomHooks.probe"),
          at(
              CONCURRENT + "ThreadLocalRandom",
              "getProbe",
              "getInt",
              PASS_RESULT,
              "RandomHooks.probe"),
          at(
              CONCURRENT + "ThreadLocalRandom",
              "nextSecondarySeed",
              "getAndAdd",
              PASS_RESULT,
              "RandomHooks.seedOfLevels"),
          at(
              "java/nio/file/TempFileHelper",
              "generatePath",
              "nextLong",
              PASS_RESULT,
              "RandomHooks.fileName"),
          at(
              "jdk/internal/random/*",
              "<init>",
              "getAndAdd",
              PASS_RESULT,
              "RandomHooks.seedOfSplittable"),
          at("java/util/Collections", "shuffle", "r", REPLACE, "RandomHooks.newRandomEachTime"),
          at(SETS, "*", "SALT32L", REPLACE, "RandomHooks.salt"),
          at(SETS, "*", "REVERSE", REPLACE, "RandomHooks.reverse"),
          at(
              "java/lang/Thread$ThreadIdentifiers",
              "next",
              "getAndAddLong",
              PASS_RESULT,
              "RandomHooks.threadId"),
          at(
              "java/lang/Thread$ThreadNumbering",
              "next",
              "getAndAddInt",
              PASS_RESULT,
              "RandomHooks.threadNumber"),

          // The JDK counts these for all programs of the JVM, and puts the number into names.
          at(
              CONCURRENT + "Executors$DefaultThreadFactory",
              "<init>",
              "getAndIncrement",
              PASS_RESULT,
              "NumberHooks.poolNumber"),
          at(
              CONCURRENT + "ForkJoinPool",
              "<init>",
              "getAndAddPoolIds",
              PASS_RESULT,
              "NumberHooks.forkJoinPoolNumber"),
          at(
              "java/util/Timer",
              "serialNumber",
              "getAndIncrement",
              PASS_RESULT,
              "NumberHooks.timerNumber"),
          at(
              "jdk/internal/net/http/HttpClientImpl",
              "<init>",
              "incrementAndGet",
              PASS_RESULT,
              "NumberHooks.httpClientNumber"),

          // Time, names and files are those of the host.
          at(
              "java/time/Clock",
              "currentInstant",
              "getNanoTimeAdjustment",
              PASS_ARGUMENT_AND_RESULT,
              "TimeHooks.nanosSince"),
          first(
              "jdk/internal/misc/Signal",
              "handle",
              RETURN_UNLESS_NULL,
              "SystemHooks.defaultSignalHandler"),
          first(RESOLVER, "lookupByName", RETURN_UNLESS_NULL, "NetworkHooks.lookupByName"),
          first(RESOLVER, "lookupByAddress", RETURN_UNLESS_NULL, "NetworkHooks.lookupByAddress"),
          at("java/nio/file/TempFileHelper", "*", "tmpdir", PASS_RESULT, "FileHooks.temporaryPath"),
          at("java/io/File$TempDirectory", "*", "TMPDIR", PASS_RESULT, "FileHooks.temporaryFile"),
          first(FILE_WRITES, "force", RETURN_UNLESS_NULL, "FileHooks.forcing"),
          first(FILE_CHANNEL, "lock", PASS_RETURN, "FileHooks.locked"),
          first(FILE_CHANNEL, "tryLock", PASS_RETURN, "FileHooks.locked"),
          first("java/io/FileDescriptor", "sync", RETURN_IF_TRUE, "FileHooks.force"),
          first("java/nio/MappedMemoryUtils", "force", RETURN_IF_TRUE, "FileHooks.forceMapped"),
          first(FILE_WRITES, "map", PASS_RETURN, "MappingHooks.mapped"),
          first(
              "sun/nio/ch/AsynchronousFileChannelImpl",
              "addToFileLockTable",
              PASS_RETURN,
              "FileHooks.locked"),
          at(ASYNCHRONOUS_FILE, "open", "defaultExecutor", PASS_RESULT, "ThreadHooks.filePool"),
          first("java/io/FileOutputStream", "write", CALL_FIRST, "FileHooks.writing"),
          first("java/io/RandomAccessFile", "write", CALL_FIRST, "FileHooks.writingAnywhere"),
          at("java/io/File", "normalizedList", "list", PASS_RESULT, "FileHooks.sortedNames"),
          at(
              "java/nio/file/Files",
              "newDirectoryStream",
              "newDirectoryStream",
              PASS_RESULT,
              "FileHooks.sortedFiles"),

          // Network interfaces and machine metrics are those of the simulated host.
          first(
              "java/net/InetAddress", "getLocalHost", RETURN_UNLESS_NULL, "NetworkHooks.localHost"),
          at(INTERFACE, "*", "getAll", PASS_RESULT, "InterfaceHooks.all"),
          at(INTERFACE, "*", "getByName0", PASS_ARGUMENT_AND_RESULT, "InterfaceHooks.byName"),
          at(INTERFACE, "*", "getByIndex0", PASS_ARGUMENT_AND_RESULT, "InterfaceHooks.byIndex"),
          at(
              INTERFACE,
              "*",
              "getByInetAddress0",
              PASS_ARGUMENT_AND_RESULT,
              "InterfaceHooks.byAddress"),
          first(MACHINE, "getTotalMemorySize", PASS_RETURN, "MachineHooks.memory"),
          first(MACHINE, "getFreeMemorySize", PASS_RETURN, "MachineHooks.halfOfMemory"),
          first(MACHINE, "getCommittedVirtualMemorySize", PASS_RETURN, "MachineHooks.halfOfMemory"),
          first(MACHINE, "getTotalSwapSpaceSize", PASS_RETURN, "MachineHooks.none"),
          first(MACHINE, "getFreeSwapSpaceSize", PASS_RETURN, "MachineHooks.none"),
          first(MACHINE, "getProcessCpuTime", PASS_RETURN, "MachineHooks.none"),
          first(MACHINE, "getCpuLoad", PASS_RETURN, "MachineHooks.idle"),
          first(MACHINE, "getProcessCpuLoad", PASS_RETURN, "MachineHooks.idle"),
          first(MACHINE, "getMaxFileDescriptorCount", PASS_RETURN, "MachineHooks.mostFiles"),
          first(MACHINE, "getOpenFileDescriptorCount", PASS_RETURN, "MachineHooks.openFiles"),
          first(
              "sun/management/BaseOperatingSystemImpl",
              "getSystemLoadAverage",
              PASS_RETURN,
              "MachineHooks.idle"),
          first(MEMORY, "getHeapMemoryUsage", PASS_RETURN, "MachineHooks.heap"),
          first(MEMORY, "getNonHeapMemoryUsage", PASS_RETURN, "MachineHooks.besideHeap"),
          first(POOL, "getUsage", PASS_RETURN, "MachineHooks.pool"),
          first(POOL, "getPeakUsage", PASS_RETURN, "MachineHooks.pool"),
          first(POOL, "getCollectionUsage", PASS_RETURN, "MachineHooks.pool"),
          first(
              "sun/management/CompilationImpl",
              "getTotalCompilationTime",
              PASS_RETURN,
              "MachineHooks.none"),
          first(BUFFER_POOL, "getCount", PASS_RETURN, "MachineHooks.none"),
          first(BUFFER_POOL, "getTotalCapacity", PASS_RETURN, "MachineHooks.none"),
          first(BUFFER_POOL, "getMemoryUsed", PASS_RETURN, "MachineHooks.none"),
          first(STORE, "getTotalSpace", PASS_RETURN, "MachineHooks.disk"),
          first(STORE, "getUsableSpace", PASS_RETURN, "MachineHooks.freeDisk"),
          first(STORE, "getUnallocatedSpace", PASS_RETURN, "MachineHooks.freeDisk"),
          first(OLDER_FILES, "getSpace", PASS_RETURN, "MachineHooks.space"),
          first(EMITTER, "addNotificationListener", RETURN_IF_TRUE, "MachineHooks.hidesCollector"),
          first(
              EMITTER, "removeNotificationListener", RETURN_IF_TRUE, "MachineHooks.hidesCollector"),
          first(
              "com/sun/management/internal/GarbageCollectorExtImpl",
              "getLastGcInfo",
              RETURN_IF_TRUE,
              "MachineHooks.hidesCollector"),
          first(
              "jdk/internal/foreign/abi/AbstractLinker",
              "downcallHandle",
              CALL_FIRST,
              "LibraryHooks.linking"),
          at(
              "sun/security/x509/CertificateValidity",
              "valid",
              "after",
              REPLACE,
              "TimeHooks.isNotYetValid"),
          // Files show when a program has changed them, by the clock of its host.
          first(FILE_ATTRIBUTES, "get", PASS_RETURN, "FileTimeHooks.read"),
          first(FILE_ATTRIBUTES, "getIfExists", PASS_RETURN, "FileTimeHooks.read"),
          at(
              FILE_ATTRIBUTES,
              "creationTime",
              "birthtime_available",
              PASS_RESULT,
              "FileTimeHooks.knowsBirth"),
          first(OLDER_FILES, "getLastModifiedTime", PASS_RETURN, "FileTimeHooks.lastModified"),
          first(FILE_WRITES, "write", CALL_FIRST, "FileTimeHooks.changing"),
          first(FILE_WRITES, "pwrite", CALL_FIRST, "FileTimeHooks.changing"),
          first(FILE_WRITES, "writev", CALL_FIRST, "FileTimeHooks.changing"),
          first(FILE_WRITES, "truncate", CALL_FIRST, "FileTimeHooks.changing"),
          first(FILE_COPIES, "transferTo", RETURN_UNLESS_NULL, "WriteHooks.transferringTo"),
          first(FILE_COPIES, "transferFrom", RETURN_UNLESS_NULL, "WriteHooks.transferringFrom"),
          first(FILE_COPIES, "transferTo", CALL_FIRST, "FileTimeHooks.copyingTo"),
          first(FILE_COPIES, "transferFrom", CALL_FIRST, "FileTimeHooks.copyingFrom"),
          first(
              "java/io/RandomAccessFile", "setLength", CALL_FIRST, "FileTimeHooks.changingLength"),
          first(FILE_CALLS, "open", PASS_RETURN, "FileTimeHooks.opened"),
          first("java/io/FileOutputStream", "open", PASS_RETURN, "FileTimeHooks.openedStream"),
          first("java/io/RandomAccessFile", "open", PASS_RETURN, "FileTimeHooks.openedRandom"),
          first(OLDER_FILES, "setLastModifiedTime", PASS_RETURN, "FileTimeHooks.setLastModified"),
          first(FILE_CALLS, "futimens", CALL_FIRST, "FileTimeHooks.setTimes"),
          first(FILE_CALLS, "utimensat", CALL_FIRST, "FileTimeHooks.setTimesByName"),
          first(FILE_CALLS, "mkdir", PASS_RETURN, "FolderHooks.made"),
          first(FILE_CALLS, "symlink", PASS_RETURN, "FolderHooks.linked"),
          first(FILE_CALLS, "link", PASS_RETURN, "FolderHooks.named"),
          first(FILE_CALLS, "unlink", PASS_RETURN, "FolderHooks.deleted"),
          first(FILE_CALLS, "rmdir", PASS_RETURN, "FolderHooks.deleted"),
          first(FILE_CALLS, "rename", PASS_RETURN, "FolderHooks.renamed"),
          first(OLDER_FILES, "createFileExclusively", PASS_RETURN, "FolderHooks.madeFile"),
          first(OLDER_FILES, "createDirectory", PASS_RETURN, "FolderHooks.madeFolder"),
          first(OLDER_FILES, "delete", PASS_RETURN, "FolderHooks.deletedFile"),
          first(OLDER_FILES, "rename", PASS_RETURN, "FolderHooks.renamedFile"),

          // A full disk refuses what needs more space.
          first(OUTPUT, "write(I)V", CALL_FIRST, "SpaceHooks.streamingByte"),
          first(OUTPUT, "write([B)V", CALL_FIRST, "SpaceHooks.streamingAll"),
          first(OUTPUT, "write([BII)V", CALL_FIRST, "SpaceHooks.streamingPart"),
          first(RANDOM_ACCESS, "write(I)V", CALL_FIRST, "SpaceHooks.puttingByte"),
          first(RANDOM_ACCESS, "writeBytes([BII)V", CALL_FIRST, "SpaceHooks.puttingPart"),
          first(FILE_WRITES, "write", RETURN_UNLESS_NULL, "SpaceHooks.writing"),
          first(FILE_WRITES, "pwrite", RETURN_UNLESS_NULL, "SpaceHooks.writingAt"),
          first(LINUX_FILES, "directCopy", CALL_FIRST, "SpaceHooks.copying"),
          first(FILE_CALLS, "mkdir", CALL_FIRST, "SpaceHooks.making"),
          first(OLDER_FILES, "createDirectory", RETURN_UNLESS_NULL, "SpaceHooks.makingFolder"),

          // A disk knows which parts of its files have changed.
          first(OUTPUT, "write(I)V", PASS_RETURN, "WriteHooks.streamedByte"),
          first(OUTPUT, "write([B)V", PASS_RETURN, "WriteHooks.streamedAll"),
          first(OUTPUT, "write([BII)V", PASS_RETURN, "WriteHooks.streamedPart"),
          first(RANDOM_ACCESS, "write(I)V", PASS_RETURN, "WriteHooks.putByte"),
          first(RANDOM_ACCESS, "writeBytes([BII)V", PASS_RETURN, "WriteHooks.putPart"),
          first(FILE_WRITES, "write", PASS_RETURN, "WriteHooks.wrote"),
          first(FILE_WRITES, "writev", PASS_RETURN, "WriteHooks.wroteMany"),
          first(FILE_WRITES, "pwrite", PASS_RETURN, "WriteHooks.wroteAt"),
          first(FILE_WRITES, "map", CALL_FIRST, "WriteHooks.mapping"),
          first(LINUX_FILES, "directCopy", CALL_FIRST, "WriteHooks.copyingFile"),
          first(
              FILE_CHANNEL,
              "write([Ljava/nio/ByteBuffer;II)J",
              RETURN_UNLESS_NULL,
              "WriteHooks.gathering"),
          first(FILE_CALLS, "openat", CALL_FIRST, "WriteHooks.openingWithin"),
          first(FILE_CALLS, "unlinkat", CALL_FIRST, "WriteHooks.changingName"),
          first(FILE_CALLS, "renameat", CALL_FIRST, "WriteHooks.changingName"),

          // Changes of names and lengths. They come last, since the process may end at one.
          first(FILE_CALLS, "mkdir", CALL_FIRST, "FileEventHooks.making"),
          first(FILE_CALLS, "mkdir", PASS_RETURN, "FileEventHooks.done"),
          first(OLDER_FILES, "createDirectory", CALL_FIRST, "FileEventHooks.makingFolder"),
          first(OLDER_FILES, "createDirectory", PASS_RETURN, "FileEventHooks.doneIf"),
          first(FILE_CALLS, "link", CALL_FIRST, "FileEventHooks.linking"),
          first(FILE_CALLS, "link", PASS_RETURN, "FileEventHooks.done"),
          first(FILE_CALLS, "symlink", CALL_FIRST, "FileEventHooks.linking"),
          first(FILE_CALLS, "symlink", PASS_RETURN, "FileEventHooks.done"),
          first(FILE_CALLS, "open", CALL_FIRST, "FileEventHooks.opening"),
          first(FILE_CALLS, "open", PASS_RETURN, "FileEventHooks.doneWith"),
          first(OUTPUT, "open", CALL_FIRST, "FileEventHooks.openingStream"),
          first(OUTPUT, "open", PASS_RETURN, "FileEventHooks.done"),
          first(RANDOM_ACCESS, "open", CALL_FIRST, "FileEventHooks.openingRandom"),
          first(RANDOM_ACCESS, "open", PASS_RETURN, "FileEventHooks.done"),
          first(OLDER_FILES, "createFileExclusively", CALL_FIRST, "FileEventHooks.creating"),
          first(OLDER_FILES, "createFileExclusively", PASS_RETURN, "FileEventHooks.doneIf"),
          first(FILE_WRITES, "truncate", CALL_FIRST, "FileEventHooks.truncating"),
          first(FILE_WRITES, "truncate", PASS_RETURN, "FileEventHooks.doneWith"),
          first(RANDOM_ACCESS, "setLength", CALL_FIRST, "FileEventHooks.settingLength"),
          first(RANDOM_ACCESS, "setLength", PASS_RETURN, "FileEventHooks.done"),
          first(FILE_CALLS, "unlink", CALL_FIRST, "FileEventHooks.deleting"),
          first(FILE_CALLS, "unlink", PASS_RETURN, "FileEventHooks.done"),
          first(FILE_CALLS, "rmdir", CALL_FIRST, "FileEventHooks.deleting"),
          first(FILE_CALLS, "rmdir", PASS_RETURN, "FileEventHooks.done"),
          first(OLDER_FILES, "delete", CALL_FIRST, "FileEventHooks.deletingFile"),
          first(OLDER_FILES, "delete", PASS_RETURN, "FileEventHooks.doneIf"),
          first(FILE_CALLS, "rename", CALL_FIRST, "FileEventHooks.renaming"),
          first(FILE_CALLS, "rename", PASS_RETURN, "FileEventHooks.done"),
          first(OLDER_FILES, "rename", CALL_FIRST, "FileEventHooks.renamingFile"),
          first(OLDER_FILES, "rename", PASS_RETURN, "FileEventHooks.doneIf"),

          // Classes keep hash codes of their own, or the JDK's tables of classes become very slow.
          at(
              "java/lang/ClassLoader",
              "defineClass",
              "defineClass1",
              PASS_RESULT,
              "ClassHooks.defined"),
          at(
              "java/lang/System$1",
              "defineClass",
              "defineClass0",
              PASS_RESULT,
              "ClassHooks.defined"),
          first("java/lang/invoke/MethodType", "hashCode", PASS_RETURN, "ClassHooks.hashOfType"),

          // So do objects that no constructor of their own class has made.
          first("sun/misc/Unsafe", "allocateInstance", PASS_RETURN, "ClassHooks.made"),
          first(
              "java/lang/reflect/Constructor",
              "newInstanceWithCaller",
              PASS_RETURN,
              "ClassHooks.made"),

          // So do the keys of identity tables.
          at(
              "java/util/IdentityHashMap",
              "hash",
              "identityHashCode",
              REPLACE,
              "ClassHooks.identityHashCode"),
          at(
              "java/io/ObjectOutputStream$HandleTable",
              "hash",
              "identityHashCode",
              REPLACE,
              "ClassHooks.identityHashCode"),

          // Servers make certificates when they start.
          at(
              "sun/security/rsa/RSAKeyPairGenerator",
              "generateKeyPair",
              "probablePrime",
              REPLACE,
              "PrimeHooks.probablePrime"),

          // The JVM lists methods in the order of their addresses.
          at(
              "java/lang/Class",
              "privateGetDeclaredMethods",
              "getDeclaredMethods0",
              PASS_RESULT,
              "ClassHooks.sortedMethods"),
          at(
              "java/lang/Class",
              "privateGetDeclaredConstructors",
              "getDeclaredConstructors0",
              PASS_RESULT,
              "ClassHooks.sortedConstructors"),

          // Kept classes are initialised in each process, and look like new ones.
          at(CLASS, "forName", "forName0", PASS_RESULT, "KeptHooks.named"),
          first(LOADER, "findLoadedClass", PASS_RETURN, "KeptHooks.loaded"),
          first(
              LOADER,
              "defineClass(Ljava/lang/String;[BIILjava/security/ProtectionDomain;)Ljava/lang/Class;",
              RETURN_UNLESS_NULL,
              "KeptHooks.defineAgain"),
          first(
              "java/lang/System$1",
              "defineClass(Ljava/lang/ClassLoader;Ljava/lang/Class;Ljava/lang/String;[B"
                  + "Ljava/security/ProtectionDomain;ZILjava/lang/Object;)Ljava/lang/Class;",
              RETURN_UNLESS_NULL,
              "KeptHooks.defineAgainBeside"),
          first(
              CLASS,
              FOR_NAME + "Ljava/lang/Class;)Ljava/lang/Class;",
              PASS_RETURN,
              "KeptHooks.found"),
          first(
              CLASS,
              FOR_NAME + "ZLjava/lang/ClassLoader;)Ljava/lang/Class;",
              PASS_RETURN,
              "KeptHooks.foundIn"),
          first(
              "jdk/internal/reflect/MethodHandleAccessorFactory",
              "newFieldAccessor",
              CALL_FIRST,
              "ClassHooks.usesField"),
          first(
              "jdk/internal/reflect/MethodHandleAccessorFactory",
              "ensureClassInitialized",
              CALL_FIRST,
              "KeptHooks.initialise"),
          first(
              "jdk/internal/misc/Unsafe",
              "ensureClassInitialized",
              CALL_FIRST,
              "KeptHooks.initialiseFor"),
          first("sun/misc/Unsafe", "allocateInstance", CALL_FIRST, "KeptHooks.initialiseFor"),
          at("java/lang/StackTraceElement", "*", "methodName", PASS_RESULT, "KeptHooks.methodName"),
          first("java/lang/StackFrameInfo", "getMethodName", PASS_RETURN, "KeptHooks.methodName"),
          first(LOOKUP, "findStaticGetter", CALL_FIRST, "KeptHooks.initialiseFor"),
          first(LOOKUP, "findStaticSetter", CALL_FIRST, "KeptHooks.initialiseFor"),
          first(LOOKUP, "findStaticVarHandle", CALL_FIRST, "KeptHooks.initialiseFor"),
          first(LOOKUP, "unreflectField", CALL_FIRST, "KeptHooks.initialiseOwner"),
          first(LOOKUP, "unreflectVarHandle", CALL_FIRST, "KeptHooks.initialiseOwner"),
          at(
              CLASS,
              "privateGetDeclaredFields",
              "getDeclaredFields0",
              PASS_RESULT,
              "KeptHooks.ownFields"),
          at(
              "java/lang/System$1",
              "defineClass",
              "defineClass1",
              PASS_RESULT,
              "KeptHooks.definedProxy"),
          at(
              "java/lang/invoke/MethodType",
              "hashCode",
              "hashCode",
              REPLACE,
              "KeptHooks.lastingHash"),

          // The garbage collector comes at any time, so programs never hear from it.
          first("java/lang/ref/WeakReference", "<init>", PASS_RETURN, "SystemHooks.referred"),
          first("java/lang/ref/SoftReference", "<init>", PASS_RETURN, "SystemHooks.referred"),
          first(
              QUEUE, "remove(J)Ljava/lang/ref/Reference;", RETURN_IF_TRUE, "SystemHooks.sleepFor"),
          first(
              QUEUE,
              "remove()Ljava/lang/ref/Reference;",
              RETURN_IF_TRUE,
              "SystemHooks.sleepForever"),
          // Channels and native code.
          first(
              "java/nio/channels/spi/AsynchronousChannelProvider",
              "provider",
              RETURN_UNLESS_NULL,
              "ChannelHooks.asynchronousProvider"),
          at(
              "java/net/DatagramSocket",
              "createDelegate",
              "openUninterruptibleDatagramChannel",
              REPLACE,
              "ChannelHooks.ofDatagramSocket"),
          first(CHANNELS, "openDatagramChannel", CALL_FIRST, "Refusals.openRealChannel"),
          first(CHANNELS, "openPipe", CALL_FIRST, "Refusals.openRealChannel"),
          first(
              "sun/nio/fs/LinuxFileSystem",
              "newWatchService",
              RETURN_UNLESS_NULL,
              "ChannelHooks.watchService"),
          first("sun/nio/fs/UnixPath", "register", RETURN_UNLESS_NULL, "ChannelHooks.watch"),
          first("java/lang/Runtime", "loadLibrary0", CALL_FIRST, "Refusals.loadLibrary"),
          first("java/lang/Runtime", "load0", CALL_FIRST, "Refusals.loadLibrary"),
          at(
              "jdk/internal/loader/NativeLibraries",
              "loadLibrary",
              "getCanonicalPath",
              PASS_RESULT,
              "LibraryHooks.fileFor"),
          first("sun/nio/ch/UnixDomainSockets", "socket", CALL_FIRST, "Refusals.openUnixSocket"),
          first(
              "java/lang/ProcessBuilder",
              "start()Ljava/lang/Process;",
              RETURN_UNLESS_NULL,
              "HelperHooks.start"));

  static JdkEdit first(String type, String method, Kind kind, String hook) {
    return new JdkEdit(type, method, kind, null, hook);
  }

  static JdkEdit at(String type, String method, String at, Kind kind, String hook) {
    return new JdkEdit(type, method, kind, at, hook);
  }

  static JdkEdit forJvm(String type, String method) {
    return new JdkEdit(type, method, Kind.FOR_JVM, null, null);
  }

  /** Returns whether it changes this class. */
  boolean concerns(String className) {
    return type.endsWith("*")
        ? className.startsWith(type.substring(0, type.length() - 1))
        : className.equals(type);
  }

  /** Returns whether it changes this method of such a class. */
  boolean concerns(String name, String descriptor) {
    return method.equals("*") || method.equals(name) || method.equals(name + descriptor);
  }

  @Override
  public String toString() {
    return type + "." + method + (at == null ? "" : ", " + at);
  }
}

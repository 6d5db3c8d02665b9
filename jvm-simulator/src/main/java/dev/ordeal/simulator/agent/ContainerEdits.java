package dev.ordeal.simulator.agent;

import static dev.ordeal.simulator.agent.JdkEdit.Kind.PASS_RESULT;
import static dev.ordeal.simulator.agent.JdkEdit.Kind.PASS_RETURN;
import static dev.ordeal.simulator.agent.JdkEdit.at;
import static dev.ordeal.simulator.agent.JdkEdit.first;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The changes to the JDK that seal a program in its container. Every method that hands a path to
 * native code, or changes an open file, is either replaced or refused.
 */
final class ContainerEdits {
  private static final String FS = "sun/nio/fs/";
  private static final String CALLS = FS + "UnixNativeDispatcher";
  private static final String CHANNELS = "sun/nio/ch/UnixFileDispatcherImpl";
  private static final String OUTPUT = "java/io/FileOutputStream";
  private static final String RANDOM = "java/io/RandomAccessFile";
  private static final String TRUST = "sun/security/ssl/TrustStoreManager$TrustStoreDescriptor";
  private static final String PROCESS = "ContainerHooks.";
  private static final String PATHS = "ContainerPathHooks.";
  private static final String FILES = "ContainerFileHooks.";
  private static final String STREAMS = "ContainerStreamHooks.";

  /** A JDK may lack these modules, so the agent does not look for them at the start. */
  static final List<JdkEdit> OPTIONAL =
      all(
          refuse("java/util/prefs/FileSystemPreferences", "getUserRoot getSystemRoot"),
          refuse("com/sun/management/internal/HotSpotDiagnostic", "dumpHeap setVMOption"),
          refuse("com/sun/management/internal/DiagnosticCommandImpl", "invoke"),
          // Fonts are read by native code, and a real thread cleans up after images.
          refuse("sun/font/FontManagerFactory", "getInstance"),
          refuse("javax/imageio/ImageIO", "*"),
          refuse("sun/java2d/Disposer", "addRecord addObjectRecord"),
          refuse("jdk/jfr/FlightRecorder", "getFlightRecorder"),
          refuse("com/sun/tools/attach/VirtualMachine", "attach list"),
          refuse("sun/security/pkcs11/SunPKCS11", "configure"));

  static final List<JdkEdit> REQUIRED =
      all(
          replace(
              CALLS, PATHS, "open openat link symlink unlink unlinkat rename renameat mkdir rmdir"),
          replace(CALLS, PATHS, "readlink realpath opendir readdir access stat stat2 lstat fstat"),
          replace(
              CALLS, PATHS, "fstatat statvfs chown lchown fchown chmod fchmod fchmodat futimens"),
          replace(CALLS, PATHS, "utimensat xattrSupported fgetxattr fsetxattr getpwnam getgrnam"),
          replace(FS + "LinuxFileSystem", PATHS, "directCopy getMountEntries"),
          replace(FS + "UnixUserPrincipals", PATHS, "fromUid fromGid"),
          before(CALLS, "close(I)V", PATHS + "close"),
          after(FS + "UnixFileSystemProvider", "dup fdopendir"),
          after(FS + "UnixSecureDirectoryStream", "dup fdopendir"),
          after(FS + "UnixDirectoryStream", "closedir"),
          after(FS + "UnixException", "strerror"),
          replace(
              "java/io/UnixFileSystem",
              FILES,
              "canonicalize getBooleanAttributes hasBooleanAttributes checkAccess getLength list"
                  + " getLastModifiedTime setLastModifiedTime setPermission setReadOnly delete rename"
                  + " createFileExclusively createDirectory getSpace getNameMax"),
          replace("java/util/zip/ZipFile$Source", FILES, "get"),
          replaceBy("java/io/FileInputStream", "open", STREAMS + "openInput"),
          replaceBy(OUTPUT, "open", STREAMS + "openOutput"),
          replaceBy(OUTPUT, "write(I)V", STREAMS + "streamByte"),
          replaceBy(OUTPUT, "write([B)V", STREAMS + "streamAll"),
          replaceBy(OUTPUT, "write([BII)V", STREAMS + "streamPart"),
          replaceBy(RANDOM, "open", STREAMS + "openRandom"),
          replaceBy(RANDOM, "write(I)V", STREAMS + "putByte"),
          replaceBy(RANDOM, "writeBytes([BII)V", STREAMS + "putPart"),
          replace(RANDOM, STREAMS, "setLength"),
          replace("java/io/FileDescriptor", STREAMS, "sync"),
          before("java/io/FileDescriptor", "close", STREAMS + "close"),
          replace("java/io/FileCleanable", STREAMS, "register"),
          List.of(
              at(
                  "sun/nio/ch/FileChannelImpl",
                  "<init>",
                  "register",
                  JdkEdit.Kind.REPLACE,
                  STREAMS + "whenUnused")),
          replace(CHANNELS, STREAMS, "write pwrite force truncate lock release"),
          replaceBy("java/nio/MappedMemoryUtils", "force", STREAMS + "forceMapped"),
          // Any path that the methods above have missed would pass through one of these.
          refuse(CALLS, "copyToNativeBuffer write"),
          refuse(FS + "NativeBuffers", "asNativeBuffer"),
          refuse("java/io/UnixFileSystem", "getFileForSysCalls getPathForSysCalls"),
          refuse(CHANNELS, "writev"),
          // The JVM has one table of locks, one of MIME types, and one standard input.
          refuse("java/nio/channels/OverlappingFileLockException", "<init>"),
          refuse(FS + "MimeTypesFileTypeDetector", "implProbeContentType"),
          List.of(
              first(
                  "java/io/FileInputStream",
                  "<init>(Ljava/io/FileDescriptor;)V",
                  PASS_RETURN,
                  STREAMS + "reads"),
              first(
                  "java/lang/Thread",
                  "getContextClassLoader",
                  PASS_RETURN,
                  PROCESS + "contextLoader"),
              at(TRUST, "createInstance", "defaultStore", PASS_RESULT, PROCESS + "inOwnJdk"),
              at(TRUST, "createInstance", "jsseDefaultStore", PASS_RESULT, PROCESS + "inOwnJdk")),
          // The worker's own classes are on the real machine.
          List.of(
              JdkEdit.forJvm(
                  "jdk/internal/loader/BuiltinClassLoader", "findClassOnClassPathOrNull")),
          replace(
              "java/net/InetAddress", PROCESS, "getAllByName0 getLocalHost getHostFromNameService"),
          replace("jdk/internal/misc/Signal", PROCESS, "handle"),
          before("java/lang/ProcessBuilder", "start", PROCESS + "start"),
          before("java/lang/Throwable", "getOurStackTrace", PROCESS + "getOurStackTrace"),
          before(
              "jdk/internal/foreign/abi/AbstractLinker",
              "downcallHandle",
              PROCESS + "downcallHandle"),
          refuse("jdk/internal/misc/Signal", "raise"),
          refuse("jdk/internal/loader/RawNativeLibraries", "load"),
          refuse("java/lang/ProcessHandleImpl", "get parent children descendants destroyProcess"),
          refuse("java/lang/System", "setSecurityManager"));

  private ContainerEdits() {}

  @SafeVarargs
  private static List<JdkEdit> all(List<JdkEdit>... groups) {
    List<JdkEdit> all = new ArrayList<>();
    for (List<JdkEdit> group : groups) {
      all.addAll(group);
    }
    return all;
  }

  private static List<JdkEdit> each(String names, Function<String, List<JdkEdit>> edits) {
    return Stream.of(names.split(" ")).map(edits).flatMap(List::stream).toList();
  }

  /** Replaces methods by the hooks of the same names. */
  private static List<JdkEdit> replace(String type, String hooks, String methods) {
    return each(methods, method -> replaceBy(type, method, hooks + method));
  }

  private static List<JdkEdit> replaceBy(String type, String method, String hook) {
    return List.of(new JdkEdit(type, method, JdkEdit.Kind.REPLACE_IN_CONTAINER, null, hook));
  }

  private static List<JdkEdit> refuse(String type, String methods) {
    return each(methods, method -> before(type, method, PROCESS + "refuse"));
  }

  private static List<JdkEdit> before(String type, String method, String hook) {
    return List.of(new JdkEdit(type, method, JdkEdit.Kind.CALL_FIRST, null, hook));
  }

  private static List<JdkEdit> after(String type, String functions) {
    return each(
        functions,
        name ->
            List.of(
                new JdkEdit(type, "*", JdkEdit.Kind.PASS_ARGUMENT_AND_RESULT, name, PATHS + name)));
  }
}

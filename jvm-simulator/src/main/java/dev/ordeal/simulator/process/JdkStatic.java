package dev.ordeal.simulator.process;

import java.util.List;

/**
 * Static fields of a class of the JDK of which each process has its own. All other static fields
 * are those of the JVM, and so is all that the JDK's class initialisers see.
 *
 * @param type the class, as in {@code java/net/URL}
 * @param start what the fields hold when a process first uses them
 * @param fields their names; none for all
 */
public record JdkStatic(String type, Start start, List<String> fields) {

  /** What a field holds at first. */
  public enum Start {
    /** Null or zero; the JDK fills it when it is needed. */
    EMPTY,
    /** What it holds for the JVM; a copy if that is a table. */
    INHERITED,
    /** What the class initialiser gives it, which runs again for the process. */
    INITIALISED,
    /** What the method {@code initDefault} of its class returns. */
    DEFAULT
  }

  private static final String SSL = "sun/security/ssl/";
  private static final String RMI = "sun/rmi/transport/";

  /** The table. */
  public static final List<JdkStatic> ALL =
      List.of(
          // What the JVM reads from its properties as it starts.
          initialised("jdk/internal/util/StaticProperty"),
          new JdkStatic("java/util/Locale", Start.DEFAULT, List.of("defaultLocale")),
          empty("java/util/Locale", "defaultDisplayLocale", "defaultFormatLocale"),
          initialised("jdk/internal/loader/NativeLibraries$LibraryPaths", "USER_PATHS"),
          empty("java/util/TimeZone", "defaultTimeZone"),
          empty("java/nio/charset/Charset", "defaultCharset"),
          initialised("java/lang/Math$RandomNumberGeneratorHolder"),
          initialised("java/lang/StrictMath$RandomNumberGeneratorHolder"),

          // Files and serialization.
          empty("java/nio/file/spi/FileSystemProvider", "installedProviders", "loadingProviders"),
          initialised("java/io/ObjectInputFilter$Config"),

          // Names and URLs.
          empty("java/net/InetAddress", "resolver", "bootstrapResolver"),
          empty("java/net/URL", "factory"),
          inherited("java/net/URL", "handlers", "streamHandlerLock"),
          initialised("java/net/URLConnection"),
          inherited("java/net/HttpURLConnection", "followRedirects"),
          empty("java/net/Authenticator", "theAuthenticator"),
          empty("java/net/CookieHandler", "cookieHandler"),
          empty("java/net/ResponseCache", "theResponseCache"),
          inherited("java/net/ProxySelector", "theProxySelector"),
          initialised("sun/net/www/protocol/jar/JarFileFactory"),
          initialised("sun/net/httpserver/ServerConfig"),
          initialised("jdk/internal/net/http/common/TimeSource", "nanoSource", "SOURCE"),

          // Security.
          inherited("java/security/Security", "props"),
          inherited("sun/security/jca/Providers", "providerList"),
          empty("sun/security/jca/JCAUtil", "def"),
          empty("javax/security/auth/login/Configuration", "configuration"),
          empty("sun/security/krb5/Config", "singleton"),
          empty("javax/net/ssl/SSLContext", "defaultContext"),
          initialised("javax/net/ssl/HttpsURLConnection"),
          initialised("javax/net/ssl/SSLSocketFactory$DefaultFactoryHolder"),
          initialised("javax/net/ssl/SSLServerSocketFactory$DefaultFactoryHolder"),
          initialised(SSL + "TrustStoreManager"),
          initialised(SSL + "SSLAlgorithmConstraints"),
          initialised(SSL + "SSLContextImpl$AbstractTLSContext"),
          initialised(SSL + "SSLContextImpl$CustomizedSSLProtocols"),
          initialised(SSL + "SSLContextImpl$CustomizedTLSContext"),
          initialised(SSL + "SSLContextImpl$DefaultManagersHolder"),
          initialised(SSL + "SSLContextImpl$DefaultSSLContextHolder"),

          // Logging.
          initialised("java/util/logging/LogManager", "manager"),
          initialised("java/util/logging/Logger", "global", "treeLock"),
          initialised("java/util/logging/LogRecord", "globalSequenceNumber"),
          initialised("java/util/logging/FileHandler", "locks"),
          initialised("java/util/logging/Logging", "logManager"),
          empty("java/lang/System$LoggerFinder", "service"),
          empty("jdk/internal/logger/LoggerFinderLoader", "service", "loadingThread"),
          inherited("jdk/internal/logger/LoggerFinderLoader", "lock"),

          // JDBC, JNDI, JMX and RMI.
          initialised("java/sql/DriverManager"),
          empty("javax/naming/spi/NamingManager", "initctx_factory_builder"),
          empty("com/sun/naming/internal/NamingManagerHelper", "object_factory_builder"),
          initialised("com/sun/naming/internal/ResourceManager"),
          initialised("javax/management/MBeanServerFactory"),
          empty("javax/management/MBeanServerDelegate", "oldStamp"),
          empty("java/rmi/server/RMISocketFactory", "factory", "defaultSocketFactory", "handler"),
          initialised("java/rmi/server/UID"),
          initialised("java/rmi/server/ObjID", "nextObjNum"),
          initialised("java/rmi/dgc/VMID", "randomBytes"),
          initialised("sun/rmi/runtime/RuntimeUtil"),
          empty(RMI + "GC$LatencyRequest", "counter", "requests"),
          initialised(RMI + "ObjectTable"),
          initialised(RMI + "DGCImpl"),
          initialised(RMI + "DGCClient"),
          initialised(RMI + "DGCClient$EndpointEntry"),
          initialised(RMI + "DGCAckHandler"),
          initialised(RMI + "tcp/TCPEndpoint"),
          initialised(RMI + "tcp/TCPChannel"),
          initialised(RMI + "tcp/TCPTransport"));

  /** Copies the list. */
  public JdkStatic {
    fields = List.copyOf(fields);
  }

  private static JdkStatic empty(String type, String... fields) {
    return new JdkStatic(type, Start.EMPTY, List.of(fields));
  }

  private static JdkStatic inherited(String type, String... fields) {
    return new JdkStatic(type, Start.INHERITED, List.of(fields));
  }

  private static JdkStatic initialised(String type, String... fields) {
    return new JdkStatic(type, Start.INITIALISED, List.of(fields));
  }

  /** Returns whether a field of its class is meant; never one that the compiler has added. */
  public boolean has(String field) {
    return fields.isEmpty() ? field.indexOf('$') < 0 : fields.contains(field);
  }
}

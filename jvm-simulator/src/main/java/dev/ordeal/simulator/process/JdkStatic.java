package dev.ordeal.simulator.process;

import java.util.List;

/**
 * Static fields of a JDK class that are kept per process. All other static fields are shared by the
 * whole JVM, and the JDK's class initialisers see only the JVM's values.
 *
 * @param type the class, as in {@code java/net/URL}
 * @param start what the fields hold when a process first uses them
 * @param fields their names; an empty list means all fields
 */
public record JdkStatic(String type, Start start, List<String> fields) {

  /** The initial value of a field. */
  public enum Start {
    /** Null or zero; the JDK fills it when it is needed. */
    EMPTY,
    /** The JVM's value; a copy of it if it is a hash table. */
    INHERITED,
    /** The value set by the class initialiser, which runs again for the process. */
    INITIALISED,
    /** What the method {@code initDefault} of its class returns. */
    DEFAULT
  }

  private static final String SSL = "sun/security/ssl/";
  private static final String RMI = "sun/rmi/transport/";

  /** All fields that are kept per process. */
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
          inherited("java/util/logging/Level$KnownLevel", "nameToLevels", "intToLevels"),
          initialised("java/util/logging/LogRecord", "globalSequenceNumber"),
          initialised("java/util/logging/FileHandler", "locks"),
          initialised("java/util/logging/Logging", "logManager"),
          empty("java/lang/System$LoggerFinder", "service"),
          empty("jdk/internal/logger/LoggerFinderLoader", "service", "loadingThread"),
          inherited("jdk/internal/logger/LoggerFinderLoader", "lock"),

          // JavaBeans, whose caches would show a process the methods and annotations of an earlier
          // one.
          initialised("java/beans/ThreadGroupContext"),
          initialised("com/sun/beans/introspect/ClassInfo"),
          initialised("com/sun/beans/finder/MethodFinder"),
          initialised("com/sun/beans/finder/ConstructorFinder"),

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

  /** Returns whether this entry covers a field of its class. Synthetic fields are never covered. */
  public boolean has(String field) {
    return fields.isEmpty() ? field.indexOf('$') < 0 : fields.contains(field);
  }
}

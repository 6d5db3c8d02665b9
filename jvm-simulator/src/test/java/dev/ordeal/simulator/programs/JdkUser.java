package dev.ordeal.simulator.programs;

import java.io.ObjectInputFilter;
import java.lang.management.ManagementFactory;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.CookieManager;
import java.net.HttpURLConnection;
import java.net.ProxySelector;
import java.net.URL;
import java.net.URLConnection;
import java.rmi.Remote;
import java.rmi.registry.LocateRegistry;
import java.rmi.server.UnicastRemoteObject;
import java.security.Provider;
import java.security.Security;
import java.sql.DriverManager;
import java.util.Locale;
import java.util.Properties;
import java.util.TimeZone;
import java.util.concurrent.Callable;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import javax.management.ObjectName;
import javax.management.timer.Timer;
import javax.naming.spi.NamingManager;
import javax.net.ssl.SSLContext;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;

/** Changes the JDK's JVM-wide state, and prints what it finds before and afterwards. */
public final class JdkUser {
  private static final int REGISTRY_PORT = 1099;

  private interface Change {
    void make() throws Exception;
  }

  private JdkUser() {}

  private static void check(String name, Callable<Boolean> isChanged, Change change)
      throws Exception {
    boolean before = isChanged.call();
    change.make();
    System.out.println(name + (before ? " was changed" : isChanged.call() ? " is own" : " stays"));
  }

  /** Throws if the JVM allows something only once, and another process has done it. */
  private static void once(String name, Change change) throws Exception {
    change.make();
    System.out.println(name + " is own");
  }

  /** Runs all checks. */
  public static void main(String[] arguments) throws Exception {
    Locale korea = Locale.KOREA;
    check("locale", () -> Locale.getDefault().equals(korea), () -> Locale.setDefault(korea));
    TimeZone zone = TimeZone.getTimeZone("Asia/Kabul");
    check("zone", () -> TimeZone.getDefault().equals(zone), () -> TimeZone.setDefault(zone));
    Properties more = (Properties) System.getProperties().clone();
    more.setProperty("set", "true");
    check("properties", () -> Boolean.getBoolean("set"), () -> System.setProperties(more));
    once("URL handlers", () -> URL.setURLStreamHandlerFactory(protocol -> null));
    once("content handlers", () -> URLConnection.setContentHandlerFactory(type -> null));
    once(
        "serial filter",
        () -> ObjectInputFilter.Config.setSerialFilter(info -> ObjectInputFilter.Status.UNDECIDED));
    once("JNDI", () -> NamingManager.setInitialContextFactoryBuilder(environment -> null));
    once(
        "RMI",
        () ->
            LocateRegistry.createRegistry(REGISTRY_PORT)
                .bind("own", UnicastRemoteObject.exportObject(new Remote() {}, 0)));
    check(
        "proxies", () -> ProxySelector.getDefault() == null, () -> ProxySelector.setDefault(null));
    check(
        "cookies",
        () -> CookieHandler.getDefault() != null,
        () -> CookieHandler.setDefault(new CookieManager()));
    check(
        "authenticator",
        () -> Authenticator.getDefault() != null,
        () -> Authenticator.setDefault(new Authenticator() {}));
    check(
        "redirects",
        () -> !HttpURLConnection.getFollowRedirects(),
        () -> HttpURLConnection.setFollowRedirects(false));
    check(
        "JDBC", () -> DriverManager.getLoginTimeout() == 7, () -> DriverManager.setLoginTimeout(7));
    security();
    ObjectName bean = new ObjectName("test:type=Timer");
    once(
        "beans", () -> ManagementFactory.getPlatformMBeanServer().registerMBean(new Timer(), bean));
    Logger root = Logger.getLogger("");
    check(
        "loggers", () -> root.getHandlers().length > 1, () -> root.addHandler(new StreamHandler()));
    root.warning("to its own log");
    System.exit(0);
  }

  private static void security() throws Exception {
    check(
        "security properties",
        () -> Security.getProperty("set") != null,
        () -> Security.setProperty("set", "true"));
    check(
        "providers",
        () -> Security.getProvider("added") != null,
        () -> Security.addProvider(new Provider("added", "1", "") {}));
    check(
        "TLS",
        () -> SSLContext.getDefault().getProtocol().equals("TLSv1.2"),
        () -> SSLContext.setDefault(SSLContext.getInstance("TLSv1.2")));
    Configuration logins =
        new Configuration() {
          @Override
          public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
            return new AppConfigurationEntry[0];
          }
        };
    check(
        "JAAS",
        () -> Configuration.getConfiguration().getAppConfigurationEntry("any") != null,
        () -> Configuration.setConfiguration(logins));
  }
}

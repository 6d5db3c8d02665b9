package dev.ordeal.simulator.process;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.TreeSet;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.InstanceNotFoundException;
import javax.management.InvalidAttributeValueException;
import javax.management.JMException;
import javax.management.MBeanException;
import javax.management.MBeanInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.NotificationBroadcasterSupport;
import javax.management.ObjectName;
import javax.management.ReflectionException;

/**
 * The platform MBeans in a process's MBean server. Creating them afresh would take longer than a
 * short trial, so each delegates to the JVM's bean, which answers for the calling process.
 */
public final class PlatformBeans {
  private static final List<String> PATTERNS =
      List.of(
          "java.lang:*",
          "java.nio:*",
          "java.util.logging:*",
          "com.sun.management:type=HotSpotDiagnostic");

  /** The garbage collector's attributes that come from native code. */
  private static final List<String> OF_COLLECTOR = List.of("CollectionCount", "CollectionTime");

  private static final TreeSet<ObjectName> NAMES = new TreeSet<>();
  private static MBeanServer real;

  private PlatformBeans() {}

  /** Called by the agent before the first simulation. */
  public static void prepare() throws JMException {
    real = ManagementFactory.getPlatformMBeanServer();
    for (String pattern : PATTERNS) {
      NAMES.addAll(real.queryNames(new ObjectName(pattern), null));
    }
  }

  static MBeanServer newServer() {
    MBeanServer server = MBeanServerFactory.createMBeanServer();
    try {
      for (ObjectName name : NAMES) {
        server.registerMBean(new Bean(name), name);
      }
    } catch (JMException e) {
      throw new IllegalStateException("cannot register the platform's beans", e);
    }
    return server;
  }

  /** Delegates to a bean of the JVM. It accepts listeners, but never calls them. */
  private static final class Bean extends NotificationBroadcasterSupport implements DynamicMBean {
    private final ObjectName name;

    Bean(ObjectName name) {
      this.name = name;
    }

    @Override
    public Object getAttribute(String attribute)
        throws AttributeNotFoundException, MBeanException, ReflectionException {
      try {
        Object value = real.getAttribute(name, attribute);
        return OF_COLLECTOR.contains(attribute) ? (Object) 0L : value;
      } catch (InstanceNotFoundException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public AttributeList getAttributes(String[] attributes) {
      AttributeList values = new AttributeList();
      for (String attribute : attributes) {
        try {
          values.add(new Attribute(attribute, getAttribute(attribute)));
        } catch (JMException | RuntimeException e) {
          // JMX leaves out what cannot be read.
        }
      }
      return values;
    }

    @Override
    public void setAttribute(Attribute attribute) throws InvalidAttributeValueException {
      throw new InvalidAttributeValueException(
          "not possible in the simulation: " + attribute.getName() + " would change for all nodes");
    }

    @Override
    public AttributeList setAttributes(AttributeList attributes) {
      return new AttributeList();
    }

    @Override
    public Object invoke(String operation, Object[] arguments, String[] signature)
        throws MBeanException, ReflectionException {
      try {
        return real.invoke(name, operation, arguments, signature);
      } catch (InstanceNotFoundException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public MBeanInfo getMBeanInfo() {
      try {
        return real.getMBeanInfo(name);
      } catch (JMException e) {
        throw new IllegalStateException(e);
      }
    }
  }
}

package dev.ordeal.simulator.process;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The system properties of a process. They notice which of those that were given for the JDK nobody
 * reads for this process, since the JDK has read them once for all.
 */
public final class SystemProperties extends Properties {
  private static final long serialVersionUID = 1;
  private static final Pattern OF_JDK = Pattern.compile("(java|javax|jdk|sun|com\\.sun)\\..*");

  private final transient Set<String> unread = new TreeSet<>();

  /** Adds the properties that were given with {@code -D}. */
  public void give(Map<String, String> given) {
    given.forEach(
        (name, value) -> {
          if (!Objects.equals(put(name, value), value) && OF_JDK.matcher(name).matches()) {
            unread.add(name);
          }
        });
  }

  @Override
  public String getProperty(String name) {
    // Null in a copy that was serialized.
    if (unread != null && !unread.isEmpty()) {
      unread.remove(name);
    }
    return super.getProperty(name);
  }

  /** Returns the names of those that nobody has read so far. */
  public List<String> unread() {
    return List.copyOf(unread);
  }
}

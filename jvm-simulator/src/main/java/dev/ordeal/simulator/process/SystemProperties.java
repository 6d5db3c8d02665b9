package dev.ordeal.simulator.process;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The system properties of a process. They track which JDK properties given with {@code -D} the
 * process never reads, which happens when the JDK has read a property once for all processes.
 */
public final class SystemProperties extends Properties {
  private static final long serialVersionUID = 1;
  private static final Pattern OF_JDK = Pattern.compile("(java|javax|jdk|sun|com\\.sun)\\..*");

  private final transient Set<String> unread = new TreeSet<>();

  /** Adds the properties that were given with {@code -D}. */
  public void give(Map<String, String> given) {
    given.forEach((name, value) -> {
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

  /** Returns the names of the given JDK properties that have not been read so far. */
  public List<String> unread() {
    return List.copyOf(unread);
  }
}

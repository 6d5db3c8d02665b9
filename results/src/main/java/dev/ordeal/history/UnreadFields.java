package dev.ordeal.history;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Names the fields that hold something but were never read: a key or a value may be among them. */
final class UnreadFields {
  private static final int MOST_NAMED = 20;
  private static final int MOST_CHARACTERS = 40;

  private final Set<String> read = new HashSet<>();
  private final Set<String> unread = new LinkedHashSet<>();

  /** Takes note of a field that has a value. */
  void see(String name, boolean wasRead) {
    if (wasRead) {
      if (read.add(name)) {
        unread.remove(name);
      }
    } else if (unread.size() <= MOST_NAMED && !read.contains(name)) {
      unread.add(name);
    }
  }

  /** Returns the fields in words; empty if all were read. */
  String words() {
    if (unread.isEmpty()) {
      return "";
    }
    List<String> names = unread.stream().limit(MOST_NAMED).map(UnreadFields::quoted).toList();
    return "not read: "
        + String.join(", ", names)
        + (unread.size() > MOST_NAMED ? " and more" : "");
  }

  private static String quoted(String name) {
    boolean whole = name.length() <= MOST_CHARACTERS;
    return "\"" + (whole ? name : name.substring(0, MOST_CHARACTERS) + "…") + "\"";
  }
}

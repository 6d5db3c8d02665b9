package dev.ordeal.simulator.linux;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The user as whom a program starts. */
record Account(Owner owner, List<Integer> groups, String home) {
  static final int NUMBER = 2;
  private static final int GROUP_OF_USER = 3;
  static final int HOME = 5;
  private static final int MEMBERS = 3;
  private static final String DIGITS = "\\d{1,10}";

  /** Looks {@code user[:group]} up in the texts of passwd(5) and group(5), as Docker does. */
  static Account of(String wanted, String passwd, String groupFile) throws IOException {
    String[] parts = wanted.split(":", 2);
    String name = parts[0].isEmpty() ? "0" : parts[0];
    Optional<List<String>> user =
        rows(passwd, HOME)
            .filter(row -> row.get(GROUP_OF_USER).matches(DIGITS) && isOf(row, name))
            .findFirst();
    int id = number(user, name, "user", "/etc/passwd");
    String home = user.map(row -> row.get(HOME)).orElse("/");
    if (parts.length == 2 && !parts[1].isEmpty()) {
      int group = groupNumber(parts[1], groupFile);
      return new Account(new Owner(id, group), List.of(group), home);
    }
    int group = user.map(row -> parse(row.get(GROUP_OF_USER))).orElse(0);
    Stream<Integer> others =
        rows(groupFile, MEMBERS)
            .filter(row ->
                user.isPresent()
                    && List.of(row.get(MEMBERS).split(",")).contains(user.get().get(0)))
            .map(row -> parse(row.get(NUMBER)));
    return new Account(
        new Owner(id, group),
        Stream.concat(Stream.of(group), others).distinct().sorted().toList(),
        home);
  }

  Account alsoIn(List<String> added, String groupFile) throws IOException {
    Set<Integer> all = new TreeSet<>(groups);
    for (String group : added) {
      all.add(groupNumber(group, groupFile));
    }
    return new Account(owner, List.copyOf(all), home);
  }

  private static int groupNumber(String name, String groupFile) throws IOException {
    return number(
        rows(groupFile, NUMBER).filter(row -> isOf(row, name)).findFirst(),
        name,
        "group",
        "/etc/group");
  }

  static Stream<List<String>> rows(String text, int lastField) {
    return text.lines()
        .map(line -> List.of(line.split(":", -1)))
        .filter(row -> row.size() > lastField && row.get(NUMBER).matches(DIGITS));
  }

  static boolean isOf(List<String> row, String name) {
    return row.get(name.matches(DIGITS) ? NUMBER : 0).equals(name);
  }

  private static int number(Optional<List<String>> row, String name, String kind, String file)
      throws IOException {
    if (row.isEmpty() && !name.matches(DIGITS)) {
      throw new IOException(
          "the image has no %s %s; give a name from its %s, or a number"
              .formatted(kind, name, file));
    }
    return parse(row.map(found -> found.get(NUMBER)).orElse(name));
  }

  private static int parse(String digits) {
    return (int) Long.parseLong(digits);
  }
}

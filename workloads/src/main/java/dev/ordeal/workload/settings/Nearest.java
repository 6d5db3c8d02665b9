package dev.ordeal.workload.settings;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Finds the word that a user may have meant by a misspelt one. */
public final class Nearest {
  private static final int LETTERS_PER_MISTAKE = 3;

  private Nearest() {}

  /**
   * Returns the message for an unknown name: {@code unknown target 'paxso'; did you mean paxos?
   * (available: paxos, etcd)}.
   */
  public static String unknown(String kind, String word, Collection<String> available) {
    return "unknown %s '%s'%s (available: %s)"
        .formatted(
            kind,
            word,
            of(word, available).map(near -> "; did you mean " + near + "?").orElse(""),
            String.join(", ", available));
  }

  /**
   * Returns the nearest word if at most every third letter differs, whatever their case; else the
   * only one that contains the word, or that the word begins with.
   */
  public static Optional<String> of(String word, Collection<String> available) {
    String given = lower(word);
    List<String> partly = available.stream().filter(each -> overlap(given, lower(each))).toList();
    return available.stream()
        .filter(each -> word.length() <= 2 * each.length() + 2)
        .min(Comparator.comparingInt(each -> distance(given, lower(each))))
        .filter(each ->
            distance(given, lower(each))
                <= Math.max(word.length(), each.length()) / LETTERS_PER_MISTAKE)
        .or(() -> partly.size() == 1 ? Optional.of(partly.get(0)) : Optional.empty());
  }

  private static boolean overlap(String word, String other) {
    return Math.min(word.length(), other.length()) >= LETTERS_PER_MISTAKE
        && (other.contains(word) || word.startsWith(other));
  }

  private static String lower(String word) {
    return word.toLowerCase(Locale.ROOT);
  }

  /** Counts letters added, left out, changed or swapped with their neighbour. */
  static int distance(String a, String b) {
    int[][] distance = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        if (i == 0 || j == 0) {
          distance[i][j] = i + j;
          continue;
        }
        int change = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
        int least = Math.min(distance[i - 1][j], distance[i][j - 1]) + 1;
        least = Math.min(least, distance[i - 1][j - 1] + change);
        if (i > 1 && j > 1 && isSwapped(a, i, b, j)) {
          least = Math.min(least, distance[i - 2][j - 2] + 1);
        }
        distance[i][j] = least;
      }
    }
    return distance[a.length()][b.length()];
  }

  private static boolean isSwapped(String a, int i, String b, int j) {
    return a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
  }
}

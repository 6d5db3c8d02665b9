package dev.ordeal.history;

import dev.ordeal.history.text.TextException;

/** Refuses times that go on from 999 to 1.000: read as fractions, they would be out of order. */
final class ThousandsPoints {
  private static final int GROUP = 3;

  private boolean hundreds;
  private boolean ungrouped;
  private String first;
  private long firstLine;

  /** Takes a cell that holds a time. */
  void see(String cell, long line) {
    int point = cell.indexOf('.');
    if (point < 0) {
      hundreds |= cell.length() == GROUP;
      ungrouped |= cell.length() > GROUP;
    } else if (point > GROUP || cell.length() != point + 1 + GROUP || cell.startsWith("0")) {
      ungrouped = true;
    } else if (first == null) {
      first = cell;
      firstLine = line;
    }
  }

  /** Decides, after the last cell. */
  void end() throws TextException {
    if (first != null && hundreds && !ungrouped) {
      throw new TextException(
          firstLine, "the point in " + first + " seems to group thousands; write times without it");
    }
  }
}

package dev.ordeal.report.page;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Draws a {@link Diagram} with characters, for a terminal, an issue or a chat. */
final class TextDiagram {
  private static final int NAMES_WIDTH = 14;

  private final Diagram diagram;
  private final List<String> lines = new ArrayList<>();

  private TextDiagram(Diagram diagram) {
    this.diagram = diagram;
  }

  /** Returns one line for each process, for the state and for the time, each with a line break. */
  static String of(Diagram diagram) {
    TextDiagram text = new TextDiagram(diagram);
    text.processes();
    text.strips();
    text.times();
    return text.lines.stream()
        .map(line -> line.stripTrailing() + "\n")
        .collect(Collectors.joining());
  }

  private void processes() {
    for (Diagram.Lane lane : diagram.lanes()) {
      StringBuilder line = new StringBuilder();
      for (Diagram.Bar bar : diagram.bars()) {
        if (bar.y() == lane.y()) {
          boolean open = bar.x() + bar.width() >= diagram.width();
          put(line, bar.x(), bar.width(), "[", bar.label(), open ? "…" : "]");
        }
      }
      add(lane.process().replace("process ", "proc ") + " " + lane.node(), line);
    }
  }

  private void strips() {
    for (Diagram.Strip strip : diagram.strips()) {
      StringBuilder line = new StringBuilder();
      for (Diagram.Stretch stretch : strip.stretches()) {
        put(line, stretch.x(), stretch.width(), "|", stretch.label(), "");
      }
      add(strip.name(), line);
    }
  }

  private void times() {
    StringBuilder line = new StringBuilder();
    List<Diagram.Tick> ticks = new ArrayList<>(diagram.ticks());
    ticks.sort(Comparator.comparingDouble(Diagram.Tick::x));
    for (Diagram.Tick tick : ticks) {
      put(line, tick.x() - Diagram.textWidth(tick.label()) / 2, 0, "", tick.label(), "");
    }
    if (!ticks.isEmpty()) {
      add("time", line);
    }
  }

  private void add(String name, StringBuilder line) {
    lines.add(String.format(Locale.ROOT, "%-" + NAMES_WIDTH + "s", name) + line);
  }

  /** Writes a text at a position, and fills the width up to the closing character. */
  private static void put(
      StringBuilder line, double x, double width, String open, String text, String close) {
    int from = Math.max(column(x), line.length());
    line.append(" ".repeat(from - line.length())).append(open).append(text);
    int to = column(x + width) - close.length();
    line.append(" ".repeat(Math.max(0, to - line.length()))).append(close);
  }

  private static int column(double x) {
    return (int) Math.round(x / Diagram.CHARACTER_WIDTH);
  }
}

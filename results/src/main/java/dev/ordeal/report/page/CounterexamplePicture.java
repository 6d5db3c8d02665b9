package dev.ordeal.report.page;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A counterexample as a picture of its own, with its headline above the diagram. All lengths are
 * pixels.
 *
 * @param headline the lines of the headline
 * @param diagram the operations
 * @param story the lanes of the nodes as lines of text, drawn below the operations
 * @param width the whole width
 * @param top the height above the diagram
 * @param styles the style sheet
 */
record CounterexamplePicture(
    List<String> headline,
    Diagram diagram,
    List<String> story,
    double width,
    double top,
    String styles) {
  static final double MARGIN = 16;
  static final double NAMES_WIDTH = 74;
  static final double LINE_HEIGHT = 20;
  private static final double WIDTH_MIN = 480;

  /** The mean width of a character in the headline, which is set in another font. */
  private static final double HEADLINE_CHARACTER = 7.8;

  static CounterexamplePicture of(String headline, Diagram diagram, List<String> story)
      throws IOException {
    double text = story.stream().mapToDouble(Diagram::textWidth).max().orElse(0);
    double width = Math.max(WIDTH_MIN, 2 * MARGIN + Math.max(text, NAMES_WIDTH + diagram.width()));
    List<String> lines = lines(headline, (int) ((width - 2 * MARGIN) / HEADLINE_CHARACTER));
    return new CounterexamplePicture(
        lines,
        diagram,
        story,
        width,
        MARGIN + lines.size() * LINE_HEIGHT + MARGIN / 2,
        PageAssets.pictureStyles());
  }

  double height() {
    return top + diagram.height() + story.size() * LINE_HEIGHT + MARGIN / 2;
  }

  /** Breaks a text between words. */
  private static List<String> lines(String text, int length) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    for (String word : text.split("\\s+", -1)) {
      if (line.length() > 0 && line.length() + 1 + word.length() > length) {
        lines.add(line.toString());
        line.setLength(0);
      }
      line.append(line.length() == 0 ? "" : " ").append(word);
    }
    lines.add(line.toString());
    return List.copyOf(lines);
  }
}

package dev.ordeal.targetapi.file;

/** The last request of a client and its answer, for error messages. */
final class Exchange {
  private static final int SHOWN_MAX = 300;

  private String request = "";
  private String answer = "";

  synchronized void asked(String text) {
    request = text;
    answer = "none";
  }

  synchronized void answered(String text) {
    answer = text;
  }

  /** Returns the beginning of a text, in one line. */
  static String shortened(String text) {
    String line = text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX) + "…";
    return line.replaceAll("\\s+", " ").strip();
  }

  @Override
  public synchronized String toString() {
    return request.isEmpty()
        ? ""
        : "request: " + shortened(request) + "; answer: " + shortened(answer);
  }
}

package dev.ordeal.report.page;

import java.util.Locale;

/** The state of a node at one moment of a {@link Story}. */
record Lane(State state, boolean leads) {
  /** The states of a node, in order of precedence if several apply. */
  enum State {
    DOWN(' ', "down"),
    PAUSED('=', "paused"),
    CUT(':', "cut off from a majority"),
    IMPAIRED('~', "under another fault"),
    UP('|', "up");

    private final char sign;
    private final String words;

    State(char sign, String words) {
      this.sign = sign;
      this.words = words;
    }

    char sign() {
      return sign;
    }

    String words() {
      return words;
    }

    /** Returns its CSS class. */
    String tone() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns its CSS classes. */
  String tone() {
    return state.tone() + (leads ? " leads" : "");
  }

  String words() {
    return state.words() + (leads ? ", leader" : "");
  }
}

package dev.ordeal.environments.stdio;

import java.util.Locale;

/** What every node must do, whatever the workload. */
enum Rule {
  STDOUT("A node writes messages to stdout, one JSON object a line, and all else to stderr"),
  DESTINATION("The dest of a message is a node, a service or the client that asked"),
  REPLY("A reply has the fields that the protocol names, and no others"),
  SERVICE("A request to a service has a type and fields that the service knows"),
  RUNNING("A node runs until the trial ends");

  private final String sentence;

  Rule(String sentence) {
    this.sentence = sentence;
  }

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  String sentence() {
    return sentence;
  }
}

package dev.ordeal.simulator.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ProgramOutputTests {
  @Test
  void the_last_words_of_node_are_its_error_and_not_its_version() {
    ProgramOutput output =
        new ProgramOutput(
            new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));

    output.write(
        ("Error: Connection terminated\n"
                + "    at emit (node:events:517:28)\n".repeat(9)
                + "  error: [Function: report],\n"
                + "\nNode.js v18.20.4\n")
            .getBytes(StandardCharsets.UTF_8));

    assertThat(output.lastWords()).contains("Error: Connection terminated");
  }

  @Test
  void the_last_words_of_ruby_are_its_error_and_not_a_frame() {
    ProgramOutput output =
        new ProgramOutput(
            new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
    String error = "a.rb:3:in `connect': no such host (SocketError)";

    output.write(
        (error + "\n\tfrom a.rb:9:in `run'\n/usr/bin/job:25:in `<main>'\n")
            .getBytes(StandardCharsets.UTF_8));

    assertThat(output.lastWords()).contains(error);
  }
}

package dev.ordeal.environments;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ErrorLinesTests {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "node:events:491~      throw er; // Unhandled 'error' event~      ^~>Error: Connection is closed.~    at close (x.js:1)~Emitted 'error' event on Client instance at:~  code: 'ECONNRESET'~}~Node.js v18",
        "Traceback (most recent call last):~  File \"a.py\", line 1~    raise ConnectionError(e)~>redis.ConnectionError: refused~=== 1 failed, 3 passed ===",
        "PHP Fatal error: Uncaught >mysqli_sql_exception: gone~Stack trace:~#0 /a.php(1): error()~#21 {main}~  thrown in /a.php on line 3",
        ">panic: assignment to entry in nil map~goroutine 1 [running]:~main.main()~\t/a.go:5~exit status 2"
      })
  void the_cause_is_quoted_and_not_the_end(String marked) {
    assertThat(ErrorLines.cause(marked.replace(">", "").replace('~', '\n')))
        .contains(marked.replaceAll(".*>|~.*", ""));
  }

  @Test
  void an_exception_is_quoted_with_its_root_cause_and_not_a_later_error() {
    String output =
        "java.lang.IllegalStateException: no start~\tat A.b(A.java:1)~Caused by: java.net.BindException: in use~\tat A.c(A.java:2)~\t... 10 more~SLF4J: Failed to load class";

    assertThat(ErrorLines.cause(output.replace('~', '\n')))
        .contains(
            "java.lang.IllegalStateException: no start, caused by java.net.BindException: in use");
  }

  @Test
  void json_gives_its_message_and_secrets_are_masked() {
    assertThat(ErrorLines.quoted("{\"level\":\"error\",\"ts\":1,\"msg\":\"no db\"}"))
        .contains("error: no db");
    assertThat(ErrorLines.quoted("\033[31merror\033[0m password=madeUp81x3").orElseThrow())
        .startsWith("error")
        .doesNotContain("madeUp");
  }

  @Test
  void any_output_gives_a_short_plain_line_or_none() {
    SplittableRandom random = new SplittableRandom(1);
    for (int round = 0; round < 100; round++) {
      byte[] bytes = new byte[random.nextInt(2_000)];
      random.nextBytes(bytes);
      String output =
          new String(bytes, StandardCharsets.UTF_8)
              + "\n"
              + "<b>Error: x</b>".repeat(random.nextInt(3_000));
      assertThat(ErrorLines.cause(output).orElse(""))
          .hasSizeLessThan(1_000)
          .doesNotContainPattern("[\\p{Cntrl}\\uFFFD]");
    }
  }
}

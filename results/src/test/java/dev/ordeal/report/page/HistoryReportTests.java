package dev.ordeal.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Linearizability;
import dev.ordeal.check.transaction.TransactionChecker;
import dev.ordeal.history.Histories;
import dev.ordeal.history.History;
import dev.ordeal.history.ReadOptions;
import dev.ordeal.model.Models;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;

/** Draws histories that no trial of Ordeal has recorded. */
class HistoryReportTests {
  private static final String STALE =
      """
      {:process 0, :type :invoke, :f :write, :value 1, :time 1000000}
      {:process 0, :type :ok, :f :write, :value 1, :time 2000000}
      {:process :nemesis, :type :info, :f :kill, :value :one, :time 2500000}
      {:process :nemesis, :type :info, :f :kill, :value {"n3" :killed}, :time 2600000}
      {:process 1, :type :invoke, :f :write, :value 2, :time 3000000}
      {:process 1, :type :ok, :f :write, :value 2, :time 4000000}
      {:process 2, :type :invoke, :f :read, :value nil, :time 5000000}
      {:process 2, :type :ok, :f :read, :value 1, :time 6000000}
      {:process :nemesis, :type :info, :f :start, :value :all, :time 7000000}
      {:process :nemesis, :type :info, :f :start, :value {"n3" :started}, :time 8000000}
      """;

  @TempDir private Path directory;

  private HistoryReport report(String text) throws Exception {
    Path file = Files.writeString(directory.resolve("a <b>.edn"), text);
    History history = Histories.read(file, new ReadOptions(null, false));
    return HistoryReport.of(
        file,
        history,
        new Linearizability(Models.named("cas-register"))
            .check(history, new Budget(Duration.ofSeconds(30))));
  }

  @Test
  void draws_the_counterexample_with_characters() throws Exception {
    assertThat(report(STALE).text())
        .contains(
            """
            proc 0         [write 1 ]
            proc 1                     [write 2 ]
            proc 2                                 [✗ read → 1]
            state         | |1          |2
            time                  0.002 s      0.005 s

              0.001 s   [old value] process 0: write 1
              0.003 s   Kill n3
              0.003 s   [newer write] process 1: write 2
              0.006 s   [wrong] process 2: read → 1
            """);
  }

  @Test
  void without_times_the_order_of_the_events_counts() throws Exception {
    assertThat(
            report(
                    """
                    {:process 0, :type :invoke, :f :write, :value 1}
                    {:process 0, :type :ok, :f :write, :value 1}
                    {:process 1, :type :invoke, :f :cas, :value [1 2]}
                    {:process 1, :type :ok, :f :cas, :value [1 2]}
                    {:process 1, :type :invoke, :f :read, :value nil}
                    {:process 1, :type :ok, :f :read, :value 1}
                    """)
                .text())
        .contains(
            """
            proc 0         [write 1 ]
            proc 1                     [cas 1→2 ]  [✗ read → 1]
            state         | |1          |2
            """);
  }

  @Test
  void draws_the_counterexample_as_a_picture_of_its_own() throws Exception {
    String svg = report(STALE).svg().orElseThrow();

    Element picture =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new ByteArrayInputStream(svg.getBytes(StandardCharsets.UTF_8)))
            .getDocumentElement();
    assertThat(picture.getTagName()).isEqualTo("svg");
    assertThat(picture.getElementsByTagName("title").item(0).getTextContent())
        .startsWith("Stale read: process 2 read 1");
    assertThat(svg).contains("✗ read → 1", "Kill n3").doesNotContain("http://www.w3.org/1999");
  }

  @Test
  void shows_the_whole_history_on_a_page() throws Exception {
    String page = report(STALE).html();

    assertThat(page)
        .contains("a &lt;b&gt;.edn", "Stale read", "id=\"timeline\"", "effect not recorded")
        .contains("<td data-label=\"Nodes\">n3")
        .doesNotContain("does not exist", "id=\"files\"", "id=\"trial\"");
  }

  @Test
  void leaves_out_what_needs_times_if_the_history_has_none() throws Exception {
    String page = report(STALE.replaceAll(", :time \\d+", "")).html();

    assertThat(page)
        .contains("Stale read", "✗ read → 1")
        .doesNotContain("To scale", "id=\"timeline\"", "Success rate");
  }

  @Test
  @Tag("checkers")
  void tells_how_transactions_contradict_one_another_with_nodes_times_and_faults()
      throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("skew.edn"),
            """
            {:process 0, :type :invoke, :f :txn, :value [[:r :x nil] [:append :y 1]], :time 1000000, :node "n1"}
            {:process :nemesis, :type :info, :f :kill, :value :one, :time 2000000}
            {:process :nemesis, :type :info, :f :kill, :value {"n3" :killed}, :time 3000000}
            {:process 1, :type :invoke, :f :txn, :value [[:r :y nil] [:append :x 1]], :time 4000000, :node "n2"}
            {:process 0, :type :ok, :f :txn, :value [[:r :x []] [:append :y 1]], :time 5000000, :node "n1"}
            {:process 1, :type :ok, :f :txn, :value [[:r :y []] [:append :x 1]], :time 6000000, :node "n2"}
            """);
    History history = Histories.read(file, new ReadOptions(null, false));

    String page =
        HistoryReport.of(
                file,
                history,
                new TransactionChecker().check(history, new Budget(Duration.ofSeconds(30))))
            .html();

    assertThat(page)
        .containsSubsequence(
            "Write skew: two transactions each missed what the other one wrote, so neither can",
            "Serializable means that the results are the same as if transactions had run one at a"
                + " time.",
            "<td data-label=\"Operation\">read y = [], append 1 to x",
            "<td data-label=\"Node\">n2",
            "<td class=\"n\" data-label=\"Call\">0.004 s",
            "<td data-label=\"Faults\">during kill",
            "So A must come before B, and B before A, which is impossible.");
  }

  @Test
  void draws_no_counterexample_of_a_valid_history() throws Exception {
    HistoryReport valid = report(STALE.lines().limit(2).reduce("", (a, b) -> a + b + "\n"));

    assertThat(valid.text()).isEmpty();
    assertThat(valid.svg()).isEmpty();
    assertThat(valid.html()).contains("Valid");
  }
}

package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.report.search.SearchRecord;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Reads the numbers of a search of real copies from the three places in which users see them. */
record ShownCounts(String screen, String page, String xml) {
  private static List<Long> numbers(String text, String pattern) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .map(each -> Long.valueOf(each.group(1).replace(",", "")))
        .toList();
  }

  private static long sum(String text, String pattern) {
    return numbers(text, pattern).stream().mapToLong(Long::longValue).sum();
  }

  private static long count(String text, String pattern) {
    return Pattern.compile(pattern).matcher(text).results().count();
  }

  private long tile(String name) {
    return sum(page, "<dt>" + name + "</dt>\\s*<dd>([\\d,]+)");
  }

  private long tried(String noun) {
    return sum(screen, "\ntried: .*?([\\d,]+) " + noun);
  }

  private String section(String id) {
    int start = page.indexOf("<section id=\"" + id + "\"");
    return start < 0 ? "" : page.substring(start, page.indexOf("</section>", start));
  }

  void assertSame(SearchRecord search, Supplier<String> about) {
    String table = section("recovery");
    long calls = sum(screen, "\ncalls  (\\d+) broken");
    long overlaps = sum(screen, "\noverlaps  (\\d+) in");
    long cells = count(table, "class=\"badge [a-z]+\">(?!not tried|suspected)");
    long untried =
        search.recovery().stream().map(RecoveryCell::text).filter("not tried"::equals).count();

    same("trials", about, cells + calls + overlaps, tried("trial"), tile("Trials"));
    same("tried cells", about, cells, tried("cell"));
    same("broken calls", about, calls, tried("broken call"), sum(page, "Calls: (\\d+) broken"));
    same("overlaps", about, overlaps, tried("overlap"), sum(page, "\"overlaps\">(\\d+)<"));
    numbers(screen, "the table needs about .*? (\\d+) cells?, plus").stream()
        .reduce((earlier, later) -> later)
        .ifPresent(all -> same("announced cells", about, all, search.recovery().size()));
    same(
        "untried cells",
        about,
        untried,
        sum(screen, "\n(\\d+) of \\d+ cells were not tried"),
        sum(table, "(\\d+) of \\d+ cells were not tried"),
        count(xml, "<skipped message=\"not tried\""));
    same(
        "calls that were left out",
        about,
        sum(screen, "\ncalls  .*; (\\d+) left out"),
        count(section("calls"), ">left out</span>"),
        count(xml, "<skipped message=\"left out\""));
    same(
        "overlaps that were left out",
        about,
        sum(screen, "\noverlaps  .*; (\\d+) left out"),
        sum(page, "\"left out\">(\\d+)<"),
        sum(xml, "\"left out: ([\\d,]+) overlap"));
    same(
        "new failures",
        about,
        sum(screen, "result: (\\d+) new failure"),
        count(screen, "\nFAILED  "),
        sum(page, "<h1[^>]*>(\\d+) new failure"),
        sum(page, "class=\"reason\">(\\d+) new"),
        count(section("failures"), ">new</span>"));
    same(
        "failed trials",
        about,
        tried("failed"),
        tile("Failed"),
        sum(xml, " failures=\"(\\d+)\""),
        count(xml, "<failure "));
    same(
        "trials with no effect or no verdict",
        about,
        count(page, "class=\"badge [^>]*>(no effect|no verdict|unclear)( \\*)?<"),
        tried("with no effect or no verdict"),
        tile("With no effect or no verdict"));
    same(
        "warnings",
        about,
        sum(screen, "result: .*, (\\d+) warning"),
        count(section("warnings"), "<article"),
        count(xml, "<skipped message=\"warning: "));
    same("cases", about, sum(xml, " tests=\"(\\d+)\""), count(xml, "<testcase "));
    same("errors", about, sum(xml, " errors=\"(\\d+)\""), count(xml, "<error "));
    same("skipped", about, sum(xml, " skipped=\"(\\d+)\""), count(xml, "<skipped "));
  }

  private static void same(String what, Supplier<String> about, long first, long... others) {
    assertThat(others).as(() -> what + " of " + about.get()).containsOnly(first);
  }
}

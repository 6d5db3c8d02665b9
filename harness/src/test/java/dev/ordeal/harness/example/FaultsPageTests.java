package dev.ordeal.harness.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.Environment;
import dev.ordeal.harness.target.Server;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Skew;
import dev.ordeal.runner.registry.Registry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds the manual's table of faults to what the environments can do. */
class FaultsPageTests {
  private static final Path PAGE = Path.of("../docs/reference/faults.md");
  private static final String HEAD =
      """
      | fault | `sim`: protocol core | `sim`: Java, Linux | stdin and stdout | `local` | `docker` |
      |---|---|---|---|---|---|
      """;

  private final Registry registry = Registry.load();

  /** Set the system property {@code docs.rewrite} to write the table anew. */
  @Test
  void the_page_says_where_each_fault_runs() throws IOException {
    String page = Files.readString(PAGE);
    assertThat(page).contains(HEAD);
    int from = page.indexOf(HEAD) + HEAD.length();
    String expected = page.substring(0, from) + rows() + page.substring(page.indexOf("\n\n", from));
    if (Boolean.getBoolean("docs.rewrite")) {
      Files.writeString(PAGE, expected);
    }

    assertThat(PAGE).usingCharset(UTF_8).hasContent(expected);
  }

  /** Faults that run in the same environments share a row. */
  private String rows() {
    Map<String, List<String>> rows = new LinkedHashMap<>();
    for (Fault family : registry.faults().known()) {
      variants(family)
          .forEach((name, fault) ->
              rows.computeIfAbsent(cells(fault), first -> new ArrayList<>()).add("`" + name + "`"));
    }
    return rows.entrySet().stream()
        .map(row -> "| " + String.join(", ", row.getValue()) + " |" + row.getKey())
        .collect(Collectors.joining("\n"));
  }

  /** Returns a family by its name, with the variants that have needs of their own. */
  private static Map<String, Fault> variants(Fault family) {
    Map<String, Fault> named = new LinkedHashMap<>();
    if (!Set.of("disk", "clock").contains(family.family())) {
      named.put(family.family(), family);
    }
    Stream<String> variants =
        switch (family.family()) {
          case "disk" -> Stream.of(DiskFault.Kind.values()).map(DiskFault.Kind::word);
          case "clock" -> Stream.of(Skew.Kind.values()).map(Skew.Kind::word);
          case "partition" -> Stream.of("leader-clients");
          case "pause" -> Stream.of("thread");
          case "restarts" -> Stream.of("rolling", "upgrade");
          default -> Stream.empty();
        };
    variants.forEach(each -> named.put(family.family() + ":" + each, family.only(each)));
    return named;
  }

  private String cells(Fault fault) {
    Environment sim = registry.environment("sim");
    List<Set<Capability>> columns =
        List.of(
            sim.capabilities(),
            sim.capabilities(Server.command("any")),
            sim.capabilities(registry.target("stdio")),
            registry.environment("local").capabilities(),
            registry.environment("docker").capabilities());
    return columns.stream()
        .map(column -> column.containsAll(fault.needs()) ? " yes |" : " |")
        .collect(Collectors.joining());
  }
}

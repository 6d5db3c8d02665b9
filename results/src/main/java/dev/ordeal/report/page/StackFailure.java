package dev.ordeal.report.page;

import dev.ordeal.history.Event;
import dev.ordeal.history.text.Json;
import dev.ordeal.history.text.Resources;
import dev.ordeal.report.RunConfiguration;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.UserImpact;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * What the history of a stack with ordinary tests says about its end.
 *
 * @param output all of the failed run of the tests; may be empty
 */
record StackFailure(Optional<Diagnosis> diagnosis, String output, Optional<UserImpact> impact) {
  static StackFailure of(ReportData report) {
    List<JsonNode> results = new ArrayList<>(List.of(MissingNode.getInstance()));
    Consumer<Event> reader =
        event -> {
          if (event.operation().f().equals("recover")) {
            results.set(0, Json.JSON.valueToTree(event.operation().value()));
          }
        };
    if (report.run() == null) {
      // A run's folder that was copied under another name is read as a plain history.
      report.source().accept(reader);
    } else if (RunConfiguration.isOfStack(report.trial())) {
      ReportData.readAgain(report.run().history(), reader);
    }
    JsonNode details = results.get(0).path("details");
    return new StackFailure(
        first(details.path("diagnoses"), Diagnosis.class),
        details.path("output").asString(""),
        first(details.path("impacts"), UserImpact.class));
  }

  private static <T> Optional<T> first(JsonNode list, Class<T> type) {
    return list.valueStream()
        .findFirst()
        .map(each -> Json.converted(() -> Json.JSON.convertValue(each, type)));
  }

  /** Puts the page of the manual beside the report, whose link must work without a network. */
  static void writeFixes(RunDirectory run) throws IOException {
    String page = Resources.text(StackFailure.class, Diagnosis.FIXES);
    run.write(run.path().resolve(Diagnosis.FIXES), page);
  }
}

package dev.ordeal.harness.serve;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.ordeal.harness.experiment.PastExperiment;
import dev.ordeal.harness.nightly.PastNight;
import dev.ordeal.harness.pages.Pages;
import dev.ordeal.history.version.LaterVersionException;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunStore;
import dev.ordeal.report.RunSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers requests: {@code /} lists runs, {@code /api/runs} does the same as JSON, {@code
 * /run/NAME/TIME} shows one run, {@code /report/NAME/TIME} draws a report that the store lacks,
 * {@code /compare?run=A&run=B} compares two, {@code /nights} shows trends over nightly runs, {@code
 * /experiments} and {@code /searches} list those, {@code /metrics} and {@code /metrics/nodes} are
 * for Prometheus, {@code /zip/NAME/TIME.zip} is a whole run, and {@code /store/…} is any file of
 * the store, so that links between its pages work.
 */
final class Routes implements HttpHandler {
  private static final Logger LOG = LoggerFactory.getLogger(Routes.class);
  private static final int BAD_REQUEST = 400;
  private static final int NOT_FOUND = 404;
  private static final int UNREADABLE = 422;
  private static final int FAILED = 500;
  private static final String ZIP = ".zip";
  private static final String ICON =
      "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 16 16\"><circle cx=\"8\" cy=\"8\""
          + " r=\"6\" fill=\"none\" stroke=\"#2468a8\" stroke-width=\"3\"/></svg>";

  private final Path root;
  private final HostCheck hostCheck;
  private final RunStore store;
  private final RunIndex index;

  Routes(Path root, HostCheck hostCheck) {
    this.root = root;
    this.hostCheck = hostCheck;
    store = new RunStore(root);
    index = new RunIndex(root);
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    Optional<Response> refusal = hostCheck.refusal(exchange);
    if (refusal.isEmpty()) {
      refusal = OwnerCheck.refusal(exchange);
    }
    Response answer = refusal.isPresent() ? refusal.get() : answer(exchange);
    try {
      answer.send(exchange);
    } catch (IOException e) {
      LOG.debug("the response to {} is incomplete", exchange.getRequestURI(), e);
      throw e; // The server then closes the connection, so the browser sees the failure.
    }
  }

  private Response answer(HttpExchange exchange) throws IOException {
    try {
      Optional<List<String>> path = UrlPath.of(exchange.getRequestURI().getRawPath());
      if (path.isEmpty()) {
        return notFound();
      }
      UrlQuery query;
      try {
        query = UrlQuery.parse(exchange.getRequestURI().getRawQuery());
      } catch (IllegalArgumentException e) {
        return refused(BAD_REQUEST, "Bad request", "The address is invalid: " + e.getMessage());
      }
      return answer(path.get(), query);
    } catch (LaterVersionException e) {
      return refused(UNREADABLE, "Unreadable run", e.getMessage() + ".");
    } catch (IOException | RuntimeException e) {
      LOG.error("cannot answer {}", exchange.getRequestURI(), e);
      return refused(FAILED, "Internal error", "This page failed: " + e.getMessage());
    }
  }

  private Response answer(List<String> path, UrlQuery query) throws IOException {
    String first = path.isEmpty() ? "" : path.get(0);
    List<String> rest = path.isEmpty() ? path : path.subList(1, path.size());
    if (first.equals("store")) {
      Optional<StoredFile> file = StoredFile.find(root, rest);
      return file.isPresent() ? file.get().answer() : notFound();
    }
    if (first.equals("run") || first.equals("report") || first.equals("zip")) {
      return ofRun(first, rest);
    }
    return switch (String.join("/", path)) {
      case "" ->
          Response.page(
              200, RunListPage.of(RunFilter.of(query), index.contents(), root.toString()));
      case "api/runs" ->
          Response.json(RunsJson.of(RunFilter.of(query).of(index.contents().runs())));
      case "compare" -> compare(query);
      case "nights" -> Response.page(200, NightlyTrendsPage.of(query, PastNight.list(root)));
      case "searches" -> Response.page(200, SearchListPage.of(root));
      case "experiments" -> Response.page(200, ExperimentListPage.of(PastExperiment.list(root)));
      case "metrics" -> PrometheusPages.faults(index.contents().runs());
      case "metrics/nodes" -> PrometheusPages.nodes(index.contents().runs());
      case "favicon.ico" -> Response.bytes(200, "image/svg+xml", ICON);
      default -> notFound();
    };
  }

  private Response ofRun(String what, List<String> names) throws IOException {
    boolean zip = what.equals("zip");
    if (names.size() != 2 || (zip && !names.get(1).endsWith(ZIP))) {
      return notFound();
    }
    String last = names.get(1);
    Optional<RunDirectory> run =
        store.find(names.get(0), zip ? last.substring(0, last.length() - ZIP.length()) : last);
    if (run.isEmpty()) {
      return notFound();
    }
    if (what.equals("report")) {
      return DrawnReport.of(run.get()).orElse(notFound());
    }
    return zip
        ? RunZip.of(run.get()).answer()
        : Response.page(200, RunPage.of(index.of(run.get()), index.contents().runs()));
  }

  private Response compare(UrlQuery query) throws IOException {
    List<String> ids = query.all("run");
    if (ids.size() != 2) {
      return refused(
          BAD_REQUEST, "Compare runs", "Select two runs in the list, not " + ids.size() + ".");
    }
    List<RunSummary> runs = new ArrayList<>();
    for (String id : ids) {
      String[] names = id.split("/", -1);
      Optional<RunDirectory> run =
          names.length == 2 ? store.find(names[0], names[1]) : Optional.empty();
      if (run.isEmpty()) {
        return refused(NOT_FOUND, "Compare runs", "The run " + id + " does not exist.");
      }
      runs.add(index.of(run.get()));
    }
    return Response.page(200, ComparisonPage.of(runs.get(0), runs.get(1)));
  }

  private static Response notFound() throws IOException {
    return refused(NOT_FOUND, "Not found", "The run store has no such page or file.");
  }

  private static Response refused(int status, String title, String message) throws IOException {
    return Response.page(status, Pages.error(title, message));
  }
}

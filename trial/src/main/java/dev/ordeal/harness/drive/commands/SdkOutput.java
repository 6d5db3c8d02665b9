package dev.ordeal.harness.drive.commands;

import static dev.ordeal.history.text.Json.JSON;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectReader;
import dev.ordeal.harness.environment.jvm.SdkAssertions;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.report.secret.Secrets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Follows what the processes of all containers report through the Antithesis SDKs. */
public final class SdkOutput {
  static final long POLL_NANOS = 200_000_000L;

  /** Python writes NaN and Infinity into an assertion's details. */
  private static final ObjectReader READER =
      JSON.readerFor(JsonNode.class).with(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS);

  private final TestContainers containers;
  private final SdkAssertions assertions = new SdkAssertions(new ArrayList<>(), new TreeMap<>());

  /** By container, a message of several lines so far, as jq and older Python SDKs write them. */
  private final Map<String, String> unfinished = new TreeMap<>();

  private Optional<String> unreadable = Optional.empty();
  private boolean isSetUp;

  public SdkOutput(TestContainers containers) {
    this.containers = containers;
  }

  /** Calls back at {@code setup_complete}, at a failed assertion, or at the deadline. */
  public void awaitSetup(Scheduler scheduler, long deadlineNanos, Runnable then) {
    read();
    if (isSetUp || !assertions.violations().isEmpty() || scheduler.now() >= deadlineNanos) {
      then.run();
    } else {
      scheduler.schedule(
          scheduler.now() + POLL_NANOS, () -> awaitSetup(scheduler, deadlineNanos, then));
    }
  }

  /** Reads what is new. */
  void read() {
    containers
        .byName()
        .forEach((name, container) -> container.newSdkLines().forEach(line -> addLine(name, line)));
  }

  private void addLine(String container, String line) {
    boolean goesOn = unfinished.containsKey(container) && !line.startsWith("{\"");
    if (goesOn && line.equals("}")) {
      addMessages(container, unfinished.remove(container) + line);
    } else if (goesOn || line.equals("{")) {
      unfinished.merge(container, line, String::concat);
    } else {
      addMessages(container, line);
    }
  }

  private void addMessages(String container, String text) {
    try (MappingIterator<JsonNode> messages = READER.readValues(text)) {
      while (messages.hasNextValue()) {
        JsonNode message = messages.nextValue();
        isSetUp |= message.path("antithesis_setup").path("status").asText().equals("complete");
        assertions.add(container, message.path("antithesis_assert"));
      }
    } catch (IOException notJson) {
      unreadable = unreadable.or(() -> Optional.of(doubt(container, text)));
    }
  }

  private static String doubt(String container, String text) {
    return "An assertion may be lost, since the SDK output of %s is not JSON: %.120s"
        .formatted(container, Secrets.masked(text).replaceAll("\\p{Cntrl}+", " "));
  }

  /** Returns why an assertion may have been missed. */
  Optional<String> doubt() {
    return unreadable.or(
        () ->
            unfinished.entrySet().stream()
                .findFirst()
                .map(each -> doubt(each.getKey(), each.getValue())));
  }

  TestContainers containers() {
    return containers;
  }

  boolean isSetUp() {
    return isSetUp;
  }

  SdkAssertions assertions() {
    return assertions;
  }
}

package dev.ordeal.check.transaction;

import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.check.explain.CallWords;
import dev.ordeal.history.Call;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A contradiction in words.
 *
 * @param anomaly its name and first sentence, and the transactions with their letters
 * @param promise what the level promises, as a sentence
 * @param deeds what each of these transactions did, as far as it matters
 * @param steps one sentence for each reason why one transaction comes before another
 * @param conclusion why that is impossible, or an empty text
 */
record Narrative(
    Anomaly anomaly, String promise, List<String> deeds, List<String> steps, String conclusion) {

  /** Returns everything after the first sentence, one sentence or step a line. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(promise);
    for (int i = 0; i < deeds.size(); i++) {
      Anomaly.Involved involved = anomaly.involved().get(i);
      Call call = involved.call();
      String failed = call.outcome() == Call.Outcome.FAIL ? ", failed" : "";
      lines.add(
          involved.role()
              + ": process "
              + call.process()
              + " ("
              + CallWords.times(call)
              + failed
              + "): "
              + deeds.get(i));
    }
    lines.addAll(steps);
    if (!conclusion.isEmpty()) {
      lines.add(conclusion);
    }
    return lines;
  }

  Map<String, Object> json() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("promise", promise);
    json.put("transactions", deeds);
    json.put("steps", steps);
    json.put("conclusion", conclusion);
    return json;
  }
}

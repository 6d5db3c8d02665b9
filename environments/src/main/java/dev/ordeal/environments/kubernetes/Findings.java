package dev.ordeal.environments.kubernetes;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.Pods;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.Diagnosis.Line;
import dev.ordeal.report.search.Diagnosis.Symptom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Collects what the cluster shows during the faults of one check, and says which field of the
 * manifests lies behind each finding. Thread-safe.
 */
final class Findings {
  private static final int MOST_EVENTS = 4;

  /** The events that tell of a pod's end, of its start, and of its probes. */
  private static final List<String> TELLING = List.of("Killing", "Started", "Unhealthy", "BackOff");

  private final Kubectl kubectl;
  private final Restarts restarts;
  private final List<Workload> faulted = new ArrayList<>();
  private final List<Diagnosis> refusals = new ArrayList<>();
  private final List<String> caveats = new ArrayList<>();
  private final List<String> deletions = new ArrayList<>();
  private final Set<Event> earlierEvents = new HashSet<>();

  Findings(Kubectl kubectl, Restarts restarts) {
    this.kubectl = kubectl;
    this.restarts = restarts;
  }

  synchronized void faultBegins(Workload workload) {
    if (faulted.isEmpty()) {
      earlierEvents.addAll(kubectl.events());
      restarts.look(kubectl.pods());
      restarts.takeByProbes();
    }
    faulted.add(workload);
  }

  synchronized void caveat(String words) {
    caveats.add(words);
  }

  synchronized void deletedInstead(Workload workload, String why) {
    deletions.add(
        "Ordeal could not kill the container of %s, since %s. It deleted the pod instead, which gets SIGTERM a second before SIGKILL, and loses its emptyDir"
            .formatted(workload.name(), why));
    caveat(deletions.get(deletions.size() - 1) + ".");
  }

  synchronized void evictionRefused(Workload workload, Manifest budget, String answer) {
    String key = budget.json().path("spec").has("minAvailable") ? "minAvailable" : "maxUnavailable";
    refusals.add(
        new Diagnosis(
            "no pod of %s can be evicted, so its node cannot be drained".formatted(workload.name()),
            "no eviction of " + workload.name(),
            List.of(
                new Line("eviction", answer),
                new Line(
                    "field",
                    "PodDisruptionBudget %s: spec.%s is %s, and %s has %s, all ready"
                        .formatted(
                            budget.name(),
                            key,
                            budget.json().path("spec").path(key).asString(""),
                            workload.name(),
                            Phrases.count(workload.replicas(), "replica")))),
            Symptom.ALLOWS_NO_EVICTION));
  }

  synchronized Pods.Observations take() {
    List<Restarts.ByProbe> byProbes = restarts.takeByProbes();
    byProbes.stream()
        .map(Restarts.ByProbe::workload)
        .filter(faulted::contains)
        .forEach(each ->
            caveat(
                "A probe restarted %s after its own fault. If it only starts slowly, it needs a startupProbe. Other copies can slow it down, and --threads 1 avoids that."
                    .formatted(each.name())));
    Seen seen =
        new Seen(
            faulted.stream().distinct().toList(),
            faulted.isEmpty()
                ? List.of()
                : kubectl.events().stream().filter(each -> !earlierEvents.contains(each)).toList(),
            byProbes.stream()
                .filter(each -> !faulted.isEmpty() && !faulted.contains(each.workload()))
                .toList(),
            List.copyOf(refusals),
            deletions.stream().distinct().toList(),
            caveats.stream().distinct().toList());
    Stream.of(faulted, refusals, deletions, caveats, earlierEvents).forEach(Collection::clear);
    return seen;
  }

  /**
   * The observations of one check.
   *
   * @param byProbes only those of the workloads that have had no fault
   * @param deletions says why a pod was deleted in place of a kill
   */
  record Seen(
      List<Workload> faulted,
      List<Event> events,
      List<Restarts.ByProbe> byProbes,
      List<Diagnosis> refusals,
      List<String> deletions,
      List<String> caveats)
      implements Pods.Observations {
    @Override
    public List<Diagnosis> warnings(String fault) {
      return Stream.concat(
              byProbes.stream()
                  .map(Restarts.ByProbe::workload)
                  .distinct()
                  .map(each -> ofProbe(each, fault)),
              refusals.stream())
          .toList();
    }

    private Diagnosis ofProbe(Workload workload, String fault) {
      List<Restarts.ByProbe> own =
          byProbes.stream().filter(each -> each.workload().equals(workload)).toList();
      String probe = "containers[" + own.get(0).container() + "].livenessProbe";
      Stream<Line> quotes =
          quoted(event ->
              event.objectUid().equals(own.get(0).podUid())
                  && List.of("Unhealthy", "Killing").contains(event.reason()));
      return new Diagnosis(
          "%s is restarted by its liveness probe when %s".formatted(workload.name(), fault),
          "liveness probe of " + workload.name(),
          Stream.concat(
                  quotes,
                  Stream.of(
                      new Line(
                          "field",
                          workload.manifest().podField(probe)
                              + " should not depend on another service")))
              .toList(),
          Symptom.RESTARTED_BY_ITS_LIVENESS_PROBE);
    }

    /** Quotes the first events, which are nearest to the cause. */
    private Stream<Line> quoted(Predicate<Event> which) {
      return events.stream()
          .filter(which)
          .limit(MOST_EVENTS)
          .map(each -> new Line("event", each.words()));
    }

    @Override
    public Diagnosis explain(Diagnosis finding) {
      if (List.of(Symptom.RESTARTED_BY_ITS_LIVENESS_PROBE, Symptom.ALLOWS_NO_EVICTION)
          .contains(finding.symptom())) {
        return finding;
      }
      Stream<String> fields =
          faulted.stream()
              .flatMap(workload ->
                  switch (finding.symptom()) {
                    case DROPPED_REQUESTS -> ofDroppedRequests(workload.manifest());
                    case LOSES_EARLIER_DATA, LOST_WORK, NO_RESTART_HELPS ->
                        ofLostData(workload.manifest());
                    default -> Stream.empty();
                  });
      Stream<Line> quotes =
          quoted(event ->
              TELLING.contains(event.reason())
                  && faulted.stream().anyMatch(each -> each.hasPodNamed(event.object())));
      return new Diagnosis(
          finding.title(),
          finding.group(),
          Stream.of(
                  deletions.stream().map(words -> new Line("fault", words)),
                  finding.lines().stream(),
                  quotes,
                  fields.map(words -> new Line("field", words)))
              .flatMap(some -> some)
              .toList(),
          finding.symptom());
    }

    private static Stream<String> ofDroppedRequests(Manifest manifest) {
      JsonNode container = manifest.containers().get(0);
      String name = "containers[" + container.path("name").asString("") + "].";
      List<String> fields = new ArrayList<>();
      if (manifest.containers().stream().noneMatch(each -> each.hasNonNull("readinessProbe"))) {
        fields.add(
            name + "readinessProbe is missing, so a new pod gets requests before it listens");
      }
      if (manifest.containers().stream()
          .noneMatch(each -> each.path("lifecycle").hasNonNull("preStop"))) {
        fields.add(
            name + "lifecycle.preStop is missing, so a pod can stop while it still gets requests");
      }
      if (fields.isEmpty()) {
        fields.add(
            name
                + "lifecycle.preStop may be too short, or the program does not finish its requests");
      }
      return fields.stream().map(manifest::podField);
    }

    private static Stream<String> ofLostData(Manifest manifest) {
      List<JsonNode> volumes = manifest.podSpec().path("volumes").valueStream().toList();
      if (manifest.json().path("spec").has("volumeClaimTemplates")
          || volumes.stream().anyMatch(each -> each.has("persistentVolumeClaim"))) {
        return Stream.empty();
      }
      return Stream.of(
          volumes.stream()
              .filter(each -> each.has("emptyDir"))
              .map(each -> each.path("name").asString(""))
              .reduce((some, next) -> some + ", " + next)
              .map(names ->
                  manifest.podField(
                      "volumes[" + names + "].emptyDir goes with its pod: use a claim"))
              .orElse(manifest.podField("volumes has no claim, so all files go with their pod")));
    }

    @Override
    public List<String> marks() {
      return Stream.of(
              byProbes.stream().map(any -> "liveness"),
              refusals.stream().map(any -> "refused"),
              deletions.stream().map(any -> "deleted"))
          .flatMap(some -> some)
          .distinct()
          .toList();
    }
  }
}

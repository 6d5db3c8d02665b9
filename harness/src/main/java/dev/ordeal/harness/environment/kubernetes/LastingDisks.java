package dev.ordeal.harness.environment.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** Names the volumes of the copies that the cluster keeps after their namespaces. Thread-safe. */
final class LastingDisks {
  private final Set<String> kept = new ConcurrentSkipListSet<>();
  private final Set<String> unknown = new ConcurrentSkipListSet<>();

  /** Looks at the claims of one copy. */
  void look(Kubectl kubectl) {
    for (JsonNode claim :
        kubectl.read(kubectl.path("persistentvolumeclaims")).stream()
            .flatMap(list -> list.path("items").valueStream())
            .toList()) {
      String volume = claim.at("/spec/volumeName").asText();
      if (!volume.isEmpty() && !kept.contains(volume) && !unknown.contains(volume)) {
        policy(kubectl, volume, claim.at("/spec/storageClassName").asText())
            .map(policy -> policy.equals("Retain"))
            .ifPresentOrElse(
                isKept -> {
                  if (isKept) {
                    kept.add(volume);
                  }
                },
                () -> unknown.add(volume));
      }
    }
  }

  private static Optional<String> policy(Kubectl kubectl, String volume, String storageClass) {
    return kubectl
        .read("/api/v1/persistentvolumes/" + volume)
        .map(json -> json.at("/spec/persistentVolumeReclaimPolicy").asText())
        .or(() ->
            kubectl
                .read("/apis/storage.k8s.io/v1/storageclasses/" + storageClass)
                .map(json -> json.path("reclaimPolicy").asText()));
  }

  List<String> notes() {
    List<String> notes = new ArrayList<>();
    if (!kept.isEmpty()) {
      notes.add(
          "the disks of each copy outlive it, since their reclaim policy is Retain. Delete these volumes and their disks yourself: "
              + String.join(" ", kept));
    }
    if (!unknown.isEmpty()) {
      notes.add(
          "your user may read neither volumes nor storage classes. If their reclaim policy is Retain, these volumes outlive the copies: "
              + String.join(" ", unknown));
    }
    return notes;
  }
}

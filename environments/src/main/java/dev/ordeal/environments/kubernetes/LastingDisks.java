package dev.ordeal.environments.kubernetes;

import dev.ordeal.environments.EnvironmentException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import tools.jackson.databind.JsonNode;

/**
 * Has the cluster delete the volumes of the copies with their namespaces, and names those that it
 * keeps all the same. Thread-safe.
 */
final class LastingDisks {
  private static final String KEPT =
      "the disks of each copy outlive it, since their reclaim policy is Retain and Ordeal cannot change that. Delete these volumes and their disks yourself: ";

  private final Set<String> seen = new ConcurrentSkipListSet<>();
  private final Set<String> kept = new ConcurrentSkipListSet<>();
  private final Set<String> unknown = new ConcurrentSkipListSet<>();

  /** Looks at the claims of one copy. */
  void look(Kubectl kubectl) {
    for (JsonNode claim :
        kubectl.read(kubectl.path("persistentvolumeclaims")).stream()
            .flatMap(list -> list.path("items").valueStream())
            .toList()) {
      String volume = claim.at("/spec/volumeName").asString("");
      if (!volume.isEmpty() && seen.add(volume)) {
        Optional<String> policy =
            policy(kubectl, volume, claim.at("/spec/storageClassName").asString(""));
        if (policy.isEmpty()) {
          unknown.add(volume);
        } else if (policy.get().equals("Retain") && !setToDelete(kubectl, claim, volume)) {
          kept.add(volume);
        }
      }
    }
  }

  private static Optional<String> policy(Kubectl kubectl, String volume, String storageClass) {
    return kubectl
        .read("/api/v1/persistentvolumes/" + volume)
        .map(json -> json.at("/spec/persistentVolumeReclaimPolicy").asString(""))
        .or(() ->
            kubectl
                .read("/apis/storage.k8s.io/v1/storageclasses/" + storageClass)
                .map(json -> json.path("reclaimPolicy").asString("")));
  }

  /** Only a volume that is named after its claim was made for it. Any other is the user's. */
  private static boolean setToDelete(Kubectl kubectl, JsonNode claim, String volume) {
    return volume.equals("pvc-" + claim.at("/metadata/uid").asString(""))
        && kubectl
            .run(
                "patch",
                "persistentvolume",
                volume,
                "--patch={\"spec\": {\"persistentVolumeReclaimPolicy\": \"Delete\"}}")
            .isOk();
  }

  /** Refuses to go on if each further copy would leave disks behind. */
  void requireNoneKept() throws EnvironmentException {
    if (!kept.isEmpty()) {
      throw EnvironmentException.refusal(
          "choose a storage class whose reclaim policy is Delete, or a user who may patch volumes: "
              + KEPT
              + String.join(" ", kept));
    }
  }

  List<String> notes() {
    List<String> notes = new ArrayList<>();
    if (!kept.isEmpty()) {
      notes.add(KEPT + String.join(" ", kept));
    }
    if (!unknown.isEmpty()) {
      notes.add(
          "your user may read neither volumes nor storage classes. If their reclaim policy is Retain, these volumes outlive the copies: "
              + String.join(" ", unknown));
    }
    return notes;
  }
}

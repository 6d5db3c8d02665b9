package dev.ordeal.environments;

import dev.ordeal.harness.target.PodFault;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.report.search.Diagnosis;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * A deployment whose nodes are services with pods, which a controller replaces and restarts. Its
 * faults complete only once the controller has done its part, so that its pauses between restarts
 * do not count as the stack's time to recover.
 */
public interface Pods {
  /** What the cluster has recorded during the faults of one check. */
  interface Observations {
    /** Returns the warnings that only the cluster shows, with the fault in these words. */
    List<Diagnosis> warnings(String fault);

    /** Adds the events and the fields of the manifests that belong to a finding. */
    Diagnosis explain(Diagnosis finding);

    /** Returns the words that follow the time in the cell. */
    List<String> marks();

    List<String> caveats();
  }

  CompletionStage<Evidence.Effect> inject(PodFault fault, String node);

  /** Gives a service its pods again. */
  CompletionStage<Evidence.Effect> restore(String node);

  /** Returns whether the manifests mean a service to answer every request during a fault. */
  boolean shouldKeepServing(PodFault fault, String node);

  /** Returns what was observed since the last call. */
  Observations takeObservations();
}

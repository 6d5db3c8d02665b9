package dev.ordeal.runner;

import dev.ordeal.history.text.Sha256;
import dev.ordeal.report.RunDirectory;
import java.util.Locale;

/**
 * Names the cluster of a run. The name is also that of a network, and begins those of containers,
 * volumes and folders. It has at most 40 characters, so that a container's name, which adds that of
 * its node, is still a label of DNS.
 */
final class ClusterName {
  private ClusterName() {}

  static String of(RunDirectory run) {
    String trial = run.trialName().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-");
    // Machines that share an engine can have runs with the same path.
    String digest = Sha256.hex(run.path().toAbsolutePath() + " " + ProcessHandle.current().pid());
    return "ordeal-%.22s-%.10s".formatted(trial, digest);
  }
}

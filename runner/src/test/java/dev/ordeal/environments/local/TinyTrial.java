package dev.ordeal.environments.local;

import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.harness.Await;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.workload.Client;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** A cluster of tiny nodes for tests, and the words by which they speak to it. */
final class TinyTrial implements AutoCloseable {
  static final List<String> THREE = List.of("n1", "n2", "n3");

  final String name;
  final Deployment deployment;
  final Cluster cluster;

  TinyTrial(String name, List<String> nodes) throws EnvironmentException {
    this(name, nodes, Set.of());
  }

  TinyTrial(String name, List<String> nodes, Set<Capability> faults) throws EnvironmentException {
    this.name = name;
    ClusterPlan plan = new ClusterPlan(name, nodes, 0, "register", faults);
    deployment = new LocalEnvironment().launch(new TinyTarget(), plan);
    cluster = deployment.cluster();
  }

  static Evidence.Status status(CompletionStage<Evidence> verb) throws Exception {
    Evidence evidence = Await.result(verb);
    System.out.println(evidence.toJson());
    return evidence.status();
  }

  /** Says a line to a node, as a client. */
  String say(String node, String line) throws Exception {
    return say(node, null, line);
  }

  /** Says a line to a node, as a client beside another one. */
  String say(String beside, String node, String line) throws Exception {
    try (Client client = deployment.client(0, beside)) {
      var completion = Await.result(client.invoke(new Operation(line, node, null)));
      return completion.error() == null ? (String) completion.value() : completion.error();
    }
  }

  List<String> heardBy(String node) throws Exception {
    return Arrays.asList(say(node, "heard").split(" ", -1));
  }

  List<Long> pids() throws Exception {
    return LocalLeftovers.processesOf(HarnessId.own(), name);
  }

  @Override
  public void close() throws EnvironmentException {
    deployment.close();
  }
}

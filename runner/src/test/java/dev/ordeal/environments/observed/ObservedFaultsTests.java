package dev.ordeal.environments.observed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.Environment;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.environments.local.LocalEnvironment;
import dev.ordeal.harness.Await;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the evidence of faults with what the nodes themselves see, while clients write to all of
 * them. A build tries a few faults once; {@code .ci/faults-observed} tries all of them many times.
 */
@Tag("docker")
class ObservedFaultsTests {
  private static final String FEW = "partition:ring,kill,pause,program,restarts:upgrade";
  private static final String ALL =
      "partition:one,partition:halves,partition:ring,partition:leader,partition:mute,"
          + "partition:leader-minority,partition:leader-clients,partition:bridge,kill,pause,"
          + "delay,loss,corrupt,disk:slow,disk:full,disk:eio,power,restarts,restarts:rolling,"
          + "restarts:upgrade,shutdown,program,wipe,clock:wall";

  private static final String OF_MACHINES =
      "kill:machine,pause:machine,shutdown:machine,power:machine,partition:machine,"
          + "partition:machine-link,delay:machine,loss:machine";

  private static final String FAULTS = System.getProperty("ordeal.faults", FEW);
  private static final int INJECTIONS = Integer.getInteger("ordeal.injections", 1);
  private static final boolean OVERLAPPING = Boolean.getBoolean("ordeal.overlapping");
  private static final long SEED = Long.getLong("ordeal.seed", 1);

  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4");

  @Test
  void evidence_of_local_faults_is_what_nodes_see() throws Exception {
    compare(new LocalEnvironment());
  }

  @Test
  void evidence_of_docker_faults_is_what_nodes_see() throws Exception {
    TestEngine.engine();
    compare(new DockerEnvironment());
  }

  /** {@code .ci/several-machines} makes the machines. */
  @Test
  void evidence_of_faults_on_several_machines_is_what_nodes_see() throws Exception {
    String engines = System.getenv("ORDEAL_ENGINES");
    Needs.that(Prerequisite.SEVERAL_ENGINES, engines != null, "ORDEAL_ENGINES names no engines");
    compare(new DockerEnvironment().with(Map.of(DockerEnvironment.ENGINES, engines)));
  }

  private static void compare(Environment environment) throws Exception {
    Map<String, Fault> faults = faults(environment);
    Set<Capability> needs = EnumSet.noneOf(Capability.class);
    faults.values().forEach(fault -> needs.addAll(fault.needs()));
    String cluster = "observed-" + environment.name() + "-" + ProcessHandle.current().pid();
    ClusterPlan plan = new ClusterPlan(cluster, NODES, SEED, "register", needs);
    ObserverTarget target = new ObserverTarget();
    List<String> disagreements = new ArrayList<>();
    try (Deployment deployment = environment.launch(target, plan)) {
      Await.until("ready", () -> Await.result(deployment.ready()));
      NODES.forEach(node -> deployment.client(0, node).close());
      Nodes nodes =
          deployment.cluster().machines().size() > 1
              ? Nodes.onOtherMachines(NODES, target.views())
              : new Nodes(NODES, target.views(), Map.of());
      try (ClientLoad load = new ClientLoad(deployment.addresses(ObserverTarget.FILES))) {
        Await.until("load", () -> NODES.stream().allMatch(node -> load.acknowledged(node) > 0));
        for (Map.Entry<String, Fault> fault : faults.entrySet()) {
          Comparison comparison = new Comparison(deployment, nodes, load, SEED);
          inject(fault.getValue(), List.copyOf(faults.values()), comparison);
          System.out.printf("| %s | %s | %s%n", fault.getKey(), environment.name(), comparison);
          disagreements.addAll(comparison.disagreements());
        }
      }
    }
    assertThat(disagreements).isEmpty();
    Needs.that(
        Prerequisite.LANGUAGES,
        canSetClocks(environment),
        "no C compiler, so clock:wall was left out");
  }

  /** Returns those of the chosen faults that the environment supports. */
  private static Map<String, Fault> faults(Environment environment) {
    boolean hasMachines = environment.capabilities().contains(Capability.MACHINES);
    String all = hasMachines ? OF_MACHINES : ALL;
    String names = FAULTS.equals("all") ? all : FAULTS;
    if (names.equals(FEW) && canSetClocks(environment)) {
      names += ",clock:wall";
    }
    Map<String, Fault> faults = new LinkedHashMap<>();
    for (String name : names.split(",", -1)) {
      if (name.equals("leave")) {
        continue; // The module targets tests it, with systems that have members.
      }
      Fault fault = Faults.BUILT_IN.parse(name).get(0);
      if (environment.capabilities().containsAll(fault.needs())) {
        faults.put(name, fault);
      }
    }
    return faults;
  }

  /** Without containers, that needs a C compiler, which CI has and a user may not have. */
  private static boolean canSetClocks(Environment environment) {
    return environment instanceof DockerEnvironment || Files.isExecutable(Path.of("/usr/bin/cc"));
  }

  private static void inject(Fault fault, List<Fault> others, Comparison comparison) {
    SplittableRandom random = new SplittableRandom(SEED);
    for (int i = 0; i < INJECTIONS; i++) {
      if (OVERLAPPING) {
        comparison.inject(others.get(random.nextInt(others.size())), fault);
      } else {
        comparison.inject(fault);
      }
    }
  }
}

package dev.ordeal.harness.cli;

import static dev.ordeal.harness.cli.PlantedChart.ADMIN;
import static dev.ordeal.harness.cli.PlantedChart.CHART;
import static dev.ordeal.harness.cli.PlantedChart.shell;
import static dev.ordeal.harness.cli.PlantedFront.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.HarnessId;
import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.targetapi.installed.UserCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gives a search on Kubernetes what it cannot use, or must not touch. */
@Tag("kubernetes")
class KubernetesInputTests {
  private static final String KUBECTL = "kubectl --context " + ADMIN + " ";

  @TempDir private Path folder;
  private PlantedChart chart;

  @BeforeEach
  void find_the_cluster() throws IOException {
    chart = new PlantedChart(folder);
  }

  @Test
  void the_context_must_be_named_and_known() throws IOException {
    assertEnds(Result.of("explore", "--kubernetes=" + CHART, "--", "true"), 254, "needs --context");
    chart.useContext("ordeal-cl");
    assertEnds(chart.explore(""), 254, "unknown context 'ordeal-cl'", "ordeal-ci");
  }

  @Test
  void a_missing_tool_or_right_is_named() throws IOException, InterruptedException {
    String[] words = {
      "explore", "--kubernetes=" + CHART, "--context=" + PlantedChart.CONTEXT, "--store=" + folder
    };
    Map<String, String> noTools = Map.of("PATH", folder.toString());
    assertEnds(Result.inOwnJvm(noTools, words), 254, "kubectl cannot be started");
    Files.createSymbolicLink(folder.resolve("kubectl"), Path.of(shell("command -v kubectl")));
    assertEnds(Result.inOwnJvm(noTools, words), 254, "helm cannot be started");

    Path config = Files.copy(Path.of(System.getenv("KUBECONFIG")), folder.resolve("config"));
    shell(
        "kubectl --kubeconfig %s config set-credentials user --token %s"
            .formatted(config, shell(KUBECTL + "create token default")));
    assertEnds(
        Result.inOwnJvm(Map.of("KUBECONFIG", config.toString()), words),
        254,
        "may not create namespaces");
  }

  @Test
  void a_folder_and_a_kustomization_are_checked_as_the_cluster_would_read_them()
      throws IOException {
    Path manifests = Files.createDirectory(folder.resolve("deploy"));
    Files.writeString(
        manifests.resolve("all.yaml"),
        shell("helm template %s --no-hooks | sed 's/, namespace: default//'".formatted(CHART)));
    Files.writeString(
        manifests.resolve("pod.yml"),
        "---\n{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {hostPID: yes}}");
    chart.useManifests(manifests);
    assertEnds(chart.explore(""), 254, "Pod a: spec.hostPID gives access to the node");

    Files.writeString(
        manifests.resolve("kustomization.yaml"), "{namespace: prod, resources: [all.yaml]}");
    Path other =
        Files.writeString(
            folder.resolve("other.yaml"),
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: other}}");
    chart.useManifests(Path.of(manifests + "," + other));
    assertEnds(chart.explore(""), 254, "the manifests name the namespaces other, prod");
  }

  @Test
  void a_missing_secret_is_named_and_can_be_copied_from_the_cluster_into_a_moved_stack()
      throws IOException {
    useEdited(
        "s/- name: store$/&\\n          envFrom: [secretRef: {name: login}]/",
        "{apiVersion: v1, kind: Namespace, metadata: {name: elsewhere}}");
    assertEnds(
        chart.explore(""), 2, "store-0 needs the Secret login", "--share secret/NAMESPACE/login");

    shell(
        KUBECTL
            + "create namespace vault; "
            + KUBECTL
            + "-n vault create secret generic login --from-literal KEY=copied-value");
    try {
      assertEnds(
          chart.explore("", "--share=secret/vault/absent"),
          254,
          "cannot read the Secret vault/absent");
      assertEnds(
          chart.explore(
              "",
              "--share=secret/vault/login",
              "--services=front",
              "--nemesis=action:check",
              "--set=action:check=store: test ${#KEY} = 12 && echo checked >/proc/1/fd/1"),
          0,
          "its own namespace in place of elsewhere",
          "store, check: ");
    } finally {
      shell(KUBECTL + "delete namespace --wait=false vault");
    }
  }

  @Test
  void a_chart_sees_the_kinds_of_the_cluster_and_its_test_may_have_a_random_name()
      throws IOException {
    Path copy = folder.resolve("chart");
    shell(
        "cp -rL %s %s; sed -i 's/name: smoke, a/name: smoke-{{ randAlpha 5 | lower }}, a/' %2$s/templates/hooks.yaml"
            .formatted(CHART, copy));
    Files.writeString(
        copy.resolve("templates/check.yaml"),
        "{{ if not (.Capabilities.APIVersions.Has \"policy/v1/PodDisruptionBudget\") }}{{ fail \"no kinds\" }}{{ end }}");
    chart.useManifests(copy);
    chart.useTests();

    assertEnds(
        chart.explore("", "--services=front", "--nemesis=evict"), 0, "a new pod of Job smoke-");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          storeImage: absent:1         | setup-limit=5m       | store-0 cannot start
          prepare: echo no table; exit 3 | setup-limit=5m     | Job prepare has failed: prepare of pod
          claim: true                  | relay-image=absent:1 | --set relay-image names any other image
          """)
  void a_stack_that_does_not_start_has_its_cause_and_no_failed_cell(
      String values, String setting, String words) throws IOException {
    assertEnds(chart.explore(values, "--set=" + setting), 2, words);
    assertThat(chart.cell("store", "outage").state()).isEqualTo(RecoveryCell.State.NOT_TRIED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          s/- name: store$/&\\n          resources: {requests: {cpu: 999}}/ | is not scheduled
          s/runAsNonRoot: true, //                                   | violates PodSecurity
          s/{port: 8080}, period/{port: 1}, period/                  | Readiness probe failed
          s/- name: store$/&\\n          livenessProbe: {tcpSocket: {port: 1}, periodSeconds: 1}/;s/{port: 8080}, period/{port: 1}, period/ | failed liveness probe
          """)
  void a_pod_that_never_runs_or_serves_is_explained(String edit, String words) throws IOException {
    useEdited(edit, "");

    assertEnds(chart.explore("", "--set=setup-limit=40s"), 2, words);
  }

  private void useEdited(String edit, String more) throws IOException {
    String rendered =
        shell(
            "helm template %s --skip-tests | sed 's/, namespace: default//; %s'"
                .formatted(CHART, edit));
    chart.useManifests(Files.writeString(folder.resolve("all.yaml"), rendered + "\n---\n" + more));
  }

  @Test
  void the_short_address_of_a_service_in_another_namespace_is_refused() throws IOException {
    useEdited(
        "",
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: db}, data: {a: settings.live, b: 'db.live:5432'}}");
    shell(
        KUBECTL
            + "create namespace live; "
            + KUBECTL
            + "-n live create service clusterip db --tcp 5432");
    try {
      assertEnds(
          chart.explore(""),
          254,
          "ConfigMap db: data.b has the address db.live in the namespace live",
          "--share live");
    } finally {
      shell(KUBECTL + "delete namespace live");
    }
  }

  @Test
  void a_disk_that_would_be_retained_goes_with_its_copy_and_a_cron_job_can_be_the_tests()
      throws IOException {
    useEdited(
        "",
        shell("helm template %s --show-only templates/hooks.yaml".formatted(CHART))
            .replaceFirst(
                "(?s).*kind: Job.*?name: smoke.*?spec:",
                "apiVersion: batch/v1\nkind: CronJob\nmetadata: {name: smoke}\nspec:\n schedule: '* * * * *'\n jobTemplate:\n  spec:")
            .replace("\n  template:", "\n   template:"));
    chart.useContext(ADMIN);
    chart.useTests("--set=tests=smoke");

    Result result = chart.explore("", "--services=front", "--nemesis=evict");

    assertEnds(result, 0, "a new pod of CronJob smoke judges");
    assertThat(result.out()).doesNotContain("Retain");
    assertThat(
            shell(
                KUBECTL
                    + "get pv --sort-by=.metadata.creationTimestamp -o 'jsonpath={.items[-1].spec.persistentVolumeReclaimPolicy}'"))
        .isEqualTo("Delete");
  }

  @Test
  void a_disk_that_ordeal_may_not_let_go_ends_the_search_after_one_copy() throws IOException {
    shell(KUBECTL + "create clusterrole volumes --verb get --resource persistentvolumes");
    shell(KUBECTL + "create clusterrolebinding user-volumes --clusterrole volumes --user user");
    try {
      assertEnds(chart.explore(""), 254, "whose reclaim policy is Delete", "pvc-");
    } finally {
      shell(KUBECTL + "delete clusterrolebinding/user-volumes clusterrole/volumes");
    }
  }

  private static String copyOf(String name, String harness) throws IOException {
    shell(KUBECTL + "create namespace " + name);
    shell(KUBECTL + "label namespace %s dev.ordeal/copy=%1$s".formatted(name));
    shell(KUBECTL + "annotate namespace %s dev.ordeal/harness=%s".formatted(name, harness));
    return name;
  }

  @Test
  void only_the_copies_of_a_harness_that_has_died_are_removed() throws IOException {
    HarnessId own = HarnessId.own();
    String dead = copyOf("ordeal-dead", new HarnessId(own.pid(), "1", own.host()).toString());
    Path marker = Files.createDirectories(UserCache.folder("namespaces")).resolve(dead);
    Files.writeString(marker, "");
    String ofClone =
        copyOf("ordeal-of-clone", new HarnessId(own.pid(), "1", own.host()).toString());
    String colleagues = copyOf("ordeal-running", "1@1@elsewhere");
    String abandoned = copyOf("ordeal-abandoned", "2@1@elsewhere");
    String foreign = copyOf("not-of-ordeal", new HarnessId(own.pid(), "1", own.host()).toString());
    shell(
        KUBECTL
            + "label namespace %s pod-security.kubernetes.io/enforce=baseline"
                .formatted(abandoned));
    shell(
        KUBECTL
            + "-n %s run ordeal-relay --image debian:bookworm-slim --restart Never --attach -- true"
                .formatted(abandoned));
    try {
      chart.explore("prepare: exit 1");

      assertThat(shell(KUBECTL + "get namespaces --field-selector status.phase=Active -o name"))
          .contains(colleagues, ofClone, foreign)
          .doesNotContain(dead, abandoned);
    } finally {
      shell(
          KUBECTL
              + "delete namespaces --wait=false "
              + String.join(" ", dead, colleagues, ofClone, abandoned, foreign));
    }
  }
}

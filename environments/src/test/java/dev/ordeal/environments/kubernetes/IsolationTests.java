package dev.ordeal.environments.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Checks which objects of a user's manifests may reach a cluster. */
class IsolationTests {
  private static Manifest manifest(String json) {
    return new Manifest((ObjectNode) Tool.json(json.replace('`', '"')));
  }

  private static Manifest object(String version, String kind, String rest) {
    return manifest(
        "{`apiVersion`: `%s`, `kind`: `%s`, `metadata`: {`name`: `web`}, %s}"
            .formatted(version, kind, rest));
  }

  /** Returns each kind of object that has pods, with this in their spec. */
  private static List<Manifest> withPodSpec(String spec) {
    String template = "`template`: {`spec`: {" + spec + "}}";
    return List.of(
        object("v1", "Pod", "`spec`: {" + spec + "}"),
        object("apps/v1", "Deployment", "`spec`: {" + template + "}"),
        object("apps/v1", "StatefulSet", "`spec`: {" + template + "}"),
        object("batch/v1", "Job", "`spec`: {" + template + "}"),
        object("batch/v1", "CronJob", "`spec`: {`jobTemplate`: {`spec`: {" + template + "}}}"));
  }

  private static Isolation isolation(Manifest... all) {
    return new Isolation(
        List.of(all),
        "own",
        List.of("allowed"),
        List.of(),
        (name, namespace) ->
            List.of("prod", "allowed").contains(namespace)
                && name.stream().allMatch("postgres"::equals));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          `hostNetwork`: true | hostNetwork gives access to the node
          `hostPID`: true | hostPID gives access to the node
          `hostIPC`: true | hostIPC gives access to the node
          `containers`: [{`securityContext`: {`privileged`: true}}] | privileged
          `initContainers`: [{`securityContext`: {`privileged`: true}}] | privileged
          `containers`: [{`securityContext`: {`capabilities`: {`add`: [`SYS_ADMIN`]}}}] | SYS_ADMIN
          `containers`: [{`ports`: [{`hostPort`: 80}]}] | hostPort
          `volumes`: [{`name`: `a`, `hostPath`: {`path`: `/`}}] | volumes[a] is a volume of the type hostPath
          `volumes`: [{`name`: `a`, `nfs`: {}}] | of the type nfs
          `volumes`: [{`name`: `a`, `persistentVolumeClaim`: {`claimName`: `old`}}] | the existing claim old
          `volumes`: [{`ephemeral`: {`volumeClaimTemplate`: {`spec`: {`volumeName`: `v`}}}}] | remove volumeName
          `containers`: [{`env`: [{`value`: `http://db.prod.svc:80`}]}] | the namespace prod
          """)
  void no_kind_of_pod_may_reach_beyond_its_namespace(String spec, String words) {
    for (Manifest each : withPodSpec(spec)) {
      assertThatThrownBy(isolation(each)::checked)
          .hasMessageStartingWith(each.id())
          .hasMessageContaining(words);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          v1 | PersistentVolume | `spec`: {} | is cluster-wide
          v1 | Endpoints | `subsets`: [] | outside of its namespace
          apps/v1 | DaemonSet | `spec`: {} | outside of its namespace
          rbac.authorization.k8s.io/v1 | ClusterRole | `rules`: [] | is cluster-wide
          serving.knative.dev/v1 | Service | `spec`: {} | outside of its namespace
          v1 | Service | `spec`: {`externalName`: `db.example`} | --share web
          v1 | Secret | `data`: {`url`: `ZGIucHJvZC5zdmM=`} | the namespace prod
          v1 | ConfigMap | `data`: {`url`: `db.absent.svc.clusterset.local`} | the namespace absent
          v1 | PersistentVolumeClaim | `spec`: {`volumeName`: `v`} | remove volumeName
          v1 | PersistentVolumeClaim | `spec`: {`storageClassName`: ``} | remove storageClassName
          apps/v1 | StatefulSet | `spec`: {`volumeClaimTemplates`: [{`spec`: {`selector`: {}}}]} | remove selector
          """)
  void other_objects_that_reach_further_are_refused(
      String version, String kind, String rest, String words) {
    assertThatThrownBy(isolation(object(version, kind, rest))::checked).hasMessageContaining(words);
  }

  @Test
  void what_stays_within_the_copy_or_is_shared_passes_unchanged() {
    Manifest[] all = {
      object("v1", "PersistentVolumeClaim", "`spec`: {`storageClassName`: `fast`}"),
      withPodSpec(
              """
              `hostNetwork`: false, `volumes`: [{`name`: `a`, `persistentVolumeClaim`: {`claimName`: `web`}}],
              `containers`: [{`args`: [`db.own.svc`, `db.allowed.svc`, `db.absent.svc`, `kubernetes.default.svc`],
                `securityContext`: {`capabilities`: {`add`: [`NET_BIND_SERVICE`]}}}]
              """)
          .get(1)
    };

    assertThat(isolation(all).checked().objects()).containsExactly(all);
    assertThat(isolation(all).changes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          postgres.prod | true
          Postgres.PROD:5432 | true
          postgres://user:word@pg-0.postgres.prod./shop | true
          hosts:\\npostgres.prod | true
          postgres.prod.example.org | false
          postgres.production | false
          postgres.allowed | false
          settings.prod | false
          """)
  void a_short_address_is_refused_if_the_cluster_has_that_service(String value, boolean isRefused) {
    Isolation isolation = isolation(object("v1", "ConfigMap", "`data`: {`url`: `" + value + "`}"));

    assertThat(catchThrowable(isolation::checked) instanceof ClusterException).isEqualTo(isRefused);
  }

  private static Manifest inProd(String kind, String name, String rest) {
    return manifest(
        "{`apiVersion`: `v1`, `kind`: `%s`, `metadata`: {`name`: `%s`, `namespace`: `prod`}, %s}"
            .formatted(kind, name, rest));
  }

  /** Returns a Service db in prod, and a value as a Secret, a ConfigMap and a pod each hold it. */
  private static Isolation ofProdWith(String value) {
    String encoded = Base64.getEncoder().encodeToString(value.getBytes(UTF_8));
    return isolation(
        inProd("Service", "db", "`spec`: {}"),
        inProd("Secret", "one", "`data`: {`url`: `" + encoded + "`}"),
        inProd(
            "ConfigMap",
            "two",
            "`binaryData`: {`url`: `" + encoded + "`}, `data`: {`STAGE`: `prod`}"),
        inProd(
            "Pod",
            "three",
            "`spec`: {`containers`: [{`name`: `web`, `env`: [{`name`: `url`, `value`: `"
                + value
                + "`}]}]}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          db.prod | db.own
          postgres://u:p@DB.Prod.svc.cluster.local:5432/prod | postgres://u:p@DB.own.svc.cluster.local:5432/prod
          db-0.db.prod:1,db-1.db.prod:1 | db-0.db.own:1,db-1.db.own:1
          search prod.svc.cluster.local | search own.svc.cluster.local
          --namespace=prod | --namespace=own
          db.prod.example.org | db.prod.example.org
          db.production /etc/.prod prod/web:1 | db.production /etc/.prod prod/web:1
          """)
  void manifests_of_one_namespace_are_moved_with_their_addresses(String before, String after) {
    List<Manifest> moved = ofProdWith(before).checked().objects();

    assertThat(moved)
        .allMatch(each -> each.json().at("/metadata/namespace").asString("").equals("own"));
    assertThat(
            moved.stream()
                .flatMap(each -> each.texts().stream())
                .filter(each -> each.key().equals("url"))
                .map(Manifest.Text::value))
        .containsExactly(after, after, after);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cache.prod.svc",
        "${HOST}.prod",
        "$(HOST).prod:80",
        "%s.prod",
        "db.$(STAGE)",
        "db.${STAGE}.svc",
        "host + '.prod.svc'"
      })
  void a_value_that_may_still_lead_to_the_old_namespace_is_named(String value) {
    assertThatThrownBy(ofProdWith(value)::checked)
        .hasMessageContainingAll(
            "Secret one: data.url",
            "ConfigMap two: binaryData.url",
            "Pod three: spec.containers[web].env[url].value",
            "--share prod");
  }

  @Test
  void a_namespace_gives_its_labels_to_the_copy_and_two_are_refused() {
    Manifest prod =
        manifest(
            "{`apiVersion`: `v1`, `kind`: `Namespace`, `metadata`: {`name`: `prod`, `labels`: {`mesh`: `on`, `name`: `prod`}}}");

    assertThat(isolation(prod).checked().objects()).isEmpty();
    assertThat(isolation(prod).labels().toString()).isEqualTo("{\"mesh\":\"on\"}");
    assertThatThrownBy(isolation(prod, object("v1", "Namespace", "`spec`: {}"))::checked)
        .hasMessageContaining("the namespaces prod, web");
  }

  @Test
  void a_refusal_names_all_causes_and_an_option_with_which_the_rest_is_accepted() {
    List<Manifest> all =
        List.of(
            object("cert-manager.io/v1", "Certificate", "`spec`: {}"),
            object("rbac.authorization.k8s.io/v1", "ClusterRole", "`rules`: []"),
            withPodSpec("`hostPID`: true").get(1),
            object("v1", "Service", "`spec`: {}"));

    assertThatThrownBy(
            new Isolation(all, "own", List.of(), List.of(), (name, other) -> true)::checked)
        .hasMessage(
            "Certificate web is cluster-wide, or may act outside of its namespace (also ClusterRole web); Deployment web: spec.template.spec.hostPID gives access to the node: remove it. To leave these objects out, end --kubernetes with ,without:Certificate,without:ClusterRole,without:Deployment/web");
    assertThat(
            new Isolation(
                    all,
                    "own",
                    List.of(),
                    List.of("Certificate", "ClusterRole", "Deployment/web"),
                    (name, other) -> true)
                .checked()
                .objects())
        .containsExactly(all.get(3));
    assertThatThrownBy(
            new Isolation(all, "own", List.of(), List.of("Certifcate"), (name, other) -> true)
                ::checked)
        .hasMessageContaining("did you mean Certificate?");
  }

  @Test
  void a_cron_job_is_suspended() {
    Isolation isolation = isolation(object("batch/v1", "CronJob", "`spec`: {`suspend`: false}"));

    assertThat(isolation.objects())
        .containsExactly(object("batch/v1", "CronJob", "`spec`: {`suspend`: true}"));
    assertThat(isolation.changes())
        .containsExactly("the copies suspend the schedule of CronJob web");
  }

  @Test
  void a_copy_is_not_published_and_keeps_the_replicas_of_its_autoscaler() {
    Isolation isolation =
        isolation(
            object(
                "v1",
                "Service",
                "`spec`: {`type`: `LoadBalancer`, `externalIPs`: [`a`], `ports`: [{`port`: 80, `nodePort`: 30080}]}"),
            object("networking.k8s.io/v1", "Ingress", "`spec`: {}"),
            object("apps/v1", "Deployment", "`spec`: {}"),
            object(
                "autoscaling/v2",
                "HorizontalPodAutoscaler",
                "`spec`: {`minReplicas`: 3, `scaleTargetRef`: {`kind`: `Deployment`, `name`: `web`}}"));

    assertThat(isolation.checked().objects())
        .containsExactly(
            object("v1", "Service", "`spec`: {`ports`: [{`port`: 80}]}"),
            object("apps/v1", "Deployment", "`spec`: {`replicas`: 3}"));
    assertThat(isolation.changes())
        .containsExactly(
            "the copies leave out Ingress web, HorizontalPodAutoscaler web",
            "the copies do not publish Service web outside the cluster");
  }
}

package dev.ordeal.environments.docker.compose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import dev.ordeal.check.Verdict;
import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.docker.cluster.Exec;
import dev.ordeal.harness.Await;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.target.Target;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Trials of a Compose file whose user has it running, with a fixed name for everything. */
@Tag("docker")
class LiveProjectTests {
  private static final String COMPOSE =
      """
      services:
        a:
          build: .
          image: NAME-store
          container_name: NAME-store
          command: perl /files.pl 7001 /folder/log /file /bound/log /external/log
          stop_signal: SIGINT
          tmpfs: [/scratch]
          ports: ["127.0.0.1:PORT:7001"]
          networks: [default, outer]
          volumes: ["data:/data", "./folder:/folder", "./file:/file", "bound:/bound", "old:/external"]
        b:
          build: .
          command: perl /files.pl 7002
          expose: ["7002"]
          environment: {PRICE: "$$5"}
          volumes: ["data:/data", "./folder:/seen:ro"]
      networks:
        default: {name: NAME-inner}
        outer: {name: NAME-outer, external: true}
      volumes:
        data: {name: NAME-data}
        old: {name: NAME-old, external: true}
        bound: {driver_opts: {type: none, o: bind, device: FOLDER/bound}}
      """;
  private static final String TARGET =
      """
      port: 7001
      values: numbers
      http:
        read: {request: "GET /${key}", absent: 404}
        write: {request: "PUT /${key}/${value}"}
      """;

  @TempDir private static Path folder;
  private static DockerClient engine;
  private static OwnProject live;
  private static Path file;

  @BeforeAll
  static void start_the_users_copy() throws Exception {
    engine = TestEngine.engine();
    Needs.tool(Prerequisite.COMPOSE, EnvironmentException.class, ComposeFiles::program);
    live = OwnProject.next(engine);
    Map<String, String> label = Map.of(ProjectContainers.PROJECT, live.name());
    engine.createVolumeCmd().withName(live.name() + "-old").withLabels(label).exec();
    engine.createNetworkCmd().withName(live.name() + "-outer").withLabels(label).exec();
    Files.copy(
        Path.of(LiveProjectTests.class.getResource("files.pl").toURI()),
        folder.resolve("files.pl"));
    Files.createDirectory(folder.resolve("bound"));
    Files.createDirectory(folder.resolve("folder"));
    write("file", "");
    write("Dockerfile", "FROM debian:bookworm-slim\nCOPY files.pl /\n");
    try (ServerSocket free = new ServerSocket(0)) {
      file =
          write(
              "compose.yml",
              COMPOSE
                  .replace("NAME", live.name())
                  .replace("PORT", "" + free.getLocalPort())
                  .replace("FOLDER", folder.toString()));
    }
    TestEngine.up(file, live);
    Await.until(
        "it has started",
        () -> !shell(live.name() + "-store", "cat /external/log || true").isEmpty());
  }

  @AfterAll
  static void remove_it() throws Exception {
    if (live != null) {
      live.remove();
    }
  }

  private static Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  private static List<String> shell(String container, String command) {
    return new Exec(engine).run(container, Duration.ofMinutes(1), List.of("sh", "-c", command));
  }

  private static Target target(String more) throws IOException {
    return Registry.load().target(write("target.yml", TARGET + more).toString());
  }

  private static Trial trial(Map<String, Object> settings, String more) throws IOException {
    return Trial.named("beside")
        .target(target(more))
        .on(new DockerEnvironment().with(settings))
        .nemesis("shutdown:n1@500ms+100ms")
        .rate(30)
        .timeLimit(Duration.ofSeconds(1))
        .store(folder.resolve("runs"));
  }

  /** Returns the files, process and image of the user's copy, and who is in its networks. */
  private static List<String> liveState() {
    String store = live.name() + "-store";
    List<String> state =
        new ArrayList<>(shell(store, "grep -r '' /data /folder /file /bound /external"));
    state.add(engine.inspectContainerCmd(store).exec().getState().getStartedAt());
    state.add(engine.inspectImageCmd(store).exec().getId());
    state.addAll(inLiveNetworks());
    return state;
  }

  private static Set<String> inLiveNetworks() {
    Set<String> containers = new TreeSet<>();
    for (String network : List.of("-inner", "-outer")) {
      containers.addAll(
          engine
              .inspectNetworkCmd()
              .withNetworkId(live.name() + network)
              .exec()
              .getContainers()
              .keySet());
    }
    return containers;
  }

  @Test
  void a_trial_leaves_the_live_copy_unchanged() throws Exception {
    List<String> before = liveState();
    write("Dockerfile", "FROM debian:bookworm-slim\nCOPY files.pl /\nENV NEWER=1\n");
    write("compose.override.yml", "services: {}");

    FutureTask<TrialResult> trial =
        new FutureTask<>(trial(Map.of("compose", file.toString()), "ports: {b: 7002}")::run);
    Set<String> members = new TreeSet<>();
    new Thread(trial).start();
    while (!trial.isDone()) {
      members.addAll(inLiveNetworks());
      Thread.sleep(200);
    }
    TrialResult result = trial.get();

    assertThat(members).isEqualTo(inLiveNetworks());
    assertThat(liveState()).isEqualTo(before);
    assertThat(result.verdict().status()).isEqualTo(Verdict.Status.VALID);
    assertThat(String.join("\n", result.remarks()))
        .contains(
            "compose.override.yml was not read", "tmpfs (/scratch of n1)", "a copy of " + folder);
  }

  @Tag("nightly")
  @Test
  void the_trial_has_its_own_networks_and_copies_until_it_ends() throws Exception {
    List<String> before = liveState();
    ClusterPlan plan =
        new ClusterPlan("beside-" + live.name(), List.of("n1", "n2"), 0, "register", Set.of());
    String project;
    try (Deployment own =
        new DockerEnvironment()
            .with(Map.of("compose", file.toString()))
            .launch(target("ports: {n2: 7002}"), plan)) {
      List<String> containers =
          own.access().stream().map(line -> line.split("[ ;]", -1)[2]).toList();
      InspectContainerResponse first = engine.inspectContainerCmd(containers.get(0)).exec();
      project = first.getConfig().getLabels().get(ProjectContainers.PROJECT);

      assertThat(liveState()).isEqualTo(before);
      assertThat(shell(containers.get(0), "grep -ch started /file /bound/log /external/log"))
          .containsExactly("2", "2", "2");
      assertThat(shell(containers.get(1), "cat /seen/log; echo $PRICE"))
          .containsExactly("started", "started", "$5");
      assertThat(shell(containers.get(1), "getent ahostsv4 " + live.name() + "-store").get(0))
          .startsWith(Loan.addresses(first).get(project + "_default"));
      assertThat(
              own.cluster()
                  .shutDown(Set.of("n1"))
                  .toCompletableFuture()
                  .join()
                  .effects()
                  .get("n1")
                  .seen())
          .isEqualTo("SIGINT: not running, exit code 42");
    }
    assertThat(engine.listVolumesCmd().exec().getVolumes())
        .noneMatch(each -> each.getName().startsWith(project));
  }

  @Test
  void the_tmpfs_of_a_running_project_is_not_emptied() throws Exception {
    assertThatThrownBy(trial(Map.of("project", live.name()), "ports: {b: 7002}")::run)
        .hasMessageContaining("--share /scratch");
  }

  @Tag("nightly")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ports: {} | b listens on port 7002, but not on 7001",
        "ports: {c: 1} | unknown node 'c'"
      })
  void a_wrong_port_is_named(String ports, String message) throws Exception {
    assertThatThrownBy(trial(Map.of("project", live.name(), "share", "/scratch"), ports)::run)
        .hasMessageContaining(message);
  }

  @Tag("nightly")
  @Test
  void a_missing_folder_is_not_created_and_a_shared_one_is_used() throws Exception {
    Path other =
        write(
            "other.yml",
            """
            services:
              a:
                build: .
                command: perl /files.pl 7001 /shared/log
                volumes: ["./missing:/data", "./shared:/shared"]
            """);
    Path shared = Files.createDirectory(folder.resolve("shared"));

    trial(Map.of("compose", other.toString(), "share", shared.toString()), "")
        .nemesis("none")
        .run();

    assertThat(folder.resolve("missing")).doesNotExist();
    assertThat(shared.resolve("log")).content(UTF_8).startsWith("started");
  }

  @Tag("nightly")
  @Test
  void a_service_gets_the_image_and_the_files_that_a_later_one_makes(@TempDir Path outside)
      throws Exception {
    Path other =
        write(
            "later.yml",
            """
            services:
              b:
                build: .
                image: NAME-later
                command: perl /files.pl 7001 /archive/log
                volumes: ["/data", "OUTSIDE:/archive"]
              a:
                image: NAME-later
                command: sh -c 'until [ -e /archive/log ]; do sleep 0.1; done; exec perl /files.pl 7001'
                volumes: ["/data", "OUTSIDE:/archive:ro"]
            """
                .replace("NAME", live.name())
                .replace("OUTSIDE", outside.toString()));

    TrialResult result =
        trial(Map.of("compose", other.toString(), "services", "a"), "").nemesis("none").run();

    assertThat(result.verdict().status()).isEqualTo(Verdict.Status.VALID);
    assertThat(outside).isEmptyDirectory();
  }

  @Tag("nightly")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "fallocate -l 1025M large | large | volumes | it is larger than 1 GiB",
        "mknod mounted b 0 1 | mounted | volumes | which cannot be copied",
        "mknod disk b 0 1 | disk | devices | has the device"
      })
  void what_cannot_be_copied_is_refused(String making, String name, String key, String why)
      throws Exception {
    Path path = folder.resolve("folder").resolve(name);
    Path other =
        write(
            "refused.yml",
            "services: {a: {image: 'debian:bookworm-slim', %s: ['%s:/x']}}".formatted(key, path));
    try {
      shell(live.name() + "-store", "cd /folder && " + making);

      assertThatThrownBy(trial(Map.of("compose", other.toString()), "")::run)
          .hasMessageContaining(why)
          .hasMessageContaining("--share " + path);
    } finally {
      Files.deleteIfExists(path);
    }
  }
}

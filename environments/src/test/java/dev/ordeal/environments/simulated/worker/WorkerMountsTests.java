package dev.ordeal.environments.simulated.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkerMountsTests {
  @TempDir private Path root;

  private Path folder(String name) throws IOException {
    return Files.createDirectories(root.resolve(name));
  }

  @Test
  void a_module_brings_its_checkout_and_only_the_store_is_writable() throws Exception {
    folder("project/.git");
    Path store = folder("project/module/runs");
    Path jar = Files.createFile(folder(".m2/repository/a/1").resolve("a.jar"));
    WorkerMounts mounts =
        WorkerMounts.of(
            List.of(
                folder("project/module"),
                folder("project/module/runs/x"),
                jar,
                root.resolve("missing")),
            List.of(store));

    assertThat(mounts.readOnly())
        .containsExactly(root.resolve(".m2/repository"), root.resolve("project"));
    assertThat(mounts.writable()).containsExactly(store);
    assertThat(mounts.canWrite(folder("project/module"))).isFalse();
    assertThat(mounts.shows(List.of(folder("project-other")))).isFalse();
  }

  /** Otherwise a launcher would replace its worker for ever. */
  @Test
  void a_container_shows_each_file_that_was_asked_for() throws Exception {
    SplittableRandom random = new SplittableRandom(1);
    List<Path> all =
        new ArrayList<>(List.of(folder("a"), folder("a-b"), folder("b/.git").getParent()));
    for (int n = 0; n < 60; n++) {
      Path next = all.get(random.nextInt(all.size())).resolve("f" + n);
      all.add(
          random.nextInt(3) == 0
              ? Files.createSymbolicLink(next, all.get(random.nextInt(all.size())))
              : Files.createDirectory(next));
      List<Path> asked = all.stream().filter(any -> random.nextInt(8) == 0).toList();
      WorkerMounts mounts = WorkerMounts.of(asked, List.of(next));
      assertThat(mounts.shows(asked)).as("%s in %s", asked, mounts).isTrue();
      assertThat(mounts.canWrite(next)).isTrue();
    }
  }

  @Test
  void the_engines_socket_is_hidden_and_system_folders_are_refused() throws Exception {
    Path socket = folder("a,b/run").resolve("s");
    try (ServerSocketChannel engine = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      engine.bind(UnixDomainSocketAddress.of(socket));
      assertThat(WorkerMounts.of(List.of(folder("a,b")), List.of()).options(socket))
          .contains("--mount=type=tmpfs,\"target=" + socket.getParent() + "\"");
      for (Path path : List.of(socket, Path.of("/"), Path.of("/usr/lib"), Path.of("/proc/self"))) {
        WorkerMounts mounts = WorkerMounts.of(List.of(path), List.of());
        assertThat(mounts.readOnly()).isEmpty();
        assertThatThrownBy(() -> mounts.shows(List.of(path)))
            .hasMessageContaining("cannot mount " + path);
      }
    }
  }

  @Test
  void each_link_of_a_chain_is_mounted() throws Exception {
    Path middle = Files.createSymbolicLink(root.resolve("middle"), folder("real"));
    Path link = Files.createSymbolicLink(folder("project").resolve("conf"), middle);
    assertThat(WorkerMounts.of(List.of(folder("project"), link), List.of()).readOnly())
        .containsExactly(middle, folder("project"), folder("real"));
  }

  @Test
  void a_store_that_holds_the_users_files_is_not_writable() throws Exception {
    assertThat(
            WorkerMounts.apartFrom(
                List.of(folder("target/classes")),
                List.of(root, folder("target"), folder("target/run"))))
        .containsExactly(folder("target/run"));
  }
}

package dev.ordeal.environments;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The paths that a cluster's nodes see. */
class WorkDirectoryTests {
  /**
   * A simulated program can tell apart paths by their length and hash code without reading them.
   */
  @Test
  void alike_paths_have_the_same_length_and_hash_code_in_all_runs() throws Exception {
    Set<String> paths = new HashSet<>();
    Set<Integer> lengths = new HashSet<>();
    Set<Integer> hashes = new HashSet<>();
    for (int run = 0; run < 50; run++) {
      String cluster = "a-cluster".substring(run % 9);
      WorkDirectory directory = WorkDirectory.create(cluster, HarnessId.own()).withAlikePaths();
      Path data = directory.makeNode("n1", Map.of()).resolve(WorkDirectory.DATA);
      assertThat(data).isDirectory();
      paths.add(data.toString());
      lengths.add(data.toString().length());
      hashes.add(data.toString().hashCode());
      assertThat(data.hashCode()).isEqualTo(data.toString().hashCode());
      directory.delete();
    }
    assertThat(paths).hasSize(50);
    assertThat(lengths).hasSize(1);
    assertThat(hashes).hasSize(1);
  }

  @Test
  void a_deleted_directory_is_not_remembered_until_exit() throws Exception {
    WeakReference<String> path = deletedFile();

    System.gc();

    assertThat(path.get()).isNull();
  }

  private static WeakReference<String> deletedFile() throws IOException {
    WorkDirectory directory = WorkDirectory.create("trial", HarnessId.own());
    Path file = directory.path().resolve("history.jsonl");
    directory.deleteAtExitWith(file);
    directory.delete();
    return new WeakReference<>(file.toString());
  }
}

package dev.ordeal.environments.local;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.Leftover;
import dev.ordeal.environments.WorkDirectory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Finds and removes processes and directories whose harness has died. */
final class LocalLeftovers {
  private LocalLeftovers() {}

  /** Lists processes before directories, since they may still write to them. */
  static List<Leftover> find() throws IOException {
    Map<Long, Leftover> processes = new LinkedHashMap<>();
    for (long pid : Proc.pids()) {
      Map<String, String> environment = Proc.environment(pid);
      Optional<HarnessId> harness = ProcessTags.harness(environment);
      if (harness.isPresent() && harness.get().isDead()) {
        String node = environment.getOrDefault(ProcessTags.NODE, "some node");
        String trial = environment.getOrDefault(ProcessTags.TRIAL, "some trial");
        // Redis and others overwrite their environment variables.
        Stream.concat(Stream.of(pid), descendants(pid))
            .forEach(each ->
                Proc.startTicks(each)
                    .ifPresent(start ->
                        processes.put(
                            each, new OrphanProcess(each, start, node, trial, harness.get()))));
      }
    }
    List<Leftover> leftovers = new ArrayList<>(processes.values());
    for (WorkDirectory directory : WorkDirectory.all()) {
      Optional<HarnessId> owner = directory.owner();
      if (owner.isPresent() && owner.get().isDead()) {
        leftovers.add(new OrphanDirectory(directory, owner.get()));
      }
    }
    return List.copyOf(leftovers);
  }

  private static Stream<Long> descendants(long pid) {
    return ProcessHandle.of(pid).stream()
        .flatMap(ProcessHandle::descendants)
        .map(ProcessHandle::pid);
  }

  /** Returns the running processes that this harness started for the cluster. */
  static List<Long> processesOf(HarnessId harness, String cluster) throws IOException {
    List<Long> pids = new ArrayList<>();
    for (long pid : Proc.pids()) {
      Map<String, String> environment = Proc.environment(pid);
      if (cluster.equals(environment.get(ProcessTags.TRIAL))
          && ProcessTags.harness(environment).equals(Optional.of(harness))
          && Proc.startTicks(pid).isPresent()) {
        pids.add(pid);
      }
    }
    return pids;
  }

  /** Lets the nodes of a harness write as fast as they can, since a slow disk delays their end. */
  private static void liftLimits(HarnessId harness) throws IOException {
    for (WorkDirectory directory : WorkDirectory.all()) {
      if (directory.owner().equals(Optional.of(harness))) {
        WriteLimits.of(directory).lift();
      }
    }
  }

  private record OrphanProcess(long pid, long start, String node, String trial, HarnessId harness)
      implements Leftover {

    @Override
    public String words() {
      return "process " + pid + " (" + node + " of " + trial + ")";
    }

    @Override
    public void remove() throws EnvironmentException {
      // Another process may have the same pid by now.
      if (!isSameProcess()) {
        return;
      }
      try {
        liftLimits(harness);
      } catch (IOException e) {
        throw new EnvironmentException(words() + " cannot be removed: " + e, e);
      }
      ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
      if (!PauseObserver.await(() -> !isSameProcess())) {
        throw new EnvironmentException(
            words() + " survived SIGKILL; does it belong to another user?");
      }
    }

    private boolean isSameProcess() {
      return Proc.startTicks(pid).equals(OptionalLong.of(start));
    }
  }

  private record OrphanDirectory(WorkDirectory directory, HarnessId harness) implements Leftover {

    @Override
    public String words() {
      return "directory " + directory.path();
    }

    @Override
    public void remove() throws EnvironmentException {
      Optional<HarnessId> owner = directory.owner();
      if (owner.isEmpty() || !owner.get().equals(harness)) {
        return;
      }
      try {
        WriteLimits.deleteWithGroups(directory);
      } catch (IOException e) {
        throw new EnvironmentException(words() + " cannot be removed: " + e, e);
      }
    }
  }
}

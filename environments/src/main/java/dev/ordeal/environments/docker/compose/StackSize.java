package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.CpuStatsConfig;
import com.github.dockerjava.api.model.CpuUsageConfig;
import com.github.dockerjava.api.model.Info;
import com.github.dockerjava.api.model.MemoryStatsConfig;
import com.github.dockerjava.api.model.Statistics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * What a running copy of a stack uses, and what its engine has.
 *
 * @param bytes zero if the engine does not count memory
 * @param cores how many it keeps busy
 * @param work the processor time of its containers so far, and the time that its jobs have run
 */
record StackSize(long bytes, double cores, Duration work, long freeBytes, int engineCores) {
  /** The engine sends a sample each second. This is as long as the pause between two test runs. */
  private static final int SAMPLES = 4;

  private static final Path MEMINFO = Path.of("/proc/meminfo");

  /** The samples of one container. */
  private static final class Samples extends ResultCallback.Adapter<Statistics> {
    private final List<Statistics> all = new CopyOnWriteArrayList<>();

    @Override
    public void onNext(Statistics sample) {
      all.add(sample);
      if (all.size() == SAMPLES) {
        onComplete();
      }
    }

    long bytes() {
      return all.stream()
          .flatMap(each ->
              Optional.ofNullable(each.getMemoryStats()).map(MemoryStatsConfig::getUsage).stream())
          .reduce(0L, Math::max);
    }

    /** Returns the processor time so far, at each sample. */
    List<Long> usage() {
      return all.stream()
          .flatMap(each ->
              Optional.ofNullable(each.getCpuStats())
                  .map(CpuStatsConfig::getCpuUsage)
                  .map(CpuUsageConfig::getTotalUsage)
                  .stream())
          .toList();
    }

    double cores() {
      List<Long> nanos = usage();
      return nanos.size() < 2
          ? 0
          : Math.max(0, nanos.get(nanos.size() - 1) - nanos.get(0)) / 1e9 / (nanos.size() - 1);
    }
  }

  static StackSize of(OwnProject copy) throws IOException {
    DockerClient client = copy.client();
    List<Samples> containers = new ArrayList<>();
    for (Container each : copy.running()) {
      containers.add(client.statsCmd(each.getId()).exec(new Samples()));
    }
    for (Samples samples : containers) {
      try (samples) {
        samples.awaitCompletion(2L * SAMPLES, TimeUnit.SECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    long bytes = containers.stream().mapToLong(Samples::bytes).sum();
    Info engine = client.infoCmd().exec();
    return new StackSize(
        bytes,
        containers.stream().mapToDouble(Samples::cores).sum(),
        timeOfJobs(copy)
            .plusNanos(
                containers.stream()
                    .mapToLong(each -> each.usage().stream().reduce(0L, Math::max))
                    .sum()),
        Math.min(engine.getMemTotal() - bytes, availableHere().orElse(Long.MAX_VALUE)),
        engine.getNCPU());
  }

  /** The engine forgets the processor time of a container that has exited. */
  private static Duration timeOfJobs(OwnProject copy) {
    return ProjectContainers.created(copy.client(), copy.name(), List.of()).stream()
        .map(each -> each.getContainerInfo().getState())
        .filter(state -> "exited".equals(state.getStatus()))
        .map(state ->
            Duration.between(
                OffsetDateTime.parse(state.getStartedAt()),
                OffsetDateTime.parse(state.getFinishedAt())))
        .reduce(Duration.ZERO, Duration::plus);
  }

  private static Optional<Long> availableHere() throws IOException {
    return (Files.isReadable(MEMINFO) ? Files.readAllLines(MEMINFO) : List.<String>of())
        .stream()
            .filter(line -> line.startsWith("MemAvailable:"))
            .map(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
            .findFirst();
  }
}

package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.command.InspectVolumeResponse;
import com.github.dockerjava.api.command.StopContainerCmd;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.ShutdownHook;
import dev.ordeal.environments.Threads;
import dev.ordeal.environments.docker.cluster.DockerCleanup;
import dev.ordeal.environments.docker.cluster.Exec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.containers.ContainerState;

/**
 * The data of a stack's first copy after a clean stop, from which further copies begin. It is in a
 * volume of a project of its own, so that it outlasts that copy and {@code clean} finds it.
 * Thread-safe.
 */
final class KeptData implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(KeptData.class);
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final long KILLED = 137;

  /** A container without data loses nothing if it is killed after this many seconds. */
  private static final int SHORT_STOP = 2;

  private static final String TAKE =
      """
      set -e
      [ "$(du -sk /data | cut -f1)" -le 2097152 ] || { echo 'it is larger than 2 GiB' >&2; exit 1; }
      cp -a /data/. /kept/
      find /kept -type s -delete
      """;

  private static final String FILL =
      """
      set -e
      for to in /data/*; do
        from=/kept/${to##*/}
        if [ -d "$from" ]; then find "$to" -mindepth 1 -delete; cp -a "$from/." "$to/"
        else cat "$from" >"$to"; fi
      done
      """;

  /**
   * A volume or a copied path that a container can write, and that belongs to its project alone.
   *
   * @param place names it in the same way in each copy of the stack
   */
  private record Data(String place, String container, MountType type, String source) {}

  private final ShutdownHook hook = new ShutdownHook(this::close);

  /** Copies are filled side by side, and the volume is removed only between them. */
  private final ReadWriteLock lock = new ReentrantReadWriteLock();

  private Optional<OwnProject> holder = Optional.empty();
  private List<String> places = List.of();

  static boolean hasAny(OwnProject copy) {
    return !dataOf(copy).isEmpty();
  }

  private static List<Data> dataOf(OwnProject copy) {
    List<String> own =
        new DockerCleanup(copy.client())
            .volumesWith(ProjectContainers.PROJECT + "=" + copy.name()).stream()
                .map(InspectVolumeResponse::getName)
                .toList();
    List<Data> all = new ArrayList<>();
    for (ContainerState container :
        ProjectContainers.created(copy.client(), copy.name(), List.of())) {
      InspectContainerResponse info = container.getContainerInfo();
      Map<String, String> labels = info.getConfig().getLabels();
      for (InspectContainerResponse.Mount mount : info.getMounts()) {
        String place =
            String.join(
                " ",
                labels.get(ProjectContainers.SERVICE),
                labels.get(ProjectContainers.NUMBER),
                mount.getDestination().getPath());
        Optional<String> volume = Optional.ofNullable(mount.getName());
        if (!Boolean.TRUE.equals(mount.getRW())) {
          continue;
        }
        // The engine names an anonymous volume with 64 hex digits.
        if (volume
            .filter(name -> own.contains(name) || name.matches("\\p{XDigit}{64}"))
            .isPresent()) {
          all.add(new Data(place, info.getId(), MountType.VOLUME, volume.get()));
        } else if (volume.isEmpty() && mount.getSource().contains("/" + DataCopies.prefix(copy))) {
          all.add(new Data(place, info.getId(), MountType.BIND, mount.getSource()));
        }
      }
    }
    all.sort(Comparator.comparing(Data::place));
    return all;
  }

  /** Returns each source once, and none that lies inside another. */
  private static List<Data> outermost(List<Data> all) {
    Set<String> sources = new HashSet<>();
    return all.stream()
        .filter(
            each -> all.stream().noneMatch(outer -> each.source().startsWith(outer.source() + "/")))
        .filter(each -> sources.add(each.source()))
        .toList();
  }

  /** Stops a copy, and keeps its data if that has stopped cleanly. Returns whether it has. */
  boolean take(OwnProject copy, HelperContainers helpers) {
    List<Data> data = dataOf(copy);
    if (!stopCleanly(copy, data.stream().map(Data::container).collect(Collectors.toSet()))) {
      return false;
    }
    lock.writeLock().lock();
    try {
      hook.install();
      OwnProject project = OwnProject.next(copy.client());
      holder = Optional.of(project);
      copy.client()
          .createVolumeCmd()
          .withName(project.name())
          .withLabels(Map.of(ProjectContainers.PROJECT, project.name()))
          .exec();
      places = outermost(data).stream().map(Data::place).toList();
      run(TAKE, outermost(data), helpers);
      return true;
    } catch (EnvironmentException e) {
      log.warn("cannot keep the data of {}: {}", copy.name(), e.getMessage());
      return false;
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** Stops the clients before the containers that have data, which may be their servers. */
  private static boolean stopCleanly(OwnProject copy, Set<String> withData) {
    DockerClient client = copy.client();
    List<String> running = copy.running().stream().map(Container::getId).toList();
    List<String> last = running.stream().filter(withData::contains).toList();
    stop(
        running.stream()
            .filter(id -> !withData.contains(id))
            .map(id -> client.stopContainerCmd(id).withTimeout(SHORT_STOP)));
    stop(last.stream().map(client::stopContainerCmd));
    return last.stream()
        .map(id -> client.inspectContainerCmd(id).exec().getState())
        .allMatch(
            state -> Boolean.FALSE.equals(state.getRunning()) && state.getExitCodeLong() != KILLED);
  }

  private static void stop(Stream<StopContainerCmd> commands) {
    commands
        .map(command ->
            CompletableFuture.runAsync(
                () -> DockerCleanup.attempt(command.getContainerId(), command::exec),
                work -> Threads.startDaemon("ordeal-stop", work)))
        .toList()
        .forEach(CompletableFuture::join);
  }

  /** Puts the data into a copy whose containers are created, and have not started. */
  void fill(OwnProject copy, HelperContainers helpers) throws EnvironmentException {
    lock.readLock().lock();
    try {
      List<Data> data = outermost(dataOf(copy));
      if (holder.isEmpty() || !data.stream().map(Data::place).toList().equals(places)) {
        throw EnvironmentException.neverReady("the data of the first copy does not fit this one");
      }
      run(FILL, data, helpers);
    } finally {
      lock.readLock().unlock();
    }
  }

  private void run(String script, List<Data> data, HelperContainers helpers)
      throws EnvironmentException {
    OwnProject project = holder.orElseThrow();
    List<Mount> mounts = new ArrayList<>();
    for (Data each : data) {
      mounts.add(
          new Mount()
              .withType(each.type())
              .withSource(each.source())
              .withTarget("/data/" + mounts.size()));
    }
    mounts.add(
        new Mount().withType(MountType.VOLUME).withSource(project.name()).withTarget("/kept"));
    String helper = helpers.mounting(mounts);
    try {
      new Exec(project.client()).run(helper, LIMIT, List.of("sh", "-c", script));
    } catch (Exec.ExecFailure e) {
      throw EnvironmentException.neverReady(
          "cannot copy the data of the first copy: " + e.getMessage());
    } finally {
      helpers.remove(helper);
    }
  }

  @Override
  public void close() {
    lock.writeLock().lock();
    try {
      if (holder.isPresent()) {
        holder.get().remove();
      }
    } catch (EnvironmentException e) {
      log.warn("the data of the first copy is left: {}", e.getMessage());
    } finally {
      holder = Optional.empty();
      lock.writeLock().unlock();
      hook.close();
    }
  }
}

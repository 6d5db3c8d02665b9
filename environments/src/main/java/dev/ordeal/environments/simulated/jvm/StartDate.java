package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.ErrorLines;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.simulated.container.ContainerSpec;
import dev.ordeal.environments.simulated.container.Volumes;
import dev.ordeal.environments.simulated.image.CertificateNames;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Target;
import dev.ordeal.simulator.linux.Mount;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Chooses a day on which the certificates of Linux programs are valid. It follows from their files
 * and not from the calendar, so that a seed gives the same trial tomorrow.
 */
public final class StartDate {
  /** The setting of the world. */
  public static final String SETTING = "date";

  private static final Pattern PATH = Pattern.compile("(?<![\\w./-])/[\\w./@+-]++");

  private static final Pattern DATED = Pattern.compile("(?i)certificate|x509|licen[cs]e");
  private static final Pattern OUT_OF_DATE =
      Pattern.compile("(?i)not ?yet ?valid|not valid (yet|before|until)|expired|in the future");

  private StartDate() {}

  /** Returns the date that a world has or a target needs as a setting; none for the usual one. */
  public static Map<String, Object> setting(Target target, Map<String, Object> world) {
    return Optional.ofNullable(world.get(SETTING))
        .or(() -> newestOf(target).map(certificate -> certificate.firstDay().toString()))
        .map(date -> Map.of(SETTING, date))
        .orElse(Map.of());
  }

  /** Names a certificate of the target that is newer than the date of a world. */
  public static Optional<String> warning(Target target, Map<String, Object> world) {
    LocalDate date = ProgramWorld.DEFAULT.with(world).date();
    return newestOf(target)
        .filter(newest -> newest.firstDay().isAfter(date))
        .flatMap(newest -> newest.note(date, "--date"));
  }

  /** Quotes the last line of a log that rejects a date, and suggests another one. */
  static Optional<String> complaintIn(String log, LocalDate start) {
    return log.lines()
        .filter(line -> DATED.matcher(line).find() && OUT_OF_DATE.matcher(line).find())
        .reduce((earlier, later) -> later)
        .flatMap(ErrorLines::quoted)
        .map(line ->
            "%s. Simulated clocks start on %s, so give --date a day on which it is valid, such as --date=%s"
                .formatted(line, start, LocalDate.now(ZoneOffset.UTC).plusDays(1)));
  }

  static Optional<NewCertificate> newestOf(Target target) {
    try {
      List<ComposeTarget> stacks =
          ComposeTarget.of(target).stream()
              .flatMap(StartDate::versions)
              .map(ComposeTarget.class::cast)
              .toList();
      if (!stacks.isEmpty()) {
        return NewCertificate.newest(stacks.stream().flatMap(StartDate::ofServices));
      }
      if (FreshTarget.described(target).isEmpty() || target.messageProgram().isPresent()) {
        return Optional.empty();
      }
      if (NodeImages.named(target).isPresent()) {
        LaunchCheck.run(target);
      }
      return NewCertificate.newest(versions(target).flatMap(StartDate::ofTargetFile));
    } catch (EnvironmentException | RuntimeException reportedByLaunch) {
      return Optional.empty();
    }
  }

  private static Stream<Target> versions(Target target) {
    return Stream.concat(Stream.of(target), target.upgraded().stream());
  }

  private static Stream<SimulatedView> views(Target target, Collection<String> hosts) {
    Map<String, String> addresses = new LinkedHashMap<>();
    hosts.forEach(host -> addresses.put(host, "10.0.0.1"));
    return hosts.stream()
        .map(host -> new SimulatedView(host, addresses, target.ports(), LaunchCheck.NOWHERE));
  }

  private static Stream<NewCertificate> ofServices(ComposeTarget compose) {
    return views(compose, compose.layout().all().keySet())
        .flatMap(view -> ofContainer(compose.container(view, new Volumes())));
  }

  /** A test may copy any file of its project into a container. */
  static Optional<NewCertificate> newestOfTest(List<ContainerSpec> containers) {
    return NewCertificate.newest(
        Stream.concat(
            containers.stream().flatMap(StartDate::ofContainer),
            CertificateFiles.at(Path.of("").toAbsolutePath()).stream()));
  }

  private static Stream<NewCertificate> ofContainer(ContainerSpec spec) {
    List<NewCertificate> found = new ArrayList<>();
    CertificateFiles.in(spec.container().image()).ifPresent(found::add);
    for (Mount mount : spec.container().mounts()) {
      if (mount instanceof Mount.OfVolume bound) {
        bound.volume().source().flatMap(CertificateFiles::at).ifPresent(found::add);
      }
    }
    addInline(spec.environment(), found);
    addInline(spec.contents(), found);
    return found.stream();
  }

  /** Java programs need no other date, since the simulator lets them accept later certificates. */
  private static Stream<NewCertificate> ofTargetFile(Target target) {
    List<NewCertificate> found = new ArrayList<>();
    boolean hasImage = NodeImages.chosen(target).isPresent();
    if (hasImage) {
      NodeImages.chosen(target)
          .flatMap(image -> CertificateFiles.in(image.files()))
          .ifPresent(found::add);
      NodeImages.named(target).stream()
          .flatMap(image -> image.code().stream().map(image.folder()::resolve))
          .forEach(code -> CertificateFiles.at(code).ifPresent(found::add));
    }
    views(target, target.nodeNames(1))
        .map(view -> target.launch(hasImage ? view.inContainer(LaunchCheck.NOWHERE) : view))
        .filter(launch -> hasImage || !JavaCommand.isJava(launch))
        .forEach(launch -> addNamedBy(launch, found));
    return found.stream();
  }

  private static void addNamedBy(Launch launch, List<NewCertificate> found) {
    addInline(launch.environment(), found);
    addInline(launch.files(), found);
    Stream.of(launch.command(), launch.environment().values(), launch.files().values())
        .flatMap(Collection::stream)
        .flatMap(text -> PATH.matcher(text).results().map(MatchResult::group))
        .filter(CertificateNames::fit)
        .forEach(path -> CertificateFiles.at(Path.of(path)).ifPresent(found::add));
  }

  private static void addInline(Map<String, String> texts, List<NewCertificate> found) {
    texts.forEach(
        (name, text) -> NewCertificate.in(name, text, Optional.empty()).ifPresent(found::add));
  }
}

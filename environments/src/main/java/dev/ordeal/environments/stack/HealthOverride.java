package dev.ordeal.environments.stack;

import dev.ordeal.environments.simulated.image.ImageConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a container says about its health check. Each part that is empty is the image's.
 *
 * @param test begins with {@code CMD}, {@code CMD-SHELL} or {@code NONE}
 */
public record HealthOverride(
    List<String> test,
    Optional<Duration> interval,
    Optional<Duration> timeout,
    Optional<Duration> startPeriod,
    Optional<Duration> startInterval,
    Optional<Integer> retries) {
  private static final ImageConfig.HealthCheck USUAL =
      new ImageConfig.HealthCheck(
          List.of(),
          Duration.ofSeconds(30),
          Duration.ofSeconds(30),
          Duration.ZERO,
          Duration.ofSeconds(5),
          3);

  public Optional<ImageConfig.HealthCheck> appliedTo(ImageConfig image) {
    ImageConfig.HealthCheck inherited = image.healthCheck().orElse(USUAL);
    List<String> command = test.isEmpty() ? inherited.command() : command();
    return command.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ImageConfig.HealthCheck(
                command,
                interval.orElse(inherited.interval()),
                timeout.orElse(inherited.timeout()),
                startPeriod.orElse(inherited.startPeriod()),
                startInterval.orElse(inherited.startInterval()),
                retries.orElse(inherited.retries())));
  }

  private List<String> command() {
    return switch (test.get(0)) {
      case "CMD" -> test.subList(1, test.size());
      case "CMD-SHELL" -> Stream.concat(Stream.of("/bin/sh", "-c"), test.stream().skip(1)).toList();
      default -> List.of();
    };
  }
}

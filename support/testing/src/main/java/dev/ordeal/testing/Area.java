package dev.ordeal.testing;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The areas of slow tests. A test that is tagged with one, in lower case, runs in {@code .ci/full}
 * instead of {@code mvn verify}. That script reads the names from this file.
 */
enum Area {
  CHECKERS,
  STORE,
  PROCESSES,
  DOCKER,
  JAVA,
  LINUX,
  IMAGES,
  RECOVERY,
  KUBERNETES,
  SEARCH,
  JUNIT,
  SYSTEMS,
  COMMANDS;

  static List<String> tags() {
    return Stream.of(values()).map(area -> area.name().toLowerCase(Locale.ROOT)).toList();
  }
}

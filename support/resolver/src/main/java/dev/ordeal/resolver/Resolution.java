package dev.ordeal.resolver;

import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.context.Runtimes;
import java.io.File;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.apache.maven.settings.building.DefaultSettingsBuilderFactory;
import org.apache.maven.settings.building.DefaultSettingsBuildingRequest;
import org.apache.maven.settings.building.SettingsBuildingException;
import org.apache.maven.settings.building.SettingsBuildingRequest;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.RepositoryException;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.graph.Exclusion;
import org.eclipse.aether.resolution.ArtifactResult;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.eclipse.aether.resolution.VersionRangeRequest;
import org.eclipse.aether.resolution.VersionRangeResolutionException;
import org.eclipse.aether.resolution.VersionRangeResult;
import org.eclipse.aether.transfer.MetadataNotFoundException;
import org.eclipse.aether.util.artifact.JavaScopes;
import org.eclipse.aether.util.filter.DependencyFilterUtils;

/**
 * Resolves artifacts as Maven does: with the user's settings, mirrors and local repository. Needs
 * no installed Maven. It must stay one class, since only this one is loaded beside the resolver's
 * jars.
 */
public final class Resolution implements BiFunction<List<String>, List<String>, List<Path>> {

  /**
   * Returns the jars of these artifacts and of all that they need at run time.
   *
   * @throws IllegalStateException if an artifact cannot be found, with one line that names it
   */
  @Override
  public List<Path> apply(List<String> coordinates, List<String> exclusions) {
    List<Exclusion> excluded = exclusions.stream().map(Resolution::exclusion).toList();
    List<Dependency> wanted =
        coordinates.stream()
            .map(each -> new Dependency(artifact(each), JavaScopes.RUNTIME, false, excluded))
            .toList();
    try (Context maven = maven()) {
      CollectRequest tree = new CollectRequest(wanted, List.of(), maven.remoteRepositories());
      return maven
          .repositorySystem()
          .resolveDependencies(
              session(maven),
              new DependencyRequest(
                  tree, DependencyFilterUtils.classpathFilter(JavaScopes.RUNTIME)))
          .getArtifactResults()
          .stream()
          .map(ArtifactResult::getArtifact)
          .map(jar -> jar.getFile().toPath().toAbsolutePath())
          .toList();
    } catch (DependencyResolutionException e) {
      throw new IllegalStateException("cannot resolve the class path: " + reason(e), e);
    }
  }

  /**
   * Returns the published versions in a range, from the oldest.
   *
   * @param range such as {@code group:artifact:[1.0,2.0]}
   * @throws IllegalStateException if they cannot be listed, with one line
   */
  public List<String> versions(String range) {
    try (Context maven = maven()) {
      VersionRangeRequest request =
          new VersionRangeRequest(artifact(range), maven.remoteRepositories(), null);
      VersionRangeResult found =
          maven.repositorySystem().resolveVersionRange(session(maven), request);
      if (found.getVersions().isEmpty()
          && found.getExceptions().stream()
              .anyMatch(e -> !(e instanceof MetadataNotFoundException))) {
        throw new VersionRangeResolutionException(found);
      }
      return found.getVersions().stream().map(Object::toString).toList();
    } catch (VersionRangeResolutionException e) {
      throw new IllegalStateException("cannot list the versions of " + range + ": " + reason(e), e);
    }
  }

  private static Context maven() {
    ContextOverrides.Builder user = ContextOverrides.create().withUserSettings(true);
    installedMaven().ifPresent(user::withMavenSystemHomeOverride);
    return Runtimes.INSTANCE.getRuntime().create(user.build());
  }

  private static DefaultRepositorySystemSession session(Context maven) {
    return new DefaultRepositorySystemSession(maven.repositorySystemSession())
        .setOffline(isOffline(maven));
  }

  /** Returns the home of the {@code mvn} on the PATH, unless the user names another one. */
  private static Optional<Path> installedMaven() {
    if (System.getProperty("maven.home") != null || System.getenv("MAVEN_HOME") != null) {
      return Optional.empty();
    }
    for (String folder : System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
      try {
        return Optional.of(
            Path.of(folder, "mvn").toRealPath().getParent().resolve("..").normalize());
      } catch (IOException | InvalidPathException e) {
        // Not in this folder.
      }
    }
    return Optional.empty();
  }

  /** MIMA follows the settings in all but this. */
  private static boolean isOffline(Context maven) {
    SettingsBuildingRequest files =
        new DefaultSettingsBuildingRequest()
            .setSystemProperties(System.getProperties())
            .setUserSettingsFile(maven.mavenUserHome().settingsXml().toFile());
    if (maven.mavenSystemHome() != null) {
      files.setGlobalSettingsFile(maven.mavenSystemHome().settingsXml().toFile());
    }
    try {
      return new DefaultSettingsBuilderFactory()
          .newInstance()
          .build(files)
          .getEffectiveSettings()
          .isOffline();
    } catch (SettingsBuildingException e) {
      throw new IllegalStateException("cannot read Maven's settings: " + e.getProblems().get(0), e);
    }
  }

  private static DefaultArtifact artifact(String coordinates) {
    try {
      return new DefaultArtifact(coordinates);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "expected Maven coordinates as group:artifact:version, found '" + coordinates + "'", e);
    }
  }

  private static Exclusion exclusion(String library) {
    String[] parts = library.split(":", -1);
    if (parts.length != 2) {
      throw new IllegalArgumentException(
          "expected an excluded library as group:artifact, found '" + library + "'");
    }
    return new Exclusion(parts[0], parts[1], "*", "*");
  }

  /** Returns the innermost message that names an artifact and a repository. */
  private static String reason(RepositoryException failure) {
    String reason = failure.getMessage();
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof RepositoryException) {
        reason = cause.getMessage();
      }
    }
    return reason.lines().findFirst().orElse("");
  }
}

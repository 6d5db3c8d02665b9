package dev.ordeal.environments.docker;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.compose.ComposeFiles;
import dev.ordeal.targetapi.yaml.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** The part of {@link ComposeFiles} that releases offer under this name. */
public record ComposeFile(List<Path> files, List<String> leftOut, List<String> added) {
  public ComposeFile {
    files = List.copyOf(files);
    leftOut = List.copyOf(leftOut);
    added = List.copyOf(added);
  }

  public ComposeFile(List<Path> files) {
    this(files, List.of(), List.of());
  }

  private ComposeFile(ComposeFiles same) {
    this(same.files(), same.leftOut(), same.added());
  }

  private ComposeFiles same() {
    return new ComposeFiles(files, leftOut, added);
  }

  public static ComposeFile parse(String text) {
    return new ComposeFile(ComposeFiles.parse(text));
  }

  public ComposeFile with(String service) {
    return new ComposeFile(same().with(service));
  }

  public ComposeFile without(List<String> services) {
    return new ComposeFile(same().without(services));
  }

  public Map<String, ObjectNode> ofAllProfiles() throws EnvironmentException {
    return same().ofAllProfiles();
  }

  public Map<String, Value> services() throws EnvironmentException {
    return same().services();
  }

  public List<String> notes() {
    return same().notes();
  }

  @Override
  public String toString() {
    return same().toString();
  }
}

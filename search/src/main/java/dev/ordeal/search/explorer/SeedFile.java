package dev.ordeal.search.explorer;

import dev.ordeal.history.version.StoredFormat;
import dev.ordeal.report.RunStore;
import dev.ordeal.targetapi.shell.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A text file with the trials of earlier explorations that reached new states, one seed path a
 * line. To merge the files of several machines, concatenate them.
 *
 * @param path the file, which need not exist
 * @param command the command that replays one of its trials, without the seed; the first line
 *     contains it
 */
public record SeedFile(Path path, String command) {
  private static final String COMMENT = "#";

  /** Common file systems allow 255 bytes, of which the extension takes four. */
  private static final int NAME_LENGTH_MAX = 251;

  /** Begins an item of the {@link CoveragePlan}. Releases without a plan read it as a comment. */
  private static final String TRIED = "# tried: ";

  /** Returns the file of a space. In another space, the same seed is a different trial. */
  public static SeedFile in(Path directory, ExplorationSpace space) {
    String command = space.replayCommand();
    String name =
        command
            .replace(Shell.ordeal("replay", "--target") + " ", "")
            // New certificates move the date, and must not cost the corpus.
            .replaceFirst(" --date [\\d-]+", "")
            .replaceAll("[^A-Za-z0-9.]+", "-")
            .replaceAll("-$", "");
    String fitting = name.length() <= NAME_LENGTH_MAX ? name : RunStore.folderName("_" + name);
    return new SeedFile(directory.resolve(fitting + ".txt"), command);
  }

  /**
   * Returns the trials, in the order of the file; none if it does not exist.
   *
   * @throws IOException if it cannot be read, or a line is no seed; the message names the line
   */
  public List<SeedPath> read() throws IOException {
    Set<SeedPath> paths = new LinkedHashSet<>();
    int number = 0;
    for (String line : lines()) {
      number++;
      if (line.isBlank() || line.startsWith(COMMENT) || StoredFormat.isVersionLine(line)) {
        continue;
      }
      try {
        paths.add(SeedPath.parse(line.strip()));
      } catch (IllegalArgumentException e) {
        throw new IOException("%s:%d: %s".formatted(path, number, e.getMessage()), e);
      }
    }
    return List.copyOf(paths);
  }

  /** Returns the keys of what earlier searches of programs have tried. */
  public List<String> tried() throws IOException {
    return lines().stream()
        .filter(line -> line.startsWith(TRIED))
        .map(line -> ReleasedPlanItems.key(line.substring(TRIED.length())))
        .toList();
  }

  private List<String> lines() throws IOException {
    List<String> lines = Files.exists(path) ? Files.readAllLines(path) : List.of();
    for (String line : lines) {
      StoredFormat.SEARCH_CORPUS.checkLine(path.toString(), line);
    }
    return lines;
  }

  /** Replaces the trials. They are sorted, so that a new one only adds a line. */
  public void write(Collection<SeedPath> paths) throws IOException {
    write(paths, List.of());
  }

  /** The same, and adds items that were tried. */
  public void write(Collection<SeedPath> paths, Collection<String> tried) throws IOException {
    // This refuses the file if a later version has replaced it.
    Set<String> items = new TreeSet<>(tried());
    items.addAll(tried);
    List<String> lines = new ArrayList<>(List.of(COMMENT + " " + command + " SEED"));
    paths.stream().map(SeedPath::toString).sorted().distinct().forEach(lines::add);
    // An event may name a file, whose name need not be a line of text.
    items.stream().filter(item -> item.matches("\\P{C}*")).forEach(item -> lines.add(TRIED + item));
    Files.createDirectories(path.toAbsolutePath().getParent());
    Path written = path.resolveSibling(path.getFileName() + ".new");
    Files.write(written, lines);
    Files.move(written, path, StandardCopyOption.REPLACE_EXISTING);
  }
}

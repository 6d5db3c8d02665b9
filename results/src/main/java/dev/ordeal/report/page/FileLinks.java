package dev.ordeal.report.page;

import dev.ordeal.report.DiskFailure;
import dev.ordeal.report.NodeNames;
import dev.ordeal.report.Quantities;
import dev.ordeal.report.RunDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Links from the report to the other files of the run.
 *
 * @param own the files of the trial
 * @param ofNodes the files of its nodes
 * @param leftOut the number of further files of nodes
 */
record FileLinks(List<Link> own, List<Link> ofNodes, int leftOut) {
  private static final Pattern NODE_FOLDER = Pattern.compile("^nodes/([^/]+)/");
  private static final int DEPTH_MAX = 5;
  private static final int FILES_MAX = 500;

  /**
   * A file.
   *
   * @param href its path relative to the report, as part of a URL
   */
  record Link(String href, String name, String size) {}

  static FileLinks of(RunDirectory run, NodeNames names) {
    List<Path> own =
        Stream.of(
                run.trial(),
                run.history(),
                run.verdict(),
                run.harnessLog(),
                HtmlReport.markdown(run),
                HtmlReport.mergedLog(run))
            .filter(FileLinks::isFile)
            .toList();
    List<Path> nodes = nodeFiles(run);
    return new FileLinks(
        links(run, names, own),
        links(run, names, nodes.subList(0, Math.min(FILES_MAX, nodes.size()))),
        Math.max(0, nodes.size() - FILES_MAX));
  }

  private static boolean isFile(Path file) {
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
  }

  private static List<Path> nodeFiles(RunDirectory run) {
    if (!Files.isDirectory(run.nodes())) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(run.nodes(), DEPTH_MAX)) {
      return files.filter(FileLinks::isFile).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(DiskFailure.of("list", run.nodes(), e));
    }
  }

  private static List<Link> links(RunDirectory run, NodeNames names, List<Path> files) {
    return files.stream()
        .map(file ->
            link(
                run,
                file,
                NODE_FOLDER
                    .matcher(run.pathTo(file))
                    .replaceFirst(node ->
                        Matcher.quoteReplacement(
                            names.isEmpty() ? node.group() : names.of(node.group(1)) + ": "))))
        .toList();
  }

  static Link link(RunDirectory run, Path file, String name) {
    List<String> parts = new ArrayList<>();
    // Unlike the text of a path, its URI keeps a name that the locale cannot express.
    for (String part : run.path().toUri().relativize(file.toUri()).getPath().split("/", -1)) {
      parts.add(URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20"));
    }
    return new Link(String.join("/", parts), name, size(file));
  }

  private static String size(Path file) {
    try {
      return Quantities.bytes(Files.size(file));
    } catch (IOException vanished) {
      return "unreadable";
    }
  }
}

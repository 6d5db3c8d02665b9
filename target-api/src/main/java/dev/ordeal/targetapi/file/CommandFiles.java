package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.targetapi.yaml.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The code and configuration that a command names by paths relative to the target file. Other words
 * stay as they are, even if there is such a file: a node must not get the user's {@code data} or
 * {@code store.db}.
 *
 * @param words the command as the file has it
 * @param folder where the target file is
 */
record CommandFiles(List<Value> words, Path folder) {
  private static final Pattern RELATIVE = Pattern.compile("[\\p{L}\\w.][\\p{L}\\w ./@+-]*");
  private static final Pattern CODE =
      Pattern.compile(".*\\.(jar|war|java|py|pyz|[cm]?js|ts|rb|sh|pl|php|lua|go|exs|clj|dll)");
  private static final Pattern CONFIGURATION =
      Pattern.compile(
          ".*\\.(conf|config|cfg|cnf|ini|properties|toml|ya?ml|xml|hcl)|.*conf[^/]*\\.json");
  private static final Set<String> CLASS_PATH = Set.of("-cp", "-classpath", "--class-path");

  private String word(int index) {
    return words.get(index).scalar();
  }

  /** Returns a word without an option such as {@code --config=} before it. */
  private String path(int index) {
    return word(index).replaceFirst("^-[\\w.-]+=", "");
  }

  private boolean isClassPath(int index) {
    return index > 0 && CLASS_PATH.contains(word(index - 1));
  }

  private boolean isFile(String path) {
    return RELATIVE.matcher(path).matches() && Files.isRegularFile(folder.resolve(path));
  }

  private boolean isCode(int index) {
    return (index == 0 && word(0).contains("/")) || CODE.matcher(path(index)).matches();
  }

  /**
   * Returns that the program, its script or its jar is not there, with the position in the file.
   */
  Optional<String> missing() {
    return IntStream.range(0, words.size())
        .filter(i ->
            i == 0 ? word(0).contains("/") : (i == 1 || word(i - 1).equals("-jar")) && isCode(i))
        .filter(i -> RELATIVE.matcher(word(i)).matches() && !Files.exists(folder.resolve(word(i))))
        .mapToObj(i ->
            words
                .get(i)
                .wrong(
                    "there is no file %s in %s, the folder of the target file"
                        .formatted(word(i), folder))
                .getMessage())
        .findFirst();
  }

  /**
   * Returns the launch of a node. It gets copies of configuration files, since servers rewrite
   * them.
   */
  Launch launch(List<String> filled, NodeView view) {
    boolean local = view.world() == NodeView.World.LOCAL;
    List<String> command = new ArrayList<>(filled);
    Map<String, String> copies = new LinkedHashMap<>();
    for (int i = 0; i < words.size(); i++) {
      String path = path(i);
      String option = word(i).substring(0, word(i).length() - path.length());
      if (local && isClassPath(i)) {
        command.set(
            i,
            Stream.of(filled.get(i).split(":", -1))
                .map(entry -> folder.resolve(entry).toString())
                .collect(Collectors.joining(":")));
      } else if (local && isCode(i) && isFile(path)) {
        command.set(i, option + folder.resolve(path));
      } else if (CONFIGURATION.matcher(path).matches() && isFile(path)) {
        String name = i + "-" + Path.of(path).getFileName();
        copies.put(name, content(i));
        command.set(i, option + view.configDirectory() + "/" + name);
      }
    }
    return new Launch(command, Map.of(), copies, List.of());
  }

  private String content(int index) {
    try {
      return Files.readString(folder.resolve(path(index)));
    } catch (IOException e) {
      throw words
          .get(index)
          .wrong("cannot read " + path(index) + " as UTF-8: " + e.getMessage(), e);
    }
  }

  /** Returns the paths of the programs, scripts and jars. */
  List<String> code() {
    return IntStream.range(0, words.size())
        .filter(i -> isCode(i) || isClassPath(i))
        .boxed()
        .flatMap(i -> Stream.of(path(i).split(":", -1)))
        .filter(this::isFile)
        .toList();
  }

  /** Returns an image with the code in its working directory, unless it has such files already. */
  Image addedTo(Image base) {
    StringBuilder dockerfile = new StringBuilder(base.dockerfile());
    Map<String, Path> context = new LinkedHashMap<>(base.context());
    for (String path : code()) {
      String name = "ordeal-code-" + context.size();
      context.put(name, folder.resolve(path));
      dockerfile.append(
          """
          COPY %1$s /%1$s
          RUN ["bash", "-c", "[ -e '%2$s' ] || { mkdir -p '%3$s' && cp /%1$s '%2$s' && chmod 755 '%2$s'; }"]
          """
              .formatted(name, path, Path.of(".", path).getParent()));
    }
    return new Image(base.tag(), dockerfile.toString(), context);
  }
}

package dev.ordeal.environments.docker.cluster;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.BuildResponseItem;
import com.github.dockerjava.api.model.ResponseItem.ProgressDetail;
import dev.ordeal.environments.LaunchProgress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the build of an image: reports each step, and keeps the reason if the build fails. */
final class BuildOutput extends ResultCallback.Adapter<BuildResponseItem> {
  private static final Logger log = LoggerFactory.getLogger(BuildOutput.class);
  private static final Pattern STEP = Pattern.compile("Step (\\d+)/(\\d+) : (.*)");

  /** Lines of the engine itself, between those that the build's commands print. */
  private static final Pattern ENGINE_LINE =
      Pattern.compile("Removing intermediate container | ---> ");

  /** Colours and other escape sequences that commands print. */
  private static final Pattern ESCAPES = Pattern.compile("\033\\[[0-9;?]*[a-zA-Z]|\\p{Cntrl}");

  private static final long MEGABYTE = 1_000_000;

  private final String image;
  private final LaunchProgress progress;
  private String step;
  private volatile String lastLine = "(none)";
  private volatile String error = "";

  BuildOutput(String image, LaunchProgress progress) {
    this.image = image;
    this.progress = progress;
    this.step = "building image " + image;
    progress.at(step, "needed once, until its files change");
  }

  /** Returns the last line that the build's commands printed. */
  String lastLine() {
    return lastLine;
  }

  /** Returns why the build failed; empty if the engine gave no reason. */
  String error() {
    return error;
  }

  @Override
  public void onNext(BuildResponseItem item) {
    if (item.getStream() != null) {
      item.getStream()
          .lines()
          .map(line -> ESCAPES.matcher(line).replaceAll("").replaceAll(" +", " "))
          .filter(line -> !line.isBlank())
          .forEach(this::printed);
    } else if (item.getStatus() != null) {
      progress.at(step, pulled(item));
    }
    if (item.getErrorDetail() != null && item.getErrorDetail().getMessage() != null) {
      error = item.getErrorDetail().getMessage().strip();
    }
  }

  private void printed(String line) {
    log.debug("{}", line);
    Matcher next = STEP.matcher(line);
    if (next.lookingAt()) {
      step = "building image %s, step %s of %s".formatted(image, next.group(1), next.group(2));
      progress.at(step, next.group(3));
    } else if (!ENGINE_LINE.matcher(line).lookingAt()) {
      lastLine = line.strip();
      progress.at(step, lastLine);
    }
  }

  /** Returns how far the engine is with one layer of a base image. */
  private static String pulled(BuildResponseItem item) {
    String layer = item.getId() == null ? "" : item.getId() + " ";
    ProgressDetail bytes = item.getProgressDetail();
    String share =
        bytes == null || bytes.getCurrent() == null || bytes.getTotal() == null
            ? ""
            : " %s of %s MB".formatted(bytes.getCurrent() / MEGABYTE, bytes.getTotal() / MEGABYTE);
    return layer + item.getStatus() + share;
  }
}

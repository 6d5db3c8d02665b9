package dev.ordeal.harness.target;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A target whose simulated nodes can run its launch in an image that the user has named. */
public interface ImageTarget extends Target {
  /**
   * The image of a target's nodes.
   *
   * @param folder has the code, and perhaps archives of images
   * @param code relative paths of files that the image's working folder gets, unless it has them
   * @param isRequired whether no installed program may take its place
   */
  record NodeImage(String name, Path folder, List<String> code, boolean isRequired) {}

  /** Returns the image, if one is named. */
  Optional<NodeImage> nodeImage();
}

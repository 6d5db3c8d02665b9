package dev.ordeal.simulator.linux;

import java.nio.file.Path;
import java.util.Map;

/**
 * An unpacked image, which never changes.
 *
 * @param root holds its files, folders and links. The caller must be able to read each file, and to
 *     execute those that anybody may execute in the image
 * @param attributes by absolute path in the image; a file without any belongs to root
 */
public record ImageFiles(Path root, Map<String, Attributes> attributes) {
  /** What a real file cannot show without root. Of the mode, only the permissions count. */
  public record Attributes(int mode, int user, int group, long modifiedSeconds) {}
}

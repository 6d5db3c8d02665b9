package dev.ordeal.environments.simulated.jvm;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a power failure leaves of the files of simulated programs. */
public enum DiskModel {
  /** The data that was synced, and all renames and deletions. */
  FORCED,
  EXT4,
  /** As on ext4, but without a rename whose folder was not synced. */
  POSIX;

  public static final String SETTING = "disk";

  static DiskModel named(Object name) {
    for (DiskModel model : values()) {
      if (model.toString().equals(name)) {
        return model;
      }
    }
    throw new IllegalArgumentException(
        "unknown disk '%s'; available: %s"
            .formatted(
                name,
                Stream.of(values()).map(DiskModel::toString).collect(Collectors.joining(", "))));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}

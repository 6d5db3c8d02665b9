package dev.ordeal.simulator.process;

import java.nio.file.Path;

/**
 * What a program asks to have forced.
 *
 * @param name the name under which it has the file or folder open; that name may be gone
 * @param key the key of the real file system for it
 * @param from the first byte
 * @param to the byte after the last one, which may lie beyond the end of the file
 * @param metadata true for fsync, false for fdatasync
 */
public record ForceRequest(Path name, Object key, long from, long to, boolean metadata) {
  /** Asks for all of a file. */
  public static ForceRequest whole(Path name, Object key, boolean metadata) {
    return new ForceRequest(name, key, 0, Long.MAX_VALUE, metadata);
  }
}

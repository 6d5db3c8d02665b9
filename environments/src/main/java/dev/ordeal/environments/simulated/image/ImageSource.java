package dev.ordeal.environments.simulated.image;

import java.io.IOException;
import java.nio.file.Path;

/**
 * An archive that is opened only if the cache lacks something.
 *
 * @param words names it in messages
 * @param repository the name of its images that have only a tag
 * @param stamp differs whenever its content does
 */
record ImageSource(String words, String repository, String stamp, Opener opener) {
  /** Opens the archive. */
  interface Opener {
    /** The scratch folder is deleted after the archive is closed. */
    ArchiveFiles open(Path scratch) throws IOException;
  }
}

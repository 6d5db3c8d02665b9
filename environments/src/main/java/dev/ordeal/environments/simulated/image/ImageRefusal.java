package dev.ordeal.environments.simulated.image;

import java.io.IOException;

/** Says what is wrong with an archive or image, as opposed to this machine's disk or engine. */
final class ImageRefusal extends IOException {
  private static final long serialVersionUID = 1L;

  /** The reason may quote names from the archive, so control characters are replaced. */
  ImageRefusal(String reason) {
    super(reason.replaceAll("\\p{Cntrl}", "?"));
  }

  static ImageRefusal damaged(String how) {
    return new ImageRefusal("the archive is damaged (" + how + "): save it again");
  }
}

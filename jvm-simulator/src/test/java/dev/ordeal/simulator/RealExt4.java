package dev.ordeal.simulator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Runs each {@link DiskCase} on ext4 in an image file, and prints its outcome. A copy of the
 * mounted image is what a power failure leaves. Start it as root, in a mount namespace of its own.
 */
final class RealExt4 extends DiskUser {
  private final Path work;

  private RealExt4(Path work) {
    super(work.resolve("live"));
    this.work = work;
  }

  public static void main(String[] arguments) throws Exception {
    Path root = Path.of(arguments[0]);
    // The images lie on an ext4 too, which refuses writes to an immutable file even if it is open.
    shell(
        root,
        "truncate -s 1G image; mkfs.ext4 -q -O ^has_journal image; mkdir all; mount -o loop image all");
    for (DiskCase each : DiskCase.values()) {
      Path work = Files.createDirectory(root.resolve("all").resolve(each.name()));
      // No commit by the clock, so that the outcome does not depend on the speed of this machine.
      shell(work, "truncate -s 8M image; mkfs.ext4 -q -b 4096 -m 0 -E lazy_itable_init=0 image");
      shell(work, "mkdir live after; mount -o loop,commit=600 image live");
      RealExt4 user = new RealExt4(work);
      each.run(user);
      shell(work, "cp image copy; mount -o loop copy after");
      System.out.println(each + " " + user.outcome(work.resolve("after")));
      shell(work, "umount -l live after");
    }
  }

  @Override
  void fillDisk() throws Exception {
    // Writing back frees space that was reserved for it.
    shell(
        work, "for i in 1 2 3; do dd if=/dev/zero of=live/$i bs=4k 2>dd.log || sync -f live; done");
  }

  @Override
  void setFailing(boolean isFailing) throws Exception {
    shell(work, isFailing ? "chattr +i image" : "chattr -i image");
  }

  private static void shell(Path folder, String script) throws IOException, InterruptedException {
    ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script).directory(folder.toFile());
    if (shell.inheritIO().start().waitFor() != 0) {
      throw new IOException("failed: " + script);
    }
  }
}

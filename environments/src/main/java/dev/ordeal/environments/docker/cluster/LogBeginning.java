package dev.ordeal.environments.docker.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import dev.ordeal.environments.Deployment;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The first lines of a container's output, which the engine drops when it rotates the log. */
public final class LogBeginning {
  private static final int BYTES = 64 << 10;

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

  private final ResultCallback.Adapter<Frame> frames =
      new ResultCallback.Adapter<>() {
        @Override
        public void onNext(Frame frame) {
          bytes.writeBytes(frame.getPayload());
          if (bytes.size() >= BYTES) {
            onComplete();
          }
        }

        @Override
        public void onError(Throwable error) {
          onComplete(); // Only a log that is rotated lacks anything then.
        }
      };

  /** Follows the output until it has enough, or the container stops. */
  public LogBeginning(DockerClient client, String container) {
    client
        .logContainerCmd(container)
        .withStdOut(true)
        .withStdErr(true)
        .withTimestamps(true)
        .withFollowStream(true)
        .exec(frames);
  }

  /** Stores its whole lines beside the log in a node's folder, if that log lacks them. */
  public void addTo(Path folder) throws IOException {
    String text = bytes.toString(ISO_8859_1);
    Path log = folder.resolve(Deployment.NODE_LOG);
    if (Files.exists(log)
        && !Files.readString(log, ISO_8859_1).contains(text.substring(0, text.indexOf('\n') + 1))) {
      Files.writeString(
          folder.resolve("beginning.log"),
          text.substring(0, text.lastIndexOf('\n') + 1),
          ISO_8859_1);
    }
  }
}

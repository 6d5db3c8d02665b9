package dev.ordeal.target.jraft.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import dev.ordeal.target.raft.ApplyDelay;
import dev.ordeal.target.raft.TextMap;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The replicated map as the library wants it. A snapshot is one file with all values. */
final class JRaftMap extends StateMachineAdapter {
  private static final String FILE = "map";

  private final TextMap map = new TextMap();
  private final ApplyDelay delay = new ApplyDelay();

  String get(String key) {
    return map.get(key);
  }

  @Override
  public void onApply(Iterator commands) {
    while (commands.hasNext()) {
      delay.pause();
      // The library sends the same buffer to others, so its position must stay.
      String answer = map.apply(UTF_8.decode(commands.getData().duplicate()).toString());
      if (commands.done() instanceof Answer client) {
        client.complete(answer);
      }
      commands.next();
    }
  }

  @Override
  public void onSnapshotSave(SnapshotWriter writer, Closure done) {
    try (FileOutputStream file = new FileOutputStream(writer.getPath() + "/" + FILE)) {
      map.writeTo(new DataOutputStream(file));
      file.getFD().sync();
    } catch (IOException e) {
      done.run(new Status(RaftError.EIO, "%s", e));
      return;
    }
    done.run(
        writer.addFile(FILE) ? Status.OK() : new Status(RaftError.EIO, "the file was not added"));
  }

  @Override
  public boolean onSnapshotLoad(SnapshotReader reader) {
    try (DataInputStream in =
        new DataInputStream(Files.newInputStream(Path.of(reader.getPath(), FILE)))) {
      map.readFrom(in);
      return true;
    } catch (IOException e) {
      System.out.println("The snapshot cannot be read: " + e);
      return false;
    }
  }
}

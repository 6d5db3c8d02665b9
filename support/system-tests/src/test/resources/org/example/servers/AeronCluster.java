// needs io.aeron:aeron-all:1.46.7
// uses AeronService
package servers;

import dev.ordeal.harness.target.*;

/** A clustered service over UDP. Aeron is a library, so the program is ours. */
public class AeronCluster extends org.example.servers.Server {
  public int nodes() { return 3; }

  public Launch launch(NodeView view) {
    return Launch.of(java("servers.AeronService").options(opens("jdk.internal.misc java.util.zip"))
        .property("aeron.dir", "data/driver")
        .property("aeron.term.buffer.length", "64k")
        .property("aeron.ipc.term.buffer.length", "64k")
        .arguments(view.node()).command(view));
  }
}

// needs io.aeron:aeron-all:1.46.7
package servers;

import dev.ordeal.harness.target.*;
import io.aeron.*;
import io.aeron.archive.*;
import io.aeron.cluster.*;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.*;
import io.aeron.driver.*;
import java.util.*;
import java.util.stream.*;
import org.agrona.*;

/** A clustered service over UDP. Each node also has a client of the cluster, behind HTTP. */
public class AeronCluster extends org.example.servers.Server {
  public int nodes() { return 3; }

  public Launch launch(NodeView view) {
    return Launch.of(java("servers.AeronCluster$Node").options("--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED", "--add-opens=java.base/java.util.zip=ALL-UNNAMED")
        .property("aeron.dir", "data/driver").property("aeron.term.buffer.length", "64k").property("aeron.ipc.term.buffer.length", "64k").arguments(view.node()).command(view));
  }

  public static class Node implements ClusteredService {
    final List<Long> items = new ArrayList<>();
    public void onSessionMessage(ClientSession from, long time, DirectBuffer message, int at, int length, io.aeron.logbuffer.Header header) {
      String request = message.getStringAscii(at);
      if (!request.equals("null")) items.add(Long.valueOf(request));
      var answer = new ExpandableArrayBuffer();
      from.offer(answer, 0, answer.putStringAscii(0, items.toString()));
    }
    public void onStart(Cluster cluster, io.aeron.Image snapshot) {} public void onTakeSnapshot(ExclusivePublication to) {}
    public void onSessionOpen(ClientSession session, long time) {} public void onSessionClose(ClientSession session, long time, CloseReason why) {}
    public void onTimerEvent(long id, long time) {} public void onRoleChange(Cluster.Role role) {} public void onTerminate(Cluster cluster) {}

    public static void main(String[] arguments) throws Exception {
      if (new java.io.File("data/archive").exists()) Thread.sleep(11_000); // Until the files of the killed process count as abandoned.
      String own = "aeron:udp?endpoint=" + arguments[0];
      String members = IntStream.range(0, 3).mapToObj(i -> i + ",H:9002,H:9003,H:9004,H:9005,H:9001".replace("H", "n" + (i + 1))).collect(Collectors.joining("|"));
      ClusteredMediaDriver.launch(new MediaDriver.Context().threadingMode(ThreadingMode.SHARED).dirDeleteOnStart(true),
          new Archive.Context().archiveDirectoryName("data/archive").threadingMode(ArchiveThreadingMode.SHARED).segmentFileLength(1 << 20).controlChannel(own + ":9001").replicationChannel(own + ":0"),
          new ConsensusModule.Context().clusterDirectoryName("data/cluster").clusterMemberId(arguments[0].charAt(1) - '1').clusterMembers(members).maxConcurrentSessions(100)
              .logChannel("aeron:udp?term-length=64k").ingressChannel("aeron:udp").replicationChannel(own + ":0"));
      ClusteredServiceContainer.launch(new ClusteredServiceContainer.Context().clusterDirectoryName("data/cluster").clusteredService(new Node()));
      Aeron aeron = Aeron.connect();
      Items.serve(request -> {
        String[] answer = {null};
        try (var client = io.aeron.cluster.client.AeronCluster.connect(new io.aeron.cluster.client.AeronCluster.Context().aeron(aeron).messageTimeoutNs(1_000_000_000).ingressChannel("aeron:udp")
            .ingressEndpoints("0=n1:9002,1=n2:9002,2=n3:9002").egressChannel(own + ":9020").egressListener((id, time, message, at, length, header) -> answer[0] = message.getStringAscii(at)))) {
          var message = new ExpandableArrayBuffer();
          client.offer(message, 0, message.putStringAscii(0, request));
          for (int i = 0; i < 500 && answer[0] == null; i++, client.pollEgress()) Thread.sleep(2);
        }
        return Objects.requireNonNull(answer[0]);
      });
    }
  }
}

package servers;

import io.aeron.*;
import io.aeron.archive.*;
import io.aeron.cluster.*;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.*;
import io.aeron.driver.*;
import io.aeron.logbuffer.Header;
import java.util.*;
import java.util.stream.*;
import org.agrona.*;

/** A member of an Aeron cluster that holds a set. It also has a client of the cluster, behind HTTP. */
public class AeronService implements ClusteredService {
  final List<Long> items = new ArrayList<>();

  public void onSessionMessage(ClientSession from, long time, DirectBuffer message, int at, int length, Header header) {
    String request = message.getStringAscii(at);
    if (!request.equals("null")) items.add(Long.valueOf(request));
    var answer = new ExpandableArrayBuffer();
    from.offer(answer, 0, answer.putStringAscii(0, items.toString()));
  }

  public void onStart(Cluster cluster, io.aeron.Image snapshot) {}
  public void onTakeSnapshot(ExclusivePublication to) {}
  public void onSessionOpen(ClientSession session, long time) {}
  public void onSessionClose(ClientSession session, long time, CloseReason why) {}
  public void onTimerEvent(long id, long time) {}
  public void onRoleChange(Cluster.Role role) {}
  public void onTerminate(Cluster cluster) {}

  public static void main(String[] arguments) throws Exception {
    // Until the files of the killed process count as abandoned.
    if (new java.io.File("data/archive").exists()) Thread.sleep(11_000);
    String own = "aeron:udp?endpoint=" + arguments[0];
    String members = IntStream.range(0, 3)
        .mapToObj(i -> i + ",H:9002,H:9003,H:9004,H:9005,H:9001".replace("H", "n" + (i + 1)))
        .collect(Collectors.joining("|"));
    ClusteredMediaDriver.launch(
        new MediaDriver.Context().threadingMode(ThreadingMode.SHARED).dirDeleteOnStart(true),
        new Archive.Context().archiveDirectoryName("data/archive").threadingMode(ArchiveThreadingMode.SHARED)
            .segmentFileLength(1 << 20).controlChannel(own + ":9001").replicationChannel(own + ":0"),
        new ConsensusModule.Context().clusterDirectoryName("data/cluster").maxConcurrentSessions(100)
            .clusterMemberId(arguments[0].charAt(1) - '1').clusterMembers(members)
            .logChannel("aeron:udp?term-length=64k").ingressChannel("aeron:udp").replicationChannel(own + ":0"));
    ClusteredServiceContainer.launch(new ClusteredServiceContainer.Context()
        .clusterDirectoryName("data/cluster").clusteredService(new AeronService()));
    Aeron aeron = Aeron.connect();
    Items.serve(request -> ask(aeron, own, request));
  }

  static String ask(Aeron aeron, String own, String request) throws Exception {
    String[] answer = {null};
    var context = new AeronCluster.Context().aeron(aeron).messageTimeoutNs(1_000_000_000)
        .ingressChannel("aeron:udp").ingressEndpoints("0=n1:9002,1=n2:9002,2=n3:9002").egressChannel(own + ":9020")
        .egressListener((id, time, message, at, length, header) -> answer[0] = message.getStringAscii(at));
    try (var client = AeronCluster.connect(context)) {
      var message = new ExpandableArrayBuffer();
      client.offer(message, 0, message.putStringAscii(0, request));
      for (int i = 0; i < 500 && answer[0] == null; i++, client.pollEgress()) Thread.sleep(2);
    }
    return Objects.requireNonNull(answer[0]);
  }
}

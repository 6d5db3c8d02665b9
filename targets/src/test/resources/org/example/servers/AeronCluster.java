// needs io.aeron:aeron-all:1.46.7
package servers;

import dev.ordeal.harness.target.*;
import io.aeron.cluster.client.AeronCluster.Context;
import io.aeron.cluster.service.*;
import java.lang.reflect.Proxy;
import java.util.*;
import org.agrona.*;

/** A clustered service over UDP. Each node also has a client of the cluster, behind HTTP. */
public class AeronCluster extends org.example.servers.Server {
  public int nodes() { return 3; }

  public Launch launch(NodeView view) {
    String members = String.join("|", view.nodes().stream().map(
        name -> view.nodes().indexOf(name) + ",H:9002,H:9003,H:9004,H:9005,H:9001".replace("H", name)).toList());
    String settings = """
        dir=data/driver dir.delete.on.start=true threading.mode=SHARED term.buffer.length=64k ipc.term.buffer.length=64k
        archive.dir=data/archive archive.threading.mode=SHARED archive.segment.file.length=1m cluster.dir=data/cluster
        archive.control.channel=%1$s:9001 archive.replication.channel=%1$s:0 cluster.replication.channel=%1$s:0
        cluster.member.id=%2$s cluster.members=%3$s cluster.max.sessions=100 cluster.message.timeout=1s
        cluster.log.channel=aeron:udp?term-length=64k cluster.ingress.channel=aeron:udp
        """.formatted("aeron:udp?endpoint=" + view.node(), view.nodes().indexOf(view.node()), members);
    JavaProgram node = java("servers.AeronCluster$Node").options(opens("jdk.internal.misc java.util.zip"));
    for (String each : settings.split("\\s")) node = node.options("-Daeron." + each);
    return Launch.of(node.arguments("aeron:udp?endpoint=" + view.node() + ":9020").command(view));
  }

  public static class Node {
    static final String INGRESS = "0=n1:9002,1=n2:9002,2=n3:9002";
    public static void main(String[] arguments) throws Exception {
      if (new java.io.File("data/archive").exists()) Thread.sleep(11_000); // Until its old files count as abandoned.
      io.aeron.cluster.ClusteredMediaDriver.launch();
      List<String> items = new ArrayList<>();
      Class<?>[] type = {ClusteredService.class};
      Object service = Proxy.newProxyInstance(Node.class.getClassLoader(), type, (self, method, given) -> {
        if (!method.getName().equals("onSessionMessage")) return 0;
        items.add(((DirectBuffer) given[2]).getStringAscii((int) given[3]));
        items.remove("null");
        var answer = new ExpandableArrayBuffer();
        return ((ClientSession) given[0]).offer(answer, 0, answer.putStringAscii(0, items.toString()));
      });
      ClusteredServiceContainer.launch(
          new ClusteredServiceContainer.Context().clusteredService((ClusteredService) service));
      var aeron = io.aeron.Aeron.connect();
      Items.serve(request -> {
        String[] answer = {null};
        Context context = new Context().aeron(aeron).ingressEndpoints(INGRESS).egressChannel(arguments[0])
            .egressListener((id, time, message, at, length, header) -> answer[0] = message.getStringAscii(at));
        try (var client = io.aeron.cluster.client.AeronCluster.connect(context)) {
          var message = new ExpandableArrayBuffer();
          client.offer(message, 0, message.putStringAscii(0, request));
          for (int i = 0; i < 500 && answer[0] == null; i++, client.pollEgress()) Thread.sleep(2);
        }
        return Objects.requireNonNull(answer[0]);
      });
    }
  }
}

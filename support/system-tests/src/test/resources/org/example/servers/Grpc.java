// needs io.grpc:grpc-netty-shaded:1.75.0
// needs io.grpc:grpc-stub:1.75.0
package servers;

import dev.ordeal.harness.target.*;
import io.grpc.*;
import io.grpc.stub.*;
import java.io.*;
import java.security.KeyStore;
import java.util.*;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.*;

/** gRPC on Netty with its native TLS, and a certificate that is made at the first run. */
public class Grpc extends org.example.servers.Server {
  File keys() { return classPath().entries().get(0).resolve("keys.p12").toFile(); }

  public Launch launch(NodeView view) throws Exception {
    if (!keys().exists()) new ProcessBuilder(System.getProperty("java.home") + "/bin/keytool", "-genkeypair",
        "-keyalg", "RSA", "-dname", "CN=n1", "-ext", "san=dns:n1", "-storepass", "secret", "-keystore", "" + keys())
        .start().waitFor();
    return Launch.of(java("servers.Grpc$Node").arguments("" + keys()).command(view));
  }

  public Connection connect(ClientView view) throws Exception {
    var trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(KeyStore.getInstance(keys(), "secret".toCharArray()));
    ManagedChannel channel = io.grpc.Grpc.newChannelBuilder("" + view.address("client"),
        TlsChannelCredentials.newBuilder().trustManager(trust.getTrustManagers()).build())
        .overrideAuthority("n1").build();
    return new Connection() {
      String ask(String request) { return ClientCalls.blockingUnaryCall(
          channel, Node.ASK, CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.SECONDS), request); }
      public void add(long number) { ask("" + number); }
      public List<Long> read() { return new Scanner(ask("null")).findAll("\\d+")
          .map(each -> Long.valueOf(each.group())).toList(); }
      public void close() { channel.shutdownNow(); }
    };
  }

  public static class Node implements MethodDescriptor.Marshaller<String> {
    static final MethodDescriptor<String, String> ASK = MethodDescriptor.newBuilder(new Node(), new Node())
        .setType(MethodDescriptor.MethodType.UNARY).setFullMethodName("items/ask").build();

    public InputStream stream(String text) { return new ByteArrayInputStream(text.getBytes()); }
    public String parse(InputStream bytes) { return new Scanner(bytes).nextLine(); }

    public static void main(String[] arguments) throws Exception {
      var keys = KeyManagerFactory.getInstance("SunX509");
      keys.init(KeyStore.getInstance(new File(arguments[0]), "secret".toCharArray()), "secret".toCharArray());
      var credentials = TlsServerCredentials.newBuilder().keyManager(keys.getKeyManagers()).build();
      io.grpc.Grpc.newServerBuilderForPort(PORT, credentials).addService(ServerServiceDefinition.builder("items")
          .addMethod(ASK, ServerCalls.asyncUnaryCall((request, answer) -> {
            answer.onNext(Items.answer(request));
            answer.onCompleted();
          })).build()).build().start().awaitTermination();
    }
  }
}

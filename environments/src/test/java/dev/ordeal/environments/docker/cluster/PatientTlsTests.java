package dev.ordeal.environments.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;

class PatientTlsTests {
  @Test
  void a_connection_loses_the_time_limit_of_its_handshake() throws Exception {
    SSLSocketFactory sockets = PatientTls.of(SSLContext.getDefault()).getSocketFactory();
    try (ServerSocket engine = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket plain = new Socket(engine.getInetAddress(), engine.getLocalPort())) {
      plain.setSoTimeout(180_000);

      assertThat(sockets.createSocket(plain, "localhost", plain.getPort(), true).getSoTimeout())
          .isZero();
    }
  }
}

package dev.ordeal.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.runner.SimulatedState.TimedEvent;
import dev.ordeal.simulator.event.ProgramEvent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WorkerChannelTests {
  @Test
  void the_state_of_a_simulation_arrives_with_its_events() throws IOException {
    ProgramEvent fsync = new ProgramEvent("n1", true, ProgramEvent.Kind.FSYNC, "log");
    ProgramEvent send =
        new ProgramEvent("n1", false, ProgramEvent.Kind.SEND, "main", Optional.of("n2"));
    List<TimedEvent> events =
        List.of(new TimedEvent(1, fsync, false), new TimedEvent(2, send, true));
    WorkerChannel.Looked looked =
        new WorkerChannel.Looked(new SimulatedState(List.of("n1"), Map.of("g", "n1"), events));

    try (ServerSocketChannel server =
            ServerSocketChannel.open()
                .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        SocketChannel worker = SocketChannel.open(server.getLocalAddress());
        SocketChannel caller = server.accept()) {
      new WorkerChannel(worker).send(looked);

      assertThat(new WorkerChannel(caller).receive()).isEqualTo(looked);
    }
  }
}

package dev.ordeal.harness.bridges;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.FaultContext;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** A class implements a deprecated method or its replacement, and answers to both. */
@SuppressWarnings("deprecation")
class EitherMethodTests {
  private static final Map<String, HostPort> SECOND =
      Map.of("client", new HostPort("127.0.0.1", 2));
  private static final ClientView VIEW =
      new ClientView(
          "n2",
          "register",
          Map.of("n1", Map.of("client", new HostPort("127.0.0.1", 1)), "n2", SECOND));

  @Test
  void a_target_that_takes_addresses_gets_those_of_the_node_that_is_asked() {
    Target old =
        new Bare() {
          @Override
          public CompletionStage<Boolean> ready(Map<String, HostPort> addresses) {
            return completedFuture(addresses.equals(SECOND));
          }

          @Override
          public CompletionStage<Map<String, String>> leaders(Map<String, HostPort> addresses) {
            return completedFuture(Map.of("0", "n" + addresses.get("client").port()));
          }
        };

    assertThat(old.ready(VIEW).toCompletableFuture()).isCompletedWithValue(true);
    assertThat(old.leaders(VIEW).toCompletableFuture()).isCompletedWithValue(Map.of("0", "n2"));
  }

  @Test
  void a_target_that_takes_a_view_can_be_asked_with_addresses() {
    Target target =
        new Bare() {
          @Override
          public CompletionStage<Map<String, String>> leaders(ClientView view) {
            return completedFuture(Map.of("0", "n" + view.address("client").port()));
          }
        };

    assertThat(target.leaders(SECOND).toCompletableFuture())
        .isCompletedWithValue(Map.of("0", "n2"));
  }

  @Test
  void a_target_that_takes_a_view_can_fall_back_on_the_default() {
    Target target =
        new Bare() {
          @Override
          public CompletionStage<Map<String, String>> leaders(ClientView view) {
            return view.node().equals("n1")
                ? completedFuture(Map.of("0", "n1"))
                : super.leaders(view);
          }
        };

    assertThat(target.leaders(VIEW).toCompletableFuture()).isCompletedWithValue(Map.of());
  }

  @Test
  void a_target_that_implements_neither_is_told_what_it_lacks() {
    assertThat(new Bare().leaders(VIEW).toCompletableFuture()).isCompletedWithValue(Map.of());
    assertThatIllegalStateException()
        .isThrownBy(() -> new Bare().ready(VIEW))
        .withMessage("target bare must implement ready with a ClientView");
    assertThatIllegalStateException()
        .isThrownBy(() -> new Bare().client(0, VIEW))
        .withMessage("target bare must implement client with a ClientView");
  }

  @Test
  void a_fault_that_implements_neither_is_told_what_it_lacks() {
    Fault bare =
        new Fault() {
          @Override
          public String family() {
            return "bare";
          }

          @Override
          public String description() {
            return "chooses no victim";
          }

          @Override
          public Set<Capability> needs() {
            return Set.of();
          }
        };
    FaultContext context = new FaultContext(List.of("n1"), Map.of());

    assertThatIllegalStateException()
        .isThrownBy(() -> bare.choose(context, new SplittableRandom(1)))
        .withMessage("the fault 'bare' must implement choose");
  }

  private static class Bare implements Target {
    @Override
    public String name() {
      return "bare";
    }

    @Override
    public String description() {
      return "has only the abstract methods";
    }

    @Override
    public List<Port> ports() {
      return List.of(new Port("client", 1, Port.Role.CLIENT));
    }

    @Override
    public Launch launch(NodeView view) {
      return Launch.of("true");
    }
  }
}

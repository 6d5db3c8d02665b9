package dev.ordeal.harness.target;

import dev.ordeal.workload.Client;
import dev.ordeal.workload.RegisterWorkload;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The methods of {@link Target} that take only the addresses of one node. A target may implement
 * either form of each, and a caller may call either.
 *
 * <p>Only this type is marked as deprecated, not its methods, because projects that implement them
 * compile with -Werror.
 *
 * @deprecated use the methods of {@link Target} that take a {@link ClientView}
 */
@Deprecated
public interface AddressedTarget {

  /** Asks a node whether it can serve. Replaced by {@link Target#ready(ClientView)}. */
  default CompletionStage<Boolean> ready(Map<String, HostPort> addresses) {
    return implementing("ready", ClientView.class).ready(view(addresses));
  }

  /** Asks a node whom it believes to lead. Replaced by {@link Target#leaders(ClientView)}. */
  default CompletionStage<Map<String, String>> leaders(Map<String, HostPort> addresses) {
    return Overrides.inherits(this, Target.class, "leaders", ClientView.class)
        ? CompletableFuture.completedFuture(Map.of())
        : ((Target) this).leaders(view(addresses));
  }

  /** Returns a client for one process. Replaced by {@link Target#client(int, ClientView)}. */
  default Client client(int process, Map<String, HostPort> addresses) {
    return implementing("client", int.class, ClientView.class).client(process, view(addresses));
  }

  private static ClientView view(Map<String, HostPort> addresses) {
    return new ClientView("n1", RegisterWorkload.NAME, Map.of("n1", addresses));
  }

  /** Without this check, the two defaults of a method would call each other without end. */
  private Target implementing(String method, Class<?>... parameters) {
    Target target = (Target) this;
    if (Overrides.inherits(this, Target.class, method, parameters)) {
      throw new IllegalStateException(
          "target %s must implement %s with a ClientView".formatted(target.name(), method));
    }
    return target;
  }
}

package dev.ordeal.harness.target;

import dev.ordeal.targetapi.log.Log;
import dev.ordeal.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A base for the result of {@link JoiningTarget#joining}: the target of one trial, which does what
 * the usual target does unless a method is overridden.
 */
public abstract class JoinedTarget implements Target {
  private static final Log LOG = Log.of(JoinedTarget.class);

  private final Target usual;
  private final String runName = "ordeal" + UUID.randomUUID().toString().substring(0, 8);
  private final AtomicBoolean logged = new AtomicBoolean();

  /** Takes the target that runs on Ordeal's own nodes. */
  protected JoinedTarget(Target usual) {
    this.usual = usual;
  }

  /**
   * Returns a name of letters and digits that no other trial has, for a stream, topic or schema.
   * The keys of operations are unique already.
   */
  protected final String runName() {
    if (!logged.getAndSet(true)) {
      LOG.info("the clients of {} work under the name {}", name(), runName);
    }
    return runName;
  }

  final Target usual() {
    return usual;
  }

  @Override
  public String name() {
    return usual.name();
  }

  @Override
  public String description() {
    return usual.description();
  }

  @Override
  public List<Port> ports() {
    return usual.ports();
  }

  @Override
  public Duration startLimit() {
    return usual.startLimit();
  }

  @Override
  public final Launch launch(NodeView view) {
    throw new IllegalStateException("these nodes run already");
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return usual.ready(view);
  }

  /** A version that the usual target has chosen says nothing about these nodes. */
  @Override
  public CompletionStage<String> version(ClientView view) {
    return usual.version().isEmpty() ? usual.version(view) : CompletableFuture.completedFuture("");
  }

  @Override
  public CompletionStage<Map<String, String>> leaders(ClientView view) {
    return usual.leaders(view);
  }

  @Override
  public Client client(int process, ClientView view) {
    return usual.client(process, view);
  }
}

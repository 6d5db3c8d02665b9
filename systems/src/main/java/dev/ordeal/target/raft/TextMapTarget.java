package dev.ordeal.target.raft;

import dev.ordeal.harness.target.LargeValueTarget;
import java.util.Set;

/** A {@link RaftTarget} whose nodes know all commands of {@link TextMap}. */
public interface TextMapTarget extends RaftTarget, LargeValueTarget {
  @Override
  default Set<String> functions() {
    return Set.of("read", "write", "cas", "delete");
  }
}

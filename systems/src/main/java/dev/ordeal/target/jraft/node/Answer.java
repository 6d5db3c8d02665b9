package dev.ordeal.target.jraft.node;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import java.util.concurrent.CompletableFuture;

/**
 * The answer to a command. The replicated map completes it; the library runs it only if the command
 * failed.
 */
final class Answer extends CompletableFuture<String> implements Closure {

  /**
   * Reports a failure. A busy node refuses a command before it takes it, so the command is surely
   * not executed. After any other failure it may be. For example, {@code EPERM} also comes from a
   * node that took the command and then stopped leading.
   */
  @Override
  public void run(Status status) {
    complete((status.getRaftError() == RaftError.EBUSY ? "fail " : "info ") + oneLine(status));
  }

  /** Returns the reason of a failure without line breaks. */
  static String oneLine(Status status) {
    return status.toString().replaceAll("\\s+", " ");
  }
}

package dev.ordeal.harness.target;

import dev.ordeal.history.Operation;
import dev.ordeal.workload.Completion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Nodes that are programs in any language. They read JSON messages from standard input and write
 * them to standard output, one a line, in the protocol of Maelstrom. The environment carries the
 * messages.
 *
 * <p>The body of a message is a JSON object: a map with values of the types Long, Double, Boolean,
 * String, List and Map.
 */
public interface MessageProgram {

  /** A request to a node, or a node's reply, that does not follow the protocol. */
  final class ProtocolException extends Exception {
    private static final long serialVersionUID = 1;

    /** Says in one line what is wrong, and what would be right. */
    public ProtocolException(String message) {
      super(message);
    }
  }

  /** Returns these fields of a JSON object, in this order. */
  static Map<String, Object> fields(Object... namesAndValues) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      fields.put((String) namesAndValues[i], namesAndValues[i + 1]);
    }
    return fields;
  }

  /** Returns the command that starts a node; the program is an absolute path or a bare name. */
  List<String> command();

  /** Returns the latency that the environment adds to the next message between nodes. */
  long latencyNanos(RandomGenerator random);

  /** Returns the requests that a node gets after {@code init} and before any operation. */
  List<Map<String, Object>> preparations(String workload, List<String> nodes);

  /** Returns the request for an operation, without a {@code msg_id}. */
  Map<String, Object> request(String workload, Operation operation);

  /**
   * Returns the outcome of an operation.
   *
   * @param reply the body of the node's reply
   * @throws ProtocolException if the reply has a wrong type, or a field too many or too few
   */
  Completion completion(String workload, Operation operation, Map<String, Object> reply)
      throws ProtocolException;
}

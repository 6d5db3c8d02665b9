package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.CheckedTarget;
import dev.ordeal.harness.target.JsonRegisterClient;
import dev.ordeal.history.Operation;
import java.util.HashMap;
import java.util.Map;

/** What clients over HTTP and SQL have in common. */
abstract class TemplateClient<C extends AutoCloseable> extends JsonRegisterClient<C>
    implements CheckedTarget.Witness {
  final Exchange exchange = new Exchange();
  private final boolean numbers;

  /**
   * Prepares a client.
   *
   * @param numbers whether values are sent as numbers, and not as texts
   */
  TemplateClient(boolean numbers) {
    this.numbers = numbers;
  }

  /** Sends the requests that prepare the store. */
  abstract void setUp(C connection) throws Exception;

  @Override
  protected Object execute(C connection, Operation operation) throws Exception {
    if (operation.f().equals(CheckedTarget.SETUP)) {
      setUp(connection);
      return null;
    }
    return super.execute(connection, operation);
  }

  /**
   * Returns the values of the placeholders.
   *
   * @param expected null if there is none
   */
  Map<String, Object> values(String key, String expected, String text) {
    Map<String, Object> values = new HashMap<>();
    values.put(RegisterCall.KEY, key);
    values.put(RegisterCall.VALUE, typed(text));
    if (expected != null) {
      values.put(RegisterCall.EXPECTED, typed(expected));
    }
    return values;
  }

  private Object typed(String text) {
    return numbers ? (Object) Long.valueOf(text) : text;
  }

  @Override
  public String lastExchange() {
    return exchange.toString();
  }
}

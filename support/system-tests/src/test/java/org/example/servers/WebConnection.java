package org.example.servers;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.JsonHttp;
import java.util.ArrayList;
import java.util.List;

/** Posts a number to add it, and 'null' to read; the answer is the set in JSON. */
final class WebConnection implements Server.Connection {
  private final JsonHttp http;

  WebConnection(HostPort server) {
    http = new JsonHttp(server);
  }

  @Override
  public void add(long number) throws Exception {
    http.post("/", number);
  }

  @Override
  public List<Long> read() throws Exception {
    List<Long> numbers = new ArrayList<>();
    http.post("/", null).forEach(each -> numbers.add(each.asLong()));
    return numbers;
  }

  @Override
  public void close() {
    http.close();
  }
}

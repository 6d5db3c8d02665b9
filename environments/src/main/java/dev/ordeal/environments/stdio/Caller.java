package dev.ordeal.environments.stdio;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** A client on the network: sends requests and finds the request that a reply answers. */
final class Caller {
  private final String name;
  private final MessageNetwork network;
  private final MessageWorld world;
  private final Map<Long, Consumer<Message>> pending = new LinkedHashMap<>();
  private long lastId;

  Caller(String name, MessageNetwork network, MessageWorld world) {
    this.name = name;
    this.network = network;
    this.world = world;
    network.addClient(
        name,
        (message, id) -> {
          receive(message);
          return true;
        });
  }

  String name() {
    return name;
  }

  /** Sends a request; the reply may never come. */
  void call(String node, Map<String, Object> request, Consumer<Message> reply) {
    Map<String, Object> body = new LinkedHashMap<>(request);
    body.put("msg_id", ++lastId);
    pending.put(lastId, reply);
    network.send(new Message(name, node, body));
  }

  private void receive(Message message) {
    Long request = message.inReplyTo();
    if (request == null) {
      world.violated(
          Rule.REPLY,
          "%s sent a reply without in_reply_to, the msg_id of the request: %s"
              .formatted(message.src(), Message.quoted(Message.json(message.body()))));
      return;
    }
    Consumer<Message> waiting = pending.remove(request);
    if (waiting != null) {
      waiting.accept(message);
    }
  }

  /** Forgets all requests, and ignores later replies. */
  void close() {
    pending.clear();
    network.removeClient(name);
  }
}

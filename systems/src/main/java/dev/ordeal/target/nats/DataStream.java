package dev.ordeal.target.nats;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.target.RefusedLogin;
import dev.ordeal.workload.RefusedException;
import io.nats.client.AuthenticationException;
import io.nats.client.Connection;
import io.nats.client.ErrorListener;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.PublishOptions;
import io.nats.client.PurgeOptions;
import io.nats.client.PushSubscribeOptions;
import io.nats.client.Subscription;
import io.nats.client.api.ClusterInfo;
import io.nats.client.api.DiscardPolicy;
import io.nats.client.api.MessageInfo;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.api.StreamInfo;
import io.nats.client.api.StreamInfoOptions;
import io.nats.client.api.StreamState;
import io.nats.client.impl.Headers;
import io.nats.client.impl.NatsMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/**
 * A connection to one server, and the stream that holds all data. Each key is a subject. A set
 * consists of all messages of its subject, and a register is the latest one, as in NATS' own
 * key-value store.
 */
final class DataStream implements AutoCloseable {

  /** Not in the alphabet of encoded keys. */
  private static final String NO_KEY = "~";

  private static final Duration LIMIT = Duration.ofSeconds(2);

  /** JetStream keeps at most five copies of a stream. */
  private static final int REPLICAS_MAX = 5;

  private static final int ATTEMPTS = 10;
  private static final int NO_STREAM = 10059;
  private static final int NO_MESSAGE = 10037;

  /** Newer servers give the second one while another message of the key is under way. */
  private static final Set<Integer> OTHER_SEQUENCE = Set.of(10071, 10164);

  private final Connection connection;
  private final String name;

  /**
   * Returns the configuration of the stream.
   *
   * @param keepsAll whether it keeps all messages of a key, or the latest one
   * @param bytesMax beyond which it refuses messages
   */
  StreamConfiguration configuration(
      int replicas, boolean keepsAll, NatsReads reads, OptionalInt bytesMax) {
    StreamConfiguration.Builder stream = StreamConfiguration.builder();
    bytesMax.ifPresent(bytes -> stream.maxBytes(bytes).discardPolicy(DiscardPolicy.New));
    return stream
        .name(name)
        .subjects(name + ".*")
        .replicas(Math.min(replicas, REPLICAS_MAX))
        .maxMessagesPerSubject(keepsAll ? -1 : 1)
        .allowDirect(reads == NatsReads.DIRECT)
        .build();
  }

  /** Connects; gives up after two seconds, and never connects again by itself. */
  DataStream(StreamAccess access) throws IOException, InterruptedException {
    name = access.name();
    Options.Builder options =
        new Options.Builder()
            .server("nats://" + access.server())
            .connectionTimeout(LIMIT)
            .noReconnect()
            .ignoreDiscoveredServers()
            .errorListener(new ErrorListener() {});
    Map<String, String> variables = access.variables();
    if (variables.containsKey("NATS_USER")) {
      options.userInfo(variables.get("NATS_USER"), variables.getOrDefault("NATS_PASSWORD", ""));
    } else if (variables.containsKey("NATS_TOKEN")) {
      options.token(variables.get("NATS_TOKEN").toCharArray());
    }
    try {
      connection = Nats.connect(options.build());
    } catch (AuthenticationException e) {
      throw new IOException(
          RefusedLogin.error(e.getMessage() + "; check NATS_USER and NATS_PASSWORD, or NATS_TOKEN"),
          e);
    }
  }

  /** Returns the latest message of a key, or nothing if it has none. */
  Optional<MessageInfo> latest(String key) throws IOException, JetStreamApiException {
    try {
      return Optional.of(connection.jetStreamManagement().getLastMessage(name, subject(key)));
    } catch (JetStreamApiException e) {
      if (e.getApiErrorCode() == NO_MESSAGE) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /**
   * Returns the latest message of a key as a quorum knows it. A deposed leader may answer {@link
   * #latest} beside the new one, and the answer does not say who gave it.
   */
  Optional<MessageInfo> confirmedLatest(String key)
      throws IOException, JetStreamApiException, InterruptedException, RefusedException {
    OptionalLong begun =
        hasConditionOnOtherKey() ? OptionalLong.empty() : OptionalLong.of(commitNothing());
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Optional<MessageInfo> latest = latest(key);
      long number = latest.map(MessageInfo::getSeq).orElse(0L);
      if (begun.isEmpty()
          ? storesIfLatest(key, number)
          : isStillStored(key, number, begun.getAsLong())) {
        return latest;
      }
      // The server also refuses while another message about the key is under way.
      Thread.sleep(1L << attempt);
    }
    throw new RefusedException("a quorum confirmed none of " + ATTEMPTS + " reads of " + key);
  }

  private boolean hasConditionOnOtherKey() {
    return !connection.getServerInfo().isOlderThanVersion("2.11.0");
  }

  /** Stores a message of no key if a key's latest has this number. A deposed leader cannot. */
  private boolean storesIfLatest(String key, long number)
      throws IOException, JetStreamApiException {
    Message nothing =
        NatsMessage.builder()
            .subject(name + "." + NO_KEY)
            .headers(new Headers().put("Nats-Expected-Last-Subject-Sequence-Subject", subject(key)))
            .build();
    return storeAfter(number, nothing);
  }

  /**
   * Returns whether a register's message is not yet replaced, or for 0 whether it has none.
   *
   * @param begun the number of a message that was stored after the operation began
   */
  private boolean isStillStored(String key, long number, long begun)
      throws InterruptedException, RefusedException {
    StreamInfoOptions.Builder details = StreamInfoOptions.builder();
    if (number == 0) {
      return stateFrom(begun, details.filterSubjects(subject(key)).build()).getSubjects().isEmpty();
    }
    StreamState state = stateFrom(begun, details.deletedDetails().build());
    return number >= state.getFirstSequence() && !state.getDeleted().contains(number);
  }

  /**
   * Returns the state of a server that has got this number. Servers that are behind may answer
   * first.
   */
  private StreamState stateFrom(long number, StreamInfoOptions details)
      throws InterruptedException, RefusedException {
    Subscription answers = connection.subscribe(connection.createInbox());
    try {
      connection.publish("$JS.API.STREAM.INFO." + name, answers.getSubject(), details.serialize());
      for (Message each = answers.nextMessage(LIMIT);
          each != null && !each.isStatusMessage();
          each = answers.nextMessage(LIMIT)) {
        StreamInfo info = new StreamInfo(each);
        if (!info.hasError() && info.getStreamState().getLastSequence() >= number) {
          return info.getStreamState();
        }
      }
      throw new RefusedException("no server that is up to date confirmed the read");
    } finally {
      answers.unsubscribe();
    }
  }

  /**
   * Stores a message of no key, and returns its number. A server that has it knows every earlier
   * write.
   */
  private long commitNothing() throws IOException, JetStreamApiException {
    return connection.jetStream().publish(name + "." + NO_KEY, new byte[0]).getSeqno();
  }

  /** Stores a message in a quorum of the servers. */
  void store(String key, String text) throws IOException, JetStreamApiException {
    connection.jetStream().publish(subject(key), text.getBytes(UTF_8));
  }

  /** Deletes the message of a key, if it has one. */
  void delete(String key, Deletion how)
      throws IOException, JetStreamApiException, InterruptedException, RefusedException {
    JetStreamManagement streams = connection.jetStreamManagement();
    boolean isDone;
    if (how == Deletion.PURGE) {
      // A leader decides by its own state what there is to delete.
      commitNothing();
      isDone = streams.purgeStream(name, PurgeOptions.subject(subject(key))).isSuccess();
    } else {
      Optional<MessageInfo> latest = confirmedLatest(key);
      isDone =
          latest.isEmpty()
              || streams.deleteMessage(name, latest.get().getSeq(), how == Deletion.ERASE);
    }
    if (!isDone) {
      throw new IOException("the server did not confirm the deletion");
    }
  }

  /**
   * Stores a message if the latest one of its key has this number, 0 for none.
   *
   * @return whether it has
   */
  boolean storeAfter(long number, String key, String text)
      throws IOException, JetStreamApiException {
    return storeAfter(
        number, NatsMessage.builder().subject(subject(key)).data(text.getBytes(UTF_8)).build());
  }

  private boolean storeAfter(long number, Message message)
      throws IOException, JetStreamApiException {
    PublishOptions expected = PublishOptions.builder().expectedLastSubjectSequence(number).build();
    try {
      connection.jetStream().publish(message, expected);
      return true;
    } catch (JetStreamApiException e) {
      if (OTHER_SEQUENCE.contains(e.getApiErrorCode())) {
        return false;
      }
      throw e;
    }
  }

  /**
   * Returns the texts of all messages of a key.
   *
   * @throws IOException if they do not arrive in time
   */
  List<String> all(String key)
      throws IOException, JetStreamApiException, InterruptedException, RefusedException {
    if (!hasConditionOnOtherKey()) {
      return texts(key, name + ".*", commitNothing());
    }
    Optional<MessageInfo> latest = confirmedLatest(key);
    return latest.isEmpty() ? List.of() : texts(key, subject(key), latest.get().getSeq());
  }

  /** Receives the messages of some subjects up to a number, and returns the texts of one key. */
  private List<String> texts(String key, String subjects, long last)
      throws IOException, JetStreamApiException, InterruptedException {
    List<String> texts = new ArrayList<>();
    PushSubscribeOptions inOrder = PushSubscribeOptions.builder().ordered(true).build();
    JetStreamSubscription messages = connection.jetStream().subscribe(subjects, inOrder);
    try {
      long number = 0;
      while (number < last) {
        Message message = messages.nextMessage(LIMIT);
        if (message == null) {
          throw new IOException("the messages of " + key + " did not arrive in time");
        }
        number = message.metaData().streamSequence();
        if (message.getSubject().equals(subject(key))) {
          texts.add(new String(message.getData(), UTF_8));
        }
      }
      return texts;
    } finally {
      messages.unsubscribe();
    }
  }

  /** Asks the stream's leader to let another server lead. */
  void stepDown() throws IOException, InterruptedException {
    Message answer =
        connection.request("$JS.API.STREAM.LEADER.STEPDOWN." + name, new byte[0], LIMIT);
    String text = answer == null ? "no answer" : new String(answer.getData(), UTF_8);
    if (!text.contains("\"success\":true")) {
      throw new IOException(text);
    }
  }

  private String subject(String key) {
    return name + "." + Base64.getUrlEncoder().withoutPadding().encodeToString(key.getBytes(UTF_8));
  }

  /**
   * Creates the stream if it is missing.
   *
   * @return true once every replica is up to date
   * @throws IOException with the reason while one is not
   */
  boolean isReady(StreamConfiguration stream) throws IOException, JetStreamApiException {
    ClusterInfo cluster = cluster(stream);
    if (cluster != null
        && cluster.getReplicas() != null
        && cluster.getReplicas().stream().anyMatch(replica -> !replica.isCurrent())) {
      throw new IOException("not every replica of the stream is up to date");
    }
    return true;
  }

  private ClusterInfo cluster(StreamConfiguration stream)
      throws IOException, JetStreamApiException {
    JetStreamManagement streams = connection.jetStreamManagement();
    try {
      return streams.getStreamInfo(name).getClusterInfo();
    } catch (JetStreamApiException e) {
      if (e.getApiErrorCode() != NO_STREAM) {
        throw e;
      }
      return streams.addStream(stream).getClusterInfo();
    }
  }

  /** Returns the server that leads the stream. */
  String leader() throws IOException, JetStreamApiException {
    ClusterInfo cluster = connection.jetStreamManagement().getStreamInfo(name).getClusterInfo();
    return cluster == null ? connection.getServerInfo().getServerName() : cluster.getLeader();
  }

  /** Returns whether the connected server leads the stream. */
  boolean isLeader() throws IOException, JetStreamApiException {
    return connection.getServerInfo().getServerName().equals(leader());
  }

  /** Returns the server's version. */
  String version() {
    return connection.getServerInfo().getVersion();
  }

  @Override
  public void close() {
    try {
      connection.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

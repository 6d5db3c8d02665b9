package dev.ordeal.recovery.flows;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ordeal.environments.CallTaps;
import dev.ordeal.environments.RequestSender;
import dev.ordeal.recovery.overlaps.Fields;
import dev.ordeal.targetapi.request.HttpMessage;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** An application with logins, JSON, forms and a background job, which checks all that it gets. */
final class MadeUpBlog implements RequestSender {
  private static final int READS_UNTIL_PUBLISHED = 3;

  private static final class Post {
    private final String author;
    private String title;
    private int reads;

    Post(String author, String title) {
      this.author = author;
      this.title = title;
    }
  }

  private final SplittableRandom random;
  private final Map<String, String> passwords =
      new HashMap<>(Map.of("admin@blog.test", "admin-secret"));
  private final Map<String, String> sessions = new HashMap<>();
  private final Map<String, String> formTokens = new HashMap<>();
  private final Map<String, Post> posts =
      new HashMap<>(Map.of("900", new Post("admin@blog.test", "Welcome")));
  private final Set<String> tags = new HashSet<>();
  private final Map<String, String> comments = new HashMap<>();
  private int lastId;
  private int logins;
  private int flushes;

  MadeUpBlog(long seed) {
    random = new SplittableRandom(seed);
  }

  int logins() {
    return logins;
  }

  int flushes() {
    return flushes;
  }

  boolean isIntact() {
    return passwords.get("admin@blog.test").equals("admin-secret") && posts.containsKey("900");
  }

  Set<String> tags() {
    return tags;
  }

  static String signature(String text) {
    return "s" + Integer.toUnsignedString(text.hashCode() * 31);
  }

  /** Returns a token in Base64, which has slashes, plus signs and padding. */
  private String token() {
    byte[] bytes = new byte[20];
    random.nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  /** Returns JSON whose keys come in any order. */
  static String json(SplittableRandom random, Map<String, ?> fields) {
    List<String> keys = new ArrayList<>(new TreeSet<>(fields.keySet()));
    Collections.shuffle(keys, random);
    return keys.stream()
        .map(key ->
            "\"%s\": %s"
                .formatted(
                    key,
                    fields.get(key) instanceof String text ? "\"" + text + "\"" : fields.get(key)))
        .collect(Collectors.joining(", ", "{", "}"));
  }

  private static String http(int status, String headers, String body) {
    return "HTTP/1.1 %s OK\r\n%sContent-Length: %s\r\n\r\n%s"
        .formatted(status, headers, body.length(), body);
  }

  private String answer(int status, Map<String, ?> fields) {
    return http(status, "", json(random, fields));
  }

  private String refusal(int status) {
    return answer(status, Map.of("error", "no"));
  }

  private String serve(HttpMessage request) {
    String[] line = request.firstLine().split(" ", -1);
    String last = line[1].substring(line[1].lastIndexOf('/') + 1);
    Map<String, List<String>> fields = Fields.ofRequest(request.body());
    UnaryOperator<String> field = name -> fields.getOrDefault(name, List.of("")).getFirst();
    String route =
        line[0] + " " + line[1].replaceFirst("(?<=/(posts|tags|comments|likes)/).*", "*");
    String cookie =
        request.headers().getOrDefault("cookie", "").replaceFirst(".*sid=([^;]*).*", "$1");
    return switch (route) {
      case "POST /register" ->
          passwords.putIfAbsent(field.apply("email"), field.apply("password")) == null
              ? answer(201, Map.of("id", passwords.size()))
              : refusal(409);
      case "POST /login" -> login(field.apply("email"), field.apply("password"));
      case "POST /hooks" ->
          signature(field.apply("event")).equals(request.headers().get("x-signature"))
              ? answer(200, Map.of("taken", true))
              : refusal(403);
      case "GET /form" -> form();
      case "POST /__flush__" -> {
        comments.clear();
        flushes++;
        yield answer(200, Map.of("flushed", true));
      }
      case "POST /comments" ->
          comment(field.apply("csrf").equals(formTokens.get(cookie)), field.apply("text"));
      case "GET /comments/*" ->
          comments.containsKey(last)
              ? http(200, "", "<h1>A comment</h1><p>" + comments.get(last) + "</p>")
              : refusal(404);
      default ->
          userOf(request.headers().getOrDefault("authorization", ""))
              .map(user -> serveUser(user, route, last, field))
              .orElse(refusal(401));
    };
  }

  private Optional<String> userOf(String authorization) {
    if (!authorization.startsWith("Basic ")) {
      return Optional.ofNullable(sessions.get(authorization.replace("Bearer ", "")));
    }
    String[] parts =
        new String(Base64.getDecoder().decode(authorization.substring(6)), ISO_8859_1)
            .split(":", 2);
    return Optional.of(parts[0]).filter(user -> parts[1].equals(passwords.get(user)));
  }

  private String login(String email, String password) {
    if (!password.equals(passwords.get(email))) {
      return refusal(401);
    }
    logins++;
    String token = token();
    sessions.put(token, email);
    return answer(200, Map.of("token", token));
  }

  private String form() {
    String session = "%s:%s".formatted(formTokens.size() / 3, token());
    formTokens.put(session, token());
    return http(
        200,
        "Set-Cookie: theme=dark\r\nSet-Cookie: sid=%s; Path=/\r\n".formatted(session),
        "<form><input name=\"page\" value=\"home\"><input name=\"csrf\" value=\"%s\"></form>"
            .formatted(formTokens.get(session)));
  }

  private String comment(boolean hasToken, String text) {
    if (!hasToken) {
      return refusal(403);
    }
    String id = Integer.toString(comments.size() + 1);
    comments.put(id, text);
    return http(302, "Location: /comments/" + id + "\r\n", "");
  }

  private String serveUser(String user, String route, String id, UnaryOperator<String> field) {
    Optional<Post> post =
        Optional.ofNullable(posts.get(id)).filter(each -> each.author.equals(user));
    if (route.endsWith("/posts/*") && post.isEmpty()) {
      return refusal(404);
    }
    return switch (route) {
      case "PUT /password" -> {
        passwords.put(user, field.apply("new_password"));
        yield answer(200, Map.of("changed", true));
      }
      case "POST /posts" -> {
        posts.put(Integer.toString(++lastId), new Post(user, field.apply("title")));
        yield answer(201, Map.of("id", lastId, "stars", 1 + random.nextInt(3)));
      }
      case "GET /posts/*" ->
          answer(
              200,
              Map.of(
                  "title",
                  post.orElseThrow().title,
                  "state",
                  ++post.orElseThrow().reads < READS_UNTIL_PUBLISHED ? "queued" : "published"));
      case "PATCH /posts/*" -> {
        post.orElseThrow().title = field.apply("title");
        yield post.orElseThrow().reads < READS_UNTIL_PUBLISHED
            ? refusal(409)
            : answer(200, Map.of("changed", true));
      }
      case "DELETE /posts/*" -> answer(200, Map.of("deleted", posts.remove(id) != null));
      case "POST /likes/*" -> answer(201, Map.of("liked", true));
      case "POST /restore" ->
          answer(200, Map.of("restored", posts.put("900", new Post(user, "Welcome")) == null));
      case "POST /tags" ->
          tags.add(field.apply("name").toLowerCase(Locale.ROOT))
              ? answer(201, Map.of("slug", field.apply("name").toLowerCase(Locale.ROOT)))
              : refusal(409);
      case "DELETE /tags/*" ->
          tags.remove(id) ? answer(200, Map.of("deleted", true)) : refusal(404);
      default -> throw new IllegalArgumentException(route);
    };
  }

  @Override
  public Optional<Sent> send(String service, int port, byte[] request, CallTaps.Observer observer) {
    observer.answered(
        serve(HttpMessage.request(new String(request, ISO_8859_1)).orElseThrow())
            .getBytes(ISO_8859_1));
    return Optional.of(() -> {});
  }

  @Override
  public void close() {}
}

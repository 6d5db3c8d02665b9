package dev.ordeal.recovery.flows;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.CallTaps;
import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.calls.CallNames;
import dev.ordeal.recovery.calls.RecordedRun;
import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/** One run of the tests of a {@link MadeUpBlog}, as the taps record it. */
final class BlogSuite {
  private record Web(String service, int port, boolean isFirst) implements CallTaps.Handle {
    @Override
    public void detachClient() {}

    @Override
    public void end() {}
  }

  private final MadeUpBlog blog;
  private final SplittableRandom random;
  private final RecordedRun run;
  private Optional<String> admin = Optional.empty();

  BlogSuite(MadeUpBlog blog, CallNames names, SplittableRandom random) {
    this.blog = blog;
    this.random = random;
    run = new RecordedRun(names, Optional.empty(), () -> 0);
  }

  RecordedRun recorded() {
    return run;
  }

  private Answer send(String line, String headers, String body, int status) {
    byte[] bytes =
        "%s HTTP/1.1\r\nHost: localhost:8080\r\n%sContent-Length: %s\r\n\r\n%s"
            .formatted(line, headers, body.length(), body)
            .getBytes(ISO_8859_1);
    ByteArrayOutputStream answer = new ByteArrayOutputStream();
    CallTaps.Observer tap = run.heard(new Web("web", 80, true), Optional.empty(), bytes).observer();
    tap.sent(bytes);
    blog.send(
        "web",
        80,
        bytes,
        new CallTaps.Observer() {
          @Override
          public void answered(byte[] part) {
            answer.writeBytes(part);
          }
        });
    tap.answered(answer.toByteArray());
    Answer got = Answer.of(answer.toByteArray()).orElseThrow();
    assertThat(got.status()).as(line).isEqualTo(status);
    return got;
  }

  private JsonNode call(String line, String token, Map<String, ?> fields, int status) {
    String headers = token.isEmpty() ? "" : "Authorization: Bearer " + token + "\r\n";
    return Answer.jsonOf(
            send(line, headers, fields.isEmpty() ? "" : MadeUpBlog.json(random, fields), status)
                .body())
        .orElseThrow();
  }

  /** Returns a value in one of the forms that suites like. */
  private String unique() {
    return switch (random.nextInt(4)) {
      case 0 -> new UUID(random.nextLong(), random.nextLong()).toString();
      case 1 -> Long.toString(1_800_000_000_000L + random.nextInt(1 << 30));
      case 2 -> "user-" + Long.toHexString(random.nextLong());
      default -> "n" + random.nextInt(100_000, 1 << 30);
    };
  }

  private String login(String email, String password) {
    return call("POST /login", "", Map.of("email", email, "password", password), 200)
        .get("token")
        .asString();
  }

  private String admin() {
    admin = admin.or(() -> Optional.of(login("admin@blog.test", "admin-secret")));
    return admin.get();
  }

  private String newUser() {
    String email = unique() + "@blog.test";
    call("POST /register", "", Map.of("email", email, "password", "correct-horse"), 201);
    return login(email, "correct-horse");
  }

  private String publish(String token) {
    String path =
        "/posts/"
            + call("POST /posts", token, Map.of("title", "Notes " + unique(), "stars", 2), 201)
                .get("id");
    while (!call("GET " + path, token, Map.of(), 200)
        .get("state")
        .asString()
        .equals("published")) {}
    return path;
  }

  void editsAPost() {
    String token = admin();
    String path = publish(token);
    call("PATCH " + path, token, Map.of("title", unique()), 200);
    call("GET " + path, token, Map.of(), 200);
  }

  void likesThePostOfAnother() {
    String path = publish(admin());
    call("POST " + path.replace("posts", "likes"), newUser(), Map.of(), 201);
  }

  void editsAPostUnseen() {
    call("PATCH " + publish(admin()), admin(), Map.of("title", unique()), 200);
  }

  void deletesAPost() {
    String token = newUser();
    String path = publish(token);
    call("DELETE " + path, token, Map.of(), 200);
    call("GET " + path, token, Map.of(), 404);
  }

  void usesBasicAuthentication() {
    String email = unique() + "@blog.test";
    call("POST /register", "", Map.of("email", email, "password", "correct-horse"), 201);
    byte[] credentials = (email + ":correct-horse").getBytes(ISO_8859_1);
    send(
        "POST /posts",
        "Authorization: Basic %s\r\n".formatted(Base64.getEncoder().encodeToString(credentials)),
        MadeUpBlog.json(random, Map.of("title", unique())),
        201);
  }

  void changesItsOwnPassword() {
    call("PUT /password", newUser(), Map.of("new_password", unique()), 200);
  }

  void commentsInABrowser() {
    Answer form = send("GET /form", "", "", 200);
    String cookie =
        "Cookie: theme=dark; "
            + form.headers().get("set-cookie").replaceFirst("(?s).*(sid=[^;]*).*", "$1")
            + "\r\n";
    String csrf = form.body().replaceFirst(".*\"csrf\" value=\"([^\"]*)\".*", "$1");
    Answer sent =
        send(
            "POST /comments",
            cookie,
            "text=hello+" + unique() + "&csrf=" + URLEncoder.encode(csrf, ISO_8859_1),
            302);
    send("GET " + sent.location(), cookie, "", 200);
  }

  void usesAFixedName() {
    String slug =
        call("POST /tags", admin(), Map.of("colour", "red", "name", "Dragons"), 201)
            .get("slug")
            .asString();
    call("DELETE /tags/" + slug, admin(), Map.of(), 200);
  }

  void deletesAllComments() {
    call("POST /__flush__", "", Map.of(), 200);
  }

  void signsARequest() {
    String event = unique();
    send(
        "POST /hooks",
        "X-Signature: " + MadeUpBlog.signature(event) + "\r\n",
        MadeUpBlog.json(random, Map.of("event", event)),
        200);
  }

  void changesSharedDataAndRestoresIt() {
    call("PUT /password", admin(), Map.of("new_password", unique()), 200);
    call("PUT /password", admin(), Map.of("new_password", "admin-secret"), 200);
    call("DELETE /posts/900", admin(), Map.of(), 200);
    call("POST /restore", admin(), Map.of(), 200);
  }
}

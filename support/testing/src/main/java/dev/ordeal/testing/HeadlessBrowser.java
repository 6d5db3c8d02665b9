package dev.ordeal.testing;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Controls a real browser through its DevTools protocol. */
public final class HeadlessBrowser implements AutoCloseable {
  private static final long SECONDS_MAX = 60;
  private static final long POLL_MILLIS = 50;

  /** Common sizes of screens. */
  public enum Screen {
    /** A phone in portrait mode. */
    PHONE(390, 844),
    /** A tablet in portrait mode. */
    TABLET(820, 1180),
    /** The screen of a small laptop. */
    LAPTOP(1366, 768),
    /** A desktop screen. */
    WIDE(1600, 1000);

    private final int width;
    private final int height;

    Screen(int width, int height) {
      this.width = width;
      this.height = height;
    }
  }

  private static final JsonMapper JSON = new JsonMapper();

  private final Process process;
  private final WebSocket socket;
  private final Map<Integer, CompletableFuture<JsonNode>> answers = new ConcurrentHashMap<>();
  private final List<String> errors = new ArrayList<>();
  private int sent;

  private HeadlessBrowser(Process process, URI page) throws Exception {
    this.process = process;
    socket =
        HttpClient.newHttpClient()
            .newWebSocketBuilder()
            .buildAsync(page, new Listener())
            .get(SECONDS_MAX, TimeUnit.SECONDS);
    call("Runtime.enable", JSON.createObjectNode());
    call("Log.enable", JSON.createObjectNode());
    call("Page.enable", JSON.createObjectNode());
  }

  private static Path find() {
    return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
        .flatMap(folder ->
            List.of("chromium", "chromium-browser").stream().map(Path.of(folder)::resolve))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(
            () -> new MissingPrerequisite(Prerequisite.CHROMIUM, "no chromium on the PATH"));
  }

  /** Starts a browser whose window has this size, in pixels; skips the test if there is none. */
  public static HeadlessBrowser open(Path directory, int width, int height) throws Exception {
    Path browser = find();
    Path profile = Files.createTempDirectory(directory, "profile");
    List<String> command =
        List.of(
            browser.toString(),
            "--headless=new",
            "--no-sandbox",
            "--disable-gpu",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--no-first-run",
            "--remote-debugging-port=0",
            "--remote-allow-origins=*",
            "--window-size=" + width + "," + height,
            "--user-data-dir=" + profile,
            "about:blank");
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("browser.log").toFile())
            .start();
    try {
      return new HeadlessBrowser(process, page(profile));
    } catch (Exception e) {
      process.destroyForcibly();
      throw e;
    }
  }

  private static URI page(Path profile) throws Exception {
    Path file = profile.resolve("DevToolsActivePort");
    await("the browser's port", () -> Files.exists(file) && !Files.readString(file).isBlank());
    String port = Files.readAllLines(file).get(0);
    HttpResponse<String> pages =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/json/list"))
                    .build(),
                HttpResponse.BodyHandlers.ofString());
    for (JsonNode page : JSON.readTree(pages.body())) {
      if (page.path("type").asString("").equals("page")) {
        return URI.create(page.path("webSocketDebuggerUrl").asString(""));
      }
    }
    throw new IOException("the browser has no page: " + pages.body());
  }

  /** A condition to wait for. */
  public interface Condition {
    boolean holds() throws Exception;
  }

  public static void await(String what, Condition condition) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS_MAX);
    while (!condition.holds()) {
      if (System.nanoTime() > deadline) {
        throw new IOException("waited in vain for " + what);
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  /** Opens a file and waits until an expression is true. */
  public void open(Path file, String until) throws Exception {
    open(file.toUri(), until);
  }

  /** Opens an address and waits until an expression is true. */
  public void open(URI address, String until) throws Exception {
    synchronized (errors) {
      errors.clear();
    }
    call("Page.navigate", JSON.createObjectNode().put("url", address.toString()));
    // The page before may say yes until the next one begins.
    await(
        "the page " + address,
        () -> evaluate("document.location.href.split('#')[0]").asString("").equals(plain(address)));
    await(
        until,
        () -> evaluate("document.readyState === 'complete' && !!(" + until + ")").asBoolean(false));
  }

  private static String plain(URI address) {
    String text = address.toString();
    int fragment = text.indexOf('#');
    return (fragment < 0 ? text : text.substring(0, fragment))
        .replaceFirst("^file:/(?!/)", "file:///");
  }

  /** Emulates a screen from now on. */
  public void on(Screen screen) throws Exception {
    size(screen.width, screen.height, screen == Screen.PHONE);
  }

  /** Emulates a window of this size from now on. */
  public void size(int width, int height) throws Exception {
    size(width, height, false);
  }

  private void size(int width, int height, boolean mobile) throws Exception {
    call(
        "Emulation.setDeviceMetricsOverride",
        JSON.createObjectNode()
            .put("width", width)
            .put("height", height)
            .put("deviceScaleFactor", 1)
            .put("mobile", mobile));
  }

  /** Returns the number of pixels by which the page is wider than the screen. */
  public int sticksOut() throws Exception {
    return evaluate("document.documentElement.scrollWidth - document.documentElement.clientWidth")
        .asInt(0);
  }

  /** Returns the number of canvases on the page, and the number of blank ones. */
  public List<Integer> canvases() throws Exception {
    JsonNode all =
        evaluate(
            "Array.from(document.querySelectorAll('canvas')).map(function (canvas) {"
                + " var all = new Uint32Array(canvas.getContext('2d').getImageData("
                + "0, 0, canvas.width, canvas.height).data.buffer);"
                + " return all.some(function (pixel) { return pixel !== all[0]; }); })");
    int blank = 0;
    for (JsonNode drawn : all) {
      blank += drawn.asBoolean(false) ? 0 : 1;
    }
    return List.of(all.size(), blank);
  }

  /** Saves a screenshot in the directory of {@code -Dordeal.pictures}, if it is set. */
  public void picture(String name) throws Exception {
    String pictures = System.getProperty("ordeal.pictures");
    if (pictures != null) {
      Files.createDirectories(Path.of(pictures));
      screenshot(Path.of(pictures, name + ".png"));
    }
  }

  /** Emulates a preference for dark or light pages from now on. */
  public void dark(boolean dark) throws Exception {
    ObjectNode feature =
        JSON.createObjectNode()
            .put("name", "prefers-color-scheme")
            .put("value", dark ? "dark" : "light");
    ObjectNode media = JSON.createObjectNode();
    media.putArray("features").add(feature);
    call("Emulation.setEmulatedMedia", media);
  }

  /** Returns the current HTML of the page. */
  public String dom() throws Exception {
    return evaluate("document.documentElement.outerHTML").asString("");
  }

  /** Evaluates an expression in the page. */
  public JsonNode evaluate(String expression) throws Exception {
    ObjectNode asked =
        JSON.createObjectNode()
            .put("expression", expression)
            .put("returnByValue", true)
            .put("awaitPromise", true);
    JsonNode answer = call("Runtime.evaluate", asked);
    if (answer.has("exceptionDetails")) {
      throw new IOException(expression + ": " + answer.path("exceptionDetails"));
    }
    return answer.path("result").path("value");
  }

  /** Clicks on the middle of an element. */
  public void click(String selector) throws Exception {
    JsonNode at =
        evaluate(
            "(function () { var e = document.querySelector(\""
                + selector
                + "\"); e.scrollIntoView({block: 'center'}); var r = e.getBoundingClientRect();"
                + " return [r.left + r.width / 2, r.top + r.height / 2]; })()");
    for (String type : List.of("mousePressed", "mouseReleased")) {
      call(
          "Input.dispatchMouseEvent",
          JSON.createObjectNode()
              .put("type", type)
              .put("x", at.path(0).asDouble(0))
              .put("y", at.path(1).asDouble(0))
              .put("button", "left")
              .put("clickCount", 1));
    }
  }

  /** Moves the mouse to a point of an element, measured from its upper left corner. */
  public void point(String selector, double x, double y) throws Exception {
    JsonNode at =
        evaluate(
            "(function () { var e = document.querySelector(\""
                + selector
                + "\"); e.scrollIntoView({block: 'center'}); var r = e.getBoundingClientRect();"
                + " return [r.left, r.top]; })()");
    call(
        "Input.dispatchMouseEvent",
        JSON.createObjectNode()
            .put("type", "mouseMoved")
            .put("x", at.path(0).asDouble(0) + x)
            .put("y", at.path(1).asDouble(0) + y));
  }

  /** Saves a screenshot as a PNG file. */
  public void screenshot(Path file) throws Exception {
    JsonNode shot = call("Page.captureScreenshot", JSON.createObjectNode());
    Files.write(file, Base64.getDecoder().decode(shot.path("data").asString("")));
  }

  /** Returns the errors in the console since the page was opened. */
  public List<String> errors() {
    synchronized (errors) {
      return List.copyOf(errors);
    }
  }

  /** Runs this script before the scripts of every page from now on. */
  public void before(String script) throws Exception {
    call("Page.addScriptToEvaluateOnNewDocument", JSON.createObjectNode().put("source", script));
  }

  private JsonNode call(String method, ObjectNode params) throws Exception {
    int id = ++sent;
    CompletableFuture<JsonNode> answer = new CompletableFuture<>();
    answers.put(id, answer);
    ObjectNode message = JSON.createObjectNode().put("id", id).put("method", method);
    message.set("params", params);
    socket.sendText(JSON.writeValueAsString(message), true).get(SECONDS_MAX, TimeUnit.SECONDS);
    return answer.get(SECONDS_MAX, TimeUnit.SECONDS);
  }

  private void heard(String text) {
    JsonNode message = JSON.readTree(text);
    CompletableFuture<JsonNode> waiting = answers.remove(message.path("id").asInt(-1));
    if (waiting != null) {
      waiting.complete(message.has("error") ? message.path("error") : message.path("result"));
    } else if (message.path("method").asString("").equals("Runtime.exceptionThrown")
        || message.path("params").path("entry").path("level").asString("").equals("error")) {
      synchronized (errors) {
        errors.add(text);
      }
    }
  }

  /** Combines the fragments of a message. */
  private final class Listener implements WebSocket.Listener {
    private final StringBuilder parts = new StringBuilder();

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
      parts.append(data);
      if (last) {
        heard(parts.toString());
        parts.setLength(0);
      }
      from.request(1);
      return null;
    }
  }

  @Override
  public void close() {
    socket.abort();
    List<ProcessHandle> all = new ArrayList<>(process.descendants().toList());
    all.add(process.toHandle());
    all.forEach(ProcessHandle::destroyForcibly);
    all.forEach(one -> one.onExit().join());
  }
}

package dev.ordeal.environments.kubernetes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.RelayClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * A pod from which connections reach the Services of a copy, as those of any other client in the
 * cluster do. No fault hits it. Thread-safe.
 */
final class Relay implements AutoCloseable {
  static final String POD = "ordeal-relay";
  static final String IMAGE = "debian:bookworm-slim";
  private static final int PING_SECONDS = 20;

  /** The pod ends ten minutes after the last ping, which shows others that its harness is gone. */
  private static final String WAIT = "sleep 5 while time - ((stat '/tmp/alive')[9] || $^T) < 600";

  private static final String MANIFEST =
      """
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "%s", "labels": {"dev.ordeal/relay": "true"}},
       "spec": {"restartPolicy": "Never", "automountServiceAccountToken": false, "terminationGracePeriodSeconds": 1,
        "securityContext": {"runAsNonRoot": true, "runAsUser": 65534, "seccompProfile": {"type": "RuntimeDefault"}},
        "volumes": [{"name": "tmp", "emptyDir": {}}],
        "containers": [{"name": "relay", "image": %s, "imagePullPolicy": "IfNotPresent",
         "command": ["perl", "-e", %s],
         "volumeMounts": [{"name": "tmp", "mountPath": "/tmp"}],
         "resources": {"requests": {"cpu": "20m", "memory": "32Mi"}, "limits": {"cpu": "1", "memory": "256Mi"}},
         "securityContext": {"allowPrivilegeEscalation": false, "readOnlyRootFilesystem": true, "capabilities": {"drop": ["ALL"]}}}]}}
      """;

  private final Process process;
  private final CompletableFuture<String> errors;
  private final CompletableFuture<Boolean> isReady = new CompletableFuture<>();
  private final RelayClient client = new RelayClient(this::tell);
  private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

  private Relay(Process process) {
    this.process = process;
    errors = Tool.read(process.getErrorStream());
    Tool.THREADS.execute(this::read);
    Tool.THREADS.execute(this::write);
  }

  /** Returns a pod like the relay's that runs a program in Perl. */
  static Manifest pod(String name, String image, String program) {
    return new Manifest(
        (ObjectNode)
            Tool.json(
                MANIFEST.formatted(name, StringNode.valueOf(image), StringNode.valueOf(program))));
  }

  /** Starts the pod, and the program in it. */
  static Relay start(Kubectl kubectl, PodWaits waits, String image, LaunchProgress progress) {
    String advice = "; --set relay-image names any other image with Perl";
    Manifest pod = pod(POD, image, WAIT);
    kubectl.create(List.of(pod));
    try {
      new Installation(kubectl, waits, waits.limit(), progress).await(List.of(pod));
    } catch (ClusterException e) {
      throw new ClusterException(e.getMessage() + advice);
    }
    Relay relay =
        new Relay(
            Tool.start(
                kubectl.command(
                    List.of("exec", "--stdin", POD, "--", "perl", "-e", RelayClient.PROGRAM))));
    if (!relay.isReady.completeOnTimeout(false, 1, TimeUnit.MINUTES).join()) {
      relay.close();
      throw new ClusterException("the relay does not start: " + relay.lastError() + advice);
    }
    return relay;
  }

  /** Returns whether the relay of any namespace has given up waiting for its harness. */
  static boolean wasAbandoned(Kubectl kubectl) {
    Tool.Result pod = kubectl.run("get", "--raw", kubectl.path("pods/" + POD));
    return pod.isOk() && Pod.of(Tool.json(pod.output())).hasSucceeded();
  }

  RelayClient client() {
    return client;
  }

  private void tell(String line) {
    if (process.isAlive()) {
      lines.add(line);
    }
  }

  private void write() {
    try (Writer out = process.outputWriter(ISO_8859_1)) {
      long pingNanos = System.nanoTime();
      while (process.isAlive()) {
        if (System.nanoTime() - pingNanos >= 0) {
          pingNanos += TimeUnit.SECONDS.toNanos(PING_SECONDS);
          lines.add("ping");
        }
        String line = lines.poll(1, TimeUnit.SECONDS);
        if (line != null) {
          out.write(line + "\n");
          out.flush();
        }
      }
    } catch (IOException | InterruptedException e) {
      process.destroy();
    }
  }

  private void read() {
    try (BufferedReader in = process.inputReader(ISO_8859_1)) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        hear(line.split(" ", -1));
      }
    } catch (IOException e) {
      process.destroy();
    }
    isReady.complete(false);
  }

  private void hear(String[] words) {
    if (words.length == 1) {
      isReady.complete(true);
    } else {
      client.hear(words);
    }
  }

  /** Says so if the relay has ended, after which no request says anything about the stack. */
  Optional<String> failure() {
    return process.isAlive()
        ? Optional.empty()
        : Optional.of("the connection to the pod " + POD + " has ended: " + lastError());
  }

  private String lastError() {
    return new Tool.Result(
            process.onExit().join().exitValue(),
            "",
            errors.completeOnTimeout("", 1, TimeUnit.SECONDS).join())
        .error();
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}

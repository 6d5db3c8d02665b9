package dev.ordeal.environments.docker.compose;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.cluster.ClientRelays;
import dev.ordeal.environments.docker.cluster.DockerCleanup;
import dev.ordeal.environments.docker.cluster.DockerEngine;
import dev.ordeal.environments.docker.cluster.Engine;
import dev.ordeal.environments.docker.cluster.EngineError;
import dev.ordeal.environments.docker.cluster.Labels;
import dev.ordeal.environments.docker.cluster.NodeNetwork;
import dev.ordeal.environments.docker.cluster.Parallel;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the borrowed containers of a trial, and everything the trial adds to them, until they are
 * given back.
 */
final class BorrowedContainers {
  private static final Logger log = LoggerFactory.getLogger(BorrowedContainers.class);

  private final Engine engine;
  private final Labels labels;
  private final HelperContainers helpers;
  private final List<Loan> loans;
  private final Optional<OwnProject> own;
  private final ExecutorService workers = Parallel.workers();
  private final List<Loan> noted = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private Optional<BorrowedLinks> links = Optional.empty();
  private Optional<ClientRelays> clients = Optional.empty();
  private volatile Optional<String> failure = Optional.empty();
  private volatile boolean isJudgedByTests;
  private boolean isClosed;

  /**
   * Does not touch the containers; {@link #take} does.
   *
   * @param own their Compose project, if it is removed at the end instead of being given back
   */
  BorrowedContainers(
      Engine engine,
      Labels labels,
      HelperContainers helpers,
      List<Loan> loans,
      Optional<OwnProject> own) {
    this.engine = engine;
    this.labels = labels;
    this.helpers = helpers;
    this.loans = List.copyOf(loans);
    this.own = own;
  }

  Engine engine() {
    return engine;
  }

  List<Loan> loans() {
    return loans;
  }

  /** Returns whether the containers existed before the trial. */
  boolean areOlder() {
    return own.isEmpty();
  }

  /** Records the loans in the engine, and builds the helper image so that no fault waits for it. */
  synchronized void take() throws EnvironmentException {
    for (Loan loan : loans) {
      log.info("{} is container {}", loan.node(), loan.name());
      if (own.isEmpty()) {
        loan.note(labels);
        noted.add(loan);
      }
    }
    if (loans.size() > 1) {
      helpers.image();
    }
  }

  /** Adds a note to the verdict. */
  synchronized void note(String note) {
    notes.add(note);
  }

  synchronized List<String> notes() {
    return Stream.concat(notes.stream(), links.flatMap(BorrowedLinks::note).stream())
        .distinct()
        .toList();
  }

  /** Prepares the links for network faults. */
  synchronized BorrowedLinks link(
      BorrowedLinks.Probing probing, Optional<ClientRelays> relays, List<String> uncut) {
    clients = relays;
    links =
        Optional.of(
            new BorrowedLinks(
                loans.stream().filter(loan -> !loan.addresses().isEmpty()).toList(),
                probing,
                helpers,
                workers,
                relays,
                uncut));
    return links.get();
  }

  /** Starts a container, and returns the observed effect on its network, if there is one. */
  synchronized Optional<Effect> start(Loan loan, Optional<Runnable> byCompose) {
    if (isClosed) {
      throw new IllegalStateException("the cluster is closed");
    }
    Optional<Effect> seen = Optional.empty();
    try {
      if (links.isPresent()) {
        seen = links.get().start(loan, byCompose);
      } else {
        loan.start(helpers, byCompose);
      }
    } catch (RuntimeException e) {
      // Tests would blame the stack for a service that the engine has left down.
      if (isJudgedByTests && !loan.lacksProgram()) {
        failure =
            Optional.of(
                "Docker cannot start %s again: %s".formatted(loan.container(), EngineError.of(e)));
      }
      throw e;
    }
    return hasMoved(loan) ? failure.map(why -> new Effect(Status.PARTLY, why)) : seen;
  }

  /**
   * Checks the addresses and restores the packet rules of a container that has started, perhaps
   * through its restart policy.
   */
  synchronized void started(String node) {
    try {
      if (!isClosed) {
        hasMoved(loan(node));
        links.ifPresent(BorrowedLinks::follow);
      }
    } catch (RuntimeException e) { // The next fault tries again, and reports it.
      log.warn("cannot restore the packet rules of {}: {}", node, EngineError.of(e));
    }
  }

  /** Gives a stopped node new addresses, and returns them. */
  synchronized String move(String node) {
    loan(node).move(loans);
    return String.join(", ", loan(node).addresses().values());
  }

  /**
   * Runs a command in a node's network, and returns its output. A node without addresses may be in
   * this machine's network, which no fault may touch.
   */
  List<String> inNetwork(String node, String... command) {
    return loan(node).addresses().isEmpty()
        ? List.of()
        : loan(node).inNetworkIfRunning(helpers, command);
  }

  /**
   * Notes that ordinary tests judge the trial. Containers may then keep the addresses that their
   * restart policy gives them, since no client of Ordeal needs the old ones.
   */
  void judgeByTests() {
    isJudgedByTests = true;
  }

  private Loan loan(String node) {
    return loans.stream().filter(loan -> loan.node().equals(node)).findFirst().orElseThrow();
  }

  private boolean hasMoved(Loan loan) {
    Map<String, String> now = Loan.addresses(loan.inspect());
    if (now.isEmpty() || now.equals(loan.addresses())) {
      return false;
    }
    if (isJudgedByTests) {
      if (!loan.addresses().isEmpty()) {
        note("Docker gave %s another address when it started again".formatted(loan.node()));
      }
      loan.addresses().putAll(now);
      return false;
    }
    failure =
        Optional.of(
            "container %s came back with the addresses %s in place of %s, so clients and faults miss it: give it a fixed address"
                .formatted(loan.name(), now.values(), loan.addresses().values()));
    return true;
  }

  /** Returns why the trial cannot go on, if a container has lost its address or cannot start. */
  Optional<String> failure() {
    return failure;
  }

  /** Ends the faults that are still in force, and removes what the trial has created. */
  synchronized void close() throws EnvironmentException {
    if (isClosed) {
      return;
    }
    isClosed = true;
    links.ifPresent(BorrowedLinks::close);
    clients.ifPresent(ClientRelays::close);
    try {
      engine.requireAnswer(DockerEngine.PATIENCE);
      List<String> left = new ArrayList<>();
      for (Loan loan : noted) {
        left.addAll(DockerCleanup.attempt(loan.node(), () -> loan.giveBack(helpers)));
      }
      if (!left.isEmpty()) { // The loans stay recorded, for the next attempt.
        throw new EnvironmentException("not restored: " + String.join("; ", left));
      }
      new DockerCleanup(engine.client()).all(labels.ofTrial(), workers);
      if (own.isPresent()) {
        own.get().remove();
      }
    } finally {
      workers.shutdown();
    }
  }

  /** Lets no packet leave a node until it ends, and lets nothing answer in its place. */
  void silence(String node) {
    helpers.silenceOccupiers();
    inNetwork(node, NodeNetwork.PROGRAM, "silence");
  }
}

package dev.ordeal.runner.cells;

import dev.ordeal.harness.target.PodFault;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.ServicesTarget.Service;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.report.search.CallFault;
import dev.ordeal.report.search.RecoveryTable;
import dev.ordeal.runner.walk.Call;
import dev.ordeal.runner.walk.InjectionText;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walk.WalkStep.Way;
import dev.ordeal.runner.walk.WalkText;
import dev.ordeal.workload.settings.Durations;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The columns of the recovery table: what happens to one service, the likeliest first. */
public enum ServiceFault {
  KILL("kill", "%s is killed") {
    @Override
    List<WalkStep> steps(Service service, List<Service> all) {
      return List.of(out(Way.KILL, service), SHORT, back(service));
    }
  },
  RESTART("action:restart", "%s is restarted") {
    @Override
    List<WalkStep> steps(Service service, List<Service> all) {
      return List.of(new WalkStep.Operate(WalkStep.Procedure.RESTART, service.nodes()));
    }
  },
  OUTAGE("kill", "%s is down for a minute") {
    @Override
    List<WalkStep> steps(Service service, List<Service> all) {
      return lasting(out(Way.KILL, service), back(service));
    }
  },
  REPLACE("action:restart", "%s gets a new container") {
    @Override
    List<WalkStep> steps(Service service, List<Service> all) {
      return List.of(new WalkStep.Recreate(service.nodes()));
    }
  },

  NEW_ADDRESS("action:restart", "%s gets a new address") {
    @Override
    List<WalkStep> steps(Service service, List<Service> all) {
      return List.of(new WalkStep.Move(service.nodes()));
    }

    @Override
    Optional<String> obstacle(Service service, List<Service> all) {
      return ifFixed(service);
    }
  },
  STARTS_LATE("kill", "a reboot at which other services restart at once and %s starts late") {
    @Override
    List<WalkStep> steps(Service service, List<Service> all) {
      List<String> early = bootedBefore(service, all);
      return List.of(
          out(Way.KILL, service),
          new WalkStep.Out(Way.KILL, early),
          new WalkStep.Back(early),
          HALF_OF_LONG,
          back(service));
    }

    @Override
    Optional<String> obstacle(Service service, List<Service> all) {
      return Optional.of("no other service has 'restart: always' or 'unless-stopped'")
          .filter(any -> bootedBefore(service, all).isEmpty());
    }
  },
  POWER("power", "%s loses power") {
    @Override
    List<WalkStep> steps(Service service, List<Service> all) {
      return List.of(out(Way.POWER, service), SHORT, back(service));
    }
  },
  CUT("partition", "%s is cut off for a minute") {
    @Override
    List<WalkStep> steps(Service service, List<Service> all) {
      return lasting(out(Way.CUT, service), back(service));
    }

    @Override
    Optional<String> obstacle(Service service, List<Service> all) {
      return ifAlone(all);
    }
  },
  PAUSE("pause", "%s is paused for a minute") {
    @Override
    List<WalkStep> steps(Service service, List<Service> all) {
      return lasting(out(Way.PAUSE, service), back(service));
    }
  },
  KILL_ONE("kill", "one replica of %s is killed") {
    @Override
    List<WalkStep> steps(Service service, List<Service> all) {
      return inTurn(Way.KILL, service, SHORT);
    }
  },
  PAUSE_ONE("pause", "one replica of %s is paused for 40 s") {
    @Override
    List<WalkStep> steps(Service service, List<Service> all) {
      return inTurn(Way.PAUSE, service, LONGER_THAN_LEASE);
    }
  },
  RESET("reset", "the connections of %s are reset") {
    @Override
    List<WalkStep> steps(Service service, List<Service> all) {
      return List.of(new WalkStep.Reset(service.nodes()));
    }
  },
  NO_DNS("partition", "%s has no DNS for a minute") {
    @Override
    List<WalkStep> steps(Service service, List<Service> all) {
      return lasting(new WalkStep.FailDns(service.nodes()), new WalkStep.Fast());
    }

    @Override
    Optional<String> obstacle(Service service, List<Service> all) {
      return ifAlone(all);
    }
  },
  FAILOVER("kill", "%s vanishes and returns at another address") {
    @Override
    List<WalkStep> steps(Service service, List<Service> all) {
      return List.of(
          out(Way.VANISH, service), SHORT, new WalkStep.Move(service.nodes()), back(service));
    }

    @Override
    Optional<String> obstacle(Service service, List<Service> all) {
      return ifFixed(service);
    }
  },

  SLOW("delay", "%s is slow for a minute") {
    @Override
    List<WalkStep> steps(Service service, List<Service> all) {
      return lasting(
          new WalkStep.Slow(WalkStep.Part.LINKS, service.nodes(), Duration.ofSeconds(1).toNanos()),
          new WalkStep.Fast());
    }

    @Override
    Optional<String> obstacle(Service service, List<Service> all) {
      return ifAlone(all);
    }
  },

  /** The step fill-disk would end with a restart, which hides a service that needs one. */
  FULL_DISK("disk:full", "the disk of %s is full for a minute") {
    @Override
    List<WalkStep> steps(Service service, List<Service> all) {
      String line =
          service.nodes().stream()
              .collect(
                  Collectors.joining("\",\"", "disk {\"kind\":\"full\",\"nodes\":[\"", "\"]}"));
      return lasting(StepText.read(line, service.nodes()), new WalkStep.Fast());
    }
  },
  /** Its cell has a trial for each of several calls. */
  FIRST_START(WalkText.RESTARTS, "%s is killed at its first start") {
    @Override
    List<WalkStep> steps(Service service, List<Service> all) {
      return List.of(new WalkStep.InterruptStart(service.name(), MOMENTS.get(0)));
    }

    @Override
    Optional<String> obstacle(Service service, List<Service> all) {
      return Optional.of("it depends on no other service")
          .filter(any -> service.dependencies().isEmpty());
    }
  },
  CONTAINER_KILL(PodFault.KILL_CONTAINER, "a container of %s is killed"),
  EVICTION(PodFault.EVICT, "a pod of %s is evicted"),
  ROLLING_UPDATE(PodFault.ROLL_OUT, "%s gets a rolling update"),
  SCALE_DOWN(PodFault.SCALE_DOWN, "%s has no pods for a minute"),
  /**
   * This fault has one cell, for the whole stack. Its wait lets the timers run that came due during
   * the day.
   */
  DAY("clock:jump", "a day passes") {
    @Override
    List<WalkStep> steps(Service service, List<Service> all) {
      return List.of(
          new WalkStep.JumpClocks(Duration.ofDays(1).toNanos()),
          new WalkStep.Wait(Duration.ofSeconds(10).toNanos()));
    }
  },
  /** Its rows are hosts outside of the stack. */
  OUTSIDE_OUTAGE("kill", "%s cannot be reached for a minute") {
    @Override
    List<WalkStep> steps(Service host, List<Service> all) {
      return lasting(new WalkStep.RefuseHost(host.name()), new WalkStep.Fast());
    }
  },
  /** Each command of the user is a column of its own. */
  ACTION(ActionFault.FAMILY, "the action %s");

  /** The numbers of the calls at which a first start is interrupted. */
  static final List<Integer> MOMENTS = List.of(6, 24, 96, 384, 1_536);

  private static final WalkStep SHORT = new WalkStep.Wait(1_000_000_000L);
  private static final WalkStep HALF_OF_LONG = new WalkStep.Wait(30_000_000_000L);
  private static final WalkStep LONGER_THAN_LEASE = new WalkStep.Wait(40_000_000_000L);
  private static final WalkStep BETWEEN_REPLICAS = new WalkStep.Wait(10_000_000_000L);
  private static final int MOST_REPLICAS = 3;
  private static final WalkStep TESTS = new WalkStep.RunSuite(true);

  private final String fault;
  private final String phrase;

  ServiceFault(String fault, String phrase) {
    this.phrase = phrase;
    this.fault = fault;
  }

  ServiceFault(PodFault fault, String phrase) {
    this(fault.word(), phrase);
  }

  /** Returns the columns of a stack with pods, or those of any other. */
  public static Stream<ServiceFault> of(boolean hasPods) {
    return usual().filter(each -> PodFault.named(each.fault).isPresent() == hasPods);
  }

  /** Returns the fault that it needs, as on the command line. */
  public String fault() {
    return fault;
  }

  /** Returns the columns that need only these faults. */
  public static List<ServiceFault> needing(List<String> faults) {
    return usual().filter(column -> faults.contains(column.fault)).toList();
  }

  /** Returns the columns whose cells follow from the services alone. */
  private static Stream<ServiceFault> usual() {
    return Stream.of(values()).filter(each -> each != OUTSIDE_OUTAGE && each != ACTION);
  }

  /** Faults that a stack is likely to survive or fail together. */
  public enum Group {
    SAME_ADDRESS,
    OTHER_ADDRESS,
    FIRST_START,
    ACTION,
    BROKEN_CALL,
    OVERLAP
  }

  public Group group() {
    return switch (this) {
      case FAILOVER, NEW_ADDRESS -> Group.OTHER_ADDRESS;
      case FIRST_START -> Group.FIRST_START;
      case ACTION -> Group.ACTION;
      default -> Group.SAME_ADDRESS;
    };
  }

  public String words() {
    return switch (this) {
      case NO_DNS -> "no DNS";
      case CONTAINER_KILL -> KILL.words();
      case SCALE_DOWN, OUTSIDE_OUTAGE -> OUTAGE.words();
      case DAY -> RecoveryTable.DAY;
      default -> name().toLowerCase(Locale.ROOT).replace('_', ' ');
    };
  }

  public boolean isMain() {
    return RecoveryTable.MAIN_FAULTS.contains(words());
  }

  public boolean isOutage() {
    return this == OUTAGE || this == SCALE_DOWN || this == OUTSIDE_OUTAGE;
  }

  /** Says what these steps do, in words that can follow "after". */
  public static String describe(Target target, List<WalkStep> steps) {
    List<WalkStep> own =
        essentials(steps).stream().filter(step -> !step.equals(HALF_OF_LONG)).toList();
    List<WalkStep.BreakCall> broken = brokenBy(steps).toList();
    if (broken.stream().map(WalkStep.BreakCall::call).distinct().count() == 1 && own.isEmpty()) {
      Call call = broken.get(0).call();
      CallFault way = broken.get(broken.size() - 1).way();
      String words =
          way == CallFault.KILL_CALLER
              ? "%s is killed just after a call to %s"
              : "a call from %s to %s " + (way.isErrorAnswer() ? way.heading() : "fails");
      return (words + " (%s)").formatted(call.caller(), call.dependency(), call.words());
    }
    if (interruptedBy(steps).findAny().isPresent() && essentials(steps).isEmpty()) {
      return FIRST_START.phrase.formatted(interruptedBy(steps).findFirst().orElseThrow());
    }
    if (own.size() == 1 && own.get(0).hitsNoNode()) {
      return describe(own.get(0));
    }
    List<Service> all = ServicesTarget.servicesOf(target);
    for (Service service : all) {
      for (ServiceFault column : usual().toList()) {
        if (column != FIRST_START
            && column.canHit(service, all)
            && essentials(column.steps(service, all)).equals(essentials(steps))) {
          return column.phrase.formatted(service.name());
        }
      }
    }
    List<String> hit = hitBy(target, steps);
    return hit.isEmpty() ? "its faults" : "faults of " + String.join(" and ", hit);
  }

  private static String describe(WalkStep step) {
    if (step instanceof WalkStep.JumpClocks jump) {
      return jump.nanos() == Duration.ofDays(1).toNanos()
          ? DAY.phrase
          : Durations.text(Duration.ofNanos(jump.nanos())) + " pass";
    }
    return step instanceof WalkStep.Act act
        ? ACTION.phrase.formatted(act.name())
        : OUTSIDE_OUTAGE.phrase.formatted(((WalkStep.RefuseHost) step).address());
  }

  private static Stream<WalkStep.BreakCall> brokenBy(List<WalkStep> steps) {
    return steps.stream()
        .flatMap(
            step -> step instanceof WalkStep.BreakCall broken ? Stream.of(broken) : Stream.empty());
  }

  private static Stream<String> interruptedBy(List<WalkStep> steps) {
    return steps.stream()
        .flatMap(step ->
            step instanceof WalkStep.InterruptStart start
                ? Stream.of(start.service())
                : Stream.empty());
  }

  /** Returns whether these are just the steps of one cell, as its first trial takes them. */
  public static boolean isOneColumn(Target target, List<WalkStep> steps) {
    List<Service> all = ServicesTarget.servicesOf(target);
    return all.stream()
        .anyMatch(service ->
            usual()
                .anyMatch(column ->
                    column.canHit(service, all) && column.steps(service, all).equals(steps)));
  }

  private static List<WalkStep> essentials(List<WalkStep> steps) {
    return steps.stream()
        .map(WalkStep::action)
        .filter(step ->
            step.equals(HALF_OF_LONG)
                || !(step instanceof WalkStep.Wait
                    || (step instanceof WalkStep.OfSuite && !step.hitsNoNode())
                    || step instanceof WalkStep.Back
                    || step instanceof WalkStep.Fast))
        .toList();
  }

  /** Returns the services that these steps inject a fault into. */
  public static List<String> hitBy(Target target, List<WalkStep> steps) {
    List<String> nodes =
        steps.stream()
            .map(WalkStep::action)
            .filter(step -> !(step instanceof WalkStep.Back))
            .flatMap(step ->
                step instanceof WalkStep.Inject fault
                    ? InjectionText.nodes(fault.injection()).stream()
                    : step.nodes().stream())
            .toList();
    return ServicesTarget.withJobs(target).stream()
        .filter(each ->
            !Collections.disjoint(each.nodes(), nodes)
                || interruptedBy(steps).anyMatch(each.name()::equals)
                || brokenBy(steps).anyMatch(step -> step.victim().equals(each.name()))
                || steps.stream()
                    .anyMatch(step ->
                        step instanceof WalkStep.Act act
                            && RecoveryTrials.serviceOf(target, act.name())
                                .equals(Optional.of(each.name()))))
        .map(Service::name)
        .toList();
  }

  /**
   * Returns what tells the findings of these steps from others: the services that they hit, and
   * their faults of no node.
   */
  public static List<String> places(Target target, List<WalkStep> steps) {
    return Stream.concat(
            hitBy(target, steps).stream(),
            steps.stream().filter(WalkStep::hitsNoNode).map(StepText::of).distinct())
        .toList();
  }

  boolean canHit(Service service, List<Service> all) {
    return obstacle(service, all).isEmpty() && (!isOfOneReplica() || service.nodes().size() > 1);
  }

  /** Returns whether the other replicas of its service go on. */
  public boolean isOfOneReplica() {
    return this == KILL_ONE || this == PAUSE_ONE;
  }

  /** Returns why this fault cannot hit a service. */
  Optional<String> obstacle(Service service, List<Service> all) {
    return Optional.empty();
  }

  private static Optional<String> ifFixed(Service service) {
    return Optional.of("the Compose file gives it a fixed address")
        .filter(any -> service.hasFixedAddress());
  }

  private static Optional<String> ifAlone(List<Service> all) {
    return Optional.of("the stack has no other service").filter(any -> all.size() == 1);
  }

  private static List<String> bootedBefore(Service late, List<Service> all) {
    return all.stream()
        .filter(each -> !each.equals(late) && each.startsAtBoot())
        .flatMap(each -> each.nodes().stream())
        .toList();
  }

  /** Returns its steps, after which no fault is in force. */
  List<WalkStep> steps(Service service, List<Service> all) {
    WalkStep step = new WalkStep.OfPods(PodFault.named(fault).orElseThrow(), service.nodes());
    return isOutage() ? lasting(step, back(service)) : List.of(step);
  }

  private static WalkStep out(Way way, Service service) {
    return new WalkStep.Out(way, service.nodes());
  }

  private static WalkStep back(Service service) {
    return new WalkStep.Back(service.nodes());
  }

  private static List<WalkStep> lasting(WalkStep begin, WalkStep end) {
    return List.of(begin, HALF_OF_LONG, TESTS, HALF_OF_LONG, end);
  }

  /** Takes one replica out after another, since nothing tells which of them leads. */
  private static List<WalkStep> inTurn(Way way, Service service, WalkStep absence) {
    return service.nodes().stream()
        .limit(MOST_REPLICAS)
        .map(List::of)
        .flatMap(one ->
            Stream.of(
                BETWEEN_REPLICAS, new WalkStep.Out(way, one), absence, new WalkStep.Back(one)))
        .skip(1)
        .toList();
  }
}

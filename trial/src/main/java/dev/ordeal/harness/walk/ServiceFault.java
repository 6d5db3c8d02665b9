package dev.ordeal.harness.walk;

import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.walk.WalkStep.Way;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The columns of the recovery table: what happens to one service, the likeliest first. */
public enum ServiceFault {
  KILL("kill"),
  RESTART("action:restart"),
  OUTAGE("kill"),
  NEW_ADDRESS("action:restart"),
  STARTS_LATE("kill"),
  POWER("power"),
  CUT("partition"),
  PAUSE("pause"),
  RESET("reset"),
  NO_DNS("partition"),
  FULL_DISK("disk:full");

  private static final WalkStep SHORT = new WalkStep.Wait(1_000_000_000L);
  private static final WalkStep HALF_OF_LONG = new WalkStep.Wait(30_000_000_000L);
  private static final WalkStep TESTS = new WalkStep.RunSuite(true);

  private final String fault;

  ServiceFault(String fault) {
    this.fault = fault;
  }

  /** Returns the fault that it needs, as on the command line. */
  public String fault() {
    return fault;
  }

  public String words() {
    return this == NO_DNS ? "no DNS" : name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  boolean canHit(ServicesTarget.Service service, List<ServicesTarget.Service> all) {
    return switch (this) {
      case NEW_ADDRESS -> !service.hasFixedAddress();
      case STARTS_LATE -> !bootedBefore(service, all).isEmpty();
      case CUT, NO_DNS -> all.size() > 1;
      default -> true;
    };
  }

  private static List<String> bootedBefore(
      ServicesTarget.Service late, List<ServicesTarget.Service> all) {
    return all.stream()
        .filter(each -> !each.equals(late) && each.startsAtBoot())
        .flatMap(each -> each.nodes().stream())
        .toList();
  }

  /** Returns its steps, after which no fault is in force. */
  List<WalkStep> steps(ServicesTarget.Service service, List<ServicesTarget.Service> all) {
    List<String> nodes = service.nodes();
    WalkStep kill = new WalkStep.Out(Way.KILL, nodes);
    WalkStep back = new WalkStep.Back(nodes);
    return switch (this) {
      case KILL -> List.of(kill, SHORT, back);
      case POWER -> List.of(new WalkStep.Out(Way.POWER, nodes), SHORT, back);
      case RESTART -> List.of(new WalkStep.Operate(WalkStep.Procedure.RESTART, nodes));
      case NEW_ADDRESS -> List.of(new WalkStep.Move(nodes));
      case RESET -> List.of(new WalkStep.Reset(nodes));
      case NO_DNS -> lasting(new WalkStep.FailDns(nodes), new WalkStep.Fast());
      case OUTAGE -> lasting(kill, back);
      case CUT -> lasting(new WalkStep.Out(Way.CUT, nodes), back);
      case PAUSE -> lasting(new WalkStep.Out(Way.PAUSE, nodes), back);
      case STARTS_LATE -> {
        List<String> early = bootedBefore(service, all);
        yield List.of(kill, kill.with(early), back.with(early), HALF_OF_LONG, back);
      }
      // The step fill-disk would end with a restart, which hides a service that needs one.
      case FULL_DISK ->
          lasting(
              StepText.read(
                  nodes.stream()
                      .collect(
                          Collectors.joining(
                              "\",\"", "disk {\"kind\":\"full\",\"nodes\":[\"", "\"]}")),
                  nodes),
              new WalkStep.Fast());
    };
  }

  private static List<WalkStep> lasting(WalkStep begin, WalkStep end) {
    return List.of(begin, HALF_OF_LONG, TESTS, HALF_OF_LONG, end);
  }
}

package dev.ordeal.recovery.flows;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the steps with which a second user gets to send the same write, for the same record. */
final class Rival {
  private static final Pattern OF_USER =
      Pattern.compile("(?i).*(?:user|customer|account|member|client|regist|sign).*");

  private final Map<Integer, Step> steps = new TreeMap<>();

  /** The numbers of the steps that the second user takes for itself. */
  private final Set<Integer> own = new HashSet<>();

  private Rival(Flow flow, Step write) {
    flow.steps().stream()
        .filter(each -> each.number() <= write.number())
        .forEach(each -> steps.put(each.number(), each));
  }

  /**
   * Returns those steps, ending with the write, if that user would share any record with the first.
   */
  static Optional<Flow> of(Flow flow, Step write) {
    Rival rival = new Rival(flow, write);
    rival.addLogin(write);
    if (rival.own.isEmpty()) {
      // Without a login, the user is one of the records that the write names.
      rival
          .sources(write.subjects(), write)
          .filter(each -> !each.isRead())
          .max(
              Comparator.comparing((Step each) -> OF_USER.matcher(each.name().name()).matches())
                  .thenComparingInt(Step::number))
          .ifPresent(each -> rival.own.add(each.number()));
    }
    return rival.flow(write);
  }

  private Stream<Step> sources(Stream<Variable> variables, Step user) {
    return variables
        .map(Variable::step)
        .filter(number -> number != user.number() && steps.containsKey(number))
        .map(steps::get);
  }

  /** Adds the steps that the headers of a request come from, and the creation of their account. */
  private void addLogin(Step request) {
    for (Step source : sources(request.credentials(), request).toList()) {
      if (own.add(source.number())) {
        addLogin(source);
        if (source.credentials().findAny().isEmpty()
            || source.recorded().first().body().matches("(?is).*passw.*")) {
          sources(source.subjects(), source).forEach(each -> own.add(each.number()));
        }
      }
    }
  }

  private Optional<Flow> flow(Step write) {
    for (Step step : steps.values()) {
      if (step.uses().map(Variable::step).anyMatch(own::contains)) {
        own.add(step.number());
      }
    }
    List<Step> taken =
        steps.values().stream()
            .filter(each -> own.contains(each.number()) && !each.isRefused())
            .toList();
    boolean sharesRecord =
        taken.stream()
            .flatMap(each -> sources(each.subjects(), each))
            .anyMatch(each -> !each.isRead() && !own.contains(each.number()));
    return Optional.of(new Flow(taken, Set.of()))
        .filter(any -> sharesRecord && taken.contains(write));
  }
}

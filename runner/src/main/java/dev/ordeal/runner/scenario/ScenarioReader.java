package dev.ordeal.runner.scenario;

import static dev.ordeal.history.text.Json.LIMITED_JSON;

import dev.ordeal.environments.Environment;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.simulated.jvm.Races;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TestCommandsTarget;
import dev.ordeal.history.Operation;
import dev.ordeal.history.text.LimitedJson;
import dev.ordeal.history.version.LaterVersionException;
import dev.ordeal.history.version.StoredFormat;
import dev.ordeal.nemesis.NemesisPlan;
import dev.ordeal.nemesis.TimedSchedule;
import dev.ordeal.runner.SelfDriven;
import dev.ordeal.runner.plan.NemesisText;
import dev.ordeal.runner.plan.TrialOption;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.walk.ChangeText;
import dev.ordeal.runner.walk.CommandLines;
import dev.ordeal.runner.walk.InjectionText;
import dev.ordeal.runner.walk.StepReader;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.TimeText;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.simulator.race.Switch;
import dev.ordeal.workload.TimedOperation;
import dev.ordeal.workload.WorkloadPlan;
import dev.ordeal.workload.settings.Nearest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/** Reads the text of a scenario, as {@link ScenarioText} writes it. Only steps have an order. */
public final class ScenarioReader {
  private static final String NODES = "nodes";

  /** Blanks separate settings, except within a quoted value. */
  private static final Pattern SETTING = Pattern.compile("(?:[^ \"]|\"(?:[^\"\\\\]|\\\\.)*+\")++");

  private static final long SPARE_NANOS = 1_000_000_000L;

  private final Map<String, Option> options = new LinkedHashMap<>();
  private final List<EventLine> events = new ArrayList<>();
  private final List<Option> steps = new ArrayList<>();
  private final List<String> switches = new ArrayList<>();
  private final Registry registry;
  private final Function<String, Target> targets;

  /** The line to report in case of an error; zero if the error is not in a single line. */
  private int number;

  private boolean isStack;

  private record Option(int line, String value) {}

  /**
   * A line with a time. Without a colon it has the older form, with {@code begin} and {@code end}.
   */
  private record EventLine(int line, long at, String text, boolean hasColon) {
    long endNanos() {
      return at + (hasColon ? StepReader.Lasting.of(text).nanos().orElse(0) : 0);
    }
  }

  private ScenarioReader(Registry registry, Function<String, Target> targets) {
    this.targets = targets;
    this.registry = registry;
  }

  /**
   * Reads a scenario.
   *
   * @param registry looks up target, workload and faults
   * @param environment the environment to run it in
   * @throws ScenarioException if the text is not a valid scenario
   */
  public static Scenario read(String text, Registry registry, Environment environment)
      throws ScenarioException {
    return new ScenarioReader(registry, registry::target).parse(text, environment);
  }

  private Scenario parse(String text, Environment environment) throws ScenarioException {
    List<String> lines = text.lines().toList();
    try {
      for (int i = 0; i < lines.size(); i++) {
        StoredFormat.SCENARIO.checkLine("line " + (i + 1), lines.get(i));
      }
      for (String line : lines) {
        number++;
        readLine(line.strip());
      }
      number = 0;
      TrialPlan plan = plan(environment);
      placeTimedFaults(plan);
      List<TimedOperation> operations = new ArrayList<>();
      List<TimedSchedule.Entry> injections = new ArrayList<>();
      for (EventLine each : events) {
        number = each.line();
        if (SelfDriven.of(plan).isPresent()) {
          throw new IllegalArgumentException(
              "a test takes only faults such as 'at 1.5s: kill shop for 2s'");
        }
        addEvent(each, plan, operations, injections);
      }
      checkEnds(injections);
      checkInTime(plan.timeLimit().toNanos(), injections);
      number = 0;
      List<String> expected =
          Stream.ofNullable(options.get("expect"))
              .map(line -> isStack ? StackLine.withKind(line.value()) : line.value())
              .flatMap(line -> Stream.of(line.split(": +", 2)))
              .toList();
      Scenario timed =
          new Scenario(
              withFaults(plan, injections),
              operations,
              injections,
              List.of(),
              expected.stream().findFirst(),
              expected.stream()
                  .skip(1)
                  .findFirst()
                  .map(Failure::withoutExcuse)
                  .map(Failure::withoutQuote));
      return steps.isEmpty() ? timed : timed.withSteps(steps(timed));
    } catch (LaterVersionException e) {
      throw new ScenarioException(e.getMessage());
    } catch (IllegalArgumentException e) {
      throw number == 0
          ? new ScenarioException(e.getMessage())
          : new ScenarioException(number, e.getMessage(), e);
    }
  }

  private StepReader reader(TrialPlan plan) {
    return new StepReader(Optional.of(plan.nodeNames()), registry.faults());
  }

  /**
   * Gives the faults with a time to the nemesis' schedule, or to the walk if any line needs one.
   */
  private void placeTimedFaults(TrialPlan plan) {
    List<EventLine> faults =
        events.stream()
            .filter(each ->
                each.hasColon
                    && !each.text.matches("n\\d+[ #].*")
                    && !plan.nodeNames().contains(each.text.split("[ #]", 2)[0]))
            .toList();
    events.removeAll(faults);
    // The nemesis gives each reset a length, except one that lasts until the time limit.
    Optional<EventLine> lastReset =
        faults.stream()
            .filter(each -> each.text.startsWith("reset "))
            .max(Comparator.comparingLong(EventLine::at));
    if (!steps.isEmpty()
        || SelfDriven.of(plan).isPresent()
        || !faults.stream()
            .allMatch(each ->
                reader(plan).isInjection(each.text) || lastReset.equals(Optional.of(each)))) {

      steps.addAll(
          0,
          faults.stream()
              .map(each -> new Option(each.line, "at " + TimeText.of(each.at) + ": " + each.text))
              .toList());
      return;
    }
    int fault = (int) events.stream().filter(each -> each.text.startsWith("begin ")).count();
    for (EventLine each : faults) {
      StepReader.Lasting lasting = StepReader.Lasting.of(each.text);
      fault++;
      events.add(
          new EventLine(each.line, each.at, "begin " + fault + " " + lasting.action(), false));
      if (lasting.nanos().isPresent()) {
        events.add(new EventLine(each.line, each.endNanos(), "end " + fault, false));
      }
    }
  }

  private List<WalkStep> steps(Scenario timed) {
    List<WalkStep> read = new ArrayList<>();
    for (Option line : steps) {
      number = line.line();
      WalkStep step =
          reader(timed.plan()).read(ServiceNames.of(timed.plan().target()).toNodes(line.value()));
      if (!timed.injections().isEmpty() || (step.isOfClients() && !timed.operations().isEmpty())) {
        throw new IllegalArgumentException(
            timed.injections().isEmpty()
                ? "this step cannot stand beside operations with 'at': write them as steps too"
                : "this step cannot stand beside faults with 'begin': write them as 'at 1s: kill n1 for 2s'");
      }
      SelfDriven.of(timed.plan()).ifPresent(test -> test.check(step));
      ChangeText.check(step, timed.plan().workload());
      Optional<String> refusal = CommandLines.refusal(timed.plan().target(), read, step);
      if (refusal.isPresent()) {
        throw new IllegalArgumentException(refusal.get());
      }
      read.add(step);
    }
    number = 0;
    return read;
  }

  private void readLine(String line) {
    if (line.isEmpty() || line.startsWith("#") || StoredFormat.isVersionLine(line)) {
      return;
    }
    String[] words = line.split(" +", 2);
    if (words[0].equals(Switch.WORD)) {
      switches.add(Switch.parse(line).toString());
      return;
    }
    boolean isFault =
        !ScenarioOptions.words().contains(words[0])
            && new StepReader(Optional.empty(), registry.faults()).isInjection(line);
    if (isFault || StepText.WORDS.contains(words[0])) {
      steps.add(new Option(number, line));
      return;
    }
    if (words.length < 2) {
      throw new IllegalArgumentException("expected a name and a value, found '" + line + "'");
    }
    if (words[0].equals("version")) {
      throw new IllegalArgumentException("expected a version such as 1, found '" + words[1] + "'");
    }
    if (words[0].equals("at")) {
      String[] rest = words[1].split(" +", 2);
      if (rest.length < 2) {
        throw new IllegalArgumentException("expected an event after 'at " + rest[0] + "'");
      }
      EventLine event =
          new EventLine(
              number,
              TimeText.nanos(rest[0].replaceFirst(":$", "")),
              rest[1],
              rest[0].endsWith(":"));
      if (event.endNanos() < 0) {
        throw new IllegalArgumentException("the fault ends too late: give it a shorter length");
      }
      events.add(event);
    } else if (words[0].equals(StackLine.WORD)) {
      StackLine stack = StackLine.split(settings(words[1]));
      isStack = true;
      put("target", TestCommandsTarget.NAME + ScenarioText.settings(stack.ofTarget()));
      put("workload", TestCommandsTarget.NAME + ScenarioText.settings(stack.ofWorkload()));
    } else {
      put(words[0], words[1]);
    }
  }

  private void put(String word, String value) {
    if (options.put(word, new Option(number, value)) != null) {
      throw new IllegalArgumentException(
          isStack && List.of("target", "workload").contains(word)
              ? "one line 'stack' takes the place of 'target' and 'workload'"
              : "'" + word + "' is given twice");
    }
  }

  private TrialPlan plan(Environment environment) {
    for (Map.Entry<String, Option> each : options.entrySet()) {
      number = each.getValue().line();
      if (!ScenarioOptions.words().contains(each.getKey())) {
        throw new IllegalArgumentException(
            Nearest.unknown("word", each.getKey(), ScenarioOptions.words()));
      }
    }
    String system = required("target");
    Matcher first = SETTING.matcher(system);
    String name = first.lookingAt() ? first.group() : system;
    Target target = targets.apply(name.startsWith("\"") ? json(name).toString() : name);
    Trial trial =
        Trial.named("scenario")
            .nemesis(NemesisPlan.random("none", List.of()))
            .target(ComposeTarget.configured(target, settings(system.substring(name.length()))));
    String[] clients = optional("workload", Judge.of(target).workload()).split(" +", 2);
    WorkloadPlan workload = registry.workload(clients[0]);
    trial =
        trial.workload(
            workload.with(
                workload.settings().with(settings(clients.length < 2 ? "" : clients[1]))));
    Map<String, Object> world = settings(optional("world", ""));
    if (!switches.isEmpty()) {
      world.put(Races.SWITCHES, switches);
    }
    trial = trial.on(environment.with(world));
    for (TrialOption<?> option : ScenarioOptions.all()) {
      String word = ScenarioOptions.word(option);
      String value = optional(word, standard(word));
      if (value != null) {
        trial = ScenarioOptions.parse(option, trial, value, registry);
        trial.plan(); // Checks the option while its line is known.
      }
    }
    return trial.plan();
  }

  /** Returns what a scenario without that line means; null for the default of any trial. */
  private String standard(String word) {
    return switch (word) {
      case "clients" -> optional(NODES, "5");
      case "seed" -> "1";
      case "until" ->
          TimeText.of(events.stream().mapToLong(EventLine::endNanos).max().orElse(0) + SPARE_NANOS);
      default -> null;
    };
  }

  private String required(String name) {
    String value = optional(name, null);
    if (value == null) {
      throw new IllegalArgumentException("the line '" + name + " …' is missing");
    }
    return value;
  }

  /** Returns the value of an option; errors found from now on are reported for its line. */
  private String optional(String name, String defaultValue) {
    Option option = options.get(name);
    number = option == null ? 0 : option.line();
    return option == null ? defaultValue : option.value();
  }

  private static Map<String, Object> settings(String text) {
    Map<String, Object> settings = new LinkedHashMap<>();
    Matcher words = SETTING.matcher(text);
    while (words.find()) {
      String each = words.group();
      int equals = each.indexOf('=');
      if (equals < 1) {
        throw new IllegalArgumentException("expected name=value, found '" + each + "'");
      }
      String name = each.substring(0, equals);
      if (settings.put(name, json(each.substring(equals + 1))) != null) {
        throw new IllegalArgumentException("'" + name + "' is given twice");
      }
    }
    return settings;
  }

  private void addEvent(
      EventLine each,
      TrialPlan plan,
      List<TimedOperation> operations,
      List<TimedSchedule.Entry> injections) {
    String[] words = each.text().split(" +", 3);
    if (words.length < 2) {
      throw new IllegalArgumentException("expected an event, found " + each.text());
    }
    switch (words[0]) {
      case "begin" -> {
        if (words.length < 3) {
          throw new IllegalArgumentException("expected 'begin NUMBER FAULT', found " + each.text());
        }
        injections.add(
            begin(each.at(), whole("a fault's number", words[1]), words[2], plan, injections));
      }
      case "end" ->
          injections.add(new TimedSchedule.End(each.at(), whole("a fault's number", words[1])));
      default ->
          operations.add(
              new TimedOperation(each.at(), thread(words[0], plan), operation(each.text(), plan)));
    }
  }

  private TimedSchedule.Begin begin(
      long at, int fault, String text, TrialPlan plan, List<TimedSchedule.Entry> before) {
    if (before.stream().anyMatch(each -> isBegin(each) && each.number() == fault)) {
      throw new IllegalArgumentException("fault " + fault + " begins twice");
    }
    return new TimedSchedule.Begin(at, fault, reader(plan).injection(text));
  }

  private static boolean isBegin(TimedSchedule.Entry entry) {
    return entry instanceof TimedSchedule.Begin;
  }

  /** Checks that each fault ends once, after its beginning, and that no two faults conflict. */
  private void checkEnds(List<TimedSchedule.Entry> injections) {
    Set<Integer> inForce = new HashSet<>();
    TimedSchedule schedule = TimedSchedule.of(injections);
    for (TimedSchedule.Entry each : schedule.entries()) {
      if (isBegin(each)) {
        inForce.add(each.number());
      } else if (!inForce.remove(each.number())) {
        number = line(each);
        throw new IllegalArgumentException(
            "fault " + each.number() + " cannot end: it is not in force");
      }
    }
    schedule
        .overlap()
        .ifPresent(each -> {
          number = line(each);
          throw new IllegalArgumentException(
              "fault %s begins while another %s is in force: end that first"
                  .formatted(each.number(), each.injection().family()));
        });
  }

  /**
   * Refuses an event that can never happen. Clients do go on while faults are healed, and shrinking
   * may leave lines behind the failure that a scenario expects.
   */
  private void checkInTime(long until, List<TimedSchedule.Entry> injections) {
    boolean heals =
        injections.stream()
                .filter(each -> each.atNanos() < until)
                .mapToInt(each -> isBegin(each) ? 1 : -1)
                .sum()
            > 0;
    boolean mayBeLate = heals || options.containsKey("heal") || options.containsKey("expect");
    for (EventLine each : events) {
      if (each.at() > until && !each.text().startsWith("end ") && !mayBeLate) {
        number = each.line();
        throw new IllegalArgumentException(
            "%s is after the end, 'until %s': remove that line, or let it name a later time"
                .formatted(TimeText.of(each.at()), TimeText.of(until)));
      }
    }
  }

  private int line(TimedSchedule.Entry entry) {
    String text = (isBegin(entry) ? "begin +" : "end +") + entry.number() + "( .*)?";
    return events.stream()
        .filter(each -> each.at() == entry.atNanos() && each.text().matches(text))
        .findFirst()
        .map(EventLine::line)
        .orElse(0);
  }

  private static int whole(String what, String word) {
    try {
      int number = Integer.parseInt(word);
      if (number >= 0) {
        return number;
      }
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("expected %s, found '%s'".formatted(what, word), e);
    }
    throw new IllegalArgumentException("expected %s, found '%s'".formatted(what, word));
  }

  private static int thread(String client, TrialPlan plan) {
    int hash = client.indexOf('#');
    String node = hash < 0 ? client : client.substring(0, hash);
    List<String> nodes = ScenarioText.clientNodes(plan);
    int index = nodes.indexOf(node);
    int thread =
        index
            + nodes.size()
                * (hash < 0 ? 0 : whole("a client's number", client.substring(hash + 1)));
    if (index < 0 || thread >= plan.clients()) {
      throw new IllegalArgumentException(
          "unknown client '%s': there are %d clients on %s"
              .formatted(client, plan.clients(), String.join(" ", nodes)));
    }
    return thread;
  }

  private static Operation operation(String text, TrialPlan plan) {
    if (!Judge.of(plan.target()).hasClients()) {
      throw new IllegalArgumentException(
          "a test command has no time: write it as a step, with 'run' or 'start'");
    }
    String[] words = text.split(" +", 4);
    Set<String> functions = new TreeSet<>(plan.target().functions());
    functions.addAll(plan.workload().draw(0).functions());
    if (!functions.contains(words[1])) {
      throw new IllegalArgumentException(
          "unknown operation '%s': %s supports %s"
              .formatted(words[1], plan.target().name(), String.join(", ", functions)));
    }
    if (words.length < 3) {
      throw new IllegalArgumentException("expected a key after '" + text + "'");
    }
    Object value = words.length < 4 ? null : json(words[3]);
    boolean fits =
        switch (words[1]) {
          case "read", "delete" -> words.length == 3;
          case "write" -> words.length == 4;
          case "cas" -> value instanceof List<?> pair && pair.size() == 2;
          default -> true;
        };
    if (!fits) {
      throw new IllegalArgumentException(
          "expected 'read KEY', 'delete KEY', 'write KEY VALUE' or 'cas KEY [EXPECTED,NEW]', found"
              + " '"
              + text.substring(words[0].length()).strip()
              + "'");
    }
    return new Operation(words[1], words[2].equals(ScenarioText.NO_KEY) ? null : words[2], value);
  }

  private static Object json(String text) {
    try {
      return LIMITED_JSON.readValue(text, Object.class);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(
          LimitedJson.exceeded(e).orElse("expected a JSON value, found '" + text + "'"), e);
    }
  }

  private TrialPlan withFaults(TrialPlan plan, List<TimedSchedule.Entry> injections) {
    String families =
        injections.stream()
            .filter(TimedSchedule.Begin.class::isInstance)
            .map(each -> InjectionText.fault(((TimedSchedule.Begin) each).injection()))
            .distinct()
            .collect(Collectors.joining(","));
    NemesisPlan nemesis =
        NemesisText.parse(families.isEmpty() ? "none" : families, registry.faults());
    return plan.change().nemesis(nemesis).plan();
  }
}

package dev.ordeal.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FaultsTests {
  private static final List<String> FIVE = List.of("n1", "n2", "n3", "n4", "n5");
  private static final FaultContext AIM =
      new FaultContext(FIVE, Map.of("p0", "n2", "p1", "n4", "p2", "n4"));

  @Test
  void reads_families_variants_and_none() {
    assertThat(
            Faults.BUILT_IN.parse(
                "partition,kill,pause,delay,loss,duplicate,reorder,corrupt,disk,clock"))
        .isEqualTo(Faults.BUILT_IN.tolerable());
    assertThat(Faults.BUILT_IN.parse("all")).isEqualTo(Faults.BUILT_IN.tolerable());
    assertThat(Faults.BUILT_IN.parse("none")).isEmpty();
    assertThat(Faults.BUILT_IN.parse("kill:leader"))
        .containsExactly(new ProcessFault(ProcessFault.Kind.KILL, List.of(NodeSelector.LEADER)));
    assertThat(Faults.BUILT_IN.parse("partition:ring"))
        .containsExactly(new PartitionFault(List.of(PartitionFault.Shape.RING)));
  }

  @Test
  void names_the_wrong_word_and_the_words_there_are() {
    assertThatThrownBy(() -> Faults.BUILT_IN.parse("partition,flood"))
        .hasMessage(
            "unknown fault 'flood'; available: partition, kill, pause, delay, loss, duplicate,"
                + " reorder, corrupt, disk, clock, restarts, shutdown, program, power, leave, wipe, reset, action,"
                + " all, none");
    assertThatThrownBy(() -> Faults.BUILT_IN.parse("kill:some"))
        .hasMessage(
            "unknown kind of kill 'some': there are one, minority, majority, leader, followers,"
                + " all, machine");
    assertThatThrownBy(() -> Faults.BUILT_IN.parse("")).hasMessageStartingWith("unknown fault ''");
  }

  @Test
  void a_program_is_refused_where_nodes_do_not_have_it() {
    ProgramFault any = (ProgramFault) Faults.BUILT_IN.parse("program").get(0);
    ProgramFault watcher = (ProgramFault) Faults.BUILT_IN.parse("program:watcher").get(0);

    assertThat(any.refusal(List.of("server", "watcher"))).isEmpty();
    assertThat(watcher.refusal(List.of("server", "watcher"))).isEmpty();
    assertThat(any.refusal(List.of())).contains("one program in each node: use the fault kill");
    assertThat(watcher.refusal(List.of("a", "b"))).contains("no program 'watcher'; there are a, b");
  }

  @Test
  void aims_at_the_node_that_leads_most() {
    assertThat(AIM.leader()).contains("n4");
    assertThat(new FaultContext(FIVE, Map.of()).leader()).isEmpty();
    assertThat(new FaultContext(FIVE, Map.of("a", "n5", "b", "n3")).leader()).contains("n3");
    FaultInjection strike =
        Faults.BUILT_IN.parse("partition:leader").get(0).choose(AIM, new SplittableRandom(1));
    assertThat(strike.what()).isEqualTo("leader: n4 | n1 n2 n3 n5");
  }

  @Test
  void does_not_call_a_node_the_leader_if_none_is_known() {
    FaultContext unknown = new FaultContext(FIVE, Map.of());

    assertThat(aimed("kill:leader", AIM, 1).what()).isEqualTo("leader: n4");
    assertThat(aimed("kill:leader", unknown, 1).what()).startsWith("one, as no leader is known: n");
  }

  @Test
  void a_leader_in_the_minority_faces_a_bare_majority() {
    for (int seed = 0; seed < 50; seed++) {
      String what = aimed("partition:leader-minority", AIM, seed).what();
      assertThat(what).matches("leader-minority: n\\d n\\d n\\d \\| n\\d n\\d");
      assertThat(what.substring(what.indexOf('|'))).contains("n4");
    }
    assertThat(
            aimed(
                    "partition:leader-minority",
                    new FaultContext(List.of("n1", "n2", "n3"), Map.of("all", "n2")),
                    1)
                .what())
        .isEqualTo("leader-minority: n1 n3 | n2");
  }

  @Test
  void one_node_hears_both_sides_of_a_bridge_and_they_do_not_hear_each_other() {
    Set<String> bridges = new TreeSet<>();
    for (int seed = 0; seed < 50; seed++) {
      FaultInjection cut = aimed("partition:bridge", AIM, seed);
      Map<?, ?> deaf = (Map<?, ?>) cut.details().get("deaf");
      List<String> hearsAll = new ArrayList<>(FIVE);
      hearsAll.removeAll(deaf.keySet());
      assertThat(hearsAll).hasSize(1);
      assertThat(deaf.values()).allMatch(senders -> ((List<?>) senders).size() == 2);
      assertThat(deaf.toString()).doesNotContain(hearsAll.get(0));
      bridges.add(hearsAll.get(0));
    }
    assertThat(bridges).containsExactlyElementsOf(FIVE);
    assertThat(aimed("partition:bridge", new FaultContext(List.of("n1", "n2", "n3"), Map.of()), 1))
        .extracting(FaultInjection::what)
        .isEqualTo("bridge: n2 | n1, and n3 hears both");
  }

  @Test
  void the_clients_beside_the_leader_can_be_cut_off_with_it() {
    FaultContext three = new FaultContext(List.of("n1", "n2", "n3"), Map.of("all", "n2"));
    FaultInjection cut = aimed("partition:leader-clients", three, 1);

    assertThat(cut.what()).isEqualTo("leader-clients: n2 and its clients | n1 n3 and theirs");
    assertThat(cut.details())
        .containsEntry("nodes", List.of("n1", "n3", "n2"))
        .containsEntry(
            "deaf",
            Map.of(
                "n1", List.of("n2", "clients of n2"),
                "n3", List.of("n2", "clients of n2"),
                "n2", List.of("n1", "n3", "clients of n1", "clients of n3")));
    assertThat(Faults.BUILT_IN.parse("partition:leader-clients").get(0).needs())
        .containsExactlyInAnyOrder(Capability.PARTITION, Capability.PARTITION_CLIENTS);
    assertThat(Faults.BUILT_IN.parse("partition").get(0).needs())
        .containsExactly(Capability.PARTITION);
  }

  @Test
  void a_machine_is_hit_as_a_whole_and_so_is_the_link_between_two() {
    FaultContext aim =
        new FaultContext(
            FIVE,
            Map.of(),
            List.of("n5"),
            List.of(),
            List.of(List.of("n1", "n4"), List.of("n2", "n5"), List.of("n3")));
    Set<String> links = new TreeSet<>();
    for (int seed = 0; seed < 50; seed++) {
      assertThat(aimed("kill:machine", aim, seed).what()).isEqualTo("machine: n2 n5");
      assertThat(aimed("partition:machine", aim, seed).what())
          .isEqualTo("machine: n2 n5 | n1 n3 n4");
      FaultInjection link = aimed("partition:machine-link", aim, seed);
      links.add(link.what());
      if (link.what().equals("machine-link: n3 | n1 n4")) {
        assertThat(link.details().get("deaf"))
            .isEqualTo(Map.of("n3", List.of("n1", "n4"), "n1", List.of("n3"), "n4", List.of("n3")));
      }
    }
    assertThat(links).hasSize(6).contains("machine-link: n3 | n1 n4");
    for (String fault : List.of("kill:machine", "delay:machine", "partition:machine-link")) {
      assertThat(Faults.BUILT_IN.parse(fault).get(0).needs())
          .hasSize(2)
          .contains(Capability.MACHINES);
    }
  }

  @Test
  void selectors_choose_as_many_as_they_say() {
    for (int seed = 0; seed < 50; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      assertThat(NodeSelector.ONE.select(AIM, random)).hasSize(1);
      assertThat(NodeSelector.MINORITY.select(AIM, random)).hasSize(2);
      assertThat(NodeSelector.MAJORITY.select(AIM, random)).hasSize(3);
      assertThat(NodeSelector.LEADER.select(AIM, random)).containsExactly("n4");
      assertThat(NodeSelector.FOLLOWERS.select(AIM, random))
          .containsExactly("n1", "n2", "n3", "n5");
      assertThat(NodeSelector.ALL.select(AIM, random)).isEqualTo(FIVE);
    }
  }

  @Test
  void every_variant_comes_up_and_the_same_seed_draws_the_same() {
    Set<String> shapes = new TreeSet<>();
    Fault partition = Faults.BUILT_IN.tolerable().get(0);
    for (int seed = 0; seed < 200; seed++) {
      FaultInjection strike = partition.choose(AIM, new SplittableRandom(seed));
      assertThat(strike).isEqualTo(partition.choose(AIM, new SplittableRandom(seed)));
      shapes.add(strike.what().substring(0, strike.what().indexOf(':')));
    }
    assertThat(shapes).containsExactly("halves", "leader", "mute", "one", "ring");
  }

  @Test
  void a_partition_that_cuts_nothing_is_not_said_to_be_in_force() {
    Cluster anything = new LinksOnly();
    for (String single : List.of("one", "halves", "ring", "leader", "mute")) {
      FaultInjection strike =
          aimed("partition:" + single, new FaultContext(List.of("n1"), Map.of()), 1);
      assertThat(strike.inject(anything).toCompletableFuture().join().status())
          .as(single)
          .isEqualTo(Evidence.Status.REFUSED);
    }
  }

  @Test
  void every_partition_of_several_nodes_cuts_a_link() {
    for (int size = 2; size <= 9; size++) {
      List<String> nodes = IntStream.rangeClosed(1, size).mapToObj(each -> "n" + each).toList();
      List<List<String>> machines = List.of(nodes.subList(0, 1), nodes.subList(1, size));
      FaultContext context = new FaultContext(nodes, Map.of(), List.of(), List.of(), machines);
      for (PartitionFault.Shape shape : PartitionFault.Shape.values()) {
        for (long seed = 0; seed < 10; seed++) {
          FaultInjection cut = aimed("partition:" + shape.word(), context, seed);
          assertThat((Map<?, ?>) cut.details().get("deaf")).as(cut.what()).isNotEmpty();
        }
      }
    }
  }

  private static FaultInjection aimed(String spec, FaultContext aim, long seed) {
    return Faults.BUILT_IN.parse(spec).get(0).choose(aim, new SplittableRandom(seed));
  }

  @Test
  void whoever_runs_it_wherever_a_strike_has_the_same_words() {
    Locale before = Locale.getDefault();
    try {
      for (Fault fault : Faults.BUILT_IN.tolerable()) {
        for (long seed = 0; seed < 20; seed++) {
          Locale.setDefault(Locale.ROOT);
          String words = fault.choose(AIM, new SplittableRandom(seed)).what();
          Locale.setDefault(Locale.forLanguageTag("ar-EG"));
          assertThat(fault.choose(AIM, new SplittableRandom(seed)).what()).isEqualTo(words);
        }
      }
    } finally {
      Locale.setDefault(before);
    }
  }

  @Test
  void all_and_none_stand_alone() {
    for (String spec : List.of("all,kill", "kill,none", "all,none")) {
      assertThatThrownBy(() -> Faults.BUILT_IN.parse(spec))
          .hasMessageEndingWith("cannot be combined with other faults: found '" + spec + "'");
    }
  }

  @Test
  void a_single_node_is_never_cut() {
    FaultContext alone = new FaultContext(List.of("n1"), Map.of());
    for (PartitionFault.Shape shape : PartitionFault.Shape.values()) {
      FaultInjection strike =
          new PartitionFault(List.of(shape)).choose(alone, new SplittableRandom(3));
      assertThat(strike.details()).containsEntry("deaf", Map.of());
    }
  }

  @Test
  void what_need_not_be_survived_is_in_no_mix_and_has_to_be_named() {
    assertThat(Faults.BUILT_IN.parse("disk:truncate,wipe"))
        .hasSize(2)
        .noneMatch(Fault::isTolerable)
        .doesNotContainAnyElementsOf(Faults.BUILT_IN.tolerable());
    for (int seed = 0; seed < 500; seed++) {
      for (Fault fault : Faults.BUILT_IN.tolerable()) {
        FaultInjection strike = fault.choose(AIM, new SplittableRandom(seed));
        assertThat(strike.family() + ' ' + strike.what()).doesNotContain("wipe", "truncate");
      }
    }
  }

  @Test
  void every_kind_of_every_family_comes_up_and_can_be_named() {
    assertThat(firstWords("disk")).containsExactly("eio", "flip", "full", "slow");
    assertThat(firstWords("delay")).containsExactly("all", "leader", "minority", "one");
    assertThat(firstWords("disk:full")).containsExactly("full");
    assertThat(
            Faults.BUILT_IN.parse("clock:drift").get(0).choose(AIM, new SplittableRandom(1)).what())
        .contains(": drift by ");
    assertThatThrownBy(() -> Faults.BUILT_IN.parse("clock:back"))
        .hasMessage("unknown kind of clock 'back': there are jump, drift, strobe, wall");
  }

  @Test
  void the_time_of_day_must_be_named_and_goes_both_ways() {
    Fault wall = Faults.BUILT_IN.parse("clock:wall").get(0);
    Set<Integer> ways = new TreeSet<>();
    for (int seed = 0; seed < 20; seed++) {
      long nanos = (long) wall.choose(AIM, new SplittableRandom(seed)).details().get("nanos");
      ways.add(Long.signum(nanos));
    }

    assertThat(ways).containsExactly(-1, 1);
    assertThat(wall.needs()).containsExactly(Capability.WALL_CLOCK);
    assertThat(Faults.BUILT_IN.family("clock").needs()).doesNotContain(Capability.WALL_CLOCK);
  }

  private static Set<String> firstWords(String spec) {
    Set<String> words = new TreeSet<>();
    for (int seed = 0; seed < 200; seed++) {
      FaultInjection strike =
          Faults.BUILT_IN.parse(spec).get(0).choose(AIM, new SplittableRandom(seed));
      assertThat(strike)
          .isEqualTo(Faults.BUILT_IN.parse(spec).get(0).choose(AIM, new SplittableRandom(seed)));
      words.add(strike.what().replaceFirst("[ :].*", ""));
    }
    return words;
  }

  @Test
  void a_flipped_bit_is_aimed_at_one_node_only() {
    for (int seed = 0; seed < 200; seed++) {
      assertThat(
              Faults.BUILT_IN
                  .parse("disk:flip")
                  .get(0)
                  .choose(AIM, new SplittableRandom(seed))
                  .details())
          .extractingByKey("nodes")
          .asInstanceOf(InstanceOfAssertFactories.LIST)
          .hasSize(1);
    }
  }

  @Test
  void a_clock_is_never_aimed_backwards() {
    for (int seed = 0; seed < 500; seed++) {
      FaultInjection strike =
          Faults.BUILT_IN.parse("clock").get(0).choose(AIM, new SplittableRandom(seed));
      assertThat((long) strike.details().get("nanos")).isNotNegative();
      assertThat((int) strike.details().get("ratePerMillion")).isGreaterThan(-1_000_000);
    }
    assertThatThrownBy(() -> Skew.jump(FIVE, -1)).hasMessage("a monotonic clock never goes back");
  }

  @Test
  void an_environment_that_cannot_says_so_on_every_node() {
    FaultContext context =
        new FaultContext(FIVE, Map.of(), List.of(), List.of("server"), List.of(FIVE));
    Cluster unable = new UnableCluster();
    Set<Capability> ofAll = Set.of(Capability.PARTITION, Capability.KILL, Capability.PAUSE);
    for (Fault fault : Faults.BUILT_IN.known()) {
      if (!Collections.disjoint(ofAll, fault.needs())) {
        continue;
      }
      FaultInjection strike =
          fault instanceof ActionFault
              ? new OperatorAction(OperatorAction.Verb.MAINTAIN, "snapshot", "n1")
              : fault.choose(context, new SplittableRandom(1));
      Evidence evidence = strike.inject(unable).toCompletableFuture().join();

      assertThat(evidence.status()).as(strike.what()).isEqualTo(Evidence.Status.REFUSED);
      assertThat(evidence.effects().values())
          .allMatch(effect -> effect.seen().startsWith("this environment does not support "));
    }
  }

  /** A user's fault with the name of a built-in one. */
  public static final class OwnReset implements Fault {
    @Override
    public String family() {
      return "reset";
    }

    @Override
    public String description() {
      return "presses the button";
    }

    @Override
    public FaultInjection choose(FaultContext context, RandomGenerator random) {
      throw new AssertionError("it is never loaded");
    }

    @Override
    public Set<Capability> needs() {
      return Set.of();
    }
  }

  @Test
  void a_fault_with_the_name_of_a_built_in_one_is_refused(@TempDir Path classes)
      throws IOException {
    Path services = Files.createDirectories(classes.resolve("META-INF/services"));
    Files.writeString(services.resolve(Fault.class.getName()), OwnReset.class.getName());
    ClassLoader before = Thread.currentThread().getContextClassLoader();

    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, before)) {
      Thread.currentThread().setContextClassLoader(loader);
      assertThatThrownBy(Faults::load).hasMessageContaining("two faults are named 'reset'");
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }
}

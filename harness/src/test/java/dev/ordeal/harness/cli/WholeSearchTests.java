package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.egress.EgressPolicy;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.nightly.JunitXml;
import dev.ordeal.recovery.check.MadeUpCopy;
import dev.ordeal.recovery.check.MadeUpStack;
import dev.ordeal.recovery.check.MadeUpStack.Trait;
import dev.ordeal.recovery.check.MadeUpStack.Truth;
import dev.ordeal.recovery.table.TableProgress;
import dev.ordeal.report.page.SearchPage;
import dev.ordeal.report.search.CallFault;
import dev.ordeal.report.search.CallRow;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.FailureEntry;
import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.report.search.WriteHistory;
import dev.ordeal.search.ClusterSearch;
import dev.ordeal.search.MadeUpSearch;
import dev.ordeal.search.MadeUpSearch.Glance;
import dev.ordeal.search.MadeUpSearch.Start;
import dev.ordeal.testing.Rounds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Holds the laws of a search of real copies against made-up stacks, from its plan to its last
 * screen. Everything but the containers is the real code. {@code -Dordeal.seed} picks one stack.
 */
class WholeSearchTests {
  private static final List<Integer> ROOMS = List.of(1, 2, 3, 4, 6, 8);

  @TempDir private static Path folder;
  private static List<Search> searches;

  /** A search that has ended. */
  private record Search(
      MadeUpStack stack,
      int room,
      MadeUpSearch place,
      SearchPage page,
      int exitCode,
      String lastScreen) {
    static Search of(MadeUpStack stack, int room) {
      return of(stack, room, Long.MAX_VALUE, Optional.empty());
    }

    static Search of(MadeUpStack stack, int room, long seeds, Optional<Duration> limit) {
      return of(stack, room, new MadeUpSearch(stack, room, seeds, limit, folder));
    }

    static Search of(MadeUpStack stack, int room, MadeUpSearch place) {
      try {
        ClusterSearch.Result result = place.search();
        SearchSummary summary = new SearchSummary(result, place.bounds());
        return new Search(
            stack,
            room,
            place,
            result.page(),
            summary.exitCode(),
            summary.text(notes -> notes, place.usualNotes(), Layout.ofCopies(Terminal.NONE)));
      } catch (TrialException | IOException | RuntimeException e) {
        throw new AssertionError(stack + " with room for " + room, e);
      }
    }

    SearchRecord record() {
      return page.search();
    }

    String junitXml() {
      try {
        JunitXml.write(page);
        return Files.readString(page.path().resolveSibling("junit.xml"));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    /** Returns the page as it was written. Only the first stack of each trait has one. */
    Optional<String> html() {
      try {
        return Files.exists(page.path())
            ? Optional.of(Files.readString(page.path()))
            : Optional.empty();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    String log() {
      return place.lines().stream()
              .map(line -> line.time().toSeconds() + " " + line.text() + "\n")
              .collect(Collectors.joining())
          + Result.unwrapped(lastScreen);
    }

    List<Diagnosis> failures() {
      return record().failures().stream().flatMap(each -> each.diagnoses().stream()).toList();
    }

    Stream<CallRow.Attempt> attempts() {
      return record().calls().stream().flatMap(row -> row.attempts().stream());
    }

    /** Returns a time before which not all cells of these columns had begun. */
    Duration lastBegun(List<String> faults) {
      Set<TableProgress.Running> seen = new HashSet<>();
      Duration before = Duration.ZERO;
      Duration last = Duration.ZERO;
      for (Glance glance : place.glances()) {
        if (seen.addAll(
            glance.progress().running().stream()
                .filter(cell -> faults.contains(cell.fault()))
                .toList())) {
          last = before;
        }
        before = glance.time();
      }
      return last;
    }

    /** Says for each estimate whether the search has ended within the minutes that it shows. */
    Stream<Boolean> areEstimatesRight() {
      return place.glances().stream()
          .flatMap(glance -> {
            long minutes = Duration.ofMillis(record().millis()).minus(glance.time()).toMinutes();
            return glance.progress().left().stream()
                .filter(any ->
                    place.lines().stream()
                        .anyMatch(line ->
                            line.text().startsWith("suspected")
                                && line.time().compareTo(glance.time()) <= 0))
                .map(range ->
                    range.least().toMinutes() <= minutes && minutes <= range.most().toMinutes());
          });
    }

    /** Returns what must not depend on the number of copies. */
    List<Object> outcome() {
      return List.of(
          exitCode,
          record().recovery().stream()
              .filter(cell -> cell.state().isFailure())
              .map(cell -> cell.service() + " " + cell.fault() + " " + cell.state())
              .toList(),
          attempts().anyMatch(each -> each.state() == CallRow.State.FAILED),
          record().warnings().stream()
              .flatMap(each -> each.diagnoses().stream())
              .map(Diagnosis::group)
              .collect(Collectors.toSet()));
    }

    @Override
    public String toString() {
      return "%s with room for %s:%n%s".formatted(stack, room, log());
    }
  }

  @BeforeAll
  static void search_each_stack_with_two_numbers_of_copies() {
    Optional<Long> chosen = Optional.ofNullable(Long.getLong("ordeal.seed"));
    searches =
        chosen
            .map(LongStream::of)
            .orElse(LongStream.range(0, Rounds.of(5 * Trait.values().length, 5_000)))
            .parallel()
            .mapToObj(MadeUpStack::draw)
            .flatMap(stack -> {
              SplittableRandom random = new SplittableRandom(~stack.seed());
              int first = random.nextInt(ROOMS.size());
              int second = (first + random.nextInt(1, ROOMS.size())) % ROOMS.size();
              return Stream.of(
                  Search.of(stack, ROOMS.get(first)), Search.of(stack, ROOMS.get(second)));
            })
            .toList();
  }

  private static void holds(Predicate<MadeUpStack> which, Predicate<Search> law) {
    List<Search> broken =
        searches.stream().filter(each -> which.test(each.stack()) && !law.test(each)).toList();
    assertThat(broken.stream().map(each -> each.stack().seed() + " " + each.stack().trait()))
        .as(() -> broken.get(0).toString())
        .isEmpty();
  }

  private static Predicate<MadeUpStack> is(Truth truth) {
    return stack -> stack.trait().truth() == truth;
  }

  @Test
  void the_search_ends_and_leaves_nothing_open() {
    holds(any -> true, search -> search.record().ended());
    holds(
        is(Truth.FLAKY).negate(),
        search ->
            search.attempts().noneMatch(each -> each.state() == CallRow.State.SUSPECTED)
                && search.record().recovery().stream()
                    .map(RecoveryCell::state)
                    .noneMatch(
                        List.of(RecoveryCell.State.SUSPECTED, RecoveryCell.State.NOT_TRIED)
                            ::contains));
  }

  @Test
  void the_screen_the_page_and_the_xml_have_the_same_counts() {
    searches.forEach(WholeSearchTests::assertSameCounts);
  }

  private static void assertSameCounts(Search search) {
    search
        .html()
        .ifPresent(html ->
            new ShownCounts(search.log(), html, search.junitXml())
                .assertSame(search.record(), search::toString));
  }

  @Test
  void only_the_page_has_the_notes_that_every_search_has() {
    List<String> usual =
        List.of(
            "only the simulator has",
            "judges recovery",
            "the way out of the stack is closed",
            "no connection left the stack",
            "requests of the tests (",
            "Ordeal has learned",
            "the table has no 'first start'");
    holds(
        stack -> stack.is(Trait.PLAIN) || stack.is(Trait.STUCK_AFTER_KILL),
        search ->
            usual.stream().noneMatch(search.log()::contains)
                && usual.stream().allMatch(String.join("\n", search.record().notes())::contains));
  }

  @Test
  void the_screen_says_what_is_repeated_if_traffic_can_leave_the_stack() {
    MadeUpStack stack = MadeUpStack.draw(0);
    MadeUpSearch place = new MadeUpSearch(stack, 1, 1, Optional.empty(), folder.resolve("open"));
    place.egress().become(EgressPolicy.State.OPEN, "it is made up");

    Search search = Search.of(stack, 1, place);

    assertThat(place.lines())
        .anyMatch(line -> line.text().startsWith("note: Ordeal repeats "))
        .anyMatch(line -> line.text().startsWith("note: Ordeal cannot see what leaves"));
    assertThat(search.lastScreen()).contains("note: Ordeal repeats ", "cannot see what leaves");
  }

  @Test
  void each_planted_failure_is_confirmed() {
    holds(
        is(Truth.FAILS),
        search -> search.exitCode() == 1 && search.lastScreen().contains("FAILED"));
  }

  @Test
  void no_sound_stack_fails_or_is_warned() {
    holds(
        is(Truth.SOUND), search -> search.exitCode() == 0 && search.record().warnings().isEmpty());
  }

  @Test
  void slow_tests_run_less_than_twice_for_each_cell_and_never_beside_a_write_of_the_traffic() {
    holds(
        stack -> stack.is(Trait.SLOW_TESTS_THAT_COUNT),
        search ->
            String.join("\n", search.record().notes())
                    .contains(
                        "Ordeal has learned %s of the %1$s requests"
                            .formatted(2 * search.stack().kinds()))
                && search.place().testRecords().stream().mapToInt(MadeUpCopy.TestRecord::runs).sum()
                    < 2 * search.record().recovery().size()
                        + (search.stack().hasFirstStart() ? 10 : 0)
                        + search.place().starts().size()
                && search.place().testRecords().stream()
                    .noneMatch(MadeUpCopy.TestRecord::hasForeignWrite));
  }

  @Test
  void damage_that_only_the_tests_see_is_blamed_on_the_fault_that_did_it() {
    holds(
        stack -> stack.is(Trait.HIDES_DAMAGE_OF_KILL),
        search ->
            search.record().recovery().stream()
                .allMatch(cell ->
                    cell.state().isFailure()
                        == (cell.service().equals("db")
                            && List.of("kill", "outage").contains(cell.fault()))));
    holds(
        stack -> stack.is(Trait.HIDES_DAMAGE_OF_CALL),
        search ->
            search.log().contains("that the flows had passed")
                && search.record().calls().stream()
                    .filter(row ->
                        row.attempts().stream()
                            .anyMatch(each -> each.state() == CallRow.State.FAILED))
                    .allMatch(row -> row.request().startsWith("GET ")));
  }

  @Test
  void a_write_that_a_flow_has_lost_is_shown_with_its_requests() {
    holds(
        stack -> stack.is(Trait.LOSES_WRITE_OF_FLOW),
        search ->
            search
                .log()
                .matches(
                    "(?s).*confirms a write that db never got\\s+flow +[^\\n]*PUT /\\w+/\\*, GET /.*"));
  }

  @Test
  void no_copy_that_is_starting_holds_the_tests_for_longer_than_any_other() {
    holds(
        stack -> stack.is(Trait.HANGS_AT_FIRST_START),
        search ->
            search.place().testRecords().stream()
                .allMatch(each ->
                    each.longestHang()
                            .compareTo(search.stack().run().multipliedBy(3).plusSeconds(35))
                        < 0));
  }

  @Test
  void a_late_recovery_is_only_a_warning() {
    holds(
        stack -> stack.is(Trait.RECOVERS_LATE),
        search -> search.exitCode() == 0 && search.lastScreen().contains("recovers late"));
  }

  @Test
  void retries_without_a_pause_are_a_warning_with_their_rate() {
    holds(
        stack -> stack.is(Trait.RETRIES_AT_ONCE),
        search ->
            search.exitCode() == 0
                && search
                    .log()
                    .matches(
                        "(?s).*worker retries a call to db without a pause, \\d+ times a second.*"));
  }

  @Test
  void each_flaw_of_the_office_is_one_failure_with_its_headline() {
    String oversold = "POST /users/*/buy/* is accepted twice if two users send it at once";
    Map<Trait, String> titles =
        Map.of(
            Trait.LOSES_EVENTS,
                "the effect of a confirmed POST /users/*/buy/* is lost after worker is",
            Trait.HAS_TWO_LEADERS,
                "a confirmed POST /users/*/buy/* takes effect twice after one replica of worker is paused",
            Trait.OVERSELLS, oversold,
            Trait.OVERSELLS_TO_TESTS_THAT_COUNT, oversold,
            Trait.CHARGES_AT_EACH_TRY,
                "POST /users/*/buy/* takes effect twice if its user tries again after a call to db",
            Trait.MISSES_AN_UPDATE, "api misses an update from db when their connection is reset",
            Trait.READS_FROM_STANDBY,
                "GET /users/* lacks a confirmed POST /users/*/buy/* while api lags behind db",
            Trait.DROPS_JOB_AFTER_RETRY, "worker drops confirmed work when a call to db fails",
            Trait.WORKER_KEEPS_LOCK,
                "the stack does not recover after worker is killed just after a call to db",
            Trait.STORES_FAILED_RATES,
                "api does not recover after a call from api to db gets 503 (GET /rates, made once on a fresh stack)");
    holds(
        stack -> titles.containsKey(stack.trait()),
        search ->
            search.lastScreen().contains("result: 1 new failure")
                && search.failures().stream()
                    .allMatch(each -> each.title().startsWith(titles.get(search.stack().trait()))));
  }

  @Test
  void a_lost_write_has_a_history_with_the_fault_its_reads_and_a_later_write_that_shows() {
    holds(
        stack -> stack.is(Trait.LOSES_EVENTS),
        search -> {
          WriteHistory history = search.failures().getFirst().writes().getFirst();
          return history.users().getFirst().getFirst().fromMillis() < history.faultMillis()
              && history.users().stream()
                  .map(user -> user.stream().map(WriteHistory.Request::isWrong).toList())
                  .toList()
                  .equals(List.of(List.of(false, true, true), List.of(false, false)));
        });
  }

  @Test
  void a_sound_office_gets_each_further_fault_and_has_its_writes_read_back() {
    holds(
        stack -> stack.is(Trait.OFFICE),
        search ->
            search
                    .attempts()
                    .filter(CallRow.Attempt::wasBroken)
                    .map(CallRow.Attempt::fault)
                    .toList()
                    .containsAll(
                        List.of(CallFault.KEEP_FAILING, CallFault.DROP_PUSH, CallFault.DELAY_PUSH))
                && search.record().calls().stream()
                    .anyMatch(row ->
                        row.name().endsWith("on a fresh stack")
                            && row.attempts().getFirst().wasBroken())
                && search.record().recovery().stream()
                        .filter(cell -> cell.fault().endsWith(" one"))
                        .filter(cell ->
                            cell.words()
                                .matches(".* has read back (\\d+) of \\1 confirmed writes\\."))
                        .count()
                    == 2);
  }

  @Test
  void tests_that_count_all_records_judge_each_cell_and_cost_the_search_no_overlap() {
    holds(
        stack -> stack.trait().hasTestsThatCount(),
        search ->
            search.log().contains("flows alone judge the trials in which Ordeal writes")
                && search.record().overlaps().stream().anyMatch(row -> row.tried() > 0)
                && search.log().indexOf("db, kill: ") > search.log().indexOf("the tests now judge")
                && search.attempts().anyMatch(CallRow.Attempt::wasBroken));
  }

  @Test
  void each_race_is_one_finding_that_names_its_harm_and_fails_unless_it_is_a_server_error() {
    Map<Trait, String> titles =
        Map.of(
            Trait.TAKES_NAME_TWICE,
            "POST /notes/* is accepted twice if two arrive at once",
            Trait.FAILS_ON_CONFLICT,
            "POST /notes/* gets a server error if two arrive at once",
            Trait.SHOWS_HALF_MADE_LIKE,
            "GET /notes/* gets a server error if it overlaps PATCH /notes/*",
            Trait.LOSES_UPDATE,
            "PATCH /notes/* loses an update if two arrive at once",
            Trait.CACHES_OLD_DATA,
            "GET /notes/* still succeeds after DELETE /notes/* has finished",
            Trait.WRITES_BACK,
            "GET /notes/* still succeeds after DELETE /notes/* has finished");
    holds(
        is(Truth.RACES),
        search -> {
          boolean isHarm =
              !search.stack().is(Trait.FAILS_ON_CONFLICT)
                  && !search.stack().is(Trait.SHOWS_HALF_MADE_LIKE);
          return search.exitCode() == (isHarm ? 1 : 0)
              && Stream.concat(
                      search.record().warnings().stream(), search.record().failures().stream())
                  .map(FailureEntry::title)
                  .toList()
                  .equals(List.of(titles.get(search.stack().trait())))
              && search.lastScreen().contains("in 4 requests: 1 " + (isHarm ? "fail" : "warning"));
        });
  }

  @Test
  void data_that_is_gone_is_one_failure() {
    holds(
        is(Truth.FORGETS),
        search ->
            search.exitCode() == 1
                && search.lastScreen().contains("result: 1 new failure")
                && search.lastScreen().contains("FAILED  earlier data is gone"));
  }

  @Test
  void a_search_that_passes_has_broken_a_call_of_each_write() {
    holds(
        any -> true,
        search ->
            search.exitCode() != 0
                || search.record().calls().stream()
                    .filter(row -> row.request().matches("(PUT|POST|PATCH|DELETE) .*"))
                    .collect(
                        Collectors.toMap(
                            CallRow::request,
                            row -> row.attempts().stream().anyMatch(CallRow.Attempt::wasBroken),
                            Boolean::logicalOr))
                    .values()
                    .stream()
                    .allMatch(wasBroken -> wasBroken));
  }

  @Test
  void a_search_that_leaves_out_a_write_has_no_verdict_and_says_what_would_do() {
    MadeUpStack stack =
        LongStream.range(0, 500)
            .mapToObj(MadeUpStack::draw)
            .filter(each -> each.is(Trait.LOCKS_ROWS))
            .findFirst()
            .orElseThrow();

    Search search = Search.of(stack, 2, /* seeds= */ 1, Optional.empty());

    assertThat(search.exitCode()).isEqualTo(2);
    assertThat(search.record().untried())
        .hasSize(4)
        .anyMatch(each -> each.startsWith("a broken call in "))
        .anyMatch(each -> each.startsWith("an overlap of "));
    assertThat(search.log()).containsPattern("--time-limit \\d+m would do, without --seeds");
    assertThat(search.junitXml()).contains("<skipped message=\"left out");
  }

  @Test
  void a_time_limit_holds_within_a_tenth_and_makes_no_verdict_wrong() {
    List<Search> all =
        IntStream.range(0, Trait.values().length)
            .parallel()
            .mapToObj(seed -> {
              SplittableRandom random = new SplittableRandom(seed);
              return Search.of(
                  MadeUpStack.draw(seed),
                  ROOMS.get(random.nextInt(ROOMS.size())),
                  Long.MAX_VALUE,
                  Optional.of(Duration.ofSeconds(random.nextInt(20, 600))));
            })
            .toList();

    for (Search search : all) {
      assertSameCounts(search);
      Duration limit = search.place().bounds().time();
      assertThat(Duration.ofMillis(search.record().millis()))
          .as(search::toString)
          .isLessThanOrEqualTo(limit.plus(limit.dividedBy(10)));
      if (search.stack().trait().truth() == Truth.SOUND) {
        assertThat(search.exitCode()).as(search::toString).isNotEqualTo(1);
      }
      if (search.record().suspicions() > 0) {
        assertThat(search.exitCode()).as(search::toString).isNotZero();
        assertThat(search.record().summary()).doesNotContain("no failure").contains("suspicion");
      }
    }
    assertThat(all)
        .anyMatch(search ->
            search.log().contains("the search ended before it could confirm a suspected failure")
                && search.log().matches("(?s).*could confirm.*recheck \\S+/unconfirmed/.*"));
  }

  @Test
  void no_time_limit_gives_a_pass_with_unchecked_tests_or_after_a_batch_that_has_failed() {
    List<Search> all =
        IntStream.range(0, Trait.values().length)
            .mapToObj(MadeUpStack::draw)
            .filter(stack ->
                Stream.of(Trait.PLAIN, Trait.HIDES_DAMAGE_OF_CALL, Trait.HIDES_DAMAGE_ONCE)
                    .anyMatch(stack::is))
            .flatMap(stack ->
                IntStream.range(4, 24)
                    .mapToObj(step -> Optional.of(Duration.ofSeconds(3L * step * step)))
                    .map(limit -> Search.of(stack, 2 + stack.kinds() % 3, Long.MAX_VALUE, limit)))
            .toList();

    assertThat(all)
        .filteredOn(search -> search.exitCode() == 0)
        .isNotEmpty()
        .allMatch(search -> search.place().hasStoppedAll())
        .noneMatch(search -> search.log().contains("that the flows had passed"));
  }

  @Test
  void each_flaw_of_the_shop_has_its_headline_and_its_fix() {
    record Finding(String title, Diagnosis.Symptom symptom) {}
    Map<Trait, Finding> expected =
        Map.of(
            Trait.LEAKS_AT_503,
                new Finding(
                    "api leaks connections and does not recover after a call from api to db gets 503",
                    Diagnosis.Symptom.LEAKS_CONNECTIONS),
            Trait.KEEPS_429,
                new Finding(
                    "api does not recover after a call from api to db gets 429",
                    Diagnosis.Symptom.KEEPS_AN_ERROR),
            Trait.KEEPS_FAILED_KEYS,
                new Finding(
                    "api does not recover after a call from api to db gets 503 (GET /keys, made once after a start)",
                    Diagnosis.Symptom.KEEPS_AN_ERROR),
            Trait.CHARGES_TWICE,
                new Finding(
                    "POST /charges is done twice, since api sends it again when the reply of db is lost",
                    Diagnosis.Symptom.A_RETRY_REPEATS_A_WRITE),
            Trait.DIES_WITH_LOCK,
                new Finding(
                    "the stack does not recover after api is killed just after a call to db (SETNX, in POST /orders/*)",
                    Diagnosis.Symptom.LEFT_HALF_DONE),
            Trait.LOSES_JOB,
                new Finding(
                    "confirmed work is lost when worker is killed after a call to db",
                    Diagnosis.Symptom.LOST_WORK),
            Trait.GIVES_UP_ON_OUTSIDE,
                new Finding(
                    "api does not recover after mail.example.test:25 cannot be reached for a minute",
                    Diagnosis.Symptom.NEEDS_A_RESTART),
            Trait.STAYS_WITH_OLD_PRIMARY,
                new Finding(
                    "api does not recover after the action switchover",
                    Diagnosis.Symptom.MISSES_A_CHANGE_OF_ITS_SERVER));
    holds(
        stack -> expected.containsKey(stack.trait()),
        search -> {
          Finding right = expected.get(search.stack().trait());
          List<Diagnosis> found = search.failures();
          return found.size() == 1
              && found.get(0).title().startsWith(right.title())
              && found.get(0).symptom() == right.symptom();
        });
  }

  @Test
  void a_sound_shop_gets_every_fault_and_a_host_outside_only_an_outage() {
    holds(
        stack -> stack.is(Trait.SHOP) || stack.is(Trait.OPENS_BREAKER),
        search ->
            search
                        .attempts()
                        .filter(CallRow.Attempt::wasBroken)
                        .map(CallRow.Attempt::fault)
                        .distinct()
                        .count()
                    == CallFault.values().length
                && !search.lastScreen().contains("does not recover")
                && search.record().recovery().stream()
                    .filter(cell ->
                        cell.service().startsWith("mail") || cell.fault().equals("switchover"))
                    .map(cell -> cell.fault() + " " + cell.state())
                    .sorted()
                    .toList()
                    .equals(List.of("outage RECOVERED", "switchover RECOVERED")));
  }

  @Test
  void an_action_that_fails_or_changes_nothing_shows_its_output_and_is_no_pass() {
    holds(
        is(Truth.IN_VAIN),
        search ->
            search.exitCode() == 2
                && search.log().contains("db, switchover: no effect")
                && search.junitXml().matches("(?s).*name=\"db, switchover\"[^>]*>\\s*<error .*")
                && !search.log().contains("suspected: db, switchover")
                && Result.unwrapped(search.lastScreen())
                    .contains(
                        search.stack().is(Trait.ACTION_FAILS)
                            ? "no such replica"
                            : "printed this: OK"));
  }

  @Test
  void a_lock_or_an_honest_conflict_is_tried_and_passes() {
    holds(
        stack ->
            stack.is(Trait.LOCKS_ROWS)
                || stack.is(Trait.REFUSES_CONFLICTS)
                || stack.is(Trait.COMMITS_WHOLE_LIKE),
        search -> search.lastScreen().contains("in 4 requests: no finding"));
  }

  @Test
  void the_number_of_copies_changes_no_outcome() {
    Map<Long, List<Object>> first =
        searches.stream()
            .collect(
                Collectors.toMap(each -> each.stack().seed(), Search::outcome, (one, two) -> one));
    holds(any -> true, search -> search.outcome().equals(first.get(search.stack().seed())));
  }

  @Test
  void nothing_is_called_not_confirmed_that_was_not_repeated() {
    holds(
        any -> true,
        search ->
            search.attempts().filter(each -> each.state() == CallRow.State.NOT_CONFIRMED).count()
                <= search.place().lines().stream()
                    .filter(
                        line -> line.text().matches("call from .*: repeating it on a fresh stack"))
                    .count());
  }

  @Test
  void harm_that_shows_only_once_leaves_the_search_without_a_verdict() {
    holds(
        is(Truth.UNCONFIRMED),
        search -> search.exitCode() == 2 && search.log().contains("It failed once"));
  }

  @Test
  void only_the_write_that_is_lost_is_blamed() {
    holds(
        stack -> stack.is(Trait.LOSES_WRITE),
        search ->
            search.record().calls().stream()
                .allMatch(row ->
                    row.attempts().stream().anyMatch(each -> each.state() == CallRow.State.FAILED)
                        == row.request().equals("PUT /orders/*")));
  }

  @Test
  void flaky_tests_are_called_flaky_and_blame_nothing_else() {
    holds(
        is(Truth.FLAKY),
        search ->
            search.exitCode() == 2
                && search.lastScreen().contains("The tests are flaky")
                && search.record().warnings().isEmpty()
                && Stream.of("unreliable", "unsteady", "So Ordeal")
                    .noneMatch(search.log()::contains));
  }

  @Test
  void tests_that_never_pass_after_an_interrupted_run_get_one_line_and_no_blame() {
    holds(
        is(Truth.NO_VERDICT),
        search ->
            search.exitCode() == 2
                && search.record().failures().isEmpty()
                && Result.unwrapped(search.lastScreen())
                        .lines()
                        .filter(line -> line.contains("The tests never pass again"))
                        .filter(line -> line.contains("The db log has: ERROR: that name is taken"))
                        .count()
                    == 1);
  }

  @Test
  void damage_that_needs_a_request_under_way_is_told_from_leftovers_of_the_tests() {
    holds(
        stack -> stack.is(Trait.TORN_BY_OUTAGE),
        search ->
            search.exitCode() == 1
                // Slow tests are never interrupted, so that a repeat without them is not needed.
                && (search.log().contains("no restart helped; repeating it")
                    || search.stack().run().toSeconds() >= 1)
                && (search.room() == 1 || search.log().contains("confirmed: ")));
  }

  @Test
  void a_table_begins_again_at_most_once_and_keeps_its_cells() {
    holds(
        any -> true,
        search -> {
          List<String> cells =
              search.place().lines().stream()
                  .map(MadeUpSearch.Line::text)
                  .filter(line -> line.matches("\\w+, [a-z ]+: \\d+ s.*"))
                  .map(line -> line.split(":", 2)[0])
                  .toList();
          return search.place().restartsAfterFaults() <= 1
              && Set.copyOf(cells).size() == cells.size();
        });
  }

  @Test
  void a_costly_start_is_paid_once_and_has_the_machine_to_itself() {
    holds(
        stack -> stack.is(Trait.SLOW_TO_START),
        search -> {
          List<Start> starts = search.place().starts();
          return starts.get(1).time().compareTo(search.stack().start().multipliedBy(4)) > 0
              && starts.stream()
                  .skip(1)
                  .allMatch(each -> each.hasKeptData() != each.isInterrupted());
        });
    holds(
        stack -> stack.is(Trait.DATA_NAMES_ITS_COPY),
        search -> search.place().starts().stream().filter(Start::hasKeptData).count() == 1);
  }

  @Test
  void first_starts_get_a_fifth_of_two_cores_until_the_main_faults_have_begun() {
    holds(
        stack ->
            stack.trait().truth() == Truth.SOUND
                && stack.hasFirstStart()
                && !stack.is(Trait.STATE_ON_HOST),
        search -> {
          Duration untilAll = search.lastBegun(List.of("outage", "failover", "kill"));
          long early =
              search.place().starts().stream()
                  .filter(each -> each.isInterrupted() && each.time().compareTo(untilAll) < 0)
                  .count();
          Duration each =
              search
                  .stack()
                  .start()
                  .multipliedBy(search.stack().isSlowToStart() ? 4 : 1)
                  .plusSeconds(2);
          return each.multipliedBy(5 * early).compareTo(untilAll.multipliedBy(2)) <= 0;
        });
  }

  @Test
  void a_stuck_service_is_shown_before_its_long_wait_ends() {
    holds(
        stack ->
            (stack.is(Trait.STUCK_AFTER_KILL) || stack.is(Trait.STUCK_AFTER_CALL))
                && stack.limit().toMinutes() >= 3,
        search -> search.room() < 4 || !search.place().blocks().get(0).isConfirmed());
  }

  @Test
  void each_cause_is_shown_once_and_each_failed_cell_is_explained() {
    holds(
        is(Truth.FAILS),
        search -> {
          List<String> shown =
              search.place().blocks().stream().map(each -> each.failure().group()).toList();
          Set<String> listed =
              search.record().failures().stream()
                  .flatMap(each -> each.diagnoses().stream())
                  .map(Diagnosis::group)
                  .collect(Collectors.toSet());
          return Set.copyOf(shown).size() == shown.size()
              && shown.containsAll(listed)
              && search.lastScreen().lines().filter(line -> line.startsWith("FAILED")).count()
                  == listed.size()
              && search.record().recovery().stream()
                  .filter(cell -> cell.state().isFailure())
                  .allMatch(cell -> listed.contains(cell.diagnoses().get(0).group()));
        });
  }

  @Test
  void a_crash_and_a_hang_of_one_service_are_two_findings() {
    holds(
        stack -> stack.is(Trait.CRASHES_AND_HANGS),
        search ->
            search.place().blocks().size() == 2
                && search.lastScreen().contains("result: 2 new failures"));
  }

  @Test
  void nothing_is_printed_of_a_sound_stack_that_is_taken_back() {
    holds(
        stack ->
            stack.trait().truth() == Truth.SOUND
                && !stack.is(Trait.BACKLOG)
                && !stack.is(Trait.STATE_ON_HOST),
        search -> !search.log().contains("suspected") && search.place().blocks().isEmpty());
    holds(is(Truth.FLAKY), search -> search.place().blocks().isEmpty());
    holds(
        stack -> stack.is(Trait.LOCKED_AT_FIRST_START),
        search -> !search.log().contains("first start: ok"));
  }

  @Test
  void the_time_left_is_nearly_always_within_its_range() {
    Map<Boolean, Long> isRight =
        searches.stream()
            .filter(search -> is(Truth.FAILS).test(search.stack()))
            .flatMap(Search::areEstimatesRight)
            .collect(Collectors.partitioningBy(each -> each, Collectors.counting()));
    assertThat(isRight.get(false)).isLessThanOrEqualTo(isRight.get(true) / 10);
  }

  @Test
  void the_time_left_says_why_its_range_is_wide_while_a_failure_is_suspected() {
    Predicate<Search> saysSo =
        search ->
            search.place().glances().stream()
                .flatMap(glance -> glance.progress().left().stream())
                .anyMatch(range -> range.words().endsWith(", depending on a suspected failure"));
    holds(stack -> stack.is(Trait.STUCK_AFTER_KILL), saysSo);
    holds(stack -> stack.is(Trait.PLAIN), saysSo.negate());
  }

  @Test
  void the_progress_of_a_single_copy_says_that_it_tries_overlaps() {
    assertThat(Search.of(MadeUpStack.draw(0), 1).place().glances())
        .extracting(glance -> glance.progress().activity())
        .contains("trying overlaps")
        .noneMatch(words -> words.startsWith("overlaps: watching"));
  }

  @Test
  void a_result_without_a_verdict_names_what_it_lacks() {
    holds(
        is(Truth.IN_VAIN),
        search ->
            search.log().contains("result: unknown, because the action switchover had no effect"));
    assertThat(Search.of(MadeUpStack.draw(0), 2, 3, Optional.empty()).log())
        .contains("has had the main faults (kill, restart, outage and replace)");
  }

  @Test
  void the_last_screen_of_a_log_stays_within_120_columns_except_for_paths() {
    holds(
        any -> true,
        search ->
            search
                .lastScreen()
                .lines()
                .allMatch(line -> line.length() <= 120 || line.contains(folder.toString())));
  }

  @Test
  void an_outage_that_the_tests_notice_reads_at_least_its_minute() {
    holds(
        is(Truth.SOUND),
        search ->
            search.record().recovery().stream()
                .filter(cell -> cell.fault().equals("outage"))
                .allMatch(cell -> cell.impacts().get(0).failingSeconds() >= 55));
  }
}

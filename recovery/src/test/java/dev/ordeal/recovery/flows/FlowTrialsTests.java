package dev.ordeal.recovery.flows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.ordeal.recovery.calls.CallNames;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.recovery.calls.Resender;
import dev.ordeal.runner.cells.TrafficMode;
import dev.ordeal.runner.walk.Call;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Learns suites that are drawn at random, and run their tests in another order each time. */
class FlowTrialsTests {
  private static final int SEEDS = 36;
  private static final List<Consumer<BlogSuite>> LEARNABLE =
      List.of(
          BlogSuite::editsAPost,
          BlogSuite::deletesAPost,
          BlogSuite::changesItsOwnPassword,
          BlogSuite::usesBasicAuthentication,
          BlogSuite::commentsInABrowser);

  /** A blog, and what Ordeal has learned from three runs of some of its tests. */
  private record Learned(MadeUpBlog blog, Flows flows, Supplier<RecordedRun> tests) {
    static Learned from(long seed, int drawn, List<Consumer<BlogSuite>> further) {
      SplittableRandom random = new SplittableRandom(seed);
      List<Consumer<BlogSuite>> tests = new ArrayList<>(further);
      random.ints(drawn, 0, LEARNABLE.size()).mapToObj(LEARNABLE::get).forEach(tests::add);
      MadeUpBlog blog = new MadeUpBlog(~seed);
      CallNames names = new CallNames();
      Supplier<RecordedRun> run =
          () -> {
            BlogSuite suite = new BlogSuite(blog, names, random);
            Collections.shuffle(tests, random);
            tests.forEach(test -> test.accept(suite));
            names.endLearning();
            return suite.recorded();
          };
      List<RecordedRun> runs = Stream.generate(run).limit(3).toList();
      Learner learner = new Learner(runs.get(1), runs.get(2));
      return new Learned(
          blog,
          new FlowTrials(learner, new Users(seed + 1), clientOf(blog, runs.get(2))).all(),
          run);
    }

    Stream<String> leftOut() {
      return flows.leftOut().keySet().stream().map(Call.Request::name);
    }
  }

  private static Client clientOf(MadeUpBlog blog, RecordedRun run) {
    Resender sender = new Resender(services -> blog);
    sender.setMode(TrafficMode.REQUESTS);
    assertThatCode(() -> sender.open(run)).doesNotThrowAnyException();
    return new DirectClient(sender);
  }

  private static Client clientOf(MadeUpBlog blog) {
    BlogSuite suite = new BlogSuite(blog, new CallNames(), new SplittableRandom(0));
    suite.signsARequest();
    return clientOf(blog, suite.recorded());
  }

  private static void holds(List<Consumer<BlogSuite>> further, Consumer<Learned> law) {
    for (int seed = 0; seed < SEEDS; seed++) {
      Learned learned = Learned.from(seed, 1 + seed % 12, further);
      assertThat(learned).as("seed %s", seed).satisfies(law);
    }
  }

  @Test
  void each_request_is_learned_and_its_flow_works_on_another_copy() {
    holds(
        List.of(),
        learned -> {
          assertThat(learned.flows().reasons()).isEmpty();
          Client other = clientOf(new MadeUpBlog(99));
          Users users = new Users(-1);
          assertThat(learned.flows().byStep()).isNotEmpty();
          assertThat(
                  learned.flows().byStep().values().stream()
                      .distinct()
                      .flatMap(flow -> users.begin(flow).finish(other, Fit.OTHER_NUMBERS).stream())
                      .map(FlowRun.Taken::words))
              .isEmpty();
        });
  }

  @Test
  void a_signed_request_leaves_out_only_itself() {
    holds(
        List.of(BlogSuite::signsARequest),
        learned ->
            assertThat(learned.flows().reasons())
                .containsExactly(
                    "not learned, since it gets 403 in place of 200 when Ordeal sends it: POST /hooks"));
  }

  @Test
  void a_fixed_name_becomes_unique_and_stays_free_for_the_tests() {
    holds(
        List.of(BlogSuite::usesAFixedName),
        learned -> {
          assertThat(learned.leftOut()).isEmpty();
          Flow halfway =
              learned
                  .flows()
                  .around(new Call.Request("POST /tags", 1))
                  .orElseThrow()
                  .without(step -> step.name().name().startsWith("DELETE /tags"));
          Users users = new Users(-1);
          Stream.of(1, 2)
              .forEach(any ->
                  assertThat(users.begin(halfway).finish(clientOf(learned.blog()), Fit.LACKING))
                      .isEmpty());
          assertThat(learned.blog().tags()).hasSize(2).allMatch(tag -> tag.matches("dragons\\d+"));
          assertThat(learned.tests().get().requests()).isNotEmpty();
        });
  }

  @Test
  void no_flow_changes_a_password_or_deletes_a_record_that_the_tests_need() {
    holds(
        List.of(BlogSuite::changesSharedDataAndRestoresIt),
        learned -> {
          assertThat(learned.leftOut().filter(name -> !name.equals("POST /restore")))
              .containsExactlyInAnyOrder("PUT /password", "PUT /password", "DELETE /posts/*");
          assertThat(learned.blog().isIntact()).isTrue();
        });
  }

  @Test
  void only_the_tests_delete_the_data_of_all_users() {
    Learned learned =
        Learned.from(1, 0, List.of(BlogSuite::editsAPost, BlogSuite::deletesAllComments));

    assertThat(learned.leftOut()).containsExactly("POST /__flush__");
    assertThat(learned.blog().flushes()).isEqualTo(3);
  }

  @Test
  void a_long_suite_has_short_flows_that_share_their_login() {
    Learned learned = Learned.from(1, 0, Collections.nCopies(10, BlogSuite::editsAPost));
    Flow flow = learned.flows().around(new Call.Request("PATCH /posts/*", 5)).orElseThrow();
    Users users = new Users(-1);
    int before = learned.blog().logins();

    Stream.of(1, 2, 3)
        .forEach(
            any -> assertThat(users.through(flow, clientOf(learned.blog())).hasWorked()).isTrue());

    assertThat(flow.words())
        .isEqualTo("POST /login, POST /posts, GET /posts/*, PATCH /posts/*, GET /posts/*");
    assertThat(learned.blog().logins()).isEqualTo(before + 1);
    assertThat(learned.flows().showing(new Call.Request("POST /posts", 5)).map(Flow::words))
        .contains("POST /login, POST /posts, GET /posts/*");
  }

  @Test
  void each_write_that_a_read_follows_can_be_read_back() {
    Flows flows =
        Learned.from(
                1,
                0,
                List.of(BlogSuite::editsAPost, BlogSuite::deletesAPost, BlogSuite::usesAFixedName))
            .flows();
    assertThat(flows.readBacks())
        .extracting(each -> each.write().name().name())
        .containsExactlyInAnyOrder("POST /posts", "PATCH /posts/*", "DELETE /posts/*");
    assertThat(flows.unreadWrites())
        .containsExactlyInAnyOrder("POST /tags", "DELETE /tags/dragons");
  }

  @Test
  void a_write_that_no_read_follows_is_read_back_by_an_earlier_read_of_its_record() {
    Flows flows = Learned.from(1, 0, List.of(BlogSuite::editsAPostUnseen)).flows();
    assertThat(flows.readBacks())
        .extracting(each -> each.write().name().name())
        .containsExactly("POST /posts", "PATCH /posts/*");
  }

  @Test
  void a_second_user_has_its_own_account_and_shares_the_record() {
    Flows flows = Learned.from(1, 0, List.of(BlogSuite::likesThePostOfAnother)).flows();
    Call.Request like = new Call.Request("POST /likes/*", 1);
    Flow flow = flows.around(like).orElseThrow();
    assertThat(flows.contested()).containsExactly(like);
    assertThat(Rival.of(flow, flow.steps().getLast()).map(Flow::words))
        .contains("POST /register, POST /login, POST /likes/*");
  }

  @Test
  void of_thousands_of_requests_the_first_are_learned() {
    Flows flows = Learned.from(1, 1_200, List.of()).flows();

    assertThat(flows.byStep()).hasSizeBetween(1_000, 2_000);
    assertThat(flows.forTraffic()).hasSizeLessThanOrEqualTo(LEARNABLE.size());
  }
}

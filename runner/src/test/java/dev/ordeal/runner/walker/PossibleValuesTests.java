package dev.ordeal.runner.walker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class PossibleValuesTests {
  /** Each operation takes effect at a random moment; one of unknown outcome also after its end. */
  @Test
  void no_read_of_a_correct_register_is_outdated() {
    for (int seed = 0; seed < 300; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      PossibleValues values = new PossibleValues();
      AtomicReference<Long> register = new AtomicReference<>();
      List<Runnable> due = new ArrayList<>();
      for (long step = 0; step < 200; step++) {
        if (!due.isEmpty() && random.nextInt(4) > 0) {
          due.remove(random.nextInt(due.size())).run();
        } else if (random.nextBoolean()) {
          Predicate<Object> isOutdated = values.read("k");
          due.add(() -> {
            Long seen = register.get();
            due.add(() -> assertThat(isOutdated.test(seen)).isFalse());
          });
        } else {
          Long value = random.nextBoolean() ? null : step;
          Consumer<EventType> end =
              values.change(new Operation(value == null ? "delete" : "write", "k", value));
          switch (random.nextInt(10)) {
            case 0 -> due.add(() -> end.accept(EventType.FAIL));
            case 1 ->
                due.addAll(List.of(() -> end.accept(EventType.INFO), () -> register.set(value)));
            default ->
                due.add(() -> {
                  register.set(value);
                  due.add(() -> end.accept(EventType.OK));
                });
          }
        }
      }
    }
  }

  @Test
  void a_deleted_value_is_outdated_unless_its_write_has_an_unknown_outcome() {
    PossibleValues values = new PossibleValues();
    values.change(new Operation("write", "k", 1L)).accept(EventType.OK);
    values.change(new Operation("write", "k", 2L)).accept(EventType.INFO);
    values.change(new Operation("delete", "k", null)).accept(EventType.OK);

    assertThat(values.read("k")).accepts(1L).rejects(2L, null);
  }
}

package dev.ordeal.harness.junit;

import dev.ordeal.harness.world.World;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a test that runs in the simulation, with many seeds. The containers that it starts with
 * Testcontainers are simulated too. It may take a {@link World}, to start servers and allow faults.
 *
 * <pre>{@code
 * @SimulationTest
 * void each_order_is_charged_once(World world) throws Exception {
 *   var db = world.start("db", H2.server());
 *   var shop = world.start("shop", 2, program(Shop.class, db.url()).port(8080));
 *   world.faults(shop, db);
 *   List<String> accepted = placeOrders(shop);
 *   world.heal();
 *   world.eventually(() -> assertThat(charges(db)).containsAll(accepted).doesNotHaveDuplicates());
 * }
 * }</pre>
 *
 * <p>Each run has a new instance and new static state, in another JVM. The class's set-up,
 * tear-down and extensions run there for each run, and its methods may take the world.
 *
 * <p>Configuration parameters (of {@code junit-platform.properties}, or system properties):
 *
 * <ul>
 *   <li>{@code ordeal.seed}: the first seed (default: random)
 *   <li>{@code ordeal.seeds}, {@code ordeal.budget}: override the annotation
 *   <li>{@code ordeal.hold}: for how long a thread may be stopped so that another overtakes it
 *   <li>{@code ordeal.threads}: how many seeds run at a time (default: one for each core)
 *   <li>{@code ordeal.faults}: runs only the first seed, with these faults
 *   <li>{@code ordeal.store}: where a failing run is kept (default: {@code target/ordeal})
 * </ul>
 */
@Test
@ExtendWith(SimulationExtension.class)
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface SimulationTest {

  /** How many seeds to try at most. */
  int seeds() default 100;

  /**
   * The real time for starting new seeds, counted from the end of the first run. Shrinking has a
   * budget of the same size.
   */
  String budget() default "2m";

  /** The simulated time after which a run that has not ended fails. */
  String timeLimit() default "15m";
}

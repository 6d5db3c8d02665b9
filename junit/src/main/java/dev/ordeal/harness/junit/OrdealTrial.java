package dev.ordeal.harness.junit;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.Trial;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a test that runs trials. The method can have a {@link Trial} as a parameter; its name is
 * that of the test:
 *
 * <pre>{@code
 * @OrdealTrial
 * void stays_linearizable_when_nodes_are_killed(Trial trial) throws Exception {
 *   trial.target(new MyTarget()).on(local()).nemesis("kill").run();
 * }
 * }</pre>
 *
 * <p>With {@code @ParameterizedTest}, the test runs once for each argument, such as a fault:
 *
 * <pre>{@code
 * @OrdealTrial
 * @ParameterizedTest
 * @ValueSource(strings = {"kill", "pause", "partition:ring"})
 * void stays_linearizable(String fault, Trial trial) throws Exception {
 *   trial.target(new MyTarget()).on(local()).nemesis(fault).run();
 * }
 * }</pre>
 *
 * <p>No assertion is necessary: the test fails unless it runs a trial and every trial has the
 * expected verdict. The report, the seed and the command that repeats the trial are attached to the
 * test.
 *
 * <p>Configuration parameters (of {@code junit-platform.properties}, or system properties):
 *
 * <ul>
 *   <li>{@code ordeal.seed}: the seed of trials that do not set one (default: random)
 *   <li>{@code ordeal.store}: the run store (default: {@code target/ordeal})
 * </ul>
 */
@TestTemplate
@ExtendWith(TrialExtension.class)
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface OrdealTrial {

  /** The expected verdict of each trial, such as invalid for a system with a known bug. */
  Verdict.Status verdict() default Verdict.Status.VALID;
}

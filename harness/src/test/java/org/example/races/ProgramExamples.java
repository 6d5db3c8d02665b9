package org.example.races;

import dev.ordeal.harness.junit.SimulationTest;
import dev.ordeal.harness.world.World;

/** The {@link RacyPrograms} as a user would test them. */
public class ProgramExamples {
  private final RacyPrograms programs = new RacyPrograms();

  @SimulationTest
  void plainCheck(World world) throws Exception {
    programs.plainCheck();
  }

  @SimulationTest
  void volatileIncrement(World world) throws Exception {
    programs.volatileIncrement();
  }

  @SimulationTest
  void atomicCheck(World world) throws Exception {
    programs.atomicCheck();
  }

  @SimulationTest
  void concurrentMap(World world) throws Exception {
    programs.concurrentMap();
  }

  @SimulationTest
  void synchronizedMethods(World world) throws Exception {
    programs.synchronizedMethods();
  }

  @SimulationTest
  void earlyPublication(World world) throws Exception {
    programs.earlyPublication();
  }

  @SimulationTest
  void lockOrder(World world) throws Exception {
    programs.lockOrder();
  }

  @SimulationTest
  void threePhilosophers(World world) throws Exception {
    programs.threePhilosophers();
  }

  @SimulationTest
  void lostNotify(World world) throws Exception {
    programs.lostNotify();
  }

  @SimulationTest
  void waitWithoutLoop(World world) throws Exception {
    programs.waitWithoutLoop();
  }

  @SimulationTest
  void arrayElements(World world) throws Exception {
    programs.arrayElements();
  }

  @SimulationTest
  void staticCounter(World world) throws Exception {
    programs.staticCounter();
  }

  @SimulationTest
  void arrayList(World world) throws Exception {
    programs.arrayList();
  }

  @SimulationTest
  void hashMap(World world) throws Exception {
    programs.hashMap();
  }

  @SimulationTest
  void iteration(World world) throws Exception {
    programs.iteration();
  }

  @SimulationTest
  void dateFormat(World world) throws Exception {
    programs.dateFormat();
  }

  @SimulationTest
  void executorShutdown(World world) throws Exception {
    programs.executorShutdown();
  }

  @SimulationTest
  void futureBeforeResult(World world) throws Exception {
    programs.futureBeforeResult();
  }

  @SimulationTest
  void twoSwitches(World world) throws Exception {
    programs.twoSwitches();
  }

  @SimulationTest
  void aba(World world) throws Exception {
    programs.aba();
  }
}

package dev.ordeal.target.zookeeper;

import static dev.ordeal.target.Findings.read;

import dev.ordeal.harness.target.FixedBug;
import dev.ordeal.harness.target.FixedBug.Symptom;
import dev.ordeal.harness.target.PublishedFinding;
import java.util.List;

/** Published defects of ZooKeeper, and its documented stale reads. */
final class PublishedDefects {
  static final List<PublishedFinding> ALL =
      List.of(
          read(
              "ZOOKEEPER-2845",
              "an unfinished write reappears on one server only",
              "3.4.11",
              "3.4.12"),
          read(
              "ZOOKEEPER-3911",
              "a killed server forgets what it confirmed to a new leader",
              "3.6.2",
              "3.6.3"),
          read(
              "ZOOKEEPER-4643",
              "a server that lost power makes others drop a write",
              "3.9.1",
              "3.9.2"),
          read(
              "ZOOKEEPER-4646",
              "a write that a client has read is lost with the power",
              "3.9.1",
              "3.9.2"),
          read(
              "ZOOKEEPER-4712",
              "a server loses the writes that wait for its slow disk",
              "3.9.2",
              "3.9.3"),
          read(
              "ZOOKEEPER-4925",
              "a server that rejoins misses acknowledged writes",
              "3.9.3",
              "3.9.4"),
          read(
              "zookeeper-local-reads",
              "a read from the memory of one server is stale",
              "reads",
              "local",
              "quorum"),
          read(
              "zookeeper-no-force-sync",
              "acknowledged writes are lost with the power",
              "force-sync",
              "no",
              "yes"));

  static final List<FixedBug> WITHOUT_SCENARIO =
      List.of(
          new FixedBug("ZOOKEEPER-1489", "3.4.3", "3.4.4", Symptom.WRONG_ANSWER),
          new FixedBug("ZOOKEEPER-1653", "3.4.5", "3.4.6", Symptom.CANNOT_START),
          new FixedBug("ZOOKEEPER-1622", "3.4.5", "3.4.6", Symptom.STANDSTILL),
          new FixedBug("ZOOKEEPER-2201", "3.4.6", "3.4.7", Symptom.STANDSTILL),
          new FixedBug("ZOOKEEPER-2247", "3.4.8", "3.4.9", Symptom.STANDSTILL),
          new FixedBug("ZOOKEEPER-2355", "3.4.10", "3.4.11", Symptom.WRONG_ANSWER),
          new FixedBug("ZOOKEEPER-3701", "3.5.6", "3.5.7", Symptom.WRONG_ANSWER),
          new FixedBug("ZOOKEEPER-2307", "3.5.7", "3.5.8", Symptom.CANNOT_START),
          new FixedBug("ZOOKEEPER-2418", "3.5.10", "3.6.0", Symptom.WRONG_ANSWER),
          new FixedBug("ZOOKEEPER-3642", "3.6.2", "3.6.3", Symptom.WRONG_ANSWER),
          new FixedBug("ZOOKEEPER-4269", "3.6.2", "3.6.3", Symptom.CANNOT_START),
          new FixedBug("ZOOKEEPER-2332", "3.9.2", "3.9.3", Symptom.CANNOT_START));

  private PublishedDefects() {}
}

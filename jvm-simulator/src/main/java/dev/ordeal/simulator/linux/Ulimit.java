package dev.ordeal.simulator.linux;

import java.util.List;

/** The resources of getrlimit(2), in the order of their numbers, and under Docker's names. */
public enum Ulimit {
  CPU("cpu time", "seconds"),
  FSIZE("file size", "bytes"),
  DATA("data size", "bytes"),
  STACK("stack size", "bytes"),
  CORE("core file size", "bytes"),
  RSS("resident set", "bytes"),
  NPROC("processes", "processes"),
  NOFILE("open files", "files"),
  MEMLOCK("locked memory", "bytes"),
  AS("address space", "bytes"),
  LOCKS("file locks", "locks"),
  SIGPENDING("pending signals", "signals"),
  MSGQUEUE("msgqueue size", "bytes"),
  NICE("nice priority", ""),
  RTPRIO("realtime priority", ""),
  RTTIME("realtime timeout", "us");

  /** A {@code struct rlimit}, whose numbers are unsigned. */
  public record Limit(long soft, long hard) {}

  static final List<Ulimit> BY_NUMBER = List.of(values());

  final String label;
  final String unit;

  Ulimit(String label, String unit) {
    this.label = label;
    this.unit = unit;
  }

  int number() {
    return BY_NUMBER.indexOf(this);
  }
}

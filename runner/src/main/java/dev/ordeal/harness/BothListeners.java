package dev.ordeal.harness;

import java.nio.file.Path;

/** Passes everything to two listeners. */
record BothListeners(TrialListener first, TrialListener second) implements TrialListener {
  @Override
  public void planned(TrialPlan plan, Path directory) {
    first.planned(plan, directory);
    second.planned(plan, directory);
  }

  @Override
  public void preparing(String step, String detail) {
    first.preparing(step, detail);
    second.preparing(step, detail);
  }

  @Override
  public void began(long environmentNanos) {
    first.began(environmentNanos);
    second.began(environmentNanos);
  }

  @Override
  public void version(String version) {
    first.version(version);
    second.version(version);
  }

  @Override
  public void said(String line) {
    first.said(line);
    second.said(line);
  }

  @Override
  public void progress(Progress progress) {
    first.progress(progress);
    second.progress(progress);
  }

  @Override
  public void judged(TrialResult result) {
    first.judged(result);
    second.judged(result);
  }
}

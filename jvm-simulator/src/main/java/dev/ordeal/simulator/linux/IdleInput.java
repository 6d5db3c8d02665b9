package dev.ordeal.simulator.linux;

/** A standard input that stays open, and on which nothing arrives. */
final class IdleInput extends Pollable {
  IdleInput(Kernel kernel) {
    super(kernel);
  }

  @Override
  int fileType() {
    return S_IFIFO;
  }

  @Override
  int available() {
    return 0;
  }

  @Override
  int readiness(Task asking) {
    return 0;
  }

  @Override
  long read(Call call, IoVector into) {
    if (into.length() > 0) {
      await(call.task(), POLLIN);
    }
    return 0;
  }
}

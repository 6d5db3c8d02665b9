package dev.ordeal.simulator.linux;

import java.util.function.Consumer;

/** The standard streams of a program: input is empty, and output goes to the harness. */
final class Console extends Pollable {
  private final Consumer<byte[]> output;

  Console(Kernel kernel, Consumer<byte[]> output) {
    super(kernel);
    this.output = output;
  }

  @Override
  int fileType() {
    return S_IFIFO;
  }

  @Override
  long read(Call call, IoVector into) {
    return 0;
  }

  @Override
  long write(Call call, IoVector from) {
    output.accept(from.gather());
    return from.length();
  }

  Consumer<byte[]> output() {
    return output;
  }
}

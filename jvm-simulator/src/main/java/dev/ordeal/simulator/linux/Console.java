package dev.ordeal.simulator.linux;

/** The standard streams of a program: input is empty, and output goes to the host's log. */
final class Console extends Pollable {
  private final ProgramOutput output;

  Console(Kernel kernel, ProgramOutput output) {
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
    output.write(from.gather());
    return from.length();
  }
}

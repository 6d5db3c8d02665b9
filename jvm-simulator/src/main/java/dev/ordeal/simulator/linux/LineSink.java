package dev.ordeal.simulator.linux;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** An open {@link Mount.Lines}. Lines of different writers never mix. */
final class LineSink extends OpenFile {
  private final Consumer<String> reader;
  private final ByteArrayOutputStream unfinished = new ByteArrayOutputStream();

  LineSink(Kernel kernel, Inode inode, int flags) {
    super(kernel, inode, flags);
    reader = inode.lineReader.orElseThrow();
  }

  @Override
  long read(Call call, IoVector into) {
    return 0;
  }

  @Override
  long write(Call call, IoVector from) throws IOException {
    if (!writes()) {
      throw Errno.EBADF.error();
    }
    for (byte each : from.gather()) {
      if (each == '\n') {
        endLine();
      } else {
        unfinished.write(each);
      }
    }
    return from.length();
  }

  private void endLine() {
    try {
      Unsimulated.run(() -> reader.accept(unfinished.toString(StandardCharsets.UTF_8)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    unfinished.reset();
  }

  @Override
  void closed() {
    super.closed();
    if (unfinished.size() > 0) {
      endLine();
    }
  }

  @Override
  long seek(Call call, long offset, int whence) {
    return 0;
  }
}

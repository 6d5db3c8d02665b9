package dev.ordeal.simulator.linux;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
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
        Unsimulated.run(() -> reader.accept(unfinished.toString(StandardCharsets.UTF_8)));
        unfinished.reset();
      } else {
        unfinished.write(each);
      }
    }
    return from.length();
  }

  @Override
  long seek(Call call, long offset, int whence) {
    return 0;
  }
}

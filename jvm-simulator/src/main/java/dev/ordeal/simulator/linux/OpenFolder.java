package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An open folder, which lists its entries in the order of their names. */
final class OpenFolder extends OpenFile {
  /** Where the name begins in a {@code struct linux_dirent64}. */
  private static final int NAME_OFFSET = 19;

  private static final int TYPE_SHIFT = 12;
  private static final List<String> DOTS = List.of(".", "..");

  private record Entry(String name, long number, int type) {}

  private List<Entry> entries = List.of();
  private int position;

  OpenFolder(Kernel kernel, Inode inode, int flags) {
    super(kernel, inode, flags);
  }

  @Override
  long read(Call call, IoVector into) {
    throw Errno.EISDIR.error();
  }

  @Override
  long write(Call call, IoVector from) {
    throw Errno.EBADF.error();
  }

  @Override
  long seek(Call call, long offset, int whence) {
    long wanted = offset + (whence == SEEK_CUR ? position : 0);
    if (wanted < 0 || wanted > Integer.MAX_VALUE || whence > SEEK_CUR) {
      throw Errno.EINVAL.error();
    }
    position = (int) wanted;
    return position;
  }

  /** Answers {@code getdents64}. */
  long list(Call call, HostFiles files, PathResolver paths) throws IOException {
    if (position == 0 || entries.isEmpty()) {
      entries = entries(call, files, paths);
    }
    ByteArrayOutputStream listed = new ByteArrayOutputStream();
    for (; position < entries.size(); position++) {
      Entry entry = entries.get(position);
      byte[] name = Struct.text(entry.name);
      int length = (NAME_OFFSET + name.length + Long.BYTES - 1) & -Long.BYTES;
      if (listed.size() + length > call.intArg(2)) {
        break;
      }
      listed.writeBytes(
          Struct.of(length)
              .putLong(entry.number)
              .putLong(position + 1L)
              .putShort((short) length)
              .put((byte) (entry.type >> TYPE_SHIFT))
              .put(name)
              .array());
    }
    call.memory().write(call.arg(1), listed.toByteArray());
    return listed.size() == 0 && position < entries.size() ? Errno.EINVAL.result() : listed.size();
  }

  List<String> names(Call call, HostFiles files, PathResolver paths) throws IOException {
    return entries(call, files, paths).stream().map(Entry::name).toList();
  }

  private List<Entry> entries(Call call, HostFiles files, PathResolver paths) throws IOException {
    Optional<GeneratedFile> generated =
        inode.name.area() == RealPath.Area.GENERATED
            ? paths.name(call, PathArgument.of(paths.seen(inode))).generated()
            : Optional.empty();
    if (generated.isPresent() && generated.get() instanceof GeneratedFile.Folder folder) {
      List<Entry> all = new ArrayList<>();
      DOTS.forEach(name -> all.add(new Entry(name, inode.number, Inode.S_IFDIR)));
      folder.entries().get().forEach((name, file) -> all.add(new Entry(name, 1, file.type())));
      all.subList(DOTS.size(), all.size()).sort(Comparator.comparingInt(OpenFolder::digits));
      return all;
    }
    if (inode.name.area() == RealPath.Area.GENERATED) {
      throw Errno.ENOENT.error(); // Its process is gone.
    }
    List<Entry> found = new ArrayList<>();
    String seen = paths.seen(inode);
    for (String name :
        Stream.concat(DOTS.stream(), files.table(inode.name).names(inode).stream()).toList()) {
      paths
          .entry(call, seen, inode, name)
          .inode()
          .ifPresent(file -> found.add(new Entry(name, file.number, file.type())));
    }
    files
        .prepared()
        .below(inode.name)
        .forEach((name, file) -> {
          if (!name.contains("/")) {
            found.add(new Entry(name, file.number(), Inode.S_IFREG));
          }
        });
    found.subList(DOTS.size(), found.size()).sort(Comparator.comparing(Entry::name));
    return found;
  }

  /** Sorts numbers by their size, behind all other names. */
  private static int digits(Entry entry) {
    return Character.isDigit(entry.name.charAt(0)) ? entry.name.length() : 0;
  }
}

package dev.ordeal.simulator;

import static dev.ordeal.simulator.DiskCase.Certainty.ALWAYS;
import static dev.ordeal.simulator.DiskCase.Certainty.ON_EXT4;
import static dev.ordeal.simulator.DiskCase.Certainty.SOMETIMES;
import static dev.ordeal.simulator.DiskUser.PAGE;
import static dev.ordeal.simulator.DiskUser.force;
import static dev.ordeal.simulator.DiskUser.letters;
import static dev.ordeal.simulator.DiskUser.old;
import static dev.ordeal.simulator.DiskUser.open;
import static dev.ordeal.simulator.DiskUser.page;
import static java.nio.channels.FileChannel.MapMode.READ_WRITE;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.FileOutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/**
 * Short programs, each with what it saw on a real ext4 and what a power failure left of its file.
 * They close nothing, like a process that is killed.
 */
enum DiskCase {
  FORCED_FOLDER(ALWAYS, "empty") {
    @Override
    void run(DiskUser user) throws Exception {
      Files.createFile(user.file);
      force(user.folder);
    }
  },
  FORCED_FOLDER_THAT_IS_RENAMED(ALWAYS, "empty") {
    @Override
    void run(DiskUser user) throws Exception {
      Path inner = Files.createDirectory(user.other);
      Files.createFile(inner.resolve("marker"));
      force(inner);
      Files.move(inner, user.folder.resolve("moved"));
      Files.createSymbolicLink(user.file, Path.of("moved/marker"));
      force(user.folder);
    }
  },
  FORCED_FOLDER_WITHOUT_DATA(SOMETIMES, "empty") {
    @Override
    void run(DiskUser user) throws Exception {
      open(user.file).write(page('n'));
      force(user.folder);
    }
  },
  FORCE_AFTER_THE_FIRST_NAME_IS_GONE(ALWAYS, "4096n") {
    @Override
    void run(DiskUser user) throws Exception {
      FileChannel channel = open(user.other);
      Files.createLink(user.file, user.other);
      Files.delete(user.other);
      channel.write(page('n'));
      channel.force(true);
      force(user.folder);
    }
  },
  MAPPING_AFTER_THE_FIRST_NAME_IS_GONE(ALWAYS, "4096n") {
    @Override
    void run(DiskUser user) throws Exception {
      MappedByteBuffer memory = open(user.other).map(READ_WRITE, 0, PAGE);
      Files.createLink(user.file, user.other);
      Files.delete(user.other);
      memory.put(page('n'));
      memory.force();
      force(user.folder);
    }
  },
  PLAIN_WRITE_AFTER_RWD(SOMETIMES, "4096o") {
    @Override
    void run(DiskUser user) throws Exception {
      old(user.file, PAGE);
      new RandomAccessFile(user.file.toFile(), "rwd").close();
      open(user.file).write(page('n'));
    }
  },
  DSYNC_WRITES_OF_ALL_KINDS(ALWAYS, "1a2b3c4o5d6e") {
    @Override
    void run(DiskUser user) throws Exception {
      FileChannel channel = FileChannel.open(user.file, CREATE, WRITE, DSYNC);
      channel.write(letters('a', 1));
      channel.write(new ByteBuffer[] {letters('b', 2), letters('c', 3)});
      old(user.other, 4).transferTo(0, 4, channel);
      AsynchronousFileChannel.open(user.file, WRITE, DSYNC).write(letters('d', 5), 10).get();
      Files.write(user.file, letters('e', 6).array(), APPEND, SYNC);
    }
  },
  DATA_BEHIND_ITS_DSYNC_MARK(SOMETIMES, "4096o4096m") {
    @Override
    void run(DiskUser user) throws Exception {
      old(user.file, 2 * PAGE).write(page('n'), 0);
      FileChannel.open(user.file, WRITE, DSYNC).write(page('m'), PAGE);
    }
  },
  DSYNC_AFTER_A_TRUNCATION(ALWAYS, "10o8182.1n") {
    @Override
    void run(DiskUser user) throws Exception {
      old(user.file, 4 * PAGE).truncate(10);
      FileChannel.open(user.file, WRITE, DSYNC).write(letters('n', 1), 2 * PAGE);
    }
  },
  FORCED_RANGE(ALWAYS, "8192.4096n4096.") {
    @Override
    void run(DiskUser user) throws Exception {
      MappedByteBuffer memory = old(user.file, 0).map(READ_WRITE, PAGE, 3 * PAGE);
      memory.put(PAGE, page('n').array());
      memory.force(PAGE, PAGE);
    }
  },
  OUTSIDE_THE_FORCED_RANGE(SOMETIMES, "4096o4096m") {
    @Override
    void run(DiskUser user) throws Exception {
      MappedByteBuffer memory = old(user.file, 2 * PAGE).map(READ_WRITE, 0, 2 * PAGE);
      memory.put(page('n')).put(page('m'));
      memory.force(PAGE, PAGE);
    }
  },
  UNFORCED_COPY(SOMETIMES, "gone") {
    @Override
    void run(DiskUser user) throws Exception {
      old(user.other, PAGE);
      Files.copy(user.other, user.file);
    }
  },
  FORCED_COPY(ALWAYS, "4096o") {
    @Override
    void run(DiskUser user) throws Exception {
      old(user.other, PAGE);
      force(Files.copy(user.other, user.file));
    }
  },
  UNFORCED_RENAME(SOMETIMES, "gone") {
    @Override
    void run(DiskUser user) throws Exception {
      old(user.other, PAGE);
      Files.move(user.other, user.file);
    }
  },
  RENAME_THEN_FSYNC(ALWAYS, "4096o") {
    @Override
    void run(DiskUser user) throws Exception {
      old(user.other, PAGE);
      force(Files.move(user.other, user.file));
    }
  },
  RENAME_THEN_FDATASYNC(SOMETIMES, "gone") {
    @Override
    void run(DiskUser user) throws Exception {
      FileChannel channel = old(user.other, PAGE);
      Files.move(user.other, user.file);
      channel.force(false);
    }
  },
  TRUNCATION_THEN_FDATASYNC(ALWAYS, "10o") {
    @Override
    void run(DiskUser user) throws Exception {
      old(user.file, PAGE).truncate(10).force(false);
    }
  },
  TRUNCATION_THEN_ANOTHER_OVERWRITE(SOMETIMES, "4096o") {
    @Override
    void run(DiskUser user) throws Exception {
      FileChannel channel = old(user.other, PAGE);
      old(user.file, PAGE).truncate(10);
      channel.write(page('n'), 0);
      channel.force(false);
    }
  },
  TRUNCATION_THEN_FSYNC_OF_A_CLEAN_FILE(SOMETIMES, "4096o") {
    @Override
    void run(DiskUser user) throws Exception {
      FileChannel channel = old(user.other, PAGE);
      old(user.file, PAGE).truncate(10);
      channel.force(true);
    }
  },
  TRUNCATION_THEN_ANOTHER_APPEND(ON_EXT4, "10o") {
    @Override
    void run(DiskUser user) throws Exception {
      FileChannel channel = old(user.other, PAGE);
      old(user.file, PAGE).truncate(10);
      channel.write(page('n'));
      channel.force(false);
    }
  },
  INTERRUPTED_FORCE(ALWAYS, "ClosedByInterruptException, true, ClosedChannelException, 1o") {
    @Override
    void run(DiskUser user) throws Exception {
      FileChannel channel = old(user.file, 1);
      Thread.currentThread().interrupt();
      user.attempt(() -> channel.force(true));
      user.note(Thread::interrupted);
      user.attempt(() -> channel.force(true));
    }
  },
  FORCE_KEEPS_AN_UNPARK(ALWAYS, "1o") {
    @Override
    void run(DiskUser user) throws Exception {
      FileChannel channel = old(user.file, 1);
      LockSupport.unpark(Thread.currentThread());
      channel.force(true);
      LockSupport.park();
    }
  },
  FAILED_SYNC(ALWAYS, "SyncFailedException: sync failed, 4096o") {
    @Override
    void run(DiskUser user) throws Exception {
      old(user.file, PAGE);
      RandomAccessFile random = new RandomAccessFile(user.file.toFile(), "rw");
      random.write('n');
      user.failing(random.getFD()::sync);
      random.getFD().sync();
    }
  },
  FAILED_FORCE_AND_A_REWRITE(ALWAYS, "IOException: EIO, 4096n4096o") {
    @Override
    void run(DiskUser user) throws Exception {
      FileChannel channel = old(user.file, 2 * PAGE);
      channel.write(letters('n', 2 * PAGE), 0);
      user.failing(() -> channel.force(false));
      channel.write(page('n'), 0);
      channel.force(false);
    }
  },
  FAILED_MAPPING_AND_A_REWRITE(
      ALWAYS,
      "UncheckedIOException: IOException: EIO (msync with parameter MS_SYNC failed), 4096n") {
    @Override
    void run(DiskUser user) throws Exception {
      MappedByteBuffer memory = old(user.file, PAGE).map(READ_WRITE, 0, PAGE);
      memory.put(0, page('n').array());
      user.failing(memory::force);
      memory.put(0, page('n').array());
      memory.force();
    }
  },
  FAILED_DSYNC_WRITE_AND_A_RETRY(ALWAYS, "IOException: EIO, 4096n") {
    @Override
    void run(DiskUser user) throws Exception {
      old(user.file, PAGE);
      FileChannel channel = FileChannel.open(user.file, WRITE, DSYNC);
      ByteBuffer data = page('n');
      user.failing(() -> channel.write(data));
      channel.write(data);
    }
  },
  FAILED_RWD_WRITE(ALWAYS, "IOException: EIO, 4096o") {
    @Override
    void run(DiskUser user) throws Exception {
      old(user.file, PAGE);
      user.failing(() -> new RandomAccessFile(user.file.toFile(), "rwd").write('n'));
    }
  },
  FULL_CHANNEL(ALWAYS, "10, 96, 96, IOException: ENOSPC, 10a3990o50c46d") {
    @Override
    void run(DiskUser user) throws Exception {
      FileChannel channel = old(user.file, 4000);
      user.fillDisk();
      user.note(() -> channel.write(letters('a', 10), 0));
      user.note(() -> channel.write(page('b'), 4000));
      user.note(() -> channel.write(new ByteBuffer[] {letters('c', 50), page('d')}));
      user.note(() -> channel.write(page('e')));
      channel.force(true);
    }
  },
  FULL_STREAM(ALWAYS, "ok, IOException: ENOSPC, IOException: ENOSPC, 4000o1a95b") {
    @Override
    void run(DiskUser user) throws Exception {
      old(user.file, 4000);
      FileOutputStream stream = new FileOutputStream(user.file.toFile(), true);
      user.fillDisk();
      user.attempt(() -> stream.write('a'));
      user.attempt(() -> stream.write(page('b').array()));
      user.attempt(() -> stream.write('c'));
      force(user.file);
    }
  },
  FULL_HOLE(ALWAYS, "ok, IOException: ENOSPC, 4094o2n4096.") {
    @Override
    void run(DiskUser user) throws Exception {
      old(user.file, PAGE);
      RandomAccessFile random = new RandomAccessFile(user.file.toFile(), "rw");
      user.fillDisk();
      user.attempt(() -> random.setLength(2 * PAGE));
      random.seek(PAGE - 2);
      user.attempt(() -> random.writeBytes("nnn"));
      force(user.file);
    }
  },
  FULL_BUT_RESERVED_WITH_ZEROS(ALWAYS, "4096, 4096o") {
    @Override
    void run(DiskUser user) throws Exception {
      FileChannel source = old(user.other, PAGE);
      open(user.file).write(ByteBuffer.allocate(PAGE));
      user.fillDisk();
      user.note(() -> source.transferTo(0, PAGE, open(user.file)));
      force(user.file);
    }
  },
  FULL_COPIES(
      ALWAYS, "IOException: ENOSPC, false, IOException: ENOSPC, IOException: ENOSPC, empty") {
    @Override
    void run(DiskUser user) throws Exception {
      FileChannel source = old(user.other, PAGE);
      user.fillDisk();
      user.attempt(() -> Files.copy(user.other, user.file));
      user.note(() -> Files.exists(user.file));
      user.note(() -> source.transferTo(0, PAGE, open(user.file)));
      user.note(() -> open(user.file).transferFrom(source.position(0), 0, PAGE));
      force(user.file);
    }
  },
  FULL_ASYNCHRONOUS_CHANNEL(ALWAYS, "ExecutionException: IOException: ENOSPC, 4096o") {
    @Override
    void run(DiskUser user) throws Exception {
      old(user.file, PAGE);
      user.fillDisk();
      user.note(() -> AsynchronousFileChannel.open(user.file, WRITE).write(page('n'), PAGE).get());
    }
  },
  FULL_FOLDER(ALWAYS, "FileSystemException: file: ENOSPC, false, ok, gone") {
    @Override
    void run(DiskUser user) throws Exception {
      user.fillDisk();
      user.attempt(() -> Files.createDirectory(user.file));
      user.note(user.file.toFile()::mkdir);
      user.attempt(() -> Files.createDirectories(user.folder));
    }
  };

  /** When the simulation must give the outcome of Linux. */
  enum Certainty {
    /** With each seed, on both kinds of disk. */
    ALWAYS,
    /** With each seed on "ext4". */
    ON_EXT4,
    /** With some seed on "ext4". */
    SOMETIMES
  }

  final Certainty certainty;
  final String onLinux;

  DiskCase(Certainty certainty, String onLinux) {
    this.certainty = certainty;
    this.onLinux = onLinux;
  }

  abstract void run(DiskUser user) throws Exception;
}

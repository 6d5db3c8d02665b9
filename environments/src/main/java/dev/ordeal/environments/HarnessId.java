package dev.ordeal.environments;

import dev.ordeal.targetapi.installed.UserCache;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies a harness process. Everything that a trial creates is labelled with {@code
 * <pid>@<start time>@<host>}, so that a later run can tell whether its harness is still alive.
 *
 * <p>Pids are reused; together with the start time they are unique. The host stands for the machine
 * and the pid namespace, since one container engine may serve several of each. Whether a harness on
 * another host is alive cannot be determined here.
 *
 * @param pid the process id of the harness
 * @param start the start time of that process, in the units of this machine's kernel
 * @param host a hash of the machine and the pid namespace
 */
public record HarnessId(long pid, String start, String host) {
  private static final Pattern FORM = Pattern.compile("(\\d+)@(\\w+)@(\\w+)");

  /** Field 22 of /proc/pid/stat, counted from the parenthesis that closes the command's name. */
  private static final int START_TIME_AFTER_COMMAND = 19;

  private static final HarnessId OWN = readOwn();

  /** Returns the id of this process. */
  public static HarnessId own() {
    return OWN;
  }

  private static HarnessId readOwn() {
    long pid = ProcessHandle.current().pid();
    return new HarnessId(pid, startOf(pid).orElse("unknown"), thisHost());
  }

  /** Parses an id, ignoring white space around it; empty if the text is none. */
  public static Optional<HarnessId> parse(String text) {
    Matcher matcher = FORM.matcher(text.strip());
    if (!matcher.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        new HarnessId(Long.parseLong(matcher.group(1)), matcher.group(2), matcher.group(3)));
  }

  /** Returns whether the harness ran on this host and has ended. */
  public boolean isDead() {
    return host.equals(OWN.host) && !startOf(pid).equals(Optional.of(start));
  }

  @Override
  public String toString() {
    return pid + "@" + start + "@" + host;
  }

  private static Optional<String> startOf(long pid) {
    Path stat = Path.of("/proc", Long.toString(pid), "stat");
    if (Files.isDirectory(Path.of("/proc/self"))) {
      try {
        String text = Files.readString(stat, StandardCharsets.ISO_8859_1);
        String[] fields = text.substring(text.lastIndexOf(')') + 2).split(" ", -1);
        boolean ended = fields[0].equals("Z") || fields[0].equals("X");
        return ended ? Optional.empty() : Optional.of(fields[START_TIME_AFTER_COMMAND]);
      } catch (IOException gone) {
        return Optional.empty();
      }
    }
    return ProcessHandle.of(pid)
        .filter(ProcessHandle::isAlive)
        .map(process -> process.info().startInstant().map(Instant::toEpochMilli).orElse(0L))
        .map(String::valueOf);
  }

  private static String thisHost() {
    String machine = read(Path.of("/etc/machine-id"));
    String name = read(Path.of("/proc/sys/kernel/hostname"));
    byte[] all =
        String.join(" ", (machine + name).isEmpty() ? storedId() : machine, name, pidNamespace())
            .getBytes(StandardCharsets.UTF_8);
    return UUID.nameUUIDFromBytes(all).toString().substring(0, 8);
  }

  /** A system other than Linux has none of those files, and so all its machines would be alike. */
  private static String storedId() {
    Path file = UserCache.folder("machine-id");
    String fresh = UUID.randomUUID().toString();
    try {
      Files.createDirectories(file.getParent());
      Files.writeString(file, fresh, StandardOpenOption.CREATE_NEW);
      return fresh;
    } catch (IOException existsOrCannotBeStored) {
      return read(file).isEmpty() ? fresh : read(file);
    }
  }

  private static String pidNamespace() {
    try {
      return Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString();
    } catch (IOException noSuchThing) {
      return "";
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file).strip();
    } catch (IOException absent) {
      return "";
    }
  }
}

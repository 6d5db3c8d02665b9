package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.net.HostNetwork;
import dev.ordeal.simulator.process.HostClock;
import dev.ordeal.simulator.thread.Budget;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * How the simulated world of Java programs behaves without faults.
 *
 * @param interleaving how threads take turns
 * @param window how many bytes a connection takes at first before the other side reads them
 * @param shortReads whether some writes travel in several packets
 * @param disk what a power failure leaves
 * @param asserts whether assertions are on in all nodes
 * @param steps the budget, after which a trial is given up
 * @param date the day on which the simulation starts, at midnight UTC
 * @param backOff whether a connection waits for its next retry after a heal, instead of 200 ms
 * @param shortcuts whether polling is slowed and RSA keys are reused, to save processor time
 * @param settled whether all that the first start has written is on the disk once the cluster is
 *     ready
 * @param keptDisks whether containers start from the disks that their entry scripts have set up
 */
public record ProgramWorld(
    InterleavingKind interleaving,
    int window,
    boolean shortReads,
    DiskModel disk,
    boolean asserts,
    long steps,
    LocalDate date,
    boolean backOff,
    boolean shortcuts,
    boolean settled,
    boolean keptDisks,
    ImageJava imageJava,
    Races races) {

  public static final String KEPT_DISKS = "keptDisks";

  /** The world of a trial that says nothing else. */
  public static final ProgramWorld DEFAULT =
      new ProgramWorld(
          InterleavingKind.RANDOM,
          HostNetwork.USUAL_WINDOW,
          false,
          false,
          false,
          Budget.USUAL_STEPS,
          LocalDate.ofInstant(HostClock.USUAL_BEGINNING, ZoneOffset.UTC));

  /** The names of its settings. */
  public static final List<String> SETTINGS = List.copyOf(DEFAULT.all().keySet());

  /** Linux gives no connection less. */
  private static final int SMALLEST_WINDOW = 4096;

  private static final int LARGEST_WINDOW = 1 << 30;
  private static final List<Integer> SMALL_WINDOWS = List.of(8 << 10, 64 << 10);

  /** The budget of a walk of a search, unless its system needs more. */
  public static final long STEPS_OF_SEARCH = 3_000_000;

  /** Creates a world without back-off and shortcuts. */
  public ProgramWorld(
      InterleavingKind interleaving,
      int window,
      boolean shortReads,
      boolean ext4,
      boolean asserts,
      long steps,
      LocalDate date) {
    this(
        interleaving,
        window,
        shortReads,
        ext4 ? DiskModel.EXT4 : DiskModel.FORCED,
        asserts,
        steps,
        date,
        false,
        false,
        true,
        false,
        ImageJava.OWN,
        Races.NONE);
  }

  /** Returns a world for one trial of a search. */
  public static ProgramWorld drawn(SplittableRandom random) {
    return new ProgramWorld(
        random.nextBoolean() ? InterleavingKind.PRIORITIES : InterleavingKind.RANDOM,
        random.nextInt(4) == 0
            ? SMALL_WINDOWS.get(random.nextInt(SMALL_WINDOWS.size()))
            : DEFAULT.window,
        random.nextInt(4) == 0,
        random.nextBoolean() ? DiskModel.EXT4 : DiskModel.FORCED,
        random.nextInt(4) == 0,
        STEPS_OF_SEARCH,
        DEFAULT.date,
        random.nextInt(4) == 0,
        true,
        true,
        false,
        ImageJava.OWN,
        Races.NONE);
  }

  private Map<String, Object> all() {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("interleaving", interleaving.toString());
    all.put("window", (long) window);
    all.put("shortReads", shortReads);
    all.put(DiskModel.SETTING, disk.toString());
    all.put("asserts", asserts);
    all.put("steps", steps);
    all.put("date", date.toString());
    all.put("backOff", backOff);
    all.put("shortcuts", shortcuts);
    all.put("settled", settled);
    all.put(KEPT_DISKS, keptDisks);
    all.putAll(imageJava.setting());
    all.putAll(races.settings());
    return all;
  }

  /** Returns the differences from {@link #DEFAULT} by name. */
  public Map<String, Object> settings() {
    Map<String, Object> settings = all();
    settings.entrySet().removeAll(DEFAULT.all().entrySet());
    return settings;
  }

  /**
   * Returns a copy with those settings changed that are among {@link #SETTINGS}.
   *
   * @throws IllegalArgumentException if a value is wrong
   */
  public ProgramWorld with(Map<String, Object> settings) {
    Map<String, Object> all = all();
    all.putAll(settings);
    return new ProgramWorld(
        InterleavingKind.named(all.get("interleaving")),
        (int) number(all, "window", SMALLEST_WINDOW, LARGEST_WINDOW),
        flag(all, "shortReads"),
        DiskModel.named(all.get(DiskModel.SETTING)),
        flag(all, "asserts"),
        number(all, "steps", 1, Long.MAX_VALUE),
        date(all.get("date")),
        flag(all, "backOff"),
        flag(all, "shortcuts"),
        flag(all, "settled"),
        flag(all, KEPT_DISKS),
        ImageJava.named(all.get(ImageJava.SETTING)),
        Races.of(all));
  }

  /** Returns a copy with another interleaving. */
  public ProgramWorld with(InterleavingKind other) {
    return new ProgramWorld(
        other,
        window,
        shortReads,
        disk,
        asserts,
        steps,
        date,
        backOff,
        shortcuts,
        settled,
        keptDisks,
        imageJava,
        races);
  }

  private static long number(Map<String, Object> all, String name, long least, long most) {
    Object value = all.get(name);
    if (value instanceof Integer || value instanceof Long) {
      long number = ((Number) value).longValue();
      if (least <= number && number <= most) {
        return number;
      }
    }
    throw new IllegalArgumentException(
        "the setting '%s' must be a whole number %s, not %s"
            .formatted(
                name,
                most == Long.MAX_VALUE ? "of at least " + least : "from " + least + " to " + most,
                value));
  }

  private static LocalDate date(Object value) {
    String wrong =
        "the setting 'date' must be a day from 1970 to 2199, such as 2027-03-31, not " + value;
    try {
      LocalDate date = LocalDate.parse(String.valueOf(value));
      if (date.getYear() < 1970 || date.getYear() > 2199) {
        throw new IllegalArgumentException(wrong);
      }
      return date;
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException(wrong, e);
    }
  }

  private static boolean flag(Map<String, Object> all, String name) {
    if (all.get(name) instanceof Boolean flag) {
      return flag;
    }
    throw new IllegalArgumentException(
        "the setting '%s' must be true or false, not %s".formatted(name, all.get(name)));
  }

  /** Returns the default world, and then this one with each setting taken back. The date stays. */
  public List<ProgramWorld> quieter() {
    List<ProgramWorld> quieter =
        new ArrayList<>(List.of(DEFAULT.with(Map.of(StartDate.SETTING, date))));
    settings().keySet().forEach(name -> quieter.add(with(Map.of(name, DEFAULT.all().get(name)))));
    if (disk == DiskModel.POSIX) {
      quieter.add(with(Map.of(DiskModel.SETTING, DiskModel.EXT4.toString())));
    }
    return quieter.stream()
        .filter(world -> world.date.equals(date) && !world.equals(this))
        .distinct()
        .toList();
  }

  /** Gives a host its date, network and disk. */
  void prepare(Host host) {
    host.setBeginning(date.atStartOfDay(ZoneOffset.UTC).toInstant());
    host.network().setWindow(window);
    host.network().setBackOff(backOff);
    if (shortReads) {
      host.network().splitPackets();
    }
    switch (disk) {
      case FORCED -> {}
      case EXT4 -> host.disk().actAsExt4();
      case POSIX -> host.disk().actAsPosix();
    }
  }

  /** Returns the options for {@code assert} of a node; a command's own come last and so win. */
  List<String> assertions(JavaCommand command) {
    List<String> options = new ArrayList<>(asserts ? List.of("-ea") : List.of());
    options.addAll(command.assertions());
    return options;
  }
}

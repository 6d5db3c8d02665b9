package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs run in containers as under Docker. Each test has hosts of its own in one simulation. */
class LinuxContainerTests {
  private static final int EXT4_HOSTS = 8;
  private static final String STEPS =
      """
      container loads IMAGE user,app
      sh loads movable; /opt/bin/fixed; /opt/bin/raised; /opt/bin/orphaned 2>&-; echo $?
      container user IMAGE user,app name,box folder,/new/folder
      sh user id; echo $$ $PPID $HOME $HOSTNAME $PWD; cat /etc/hostname /data/secret; stat -c '%a %U %Y' /data/a
      container power IMAGE volume,power,/data
      sh power cd /data; echo new > a; echo new >> b; sync b; chown app:staff b; rm c; mv sub moved; echo new > /etc/group; echo new > /lost
      container names IMAGE tmpfs,/linked/memory
      sh names cd /data; rmdir sub memory; exec 3< a; read x <&3; echo more >> a; cat <&3; rm -r sub; mkdir sub; chmod +x /opt/plain; /opt/plain; echo * sub/*
      container sealed IMAGE bind,OUTSIDE,/bound bind,OUTSIDE/mine,/etc/mine,ro bind,OUTSIDE/mine,/dev/zero
      sh sealed echo new > /dev/zero; cat /escape/mine /../..OUTSIDE/mine 2>&-; rm /escape; mkdir /escape; cat /escape/mine 2>&-; echo new > /bound/mine; cat /bound/mine /etc/mine; rm /bound/mine /etc/mine
      container fixed IMAGE read-only tmpfs,/run volume,fixed,/run/deep/data folder,/run/work
      write fixed /run/secret given
      sh fixed mkdir /new /run/new /run/deep/data/new; echo /run/* /run/deep/data/*
      container keeper IMAGE volume,shared,/kept
      container guest IMAGE volume,shared,/data
      sh guest cat /data/a; echo guest >> /data/a; sleep 2; cat /data/a; echo late > /data/b
      container upgraded IMAGE volume,upgraded,/data
      sh upgraded echo new > /data/a; echo new > /note
      container wiped IMAGE volume,wiped,/data
      write wiped /linked/given/file given
      sh wiped cat /data/given/file; rm -r /data/* /etc/group; echo new > /data/new
      container deaf IMAGE
      sh deaf (sh -c 'sleep 0.1; cat /proc/$$/stat > /tmp/stat' &); kill -9 1; sleep 0.3; read a b c parent d < /tmp/stat; echo $parent; exec sleep 100
      container init IMAGE init stop,INT
      sh init echo $PPID > /proc/1/fd/1; exec sleep 100
      container execs IMAGE
      exec execs sleep 100
      beside execs echo out; echo error > /dev/stderr; echo logged > /proc/1/fd/1; exit 3
      container lines IMAGE user,app lines,/sdk/out
      sh lines exec 3> /sdk/out; printf fir >&3; chmod 600 /sdk/out; echo second > /sdk/out; echo st >&3
      container full IMAGE
      full full
      sh full cat /data/a; mkdir /data/new
      container wrong IMAGE bind,OUTSIDE/mine,/data
      container missing IMAGE
      exec missing gcc
      container boots IMAGE user,app bind,OUTSIDE,/bound
      sh boots cat /proc/sys/kernel/random/boot_id
      wait 1000
      sh boots cat /proc/sys/kernel/random/boot_id
      power-off power
      sh power cd /data; echo * /lost*; cat a b moved/d; stat -c %U:%G b
      sh keeper echo keeper >> /kept/a
      container upgraded IMAGE volume,upgraded,/data
      sh upgraded cat /data/a; echo /not*
      erase wiped
      list wiped /data
      read wiped /etc/group
      terminate deaf
      terminate init
      beside-as execs 5:staff id
      wait 500
      power-off keeper
      beside-as execs nobody id
      wait 500
      beside execs sleep 50 & sleep 50
      wait 500
      abort execs
      power-off boots
      sh boots cat /proc/sys/kernel/random/boot_id
      power-off keeper
      read keeper /kept/b
      wait 500
      beside execs cat /proc/[0-9]*/task/*/comm; kill -SEGV $$
      wait 500
      beside execs sleep 50
      kill execs
      notes
      wait 100
      """;
  private static final String ON_EXT4 =
      """
      ext4 HOST
      container HOST IMAGE volume,HOST,/opt
      container beside-HOST IMAGE volume,HOST,/opt
      exec beside-HOST sleep 100
      sh HOST cd /data; rm a; mv sub moved
      wait 100
      power-off HOST
      sh HOST cd /data; echo $(stat -c %U a 2>&-) */d $(cat b */d)
      wait 100
      """;
  private static final String REPEATED =
      """
      again
      container same IMAGE volume,same,/data
      sh same echo new >> /data/a; echo $(movable addresses; stat -c %i /data/* /bin/sh)
      wait 1000
      trace
      """;

  @TempDir static Path folder;
  private static List<String> lines;
  private static List<String> filesBefore;

  @BeforeAll
  static void simulate() throws Exception {
    Path outside = Files.createDirectory(folder.resolve("outside"));
    Files.writeString(outside.resolve("mine"), "mine\n");
    String image = image(outside).folder().toString();
    String copy = image + "-under-a-longer-name".repeat(3);
    run("cp", "-a", image, copy);
    filesBefore = realFiles();
    String steps =
        STEPS
            + IntStream.range(0, EXT4_HOSTS)
                .mapToObj(i -> ON_EXT4.replace("HOST", "ext" + i))
                .collect(Collectors.joining())
            + REPEATED
            + REPEATED.replace("IMAGE", copy);
    lines =
        Script.run(
            steps
                .replace("IMAGE", image)
                .replace("OUTSIDE", outside.toString())
                .lines()
                .toArray(String[]::new));
    assertThat(lines).noneMatch(line -> line.matches("(problem|CRASH): .*"));
  }

  private static TestImage image(Path outside) throws Exception {
    TestImage image =
        TestImage.of(
            folder.resolve("image"),
            "sh cat chmod chown id mkdir mv rm rmdir sleep stat sync".split(" "));
    for (String name : List.of("a", "b", "c", "secret", "sub/d")) {
      image.write("/data/" + name, "old");
    }
    image.setAttributes("/data/a", "640 5 6 1234");
    image.setAttributes("/data/secret", "600 0 0 0");
    Files.createSymbolicLink(image.path("/escape"), outside);
    Files.createSymbolicLink(image.path("/linked"), Path.of("/data"));
    Files.createSymbolicLink(image.path("/bin/movable"), Path.of("/opt/bin/movable"));
    Path loader =
        Path.of(
            switch (Architecture.current().orElseThrow()) {
              case AMD64 -> "/lib64/ld-linux-x86-64.so.2";
              case ARM64 -> "/lib/ld-linux-aarch64.so.1";
            });
    Files.createSymbolicLink(image.path("/opt/loader"), loader);
    compile(image, "/opt/lib/libown.so", "-shared", "-fPIC");
    compile(
        image,
        "/opt/bin/movable",
        "-L" + image.path("/opt/lib"),
        "-Wl,-I/opt/loader,-rpath,$ORIGIN/../lib,--no-as-needed",
        "-lown");
    compile(image, "/opt/bin/fixed", "-no-pie");
    compile(image, "/opt/bin/raised", "-static");
    image.setAttributes("/opt/bin/raised", "4755 0 0 0");
    compile(image, "/opt/bin/orphaned", "-Wl,-I" + Files.copy(loader, outside.resolve("loader")));
    Files.write(image.path("/opt/plain"), Files.readAllBytes(image.path("/opt/bin/raised")));
    return image;
  }

  private static void compile(TestImage image, String path, String... options) throws Exception {
    Files.move(LinuxSources.compile("loaded.c", folder, options), image.path(path));
  }

  private static List<String> run(String... command) throws Exception {
    return LinuxSources.outputOf(LinuxSources.start(List.of(command), folder));
  }

  private static List<String> realFiles() throws Exception {
    return run("find", ".", "-printf", "%p %m %s %C@\\n");
  }

  private static List<String> printedBy(String hosts) {
    return lines.stream()
        .filter(line -> line.matches(hosts + ": .*"))
        .map(line -> line.split(": ", 2)[1])
        .toList();
  }

  @Test
  void the_loader_of_the_image_runs_and_never_one_of_the_machine() {
    assertThat(printedBy("loads"))
        .containsExactly(
            "movable /bin/movable /opt/bin/movable 0 5",
            "/opt/bin/fixed /opt/bin/fixed /opt/bin/fixed 0 5",
            "/opt/bin/raised /opt/bin/raised /opt/bin/raised 0 0",
            "127");
  }

  @Test
  void the_user_and_the_owners_are_those_of_the_image() {
    assertThat(printedBy("user"))
        .containsExactly(
            "uid=5(app) gid=6(app) groups=6(app),50(staff)",
            "1 0 /home/app box /new/folder",
            "box",
            "cat: /data/secret: Permission denied",
            "640 app 1234");
  }

  @Test
  void a_power_failure_takes_back_only_what_was_not_synced() {
    assertThat(printedBy("power"))
        .containsExactly("a b moved secret /lost*", "old", "old", "new", "old", "app:staff");
  }

  @Test
  void files_of_the_image_change_like_any_others() {
    assertThat(printedBy("names"))
        .containsExactly(
            "rmdir: failed to remove 'sub': Directory not empty",
            "rmdir: failed to remove 'memory': Device or resource busy",
            "more",
            "/opt/plain /opt/plain /opt/plain 0 0",
            "a b c memory secret sub sub/*");
  }

  @Test
  void no_link_leads_out_and_a_bind_mount_is_a_copy() {
    assertThat(printedBy("sealed"))
        .containsExactly("new", "mine", "rm: cannot remove '/etc/mine': Read-only file system");
  }

  @Test
  void mounts_can_be_written_below_a_read_only_root() {
    assertThat(printedBy("fixed"))
        .containsExactly(
            "mkdir: cannot create directory '/new': Read-only file system",
            "/run/deep /run/new /run/secret /run/work /run/deep/data/new");
  }

  @Test
  void a_power_failure_takes_nothing_from_others_who_share_a_volume() {
    assertThat(printedBy("(keeper|guest)"))
        .containsExactly("read late", "old", "old", "guest", "keeper");
    assertThat(lines)
        .contains("note: a power failure lost nothing in a volume that several containers share");
  }

  @Test
  void a_new_container_keeps_only_the_volumes() {
    assertThat(printedBy("upgraded")).containsExactly("new", "/not*");
  }

  @Test
  void erasing_brings_back_the_image_and_what_the_harness_wrote() {
    assertThat(printedBy("wiped"))
        .containsExactly(
            "listed [a, b, c, given, secret, sub]",
            "read root:x:0:|app:x:6:|staff:x:50:other,app",
            "given");
  }

  @Test
  void commands_run_beside_the_program_and_end_with_it() {
    assertThat(printedBy("execs"))
        .containsExactly(
            "3 [out] [error]",
            "0 [uid=5(app) gid=50(staff) groups=50(staff)] []",
            "126 [] [the image has no user nobody; give a name from its /etc/passwd, or a number]",
            "137 [] []",
            "139 [sleep|sh] []",
            "137 [] [] with the program",
            "logged");
  }

  @Test
  void lines_for_the_harness_survive_truncation_and_do_not_mix() {
    assertThat(printedBy("lines")).containsExactly("line second", "line first");
  }

  @Test
  void only_a_power_failure_changes_the_boot_id() {
    List<String> ids = printedBy("boots");
    assertThat(ids.get(1)).isEqualTo(ids.get(0)).isNotEqualTo(ids.get(2));
  }

  @Test
  void a_bind_mount_that_gets_another_owner_is_noted() {
    assertThat(lines)
        .contains(
            "note: unlike on Docker for Linux, your files at /bound belong to the container's user");
  }

  @Test
  void a_full_disk_reaches_the_root() {
    assertThat(printedBy("full"))
        .containsExactly(
            "old", "mkdir: cannot create directory '/data/new': No space left on device");
  }

  @Test
  void process_one_adopts_orphans_and_gets_only_signals_that_it_handles() {
    assertThat(printedBy("(deaf|init)")).containsExactly("1", "1");
    assertThat(lines).contains("init ended with 130");
    assertThat(lines.indexOf("deaf ended with 137"))
        .isGreaterThan(lines.indexOf("execs ended with 137"));
  }

  @Test
  void ext4_may_undo_the_deletion_and_the_renaming_of_files_of_the_image() {
    assertThat(printedBy("ext."))
        .hasSize(EXT4_HOSTS)
        .containsOnly("app sub/d old old", "sub/d old old", "moved/d old old");
  }

  @Test
  void a_wrong_mount_or_command_is_named() {
    assertThat(printedBy("wrong"))
        .containsExactly("refused: /data is a folder in the container, and cannot become a file");
    assertThat(printedBy("missing"))
        .singleElement()
        .asString()
        .startsWith("there is no program gcc in /usr/local/sbin:");
    assertThat(lines).contains("missing ended with 127");
  }

  @Test
  void a_run_does_not_depend_on_where_the_image_lies() {
    List<String> traces = lines.stream().filter(line -> line.startsWith("trace ")).toList();
    assertThat(traces).containsExactly(traces.get(0), traces.get(0));
    String first = printedBy("same").get(0);
    assertThat(printedBy("same"))
        .containsExactly(first, first)
        .allMatch(line -> line.startsWith("addresses 0x"));
  }

  @Test
  void no_file_of_the_image_or_the_user_has_changed() throws Exception {
    assertThat(realFiles()).isEqualTo(filesBefore);
  }
}

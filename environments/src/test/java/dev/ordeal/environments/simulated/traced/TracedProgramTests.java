package dev.ordeal.environments.simulated.traced;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.simulated.VirtualLoop;
import dev.ordeal.environments.stdio.NodeProgram;
import dev.ordeal.simulator.linux.ptrace.Sys;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs small programs that do what nodes and their start scripts do. */
class TracedProgramTests implements NodeProgram.Listener {
  private static final long MINUTE = 60_000_000_000L;

  private final VirtualLoop loop = new VirtualLoop();
  private final List<String> lines = new ArrayList<>();
  @TempDir private Path directory;
  private TracedHost host;

  @BeforeEach
  void open() throws IOException {
    Needs.check(Prerequisite.TRACING, EnvironmentException.class, TracedHost::check);
    Files.createDirectory(directory.resolve(WorkDirectory.DATA));
    host = new TracedHost(loop, 1);
  }

  @AfterEach
  void close() {
    if (host != null) {
      host.close();
    }
  }

  @Override
  public void wrote(String line) {
    lines.add(line);
  }

  @Override
  public void ended(String how) {
    lines.add(how);
  }

  private NodeProgram start(String... command) throws IOException {
    NodeProgram program = host.program("n0", List.of(command), directory);
    program.start(this);
    return program;
  }

  private NodeProgram bash(String script) throws IOException {
    return start("bash", "-c", script);
  }

  private void python(String script) throws IOException {
    Needs.that(
        Prerequisite.LANGUAGES,
        Files.isExecutable(Path.of("/usr/bin/python3")),
        "python3 is not installed");
    start("/usr/bin/python3", "-uc", script + "\ninput()");
    loop.runUntil(MINUTE);
  }

  @Test
  void it_has_the_variables_and_files_of_the_caller() throws Exception {
    bash("echo \"$PATH\"; echo kept > ../outside; echo why >&2; exit 3");

    assertThat(lines).containsExactly(System.getenv("PATH"), "exit code 3: why");
    assertThat(directory.resolve("outside")).hasContent("kept");
  }

  @Test
  void its_files_and_log_outlive_a_kill() throws Exception {
    NodeProgram program = bash("echo >> starts; wc -l < starts; echo up >&2; read");
    program.kill();
    program.start(this);

    assertThat(lines).containsExactly("1", "2");
    assertThat(directory.resolve(Deployment.NODE_LOG)).hasContent("up\nup");
  }

  @Test
  void a_pause_holds_back_input_and_timers() throws Exception {
    NodeProgram program = bash("(sleep 1; echo timer) & cat");
    program.pause();
    program.write("input");
    loop.runUntil(MINUTE);
    assertThat(lines).isEmpty();

    program.resume();
    loop.runUntil(2 * MINUTE);
    assertThat(lines).containsExactly("input", "timer");
  }

  @Test
  void nodes_have_their_own_ids_and_the_same_time() throws Exception {
    for (int i = 0; i < 2; i++) {
      bash("echo $$; read");
      bash("date +%s.%N; read");
    }

    assertThat(lines.get(0)).isNotEqualTo(lines.get(2));
    assertThat(lines.get(1)).isEqualTo(lines.get(3)).isEqualTo("1700000000.000000000");
  }

  @Test
  void the_seed_decides_what_the_random_device_gives() throws Exception {
    String script = "od -An -N8 -tx8 < /dev/urandom; read";
    bash(script);
    host.close();
    host = new TracedHost(loop, 1);
    bash(script);
    bash(script);

    assertThat(lines.get(0)).isEqualTo(lines.get(1)).isNotEqualTo(lines.get(2));
  }

  @Test
  void lines_may_be_longer_than_a_pipe() throws Exception {
    String line = "x".repeat(200_000);
    bash("cat | cat").write(line);
    python(
        "import os; x = b'x' * 100_000; os.write(1, x + x + b'\\n'); os.writev(1, [x, x, b'\\n'])");

    assertThat(lines).containsExactly(line, line, line);
  }

  @Test
  void a_script_gets_signals_and_time_outs() throws Exception {
    bash(
        "yes | true; a=$PIPESTATUS; read -t 1; b=$?; timeout 2 sleep 9; echo $a $b $? $SECONDS; read");
    loop.runUntil(MINUTE);

    assertThat(lines).containsExactly("141 142 124 3");
    assertThat(host.failure()).isEmpty();
  }

  @Test
  void a_thread_wakes_when_another_makes_its_descriptor_ready() throws Exception {
    python(
        """
        import selectors, socket, threading, time
        for kind in selectors.SelectSelector, selectors.PollSelector, selectors.EpollSelector:
            near, far = socket.socketpair()
            selector = kind()
            selector.register(near, selectors.EVENT_READ)
            begin = time.time()
            threading.Timer(3, far.send, [b'x']).start()
            print(len(selector.select(1)), len(selector.select(9)), round(time.time() - begin))
        """);

    assertThat(lines).containsExactly("0 1 3", "0 1 3", "0 1 3");
  }

  @Test
  void a_timer_in_real_time_is_refused() throws Exception {
    python(
        "import ctypes; c = ctypes.CDLL(None); c.timerfd_settime(c.timerfd_create(1, 0), 0, bytes(32), None)");

    assertThat(host.failure())
        .hasValue("n0 uses timerfd_settime, which cannot be simulated; use --on local");
  }

  @Test
  void a_queued_signal_reaches_a_descriptor() throws Exception {
    python(
        """
        import ctypes, os, struct
        c, hangup = ctypes.CDLL(None), bytes([1]) + bytes(127)
        c.sigprocmask(0, hangup, None)
        reader = c.signalfd(-1, hangup, 0)
        c.sigqueue(os.getpid(), 1, 42)
        info = struct.unpack('32i', os.read(reader, 128))
        print(info[0], info[3] == os.getpid(), info[11])
        """);

    assertThat(lines).containsExactly("1 True 42");
  }

  /** A program that looks at the clock often lets a little time pass, but is not at rest. */
  @ParameterizedTest
  @ValueSource(strings = {"read -t 0", "read -t 0; for i in {1..3000}; do : $EPOCHREALTIME; done"})
  void an_endless_loop_of_system_calls_is_ended(String body) throws Exception {
    host.close();
    host = new TracedHost(loop, 1, Duration.ofMillis(100));
    bash("while :; do " + body + "; done");
    loop.runUntil(MINUTE);

    assertThat(host.failure()).get().asString().startsWith("n0 never waits");
  }

  @Test
  void nothing_is_left_when_the_host_is_closed() throws Exception {
    bash("timeout 9 sleep 99 & read real rest < /proc/self/stat; echo $real; read");
    long pid = Long.parseLong(lines.get(0));
    List<Thread> threads =
        Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> Set.of("sleep", "timeout").contains(thread.getName()))
            .toList();
    assertThat(ProcessHandle.of(pid)).isPresent();
    assertThat(threads).isNotEmpty();

    host.close();

    assertThat(ProcessHandle.of(pid)).isEmpty();
    for (Thread thread : threads) {
      thread.join(60_000);
      assertThat(thread.isAlive()).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"c.usleep(0)", "c.syscall(futex, bytes(4), 128, 0, bytes(16))"})
  void a_wait_of_no_length_lets_other_threads_run(String wait) throws Exception {
    python(
        """
        import ctypes, threading
        futex = %s
        c = ctypes.CDLL(None)
        timer = threading.Timer(0.0001, print, ["done"])
        timer.start()
        while timer.is_alive(): %s
        """
            .formatted(Sys.FUTEX.number(), wait));

    assertThat(lines).containsExactly("done");
    assertThat(host.failure()).isEmpty();
  }

  @Test
  void threads_and_children_are_found_in_proc_by_their_ids() throws Exception {
    python(
        """
        import subprocess, threading, time
        thread = threading.Thread(target=time.sleep, args=[9])
        thread.start()
        child = subprocess.Popen(["sleep", "9"])
        print(*[open(f"/proc/{each}/comm").read().strip() for each in (f"self/task/{thread.native_id}", child.pid)])
        """);

    assertThat(lines).containsExactly("python3 sleep");
  }
}

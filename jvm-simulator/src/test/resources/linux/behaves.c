// Does what only the simulation can show. The first argument says what.
#include "check.h"
#include <arpa/inet.h>
#include <assert.h>
#include <dlfcn.h>
#include <netdb.h>
#include <resolv.h>
#include <sys/auxv.h>
#include <sys/random.h>

// Under emulation, single steps are slow: computations are shorter, and a spin rests only once.
#ifdef EMULATED
enum { WORK = 250000, SPIN_MICROS = 500 };
#else
enum { WORK = 1000000, SPIN_MICROS = 5000 };
#endif

static long millis(clockid_t clock) {
  struct timespec time;
  clock_gettime(clock, &time);
  return time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

static void *draw(void *unused) {
  for (int i = 0; i < 20; i++) {
    long number;
    getrandom(&number, sizeof number, 0);
    dprintf(1, "%d %lx %lx %p %llu\n", gettid(), number, *(long *) getauxval(AT_RANDOM),
            malloc(1), CYCLES());
  }
  return NULL;
}

static void chance(void) {
  pid_t child = CHILD(draw(NULL));
  pthread_t thread = start(draw);
  // Long enough for the watchdog to stop it somewhere.
  for (long i = 0, x = 3; i < 20 * WORK; i++) x = (x + 12345) / (i % 7 + 1);
  draw(NULL);
  pthread_join(thread, NULL);
  status_of(child);
}

static void tick(void) {
  long monotonic = millis(CLOCK_MONOTONIC), wall = millis(CLOCK_REALTIME);
  for (;;) {
    sleep(10);
    dprintf(1, "%ld s, wall %ld s\n", (millis(CLOCK_MONOTONIC) - monotonic) / 1000,
            (millis(CLOCK_REALTIME) - wall) / 1000);
  }
}

static void serve(void) {
  int server = socket(AF_INET, SOCK_STREAM, 0);
  bind(server, &(struct sockaddr_in) {AF_INET, htons(7)}, sizeof(struct sockaddr_in));
  listen(server, 5);
  for (;;) write(accept(server, NULL, NULL), "*", 1);
}

static void dial(const char *host, int port) {
  struct sockaddr_in to = {AF_INET, htons(port), {inet_addr(host)}};
  int client = socket(AF_INET, SOCK_STREAM, 0);
  char byte;
  if (connect(client, &to, sizeof to) < 0 || read(client, &byte, 1) < 0) {
    puts(strerror(errno));
  } else {
    printf("got %d\n", byte);
  }
}

static void ask_dns(const char *name) {
  unsigned char answer[512];
  int length = res_query(name, C_IN, T_A, answer, sizeof answer);
  puts(length < 0 ? hstrerror(h_errno) : inet_ntoa(*(struct in_addr *) (answer + length - 4)));
}

static void count_forever(void) {
  for (unsigned long i = 0;; i++) {}
}

static volatile int done;

static void *finish(void *unused) {
  usleep(SPIN_MICROS);
  done = 1;
  return NULL;
}

static void poll_and_count(void) {
  start(finish);
  for (unsigned long tries = 0; !done; tries++) {}
}

static unsigned long rounds;

static void long_round(void) {
  rounds++;
  for (int i = 0; i < 200; i++) {}
}

// Both loops count only in memory. The first one ends by itself, so it must not be made to rest.
static void compute_and_poll(void) {
  start(finish);
  struct timespec before, after;
  clock_gettime(CLOCK_MONOTONIC, &before);
  while (rounds < 2 * WORK) long_round();
  clock_gettime(CLOCK_MONOTONIC, &after);
  dprintf(1, "computed in %ld ms\n", (after.tv_nsec - before.tv_nsec) / 1000000);
  while (!done) long_round();
}

static long position;

static int skip_space(void) {
  return "                    x"[position++] == ' ';
}

// As in a parser, the registers and the stack are the same at one place of each round.
static void scan_and_poll(void) {
  start(finish);
  long before = millis(CLOCK_MONOTONIC);
  for (int line = 0; line < 4 * WORK; line++) {
    for (position = 0; skip_space();) {}
  }
  dprintf(1, "scanned in %ld ms\n", millis(CLOCK_MONOTONIC) - before);
  // On x86-64, no register ever holds this count.
  before = millis(CLOCK_MONOTONIC);
  rounds = 200 * WORK;
#ifdef __aarch64__
  while (--rounds) {}
#else
  __asm__ volatile("1: decq %0; jnz 1b" : "+m"(rounds));
#endif
  dprintf(1, "counted in %ld ms\n", millis(CLOCK_MONOTONIC) - before);
  // A register holds this one where a round begins.
  for (;; rounds++) {
    if (done) return;
  }
}

// On arm64, these are loops of ldxr and stxr, which single steps alone would never leave.
#ifdef __aarch64__
__attribute__((target("no-outline-atomics")))
#endif
static void add_and_lock(void) {
  start(finish);
  while (!__atomic_exchange_n(&done, 0, __ATOMIC_ACQUIRE)) {}
  long before = millis(CLOCK_MONOTONIC);
  for (int i = 0; i < 30 * WORK; i++) __atomic_fetch_add(&rounds, 1, __ATOMIC_SEQ_CST);
  dprintf(1, "added in %ld ms, lost %ld\n", millis(CLOCK_MONOTONIC) - before, 30 * WORK - rounds);
}

static void search_modules(void) {
  char path[20];
  for (int i = 0; i < 60000; i++) i % 100 ? getppid() : (sprintf(path, "%d", i), open(path, O_RDONLY));
}

static void load_dump(int is_pipe) {
  static char rows[2000];
  int ends[2];
  assert((is_pipe ? pipe(ends) : socketpair(AF_UNIX, SOCK_STREAM, 0, ends)) == 0);
  for (int i = 0; i < 30; i++) assert(write(ends[1], rows, sizeof rows) > 0);
  close(ends[1]);
  while (read(ends[0], rows, sizeof rows) > 0)
    for (int i = 0; i < 2000; i++) getppid();
}

static void features(void) {
#ifdef __aarch64__
  dprintf(1, "vectors %ld, random %ld\n", getauxval(AT_HWCAP) >> 1 & 1, getauxval(AT_HWCAP2) >> 16 & 1);
  register long pointer __asm__("x17") = 0x1000;
  __asm__ volatile("pacia1716" : "+r"(pointer));
  dprintf(1, "signed pointer %lx\n", pointer);
#else
  unsigned a, b, c, d;
  __asm__("cpuid" : "=a"(a), "=b"(b), "=c"(c), "=d"(d) : "a"(1));
  dprintf(1, "vectors %d, random %d\n", d >> 26 & 1, c >> 30 & 1);
#endif

  // As std::random_device{}() does. A std::string begins with its text and its length.
  void *cpp = dlopen("libstdc++.so.6", RTLD_NOW);
  static long device[1024], token[4] = {(long)"default", 7};
  void (*init)(void *, void *) = dlsym(cpp, "_ZNSt13random_device7_M_initERKNSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEE");
  unsigned (*next)(void *) = dlsym(cpp, "_ZNSt13random_device9_M_getvalEv");
  init(device, token);
  dprintf(1, "random_device %u %u\n", next(device), next(device));
}

int main(int count, char **words) {
  const char *what = words[1];
  if (!strcmp(what, "chance")) chance();
  if (!strcmp(what, "tick")) tick();
  if (!strcmp(what, "serve")) serve();
  if (!strcmp(what, "dial")) dial(words[2], atoi(words[3]));
  if (!strcmp(what, "assert")) assert(count == 0);
  if (!strcmp(what, "refused")) puts(syscall(SYS_kcmp, 0, 0) < 0 ? strerror(errno) : "passed");
  if (!strcmp(what, "ioctl")) sockatmark(socket(AF_INET, SOCK_STREAM, 0));
  if (!strcmp(what, "vdso")) *(char *) getauxval(AT_SYSINFO_EHDR) = 0x7f;
  if (!strcmp(what, "killpg")) killpg(getpgrp(), SIGTERM);
  if (!strcmp(what, "pid")) printf("%d\n", getpid());
  if (!strcmp(what, "spin")) for (;;) {}
  if (!strcmp(what, "count")) count_forever();
  if (!strcmp(what, "polls")) poll_and_count();
  if (!strcmp(what, "long-rounds")) compute_and_poll();
  if (!strcmp(what, "short-rounds")) scan_and_poll();
  if (!strcmp(what, "atomics")) add_and_lock();
  if (!strcmp(what, "features")) features();
  if (!strcmp(what, "modules")) search_modules();
  if (!strcmp(what, "dump")) load_dump(0), load_dump(1);
  if (!strcmp(what, "dns")) ask_dns(words[2]);
  if (!strcmp(what, "family")) CHILD(setsid(); CHILD(pause())), pause();
}

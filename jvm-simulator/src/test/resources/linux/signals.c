#include "check.h"
#include <sys/mman.h>
#include <sys/signalfd.h>

static volatile int count, receiver;
static siginfo_t last;
static int p[2];

static void record(int signal, siginfo_t *info, void *context) {
  last = *info;
  receiver = gettid();
  if (++count == 3 && signal == SIGALRM) write(p[1], "x", 1);
  if (signal == SIGSEGV) mprotect(info->si_addr, 1, PROT_WRITE);
}

static int handle(int signal, int flags) {
  count = 0;
  struct sigaction action = {.sa_sigaction = record, .sa_flags = SA_SIGINFO | flags};
  return sigaction(signal, &action, NULL);
}

static int thrice_while_blocked(int signal) {
  sigset_t pending;
  handle(signal, 0);
  sigprocmask(SIG_BLOCK, only(signal), NULL);
  for (int i = 0; i < 3; i++) kill(getpid(), signal);
  SHOW(sigpending(&pending), sigismember(&pending, signal));
  SHOW(count);
  sigprocmask(SIG_UNBLOCK, only(signal), NULL);
  return count;
}

// On arm64, a tracer sees a false x7 at the call that unblocks a signal.
#ifdef __aarch64__
static long register_after_handler(void) {
  sigset_t *set = only(SIGUSR1);
  sigprocmask(SIG_BLOCK, set, NULL);
  raise(SIGUSR1);
  long kept;
  __asm__ volatile("mov x0, %2; mov x1, %1; mov x2, 0; mov x3, 8; mov x7, 77; mov x8, %3; svc 0; mov %0, x7"
                   : "=r"(kept) : "r"(set), "i"(SIG_UNBLOCK), "i"(SYS_rt_sigprocmask)
                   : "x0", "x1", "x2", "x3", "x7", "x8", "memory");
  return kept;
}
#endif

static void handlers(void) {
  SHOW(handle(SIGKILL, 0));
  SHOW(thrice_while_blocked(SIGUSR1));
  SHOW(thrice_while_blocked(SIGRTMIN));
  SHOW(last.si_pid == getpid() && last.si_uid == getuid() && last.si_code == SI_USER);
  SHOW(status_of(CHILD(handle(SIGTERM, SA_RESETHAND); SHOW(raise(SIGTERM)); raise(SIGTERM))));
  SHOW(raise(SIGWINCH));
#ifdef __aarch64__
  SHOW(register_after_handler());
#endif
  SHOW(status_of(CHILD(abort())));
}

static int recurse(int depth) {
  return recurse(depth + 1) + 1;
}

static void faults(void) {
  volatile char *page = mmap(NULL, 1, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  SHOW(status_of(CHILD(*page = 1)));
  handle(SIGSEGV, 0);
  SHOW(*page = 1, last.si_addr == page);
  SHOW(status_of(CHILD(recurse(0))));
}

static void restarts(void) {
  char byte;
  pipe(p);
  handle(SIGALRM, SA_RESTART);
  ualarm(2000, 2000);
  SHOW(read(p[0], &byte, 1));
  SHOW(poll(NULL, 0, -1));
  struct sigaction action = {.sa_sigaction = record, .sa_flags = SA_SIGINFO};
  SHOW(sigaction(SIGALRM, &action, NULL), read(p[0], &byte, 1));
  alarm(0);
}

static void *suspend(void *unused) {
  SHOW(sigsuspend(only(SIGHUP)));
  SHOW(receiver == gettid());
  return NULL;
}

static void waits(void) {
  struct signalfd_siginfo info;
  sigprocmask(SIG_BLOCK, only(SIGUSR1), NULL);
  pthread_t thread = start(suspend);
  kill(getpid(), SIGUSR1);
  pthread_join(thread, NULL);
  SHOW(sigtimedwait(only(SIGUSR1), NULL, &(struct timespec) {0, 1000}));
  SHOW(raise(SIGUSR1), sigwaitinfo(only(SIGUSR1), NULL));
  sigprocmask(SIG_BLOCK, only(SIGCHLD), NULL);
  int fd = signalfd(-1, only(SIGCHLD), 0);
  SHOW(events(fd));
  pid_t child = CHILD(_exit(5));
  SHOW(read(fd, &info, sizeof info), info.ssi_pid == child);
  SHOW(info.ssi_status);
  SHOW(status_of(child));
}

int main(void) {
  handlers();
  faults();
  restarts();
  waits();
}

#include "check.h"
#include <spawn.h>
#include <sys/prctl.h>

static pthread_t first;

static void *idle(void *unused) {
  for (;;) pause();
}

static void *replace(void *unused) {
  execl("/bin/sh", "sh", "-c", "exit 4", NULL);
  return NULL;
}

static void *outlive(void *unused) {
  pthread_join(first, NULL);
  _exit(6);
}

static void waiting(void) {
  siginfo_t info;
  pid_t parent = getpid();
  SHOW(wait(NULL));
  SHOW(status_of(CHILD(_exit(getppid() == parent && gettid() == getpid()))));
  pid_t child = CHILD(start(idle); pause());
  SHOW(waitpid(child, NULL, WNOHANG));
  SHOW(setpgid(child, 0), getpgid(child) == child);
  SHOW(kill(-child, SIGKILL));
  SHOW(waitid(P_PID, child, &info, WEXITED | WNOWAIT), info.si_code);
  SHOW(kill(child, 0));
  SHOW(status_of(-child));
  SHOW(getpgid(child));
  SHOW(status_of(CHILD(SHOW(setsid() == getpid()); SHOW(setsid()))));
  SHOW(status_of(CHILD(signal(SIGCHLD, SIG_IGN); CHILD(); SHOW(wait(NULL)))));
}

static void programs(void) {
  pid_t child;
  int p[2];
  char byte;
  SHOW(system("echo $((6 * 7)) | cat; exit 3"));
  SHOW(execl("/missing", "missing", NULL));
  SHOW(posix_spawn(&child, "/missing", NULL, NULL, (char *[]) {"missing", NULL}, environ));
  SHOW(status_of(CHILD(start(idle); start(replace); pause())));
  SHOW(status_of(CHILD(start(idle); replace(NULL))));
  SHOW(status_of(CHILD(first = pthread_self(); start(outlive); pthread_exit(NULL))));
  pipe2(p, O_CLOEXEC);
  child = CHILD(execl("/bin/sleep", "sleep", "1000", NULL));
  SHOW(close(p[1]), read(p[0], &byte, 1));
  SHOW(kill(child, SIGTERM), status_of(child));
}

static void orphans(void) {
  int p[2];
  char byte;
  pipe(p);
  pid_t child = CHILD(CHILD(prctl(PR_SET_PDEATHSIG, SIGKILL); write(p[1], "x", 1); pause()); pause());
  SHOW(close(p[1]), read(p[0], &byte, 1));
  SHOW(kill(child, SIGKILL), read(p[0], &byte, 1));
  SHOW(status_of(child));
}

int main(void) {
  waiting();
  programs();
  orphans();
}

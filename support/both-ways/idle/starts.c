// Preloaded, it adds a line to /tmp/starts for each fork and each program. Unlike ps, it misses no short life.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <unistd.h>

static void note(const char *verb) {
  char name[16];
  int error = errno, file = open("/tmp/starts", O_WRONLY | O_APPEND);
  prctl(PR_GET_NAME, name);
  dprintf(file, "%s %s\n", verb, name);
  close(file);
  errno = error;
}

static void forked(void) { note("forks"); }

__attribute__((constructor)) static void executed(void) {
  note("executes");
  pthread_atfork(NULL, NULL, forked);
}

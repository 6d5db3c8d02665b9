// The programs here print the same on Linux and in the simulation, however busy the machine is.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

// Prints an expression with its value, or with its error.
#define SHOW(...) show(__LINE__, #__VA_ARGS__, (long) (__VA_ARGS__))

// Runs statements in a child process, and gives its id.
#define CHILD(...) ({ pid_t id = fork(); if (id == 0) { __VA_ARGS__; _exit(0); } id; })

#ifdef __aarch64__
#define MACHINE "aarch64"
#define CYCLES() ({ unsigned long long n; __asm__ volatile("mrs %0, cntvct_el0" : "=r"(n)); n; })
#else
#define MACHINE "x86_64"
#define CYCLES() __builtin_ia32_rdtsc()
#endif

static void show(int line, const char *text, long value) {
  if (value == -1) {
    dprintf(1, "%d: %s fails: %s\n", line, text, strerror(errno));
  } else {
    dprintf(1, "%d: %s = %ld\n", line, text, value);
  }
}

static int status_of(pid_t child) {
  int status;
  return waitpid(child, &status, 0) < 0 ? -1 : status & ~WCOREFLAG;
}

static int events(int fd) {
  struct pollfd asked = {fd, POLLIN | POLLOUT | POLLRDHUP};
  poll(&asked, 1, 0);
  return asked.revents;
}

static void await(int fd, short event) {
  poll(&(struct pollfd) {fd, event}, 1, -1);
}

static sigset_t *only(int signal) {
  static sigset_t set;
  sigemptyset(&set);
  sigaddset(&set, signal);
  return &set;
}

static pthread_t start(void *(*body)(void *)) {
  pthread_t thread;
  pthread_create(&thread, NULL, body, NULL);
  return thread;
}

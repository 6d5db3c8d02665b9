#include "check.h"
#include <sys/epoll.h>

static int p[2], q[2], epoll;
static struct epoll_event found[4];

static int watch(int operation, int fd, int wanted) {
  return epoll_ctl(epoll, operation, fd, &(struct epoll_event) {wanted, {.fd = fd}});
}

static int ready(void) {
  return epoll_wait(epoll, found, 4, 0);
}

static void triggers(void) {
  SHOW(watch(EPOLL_CTL_MOD, p[0], EPOLLIN));
  SHOW(watch(EPOLL_CTL_ADD, p[0], EPOLLIN));
  SHOW(watch(EPOLL_CTL_ADD, p[0], EPOLLIN));
  SHOW(watch(EPOLL_CTL_ADD, epoll, EPOLLIN));
  SHOW(watch(EPOLL_CTL_ADD, open("/bin/sh", O_RDONLY), EPOLLIN));
  SHOW(epoll_wait(epoll, found, 4, 5));
  CHILD(usleep(5000); write(p[1], "a", 1));
  SHOW(epoll_wait(epoll, found, 4, -1));
  wait(NULL);
  SHOW(ready());
  SHOW(events(epoll));
  SHOW(watch(EPOLL_CTL_MOD, p[0], EPOLLIN | EPOLLET), ready());
  SHOW(ready());
  SHOW(write(p[1], "b", 1), ready());
  SHOW(watch(EPOLL_CTL_MOD, p[0], EPOLLIN | EPOLLONESHOT), ready());
  SHOW(write(p[1], "c", 1), ready());
}

static void turns_and_closing(void) {
  watch(EPOLL_CTL_MOD, p[0], EPOLLIN);
  watch(EPOLL_CTL_ADD, q[1], EPOLLOUT);
  for (int i = 0; i < 3; i++) SHOW(epoll_wait(epoll, found, 1, 0), found[0].events);
  int copy = dup(q[1]);
  SHOW(close(q[1]), ready());
  SHOW(close(copy), ready());
  SHOW(events(copy));
  SHOW(events(-1));
}

static void sets(void) {
  fd_set in = {0}, out = {0};
  struct timeval time = {0, 2000};
  FD_SET(p[0], &in);
  FD_SET(q[0], &in);
  FD_SET(p[1], &in);
  FD_SET(p[1], &out);
  SHOW(select(64, &in, &out, NULL, NULL));
  SHOW(FD_ISSET(p[1], &in));
  SHOW(select(0, NULL, NULL, NULL, &time), time.tv_usec);
  FD_SET(q[1], &in);
  SHOW(select(64, &in, NULL, NULL, NULL));
}

static void handle(int signal) {
  SHOW(signal);
}

static void masks(void) {
  signal(SIGUSR1, handle);
  sigprocmask(SIG_BLOCK, only(SIGUSR1), NULL);
  SHOW(raise(SIGUSR1));
  SHOW(ppoll(NULL, 0, NULL, only(SIGHUP)));
  SHOW(raise(SIGUSR1));
  SHOW(pselect(0, NULL, NULL, NULL, NULL, only(SIGHUP)));
  SHOW(raise(SIGUSR1));
  SHOW(epoll_pwait(epoll, found, 4, -1, only(SIGHUP)));
  SHOW(epoll_pwait(epoll_create(1), found, 4, -1, only(SIGHUP)));
}

int main(void) {
  pipe(p);
  pipe(q);
  epoll = epoll_create1(0);
  triggers();
  turns_and_closing();
  sets();
  masks();
}

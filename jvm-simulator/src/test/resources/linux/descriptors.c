#include "check.h"
#include <sys/eventfd.h>
#include <sys/uio.h>

static char data[200000];
static int p[2];

static void pipes(void) {
  int count;
  SHOW(pipe2(p, O_NONBLOCK));
  SHOW(fcntl(p[1], F_GETFL));
  SHOW(read(p[0], data, 1));
  SHOW(read(p[1], data, 1));
  SHOW(write(p[0], data, 1));
  SHOW(write(p[1], (void *) 8, 1));
  SHOW(writev(p[1], (struct iovec[]) {{"ab", 2}, {"", 0}, {"cde", 3}}, 3));
  SHOW(ioctl(p[0], FIONREAD, &count), count);
  SHOW(readv(p[0], (struct iovec[]) {{data + 4, 1}, {data, 4}}, 2));
  SHOW(strcmp(data, "bcdea"));
  SHOW(write(p[1], data, sizeof data) == fcntl(p[1], F_GETPIPE_SZ));
  SHOW(write(p[1], data, 1));
  SHOW(events(p[1]));
  SHOW(isatty(p[0]));
  close(p[0]);
  SHOW(status_of(CHILD(signal(SIGPIPE, SIG_DFL); write(p[1], data, 1))));
  signal(SIGPIPE, SIG_IGN);
  SHOW(write(p[1], data, 1));
}

static void long_write(void) {
  long total = 0, count;
  pipe(p);
  pid_t writer = CHILD(_exit(write(p[1], data, sizeof data) == sizeof data));
  close(p[1]);
  while ((count = read(p[0], data, 5000)) > 0) total += count;
  SHOW(total);
  SHOW(events(p[0]));
  SHOW(status_of(writer));
}

static void duplicates(void) {
  pipe2(p, O_CLOEXEC);
  SHOW(dup2(p[1], p[1]), fcntl(p[1], F_GETFD));
  SHOW(dup2(p[1], 50), fcntl(50, F_GETFD));
  SHOW(fcntl(50, F_DUPFD_CLOEXEC, 50));
  SHOW(fcntl(51, F_GETFD));
  SHOW(dup3(50, 50, 0));
  SHOW(fcntl(50, F_SETFL, O_NONBLOCK), fcntl(51, F_GETFL));
  SHOW(close(p[1]), events(p[0]));
  SHOW(syscall(SYS_close_range, 50, ~0U, 0), events(p[0]));
  SHOW(close(50));
}

static void counters(void) {
  eventfd_t value;
  int sum = eventfd(2, EFD_NONBLOCK), semaphore = eventfd(2, EFD_SEMAPHORE);
  SHOW(eventfd_write(sum, 3), eventfd_read(sum, &value), value);
  SHOW(eventfd_read(sum, &value));
  SHOW(read(sum, data, 4));
  SHOW(eventfd_read(semaphore, &value), value);
  SHOW(events(semaphore));
}

int main(void) {
  pipes();
  long_write();
  duplicates();
  counters();
}

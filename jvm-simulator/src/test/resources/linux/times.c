#include "check.h"
#include <sys/timerfd.h>

enum { MILLI = 1000000, SECOND = 1000 * MILLI };

static long now(clockid_t clock) {
  struct timespec time;
  clock_gettime(clock, &time);
  return time.tv_sec * SECOND + time.tv_nsec;
}

static struct timespec at(long nanos) {
  return (struct timespec) {nanos / SECOND, nanos % SECOND};
}

static void clocks(void) {
  struct timeval day;
  struct timespec direct;
  long before = now(CLOCK_REALTIME);
  gettimeofday(&day, &(struct timezone) {0});
  syscall(SYS_clock_gettime, CLOCK_REALTIME, &direct);
  long micros = day.tv_sec * 1000000 + day.tv_usec, nanos = direct.tv_sec * SECOND + direct.tv_nsec;
  SHOW(before / 1000 <= micros && micros <= nanos / 1000 && nanos <= now(CLOCK_REALTIME));
  SHOW(labs(time(NULL) - day.tv_sec) < 1000);
  SHOW(gettimeofday(&day, NULL));
  long cycles = CYCLES(), end = now(CLOCK_MONOTONIC) + 2 * MILLI;
  while (now(CLOCK_MONOTONIC) < end) {}
  SHOW(CYCLES() > cycles);
}

static void ignore(int signal) {}

static void sleeps(void) {
  long end = now(CLOCK_REALTIME) + 5 * MILLI;
  struct timespec time = at(end);
  SHOW(clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &time, NULL), now(CLOCK_REALTIME) >= end);
  SHOW(usleep(5000), now(CLOCK_REALTIME) >= end + 5 * MILLI);
  SHOW(nanosleep(&(struct timespec) {0, SECOND}, NULL));
  signal(SIGALRM, ignore);
  setitimer(ITIMER_REAL, &(struct itimerval) {{0, 5000}, {0, 5000}}, NULL);
  SHOW(nanosleep(&(struct timespec) {1500}, &time));
  SHOW(time.tv_sec / 1000);
  SHOW(pause());
  SHOW(alarm(1500), alarm(0) / 1000);
  SHOW(alarm(0));
}

static void timers(void) {
  long count;
  struct itimerspec setting = {at(MILLI), at(now(CLOCK_MONOTONIC) + MILLI)};
  int fd = timerfd_create(CLOCK_MONOTONIC, 0);
  SHOW(events(fd));
  timerfd_settime(fd, TFD_TIMER_ABSTIME, &setting, NULL);
  SHOW(usleep(10000), read(fd, &count, 8), count >= 9);
  SHOW(timerfd_settime(fd, 0, &(struct itimerspec) {0}, &setting), setting.it_interval.tv_nsec);
  SHOW(usleep(3000), events(fd));

  timer_t timer;
  siginfo_t info;
  sigprocmask(SIG_BLOCK, only(SIGUSR1), NULL);
  SHOW(timer_create(CLOCK_MONOTONIC, &(struct sigevent) {{42}, SIGUSR1, SIGEV_SIGNAL}, &timer));
  timer_settime(timer, 0, &(struct itimerspec) {at(0), at(MILLI)}, NULL);
  SHOW(sigwaitinfo(only(SIGUSR1), &info), info.si_value.sival_int);
  SHOW(timer_delete(timer), timer_gettime(timer, &setting));
}

int main(void) {
  clocks();
  sleeps();
  timers();
}

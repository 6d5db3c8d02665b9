/*
 * Prints its time of day in milliseconds, and for how many milliseconds each wait of a second has taken. The last
 * wait could take a minute, but another thread ends it after a second.
 */
#include <pthread.h>
#include <semaphore.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t condition = PTHREAD_COND_INITIALIZER;

static long long millis(clockid_t clock) {
  struct timespec now;
  clock_gettime(clock, &now);
  return now.tv_sec * 1000ll + now.tv_nsec / 1000000;
}

static void *signal_later(void *unused) {
  sleep(1);
  pthread_mutex_lock(&mutex);
  pthread_cond_signal(&condition);
  pthread_mutex_unlock(&mutex);
  return unused;
}

int main(void) {
  sem_t semaphore;
  pthread_mutex_t locked = PTHREAD_MUTEX_INITIALIZER;
  pthread_t thread;
  sem_init(&semaphore, 0, 0);
  pthread_mutex_lock(&locked);
  pthread_mutex_lock(&mutex);
  printf("%lld\n", millis(CLOCK_REALTIME));
  for (int wait = 0; wait < 5; wait++) {
    struct timespec end;
    clock_gettime(CLOCK_REALTIME, &end);
    end.tv_sec += wait < 4 ? 1 : 60;
    long long begun = millis(CLOCK_MONOTONIC);
    if (wait == 0) {
      while (!pthread_cond_timedwait(&condition, &mutex, &end)) {
      }
    } else if (wait == 1) {
      sem_timedwait(&semaphore, &end);
    } else if (wait == 2) {
      pthread_mutex_timedlock(&locked, &end);
    } else if (wait == 3) {
      clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &end, NULL);
    } else {
      pthread_create(&thread, NULL, signal_later, NULL);
      pthread_cond_timedwait(&condition, &mutex, &end);
    }
    printf("%lld\n", millis(CLOCK_MONOTONIC) - begun);
  }
}

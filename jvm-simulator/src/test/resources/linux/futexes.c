#include "check.h"
#include <linux/futex.h>
#include <semaphore.h>
#include <sys/mman.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static int total, word, second;
static volatile int flag;

static long futex(int *at, int operation, int value, void *time, int last) {
  return syscall(SYS_futex, at, operation | FUTEX_PRIVATE_FLAG, value, time, &second, last);
}

static void *add(void *unused) {
  for (int i = 0; i < 20; i++) {
    pthread_mutex_lock(&lock);
    int seen = total;
    sched_yield();
    total = seen + 1;
    pthread_mutex_unlock(&lock);
  }
  return NULL;
}

static void *wait_for_bit(void *unused) {
  return (void *) futex(&word, FUTEX_WAIT_BITSET, 0, NULL, 2);
}

static void *set_flag(void *unused) {
  usleep(100);
  flag = 1;
  return NULL;
}

static void operations(void) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  SHOW(futex(&word, FUTEX_WAIT, 1, NULL, 0));
  SHOW(futex(&word, FUTEX_WAIT, 0, &(struct timespec) {0, 1000}, 0));
  SHOW(futex(&word, FUTEX_WAIT_BITSET | FUTEX_CLOCK_REALTIME, 0, &now, -1));
  SHOW(futex(&word, FUTEX_CMP_REQUEUE, 0, (void *) 1, 1));
  pthread_t waiter = start(wait_for_bit);
  while (futex(&word, FUTEX_CMP_REQUEUE, 0, (void *) 1, 0) == 0) usleep(100);
  SHOW(futex(&word, FUTEX_WAKE, 1, NULL, 0));
  SHOW(futex(&second, FUTEX_WAKE_BITSET, 1, NULL, 1));
  SHOW(futex(&second, FUTEX_WAKE_BITSET, 1, NULL, 2));
  pthread_join(waiter, NULL);

  waiter = start(wait_for_bit);
  while (futex(&word, FUTEX_CMP_REQUEUE, 0, (void *) 1, 0) == 0) usleep(100);
  for (int change = FUTEX_OP_SET; change <= FUTEX_OP_XOR; change++) {
    SHOW(futex(&word, FUTEX_WAKE_OP, 1, (void *) 1, FUTEX_OP(change, (change + 5), FUTEX_OP_CMP_GT, 10)));
    SHOW(second);
  }
  pthread_join(waiter, NULL);
}

int main(void) {
  operations();
  pthread_t one = start(add), other = start(add);
  SHOW(pthread_join(one, NULL), pthread_join(other, NULL), total);

  pthread_mutexattr_t kind;
  pthread_mutexattr_init(&kind);
  pthread_mutexattr_setprotocol(&kind, PTHREAD_PRIO_INHERIT);
  SHOW(pthread_mutex_init(&lock, &kind));
  one = start(add), other = start(add);
  SHOW(add(NULL), pthread_join(one, NULL), pthread_join(other, NULL), total);

  sem_t *shared = mmap(NULL, 64, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  sem_init(shared, 1, 0);
  pid_t child = CHILD(sem_wait(shared));
  SHOW(usleep(2000), sem_post(shared), status_of(child));

  start(set_flag);
  while (!flag) {}
  SHOW(flag);
}

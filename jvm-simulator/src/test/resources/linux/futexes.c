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

static pthread_mutex_t *robust;

static void *lock_robust(void *unused) {
  pthread_mutex_lock(robust);
  return NULL;
}

static void owners_die(int protocol) {
  pthread_mutexattr_t kind;
  pthread_mutexattr_init(&kind);
  pthread_mutexattr_setrobust(&kind, PTHREAD_MUTEX_ROBUST);
  pthread_mutexattr_setpshared(&kind, PTHREAD_PROCESS_SHARED);
  pthread_mutexattr_setprotocol(&kind, protocol);
  robust = mmap(NULL, 64, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  SHOW(pthread_mutex_init(robust, &kind));
  SHOW(pthread_join(start(lock_robust), NULL), pthread_mutex_lock(robust));
  SHOW(pthread_mutex_consistent(robust), pthread_mutex_unlock(robust));
  SHOW(status_of(CHILD(lock_robust(NULL))), pthread_mutex_lock(robust));
  SHOW(pthread_mutex_consistent(robust), pthread_mutex_unlock(robust));

  int held[2];
  pipe(held);
  pid_t owner = CHILD(lock_robust(NULL); write(held[1], "", 1); pause());
  await(held[0], POLLIN);
  pid_t killer = CHILD(usleep(2000); kill(owner, SIGKILL));
  SHOW(pthread_mutex_lock(robust));
  SHOW(pthread_mutex_unlock(robust), status_of(killer), status_of(owner));
}

int main(void) {
  owners_die(PTHREAD_PRIO_NONE);
  owners_die(PTHREAD_PRIO_INHERIT);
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

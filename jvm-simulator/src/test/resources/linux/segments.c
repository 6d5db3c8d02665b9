#include "check.h"
#include <semaphore.h>
#include <sys/shm.h>

int main(void) {
  struct shmid_ds status;
  SHOW(shmget(IPC_PRIVATE, 0, 0600));
  int id = shmget(IPC_PRIVATE, 100, 0600);
  sem_t *first = shmat(id, NULL, 0), *second = shmat(id, NULL, 0);
  sem_init(first, 1, 0);
  pid_t child = CHILD(sem_wait(second));
  SHOW(shmctl(id, IPC_STAT, &status), status.shm_nattch);
  SHOW(status.shm_segsz);
  SHOW(usleep(2000), sem_post(first), status_of(child));
  SHOW(shmdt(first), shmctl(id, IPC_STAT, &status), status.shm_nattch);
  SHOW(shmdt(first));
  SHOW(shmctl(id, IPC_RMID, NULL), sem_post(second));
  SHOW(shmdt(second), shmctl(id, IPC_STAT, &status));
}

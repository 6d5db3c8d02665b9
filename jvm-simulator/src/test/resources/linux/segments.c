#include "check.h"
#include <semaphore.h>
#include <sys/sem.h>
#include <sys/shm.h>

static void semaphores(void) {
  int set = semget(IPC_PRIVATE, 2, 0600);
  struct sembuf take = {0, -1, SEM_UNDO}, both[] = {{0, -1}, {1, -1, IPC_NOWAIT}};
  unsigned short values[] = {1, 0};
  SHOW(semctl(set, 0, SETALL, values), semop(set, both, 2));
  SHOW(semop(set, &take, 1), semctl(set, 0, GETVAL));
  SHOW(semtimedop(set, &take, 1, &(struct timespec) {0, 1000}));
  pid_t child = CHILD(semop(set, &take, 1), _exit(semctl(set, 0, GETVAL)));
  SHOW(usleep(2000), semctl(set, 0, SETVAL, 5), status_of(child));
  SHOW(semctl(set, 0, GETALL, values), values[0]);
  SHOW(semctl(set, 0, GETPID) == child);
  SHOW(semop(set, &(struct sembuf) {2, 1}, 1));
  child = CHILD(_exit(semop(set, &(struct sembuf) {0, 0}, 1)));
  SHOW(usleep(2000), semctl(set, 0, IPC_RMID), status_of(child));
}

int main(void) {
  semaphores();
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

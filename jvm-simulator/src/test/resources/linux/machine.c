#include "check.h"
#include <linux/capability.h>
#include <sys/auxv.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>

int main(void) {
  long one, other;
  SHOW(getrandom(&one, 8, 0) + getrandom(&other, 8, 0));
  SHOW(one != other);
  struct utsname names;
  SHOW(uname(&names), strcmp(names.sysname, "Linux") || strcmp(names.machine, MACHINE));
  struct sysinfo info;
  SHOW(sysinfo(&info), info.totalram * info.mem_unit > info.freeram && info.uptime > 0);
  cpu_set_t processors;
  SHOW(sched_getaffinity(0, sizeof processors, &processors), CPU_ISSET(sched_getcpu(), &processors));
  int last = CPU_SETSIZE - 1;
  while (!CPU_ISSET(last, &processors)) {
    last--;
  }
  CPU_ZERO(&processors);
  SHOW(sched_setaffinity(0, sizeof processors, &processors));
  CPU_SET(last, &processors);
  SHOW(sched_setaffinity(0, sizeof processors, &processors), sched_getcpu() == last);
  SHOW(status_of(CHILD(sched_getaffinity(0, sizeof processors, &processors), _exit(CPU_COUNT(&processors)))));
  struct rlimit limit;
  SHOW(getrlimit(RLIMIT_NOFILE, &limit), dup2(1, limit.rlim_cur));
  SHOW(setrlimit(RLIMIT_NOFILE, &limit));
  SHOW(setrlimit(RLIMIT_NOFILE, &(struct rlimit) {2, 1}));
  SHOW(setrlimit(RLIMIT_NOFILE, &(struct rlimit) {50, 60}), dup2(1, 50));
  SHOW(status_of(CHILD(getrlimit(RLIMIT_NOFILE, &limit), _exit(limit.rlim_max))));
  SHOW(prlimit(-1, RLIMIT_NOFILE, NULL, &limit));
  SHOW(getauxval(AT_UID) == getuid());
  SHOW(setuid(getuid()));
  SHOW(prctl(PR_SET_CHILD_SUBREAPER, 1), status_of(CHILD(CHILD(_exit(3)))), status_of(-1));
  SHOW(setpriority(PRIO_PROCESS, 0, 99), status_of(CHILD(_exit(getpriority(PRIO_PROCESS, 0)))));
  struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3};
  struct __user_cap_data_struct sets[2];
  SHOW(syscall(SYS_capget, &header, sets));
  SHOW(getuid() != 0 && sets->effective != 0);
  SHOW(syscall(SYS_capset, &header, sets));
  SHOW(prctl(PR_CAPBSET_READ, CAP_CHOWN));
  char name[16];
  SHOW(prctl(PR_SET_NAME, "worker"), prctl(PR_GET_NAME, name), strcmp(name, "worker"));
}

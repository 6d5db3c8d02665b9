// Runs a command as a container would that forbids some system calls: confined 101,135 command...
#include "check.h"
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>

int main(int count, char **words) {
  prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  for (char *number = strtok(words[1], ","); number; number = strtok(NULL, ",")) {
    struct sock_filter rule[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, atoi(number), 0, 1),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)};
    prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &(struct sock_fprog) {4, rule});
  }
  return execvp(words[2], words + 2);
}

// Prints what a program learns of its own start.
#include "check.h"
#include <sys/auxv.h>

static char zeros[10000];

int main(int count, char **arguments) {
  char self[100] = "";
  int sum = 0;
  if (count > 1) {
    printf("addresses %p %p %p\n", &sum, malloc(1), main);
    return 0;
  }
  for (int i = 0; i < sizeof zeros; i++) sum |= zeros[i];
  readlink("/proc/self/exe", self, sizeof self);
  printf("%s %s %s %d %d\n", arguments[0], (char *) getauxval(AT_EXECFN), self, sum, geteuid());
}

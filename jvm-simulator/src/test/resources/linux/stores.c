// Uses its disk as the first argument says.
#include "check.h"
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/uio.h>

#define TRY(...) dprintf(1, "%s\n", (long) (__VA_ARGS__) < 0 ? strerror(errno) : "done")

static int forced(const char *name, int flags) {
  int fd = open(name, O_CREAT | O_RDWR | flags, 0600);
  write(fd, "old\n", 4);
  fsync(fd);
  return fd;
}

static char *mapped(const char *name, int protection) {
  return mmap(NULL, 4, protection, MAP_SHARED, forced(name, 0), 0);
}

// Returns a descriptor that has travelled through a socket.
static int passed(int fd) {
  int pair[2];
  struct { struct cmsghdr header; int fd; } control = {{CMSG_LEN(sizeof fd), SOL_SOCKET, SCM_RIGHTS}, fd};
  struct msghdr message = {NULL, 0, &(struct iovec) {&fd, 1}, 1, &control, sizeof control};
  socketpair(AF_UNIX, SOCK_STREAM, 0, pair);
  sendmsg(pair[0], &message, 0);
  recvmsg(pair[1], &message, 0);
  return control.fd;
}

static void writes(void) {
  int source = memfd_create("source", 0), sent = forced("sent", 0);
  pwrite(source, "new", 3, 0);
  lseek(sent, 0, SEEK_SET);
  sendfile(sent, source, NULL, 3);
  copy_file_range(open("sent", O_RDONLY), NULL, forced("copied", 0), &(off_t) {0}, 3, 0);
  pwrite(passed(forced("passed", 0)), "new", 3, 0);
  pwrite(forced("written", 0), "new", 3, 0);
  pwrite(forced("dsync", O_DSYNC), "new", 3, 0);
  pwritev2(forced("flag", 0), &(struct iovec) {"new", 3}, 1, 0, RWF_DSYNC);
  ftruncate(forced("truncated", 0), 0);
  memcpy(mapped("mapped", PROT_WRITE), "new", 3);
  msync(memcpy(mapped("msync", PROT_WRITE), "new", 3), 4, MS_SYNC);
  char *later = mapped("mprotect", PROT_READ);
  mprotect(later, 4, PROT_WRITE);
  memcpy(later, "new", 3);
  write(creat("unforced", 0644), "new\n", 4);
}

static void replaces(void) {
  ftruncate(forced("next", 0), 3);
  rename("next", "state");
  unlink("state");
}

static void suffers(void) {
  static char pages[8192];
  int log = forced("log", 0), reserved = forced("reserved", 0);
  fallocate(reserved, 0, 0, 2 * sizeof pages);
  sleep(1);
  dprintf(1, "%ld\n", write(log, pages, sizeof pages));
  TRY(write(log, pages, 1));
  dprintf(1, "%ld\n", write(reserved, pages, sizeof pages));
  TRY(fsync(log));
  abort();
}

// It runs twice, and the disk is full at the second start.
static void reserves(void) {
  static char pages[8192];
  int log = open("log", O_CREAT | O_WRONLY | O_APPEND, 0600);
  fallocate(log, FALLOC_FL_KEEP_SIZE, 0, 2 * sizeof pages);
  TRY(write(log, pages, sizeof pages));
}

// The folder holds a file named "mine".
static void strays(const char *folder) {
  symlink(folder, "link");
  symlink("link/new", "dangling");
  close(creat("own", 0644));
  int outside = open(folder, O_RDONLY), mine = open("link/mine", O_RDONLY);
  char again[32];
  sprintf(again, "/proc/self/fd/%d", mine);
  TRY(mine);
  TRY(open("link/mine", O_WRONLY));
  TRY(open("link/mine", O_RDONLY | O_TRUNC));
  TRY(open(again, O_RDWR));
  TRY(creat("dangling", 0644));
  TRY(truncate("link/mine", 0));
  TRY(fchmod(mine, 0));
  TRY(futimens(mine, NULL));
  TRY(mkdirat(outside, "new", 0755));
  TRY(unlinkat(outside, "mine", 0));
  TRY(symlink("own", "link/new"));
  TRY(link("link/mine", "hard"));
  TRY(rename("link/mine", "taken"));
  TRY(rename("own", "link/mine"));
  TRY(write(passed(mine), "x", 1));
  TRY(sendfile(mine, mine, NULL, 1));
  TRY(mkfifo("link/new", 0600));
  fchdir(outside);
  TRY(rename("mine", "new"));
}

static void trace_stack(int signal) {
  syscall(SYS_kcmp, 0, 0);
  abort();
}

// Crashes long after a refused call, or makes one only in the handler of its crash.
static void crashes(const char *when) {
  if (!strcmp(when, "late")) syscall(SYS_kcmp, 0, 0), sleep(2);
  if (!strcmp(when, "handled")) signal(SIGSEGV, trace_stack);
  *(volatile int *) 0 = 1;
}

int main(int count, char **words) {
  if (!strcmp(words[1], "writes")) writes();
  if (!strcmp(words[1], "replaces")) replaces();
  if (!strcmp(words[1], "suffers")) suffers();
  if (!strcmp(words[1], "reserves")) reserves();
  if (!strcmp(words[1], "strays")) strays(words[2]);
  if (!strcmp(words[1], "refused") && syscall(SYS_kcmp, 0, 0) < 0) abort();
  if (!strcmp(words[1], "crashes")) crashes(words[2]);
  if (!strcmp(words[1], "aborts")) status_of(CHILD(abort()));
}

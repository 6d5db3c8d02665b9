// Starts as root. It prints nothing that depends on capabilities that Docker does not grant.
#include "check.h"
#include <dirent.h>
#include <grp.h>
#include <linux/capability.h>
#include <linux/securebits.h>
#include <sys/auxv.h>
#include <sys/fsuid.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <utime.h>

// The C library would make a newer call, which is the only one on arm64.
#ifdef SYS_utime
#define OLD_CALL(name, ...) syscall(SYS_##name, __VA_ARGS__)
#else
#define OLD_CALL(name, ...) name(__VA_ARGS__)
#endif

#define APART(...) SHOW_STATUS(CHILD(__VA_ARGS__))
#define SHOW_STATUS(child) show(__LINE__, "status", status_of(child))
#define WATCHED (1 << CAP_CHOWN | 1 << CAP_KILL | 1 << CAP_SETUID)

static struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3};

static void who(void) {
  struct __user_cap_data_struct sets[2];
  char line[200];
  FILE *status = fopen("/proc/self/status", "r");
  while (fgets(line, sizeof line, status)) {
    if (!strncmp(line, "Uid", 3) || !strncmp(line, "Gid", 3)) dprintf(1, "%s", line);
  }
  syscall(SYS_capget, &header, sets);
  dprintf(1, "effective %x, permitted %x\n", sets->effective & WATCHED, sets->permitted & WATCHED);
}

static int set_capabilities(int all) {
  return syscall(SYS_capset, &header, (struct __user_cap_data_struct[2]) {{all, all, all}});
}

static void describe(const char *path) {
  struct stat about = {0};
  lstat(path, &about);
  dprintf(1, "%s: %o %d:%d\n", path, about.st_mode, about.st_uid, about.st_gid);
}

static int opens(const char *path, int flags) {
  int fd = open(path, flags, 0640);
  return fd < 0 ? fd : close(fd);
}

static void become(int id) {
  setgroups(1, (gid_t[]) {70});
  setgid(id);
  setuid(id);
}

static void ids(void) {
  gid_t groups[2];
  SHOW(setgroups(2, (gid_t[]) {9, 7}));
  SHOW(getgroups(1, groups));
  SHOW(getgroups(2, groups));
  SHOW(groups[0]);
  APART(SHOW(chroot("/")); become(5); SHOW(chroot("/")));
  APART(SHOW(seteuid(5)); who(); SHOW(setgid(5)); SHOW(setuid(0)); who());
  APART(become(5); who(); SHOW(setuid(0)); SHOW(setgroups(0, NULL)); SHOW(kill(getppid(), 0)));
  APART(SHOW(setresuid(1, 2, 3)); SHOW(setuid(2)); SHOW(setreuid(3, -1)); SHOW(setreuid(2, 1)); who());
  APART(SHOW(setregid(-1, 4)); SHOW(setfsuid(6)); SHOW(setfsuid(-1)); who());
  APART(start((void *) pause); become(5); who());
}

static void capabilities(void) {
  APART(SHOW(prctl(PR_SET_KEEPCAPS, 1)); become(5); who(); SHOW(set_capabilities(1 << CAP_KILL));
        SHOW(set_capabilities(WATCHED)); SHOW(kill(getppid(), 0));
        SHOW(prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_RAISE, CAP_CHOWN, 0, 0));
        SHOW(prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_RAISE, CAP_KILL, 0, 0));
        execl("./again", "again", "who", NULL));
  APART(SHOW(prctl(PR_CAPBSET_DROP, CAP_CHOWN)); SHOW(prctl(PR_CAPBSET_READ, CAP_CHOWN));
        SHOW(prctl(PR_CAPBSET_READ, 63)); execl("./again", "again", "who", NULL));
  APART(SHOW(prctl(PR_SET_SECUREBITS, SECBIT_NO_SETUID_FIXUP | SECBIT_KEEP_CAPS_LOCKED));
        SHOW(prctl(PR_SET_KEEPCAPS, 1)); become(5); who());
  chmod("again", 04755);
  APART(become(5); prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0); execl("./again", "again", "who", NULL));
  SHOW(chown("again", 5, -1));
  describe("again");
}

static void files(void) {
  mkdir("closed", 0744);
  mkdir("sticky", 0);
  chown("sticky", 0, 80);
  chmod("sticky", 03777);
  opens("closed/file", O_CREAT);
  opens("sticky/roots", O_CREAT);
  opens("grouped", O_CREAT);
  chown("grouped", 6, 70);
  SHOW(opens("grouped", O_RDWR));
  SHOW(access("grouped", X_OK));
  APART(seteuid(5); SHOW(access("closed", W_OK)); SHOW(eaccess("closed", W_OK)));
  become(5);
  SHOW(opens("closed/file", O_RDONLY));
  SHOW(chdir("closed"));
  SHOW(readdir(opendir("closed")) != NULL);
  SHOW(opens("new", O_CREAT));
  SHOW(opens("grouped", O_RDONLY));
  SHOW(opens("grouped", O_WRONLY));
  SHOW(chmod("grouped", 0777));
  SHOW(utime("grouped", NULL));
  SHOW(OLD_CALL(utime, "grouped", &(struct utimbuf) {1, 2}));
  SHOW(opens("sticky/roots", O_RDONLY));
  SHOW(unlink("sticky/roots"));
  SHOW(opens("sticky/own", O_CREAT));
  SHOW(rename("sticky/own", "sticky/roots"));
  SHOW(mkdir("sticky/folder", 0777));
  SHOW(chmod("sticky/own", 02750));
  describe("sticky/own");
  describe("sticky/folder");
  SHOW(chown("sticky/own", 6, -1));
  SHOW(chown("sticky/own", -1, 71));
  SHOW(chown("sticky/own", 5, 70));
  struct stat about;
  SHOW(OLD_CALL(utimes, "sticky/own", (struct timeval[]) {{1, 2}, {3, 4}}));
  SHOW((stat("sticky/own", &about), about.st_mtim.tv_sec + about.st_mtim.tv_nsec));
  SHOW(access("/dev/null", W_OK));
}

static void peers(void) {
  struct sockaddr_un name = {AF_UNIX, "socket"};
  struct ucred peer;
  int server = socket(AF_UNIX, SOCK_STREAM, 0);
  bind(server, (void *) &name, sizeof name);
  listen(server, 2);
  for (int i = 0; i < 2; i++) {
    APART(become(5 + i); SHOW(connect(socket(AF_UNIX, SOCK_STREAM, 0), (void *) &name, sizeof name)));
    chmod("socket", 0777);
  }
  getsockopt(accept(server, NULL, NULL), SOL_SOCKET, SO_PEERCRED, &peer, &(socklen_t) {sizeof peer});
  SHOW(peer.uid * 100 + peer.gid);
}

int main(int count, char **arguments) {
  if (count > 1) {
    who();
    SHOW(getauxval(AT_EUID));
    return 0;
  }
  static char code[1 << 20];
  umask(022);
  chmod(".", 0755);
  int copy = creat("again", 0755);
  write(copy, code, read(open("/proc/self/exe", O_RDONLY), code, sizeof code));
  close(copy);
  ids();
  capabilities();
  peers();
  files();
}

// Calls on files and paths, within the working folder.
#include "check.h"
#include <dirent.h>
#include <pwd.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/uio.h>

static int opens(const char *path, int flags) {
  int fd = open(path, flags, 0644);
  return fd < 0 ? fd : close(fd);
}

static void describe(const char *path) {
  struct stat s;
  if (lstat(path, &s)) show(__LINE__, path, -1);
  else if (S_ISDIR(s.st_mode)) printf("%s: %o\n", path, s.st_mode);
  else printf("%s: %o, %ld bytes, %lu names, own %d\n", path, s.st_mode, s.st_size, s.st_nlink, s.st_uid == getuid());
}

static void print(const char *path) {
  char text[64];
  int fd = open(path, O_RDONLY), count = read(fd, text, sizeof text);
  for (int i = 0; i < count; i++) putchar(text[i] ? text[i] : '_');
  putchar('\n');
  close(fd);
}

static void contents(void) {
  char text[16];
  int fd = open("a", O_RDWR | O_CREAT | O_EXCL, 0666), copy = dup(fd);
  struct iovec parts[] = {{"12", 2}, {"345", 3}};
  SHOW(write(fd, "hello", 5));
  SHOW(writev(copy, parts, 2));
  SHOW(pwrite(fd, "X", 1, 12));
  SHOW(pwritev(fd, parts, 1, 1));
  SHOW(pwrite(fd, "X", 1, -1));
  SHOW(lseek(fd, 0, SEEK_CUR));
  SHOW(lseek(fd, -2, SEEK_END));
  SHOW(lseek(fd, -20, SEEK_CUR));
  SHOW(read(copy, text, 16));
  SHOW(read(fd, text, 16));
  SHOW(pread(fd, text, 16, 3));
  SHOW(fsync(fd));
  print("a");
  int end = open("a", O_WRONLY | O_APPEND | O_DSYNC), reader = open("a", O_RDONLY);
  SHOW(ftruncate(fd, 4));
  SHOW(write(end, "end", 3));
  SHOW(pwrite(end, "!", 1, 0));
  SHOW(read(end, text, 1));
  SHOW(write(reader, "x", 1));
  SHOW(ftruncate(reader, 0));
  SHOW(fcntl(end, F_GETFL) & (O_ACCMODE | O_APPEND | O_DSYNC));
  SHOW(fallocate(fd, 0, 0, 20));
  SHOW(fallocate(fd, FALLOC_FL_KEEP_SIZE, 0, 40));
  print("a");
  SHOW(truncate("a", 10));
  char *memory = mmap(0, 4096, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  memory[0] = 'M';
  SHOW(msync(memory, 4096, MS_SYNC));
  SHOW(mmap(0, 4096, PROT_WRITE, MAP_SHARED, reader, 0));
  print("a");
  describe("a");
  SHOW(unlink("a"));
  SHOW(pwrite(fd, "u", 1, 1));
  SHOW(fdatasync(fd));
  SHOW(memory[1]);
  struct stat s;
  SHOW(fstat(fd, &s) + s.st_nlink);
}

static void names(void) {
  char text[4096] = "";
  umask(027);
  SHOW(mkdir("d/", 0777));
  SHOW(mkdir("d", 0777));
  SHOW(mkdir("none/d", 0777));
  SHOW(opens("d/f", O_CREAT | O_WRONLY));
  SHOW(opens("d/f", O_CREAT | O_EXCL));
  SHOW(opens("d/f/", O_RDONLY));
  SHOW(opens("d/f/../f", O_RDONLY));
  SHOW(opens("d/f", O_DIRECTORY));
  SHOW(opens("d", O_WRONLY));
  SHOW(opens("", O_RDONLY));
  SHOW(opens("d/\xc3\xbc", O_CREAT | O_WRONLY));
  SHOW(unlink("d/\xc3\xbc"));
  SHOW(link("d/f", "hard"));
  SHOW(symlink("d/new", "soft"));
  SHOW(access("soft", F_OK));
  SHOW(opens("soft", O_CREAT | O_EXCL));
  SHOW(opens("soft", O_CREAT | O_WRONLY));
  SHOW(opens("soft", O_NOFOLLOW));
  SHOW(readlink("soft", text, 3));
  SHOW(readlink("hard", text, 3));
  SHOW(symlink("loop", "loop"));
  SHOW(opens("loop", O_RDONLY));
  SHOW(symlink(getcwd(text, sizeof text), "home"));
  SHOW(chmod("home/d/../soft", 0600));
  SHOW(access("d/new", X_OK));
  describe("d"), describe("d/f"), describe("d/new"), describe("soft");
  SHOW(rmdir("d"));
  SHOW(rmdir("d/."));
  SHOW(unlink("d"));
  SHOW(rename("hard", "d"));
  SHOW(rename("none", "other"));
  SHOW(renameat2(AT_FDCWD, "hard", AT_FDCWD, "d/new", RENAME_NOREPLACE));
  int folder = open("d", O_RDONLY);
  SHOW(read(folder, text, 1));
  SHOW(chdir("d"));
  SHOW(rename("../d", "../moved"));
  puts(strrchr(getcwd(text, sizeof text), '/'));
  SHOW(renameat(folder, "new", AT_FDCWD, "f"));
  SHOW(fsync(folder));
  describe("f"), describe("../hard");
  struct timespec times[] = {{5, 0}, {7, 9}};
  struct stat s;
  SHOW(utimensat(folder, "f", times, 0));
  SHOW(stat("f", &s) + s.st_mtim.tv_sec * 100 + s.st_mtim.tv_nsec);
  struct statx x;
  SHOW(statx(folder, "f", 0, STATX_BASIC_STATS, &x) + (x.stx_ino == s.st_ino));
  struct dirent **entries;
  for (int i = 0, count = scandir(".", &entries, 0, alphasort); i < count; i++)
    printf("%s %d %d\n", entries[i]->d_name, entries[i]->d_type, entries[i]->d_ino == s.st_ino);
  SHOW(chdir("f"));
  SHOW(chdir(".."));
}

static void locks(void) {
  int fd = open("lock", O_RDWR | O_CREAT, 0600), other = open("lock", O_RDWR), told[2];
  struct flock all = {F_WRLCK, SEEK_SET, 0, 10}, gap = {F_UNLCK, SEEK_SET, 4, 2};
  SHOW(flock(fd, LOCK_EX));
  SHOW(flock(other, LOCK_SH | LOCK_NB));
  SHOW(fcntl(fd, F_SETLK, &all));
  SHOW(fcntl(other, F_SETLK, &all));
  SHOW(fcntl(other, F_OFD_SETLK, &all));
  SHOW(fcntl(fd, F_SETLK, &gap));
  SHOW(pipe(told));
  if (!fork()) {
    struct flock asked = {F_RDLCK, SEEK_SET, 5, 0};
    gap.l_type = F_WRLCK;
    SHOW(fcntl(fd, F_SETLK, &all));
    SHOW(fcntl(fd, F_SETLK, &gap));
    SHOW(fcntl(fd, F_GETLK, &asked) + asked.l_start * 100 + asked.l_len * 10 + (asked.l_pid == getppid()));
    SHOW(write(told[1], "x", 1) + fcntl(fd, F_SETLKW, &all));
    _exit(0);
  }
  char word;
  if (read(told[0], &word, 1) == 1) close(fd);
  wait(0);
  SHOW(flock(other, LOCK_EX | LOCK_NB));
  SHOW(fcntl(other, F_SETLK, &all));
}

static void machine(void) {
  char text[64];
  struct statvfs space;
  SHOW(read(open("/dev/null", O_RDONLY), text, 8));
  SHOW(write(open("/dev/null", O_WRONLY | O_CREAT | O_TRUNC, 0600), text, 8));
  SHOW(read(open("/dev/zero", O_RDONLY), text, 8) + text[3]);
  SHOW(read(open("/dev/urandom", O_RDONLY), text, 8));
  SHOW(write(open("/dev/stdout", O_WRONLY | O_APPEND), "out\n", 4));
  SHOW(access("/proc/self/exe", X_OK));
  SHOW(getpwuid(getuid()) != 0);
  SHOW(statvfs(".", &space) + (space.f_bavail > 0));
  sprintf(text, "/ordeal-files-%d", getpid());
  SHOW(ftruncate(shm_open(text, O_RDWR | O_CREAT, 0600), 4096));
  SHOW(shm_unlink(text));
  SHOW(fputs("x", tmpfile()));
}

int main(void) {
  setbuf(stdout, NULL);
  umask(022);
  contents();
  names();
  locks();
  machine();
}

// Which time stamps each change moves: of the file, and of its folder.
#include "check.h"
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <sys/un.h>

enum { SECOND = 1000000000 };

static long began;

static long nanos(struct timespec time) {
  return time.tv_sec * SECOND + time.tv_nsec;
}

static long now(clockid_t clock) {
  struct timespec time;
  clock_gettime(clock, &time);
  return nanos(time);
}

// Linux takes stamps from the coarse clock. After this, a new one differs from all that there are.
static void begin(void) {
  began = now(CLOCK_REALTIME) + 1;
  do usleep(1000);
  while (now(CLOCK_REALTIME_COARSE) < began);
}

static void compare(const char *name, struct timespec before, struct timespec after) {
  if (nanos(after) == nanos(before)) return;
  if (nanos(after) >= began && nanos(after) <= now(CLOCK_REALTIME)) dprintf(1, " %s=now", name);
  else dprintf(1, " %s=%ld", name, nanos(after));
}

static struct stat about(int fd) {
  struct stat s = {0};
  fstat(fd, &s);
  return s;
}

static void moved(const char *what, struct stat before, struct stat after) {
  dprintf(1, "  %s:", what);
  compare("atime", before.st_atim, after.st_atim);
  compare("mtime", before.st_mtim, after.st_mtim);
  compare("ctime", before.st_ctim, after.st_ctim);
  dprintf(1, "\n");
}

static int here;

// Shows what an expression does to an open file, and to the working folder.
#define MOVES(fd, ...) do { \
    struct stat file = about(fd), folder = about(here); \
    begin(); \
    SHOW(__VA_ARGS__); \
    moved("file", file, about(fd)); \
    moved("folder", folder, about(here)); \
  } while (0)

// The same for a file that the expression opens.
#define MAKES(...) do { int made = -1; MOVES(made, (made = (__VA_ARGS__)) >= 0); } while (0)

#define TIMES(accessed, modified) (struct timespec[]) {{5, accessed}, {7, modified}}

static int hold(const char *path) {
  return open(path, O_PATH | O_NOFOLLOW);
}

static int create(const char *path) {
  return open(path, O_RDWR | O_CREAT, 0644);
}

static void of_descriptor(int fd) {
  int source = create("source");
  write(source, "abc", 3);
  unlink("source");
  struct iovec part = {"12", 2};
  MOVES(fd, write(fd, "a", 1));
  MOVES(fd, write(fd, "a", 0));
  MOVES(fd, writev(fd, &part, 1));
  MOVES(fd, pwrite(fd, "a", 1, 0));
  MOVES(fd, pwritev(fd, &part, 1, 0));
  MOVES(fd, sendfile(fd, source, &(off_t) {0}, 3));
  MOVES(fd, sendfile(fd, source, &(off_t) {3}, 3));
  MOVES(fd, ftruncate(fd, 2));
  MOVES(fd, ftruncate(fd, 2));
  MOVES(fd, ftruncate(fd, -1));
  MOVES(fd, fallocate(fd, 0, 0, 100));
  MOVES(fd, fallocate(fd, 0, 0, 50));
  MOVES(fd, fallocate(fd, FALLOC_FL_KEEP_SIZE, 0, 9000));
  MOVES(fd, fsync(fd));
  MOVES(fd, fchmod(fd, 0600));
  MOVES(fd, fchmod(fd, 0600));
  MOVES(fd, fchown(fd, getuid(), getgid()));
  MOVES(fd, fchown(fd, -1, -1));
  MOVES(fd, futimens(fd, TIMES(1, 2)));
  MOVES(fd, futimens(fd, TIMES(UTIME_OMIT, UTIME_OMIT)));
  MOVES(fd, futimens(fd, TIMES(UTIME_OMIT, UTIME_NOW)));
  MOVES(fd, futimens(fd, TIMES(UTIME_NOW, UTIME_OMIT)));
  MOVES(fd, futimens(fd, TIMES(3, SECOND)));
  MOVES(fd, futimens(fd, NULL));
}

// Whether a mapping moves the time of access depends on how the disk is mounted.
static int modifies(int fd, int protection, int flags) {
  begin();
  char *memory = mmap(0, 1, protection, flags, fd, 0);
  if (protection & PROT_WRITE) *memory = 1;
  munmap(memory, 1);
  return nanos(about(fd).st_mtim) >= began;
}

static void mappings(int fd) {
  SHOW(modifies(fd, PROT_READ, MAP_SHARED));
  SHOW(modifies(fd, PROT_WRITE, MAP_PRIVATE));
  SHOW(modifies(fd, PROT_WRITE, MAP_SHARED));
  char *written = mmap(0, 1, PROT_WRITE, MAP_SHARED, fd, 0), *read = mmap(0, 1, PROT_READ, MAP_SHARED, fd, 0);
  MOVES(fd, *written = 2, msync(written, 1, MS_SYNC));
  MOVES(fd, msync(read, 1, MS_SYNC));
}

static void by_name(void) {
  MAKES(create("a"));
  int a = create("a"), b = create("b");
  write(b, "abc", 3);
  MOVES(a, create("a") >= 0);
  MOVES(a, open("a", O_CREAT | O_EXCL, 0644));
  MOVES(a, open("a", O_WRONLY | O_TRUNC) >= 0);
  MOVES(a, copy_file_range(b, &(off_t) {0}, a, NULL, 3, 0));
  MOVES(a, truncate("a", 1));
  MOVES(a, chmod("a", 0600));
  MOVES(a, chown("a", -1, getgid()));
  MOVES(a, utimes("a", (struct timeval[]) {{1, 2}, {3, 4}}));
  MOVES(a, link("a", "c"));
  MOVES(a, link("a", "c"));
  MOVES(a, rename("a", "c"));
  MOVES(a, unlink("c"));
  MOVES(a, rename("a", "c"));
  MOVES(b, rename("c", "b"));
  MOVES(a, unlink("b"));

  MAKES((symlink("target", "link"), hold("link")));
  int link = hold("link"), target = create("target");
  MOVES(link, lchown("link", -1, getgid()));
  MOVES(link, utimensat(AT_FDCWD, "link", TIMES(1, 2), AT_SYMLINK_NOFOLLOW));
  MOVES(target, chmod("link", 0600));
  unlink("link");

  MAKES((mkdir("d", 0755), hold("d")));
  int d = hold("d");
  MOVES(d, chmod("d", 0700));
  MOVES(d, rename("target", "d/target"));
  MOVES(d, rmdir("d"));
  MOVES(d, unlink("d/target"));
  MOVES(d, rename("d", "e"));
  MOVES(d, rmdir("e"));
}

static void specials(void) {
  MAKES((mkfifo("fifo", 0644), hold("fifo")));
  int fifo = open("fifo", O_RDWR);
  MOVES(fifo, write(fifo, "a", 1));
  MOVES(fifo, open("fifo", O_RDWR | O_TRUNC) >= 0);
  unlink("fifo");
  struct sockaddr_un name = {AF_UNIX, "socket"};
  MAKES((bind(socket(AF_UNIX, SOCK_STREAM, 0), (void *) &name, sizeof name), hold("socket")));
  unlink("socket");
}

static void in_folder(const char *path) {
  chdir(path);
  here = hold(".");
  by_name();
  specials();
  int fd = create("f");
  of_descriptor(fd);
  mappings(fd);
  unlink("f");
  of_descriptor(fd);
}

int main(void) {
  char folder[] = "/dev/shm/stampsXXXXXX";
  in_folder(".");
  int ends[2];
  MAKES((pipe(ends), ends[0]));
  MAKES(memfd_create("m", 0));
  of_descriptor(memfd_create("m", 0));
  in_folder(mkdtemp(folder));
  return rmdir(folder);
}

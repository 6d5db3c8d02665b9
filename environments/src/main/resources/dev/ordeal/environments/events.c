/*
 * Tells the harness of the events of a real program: what it does to files, when it connects and sends, and what
 * it prints. The harness compiles it and preloads it (LD_PRELOAD). It changes no call and no result. It only lets
 * a thread wait until the harness has answered, as a slow disk or a busy machine could.
 *
 * ORDEAL_EVENTS names a Unix socket, and ORDEAL_EVENT_KINDS the kinds that are wanted. Each event is a connection
 * with the text "before KIND SUBJECT" or "after KIND SUBJECT". The harness answers by closing it.
 *
 * With ORDEAL_COMMIT_NAMES, the journal of the file system is committed after each rename and deletion, as the
 * kernel may do at any time.
 */
#define _GNU_SOURCE
#undef _FORTIFY_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <unistd.h>

/* The libc function that one of ours replaces. */
#define REAL(name) ({ static __typeof__(&name) real; real ? real : (real = dlsym(RTLD_NEXT, #name)); })

/* Makes a call and, if it is an event, reports it before and after. A failed call has no "after" event. */
#define AROUND(is_event, kind, subject, call)                                    \
  ({                                                                             \
    int told = wanted(kind) && (is_event);                                       \
    const char *about = told ? (subject) : "";                                   \
    if (told) tell("before", kind, about, strlen(about));                        \
    __typeof__(call) result = (call);                                            \
    if (told && (result >= 0 || errno == EINPROGRESS))                           \
      tell("after", kind, about, strlen(about));                                 \
    result;                                                                      \
  })

static int wanted(const char *kind) {
  const char *kinds = getenv("ORDEAL_EVENT_KINDS");
  return kinds && getenv("ORDEAL_EVENTS") && strstr(kinds, kind);
}

static void tell(const char *when, const char *kind, const char *subject, size_t length) {
  int error = errno;
  char text[4096];
  struct sockaddr_un harness = {.sun_family = AF_UNIX};
  snprintf(harness.sun_path, sizeof harness.sun_path, "%s", getenv("ORDEAL_EVENTS"));
  snprintf(text, sizeof text, "%s %s %.*s", when, kind, length < sizeof text ? (int)length : (int)sizeof text, subject);
  int line = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (REAL(connect)(line, (struct sockaddr *)&harness, sizeof harness) == 0) {
    REAL(send)(line, text, strlen(text), MSG_NOSIGNAL);
    shutdown(line, SHUT_WR);
    while (read(line, text, 1) < 0 && errno == EINTR) {}
  }
  close(line);
  errno = error;
}

static const char *name_of(const char *path) {
  const char *slash = strrchr(path, '/');
  return slash ? slash + 1 : path;
}

static const char *name_of_open(int file) {
  static __thread char path[PATH_MAX];
  char link[32];
  snprintf(link, sizeof link, "/proc/self/fd/%d", file);
  ssize_t length = readlink(link, path, sizeof path - 1);
  path[length < 0 ? 0 : length] = 0;
  return name_of(path);
}

/* Linux truncates thread names to 15 characters. */
static const char *name_of_thread(void) {
  static __thread char name[16];
  prctl(PR_GET_NAME, name);
  return name;
}

static int exists(const char *path) { return faccessat(AT_FDCWD, path, F_OK, AT_SYMLINK_NOFOLLOW) == 0; }

static int has_content(const char *path) {
  struct stat file;
  return stat(path, &file) == 0 && S_ISREG(file.st_mode) && file.st_size > 0;
}

static int is_longer(int descriptor, off64_t length) {
  struct stat64 file;
  return fstat64(descriptor, &file) == 0 && file.st_size > length;
}

static int is_tcp(int descriptor) {
  int protocol;
  socklen_t size = sizeof protocol;
  return getsockopt(descriptor, SOL_SOCKET, SO_PROTOCOL, &protocol, &size) == 0 && protocol == 6;
}

static int committed(int result, const char *path) {
  if (result == 0 && getenv("ORDEAL_COMMIT_NAMES")) {
    char folder[PATH_MAX];
    snprintf(folder, sizeof folder, "%.*s.", (int)(name_of(path) - path), path);
    int descriptor = REAL(open)(folder, O_RDONLY | O_CLOEXEC);
    REAL(fsync)(descriptor);
    close(descriptor);
  }
  return result;
}

#define OPEN(name)                                                                                     \
  int name(const char *path, int flags, ...) {                                                         \
    va_list more;                                                                                      \
    va_start(more, flags);                                                                             \
    int mode = (flags & O_CREAT) || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(more, int) : 0;          \
    va_end(more);                                                                                      \
    int creates = (flags & O_CREAT) && !exists(path);                                                  \
    return AROUND(creates || ((flags & O_TRUNC) && has_content(path)), creates ? "CREATE" : "TRUNCATE", \
                  name_of(path), REAL(name)(path, flags, mode));                                       \
  }
OPEN(open)
OPEN(open64)

int fsync(int file) { return AROUND(1, "FSYNC", name_of_open(file), REAL(fsync)(file)); }
int fdatasync(int file) { return AROUND(1, "FSYNC", name_of_open(file), REAL(fdatasync)(file)); }

int rename(const char *from, const char *to) {
  return AROUND(exists(from), "RENAME", name_of(to), committed(REAL(rename)(from, to), to));
}

int unlink(const char *path) { return AROUND(exists(path), "DELETE", name_of(path), committed(REAL(unlink)(path), path)); }
int rmdir(const char *path) { return AROUND(exists(path), "DELETE", name_of(path), committed(REAL(rmdir)(path), path)); }
int remove(const char *path) { return AROUND(exists(path), "DELETE", name_of(path), committed(REAL(remove)(path), path)); }

int ftruncate(int file, off_t length) {
  return AROUND(is_longer(file, length), "TRUNCATE", name_of_open(file), REAL(ftruncate)(file, length));
}

int ftruncate64(int file, off64_t length) {
  return AROUND(is_longer(file, length), "TRUNCATE", name_of_open(file), REAL(ftruncate64)(file, length));
}

int connect(int line, __CONST_SOCKADDR_ARG to, socklen_t size) {
  return AROUND(is_tcp(line), "CONNECT", "", REAL(connect)(line, to, size));
}

ssize_t send(int line, const void *bytes, size_t length, int flags) {
  return AROUND(is_tcp(line), "SEND", name_of_thread(), REAL(send)(line, bytes, length, flags));
}

ssize_t writev(int line, const struct iovec *parts, int count) {
  return AROUND(is_tcp(line), "SEND", name_of_thread(), REAL(writev)(line, parts, count));
}

ssize_t write(int file, const void *bytes, size_t length) {
  ssize_t written = AROUND(is_tcp(file), "SEND", name_of_thread(), REAL(write)(file, bytes, length));
  if (written > 0 && (file == STDOUT_FILENO || file == STDERR_FILENO) && wanted("LOG"))
    tell("after", "LOG", bytes, written);
  return written;
}

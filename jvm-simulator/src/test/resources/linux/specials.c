// FIFOs, inotify, files in memory, sendfile, copy_file_range, and names that are not UTF-8.
#include "check.h"
#include <dirent.h>
#include <sys/inotify.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/socket.h>
#include <sys/stat.h>

static char data[200000] __attribute__((aligned(8)));
static struct stat about;

static void fifos(void) {
  SHOW(mkfifo("fifo", 0600), stat("fifo", &about), about.st_mode);
  SHOW(open("fifo", O_WRONLY | O_NONBLOCK));
  int early = open("fifo", O_RDONLY | O_NONBLOCK);
  SHOW(events(early), read(early, data, 1));
  close(early);
  pid_t child = CHILD(write(open("fifo", O_WRONLY), "abc", 3));
  int reader = open("fifo", O_RDONLY);
  SHOW(status_of(child), events(reader));
  SHOW(read(reader, data, 9));
  SHOW(read(reader, data, 9));
  int both = open("fifo", O_RDWR);
  SHOW(write(both, "x", 1), events(both));
  SHOW(close(both), close(reader), events(open("fifo", O_RDWR)));
}

static void changes(int watcher) {
  long count = read(watcher, data, sizeof data);
  for (struct inotify_event *each = (void *) data; (char *) each < data + count; each = (void *) (each->name + each->len)) {
    dprintf(1, "%d %x %d %s\n", each->wd, each->mask, each->cookie != 0, each->len ? each->name : "");
  }
}

static void watches(void) {
  int watcher = inotify_init1(IN_NONBLOCK);
  mkdir("watched", 0700);
  SHOW(inotify_add_watch(watcher, "watched", IN_ALL_EVENTS & ~IN_ACCESS));
  SHOW(inotify_add_watch(watcher, "none", IN_MODIFY));
  SHOW(read(watcher, data, 99));
  int file = open("watched/a", O_CREAT | O_WRONLY, 0600);
  write(file, "1", 1), write(file, "2", 1), fchmod(file, 0400), close(file);
  SHOW(inotify_add_watch(watcher, "watched/a", IN_MOVE_SELF | IN_DELETE_SELF));
  SHOW(read(watcher, data, 1));
  rename("watched/a", "watched/b"), unlink("watched/b"), mkdir("watched/c", 0700);
  changes(watcher);
  SHOW(inotify_rm_watch(watcher, 1), inotify_rm_watch(watcher, 1));
  changes(watcher);
}

static void in_memory(void) {
  int file = memfd_create("scratch", MFD_ALLOW_SEALING);
  SHOW(write(file, "abc", 3), ftruncate(file, 9), fstat(file, &about), about.st_size);
  SHOW(*(char *) mmap(NULL, 9, PROT_READ, MAP_PRIVATE, file, 0));
  SHOW(fcntl(file, F_ADD_SEALS, F_SEAL_GROW), pwrite(file, "x", 1, 9));
  SHOW(fcntl(file, F_GET_SEALS));
}

static void copies(void) {
  int from = open("from", O_CREAT | O_RDWR, 0600), to = open("to", O_CREAT | O_RDWR, 0600), pair[2];
  off_t offset = sizeof data - 3;
  memcpy(data + offset, "end", 3);
  write(from, data, sizeof data);
  SHOW(lseek(from, 1, SEEK_SET), sendfile(to, from, NULL, 1000000));
  SHOW(lseek(from, 0, SEEK_CUR));
  SHOW(lseek(to, 0, SEEK_CUR));
  SHOW(pread(to, data, 9, offset - 1), memcmp(data, "end", 3));
  socketpair(AF_UNIX, SOCK_STREAM, 0, pair);
  SHOW(sendfile(pair[0], from, &offset, 2), offset);
  SHOW(read(pair[1], data, 9), data[1]);
  SHOW(sendfile(open("to", O_RDONLY), from, &offset, 1));
  off_t goal = 2;
  SHOW(lseek(from, 0, SEEK_SET), lseek(to, 1, SEEK_SET), copy_file_range(from, NULL, to, NULL, 1000000, 0));
  SHOW(lseek(to, 0, SEEK_CUR) - lseek(from, 0, SEEK_CUR));
  SHOW(copy_file_range(from, &offset, to, &goal, 9, 0), goal);
  SHOW(pread(to, data, 1, 2), data[0]);
  SHOW(lseek(to, 0, SEEK_CUR));
  SHOW(offset = 0, copy_file_range(to, &offset, to, NULL, 1000000, 0));
  SHOW(offset = 0, copy_file_range(to, &offset, to, &goal, 9, 0));
  SHOW(copy_file_range(from, &offset, open("to", O_WRONLY | O_APPEND), NULL, 1, 0));
  SHOW(copy_file_range(from, &offset, pair[0], NULL, 1, 0));
  SHOW(copy_file_range(from, &offset, to, NULL, 1, 1));
}

static void odd_names(void) {
  SHOW(mkdir("odd\xff", 0700), close(creat("odd\xff/\xc3+%41", 0600)), symlink("odd\xff/\xc3+%41", "odd"));
  SHOW(stat("odd", &about), readlink("odd", data, 99));
  SHOW(stat("odd\xfe", &about));
  DIR *folder = opendir("odd\xff");
  for (struct dirent *each; each = readdir(folder);) {
    if (each->d_name[0] != '.') SHOW(strcmp(each->d_name, "\xc3+%41"));
  }
}

int main(void) {
  fifos();
  watches();
  in_memory();
  copies();
  odd_names();
}

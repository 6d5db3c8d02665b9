// Needs a folder on a real disk, such as one with ext4 or XFS.
#include "check.h"
#include <sys/mman.h>
#include <sys/uio.h>

static char page[8192] __attribute__((aligned(4096)));

static void direct(void) {
  int fd = open("direct", O_CREAT | O_RDWR | O_DIRECT, 0600);
  SHOW(write(fd, page, 5));
  SHOW(pwrite(fd, page, 4096, 5));
  SHOW(write(fd, page, 4096));
  SHOW(pread(fd, page, 5, 0));
  SHOW(ftruncate(fd, 4101), read(fd, page, 4096));
  SHOW(read(fd, page, 4096));
  SHOW(fcntl(fd, F_SETFL, 0), write(fd, page, 5));
}

static void with_flags(void) {
  int fd = open("flags", O_CREAT | O_RDWR, 0600), ends[2];
  struct iovec text = {"hello", 5}, room = {page, 9};
  SHOW(pwritev2(fd, &text, 1, 2, RWF_DSYNC));
  SHOW(pwritev2(fd, &text, 1, -1, RWF_SYNC));
  SHOW(preadv2(fd, &room, 1, -1, 0));
  SHOW(lseek(fd, 0, SEEK_CUR));
  SHOW(preadv2(fd, &room, 1, 0, 0), memcmp(page, "hellolo", 7));
  SHOW(pipe(ends), pwritev2(ends[1], &text, 1, -1, 0));
  SHOW(preadv2(ends[0], &room, 1, 0, 0));
}

int main(void) {
  direct();
  with_flags();
  unsigned char resident[2];
  SHOW(mincore(page, 1, resident), resident[0]);
  SHOW(mincore((void *) 4096, 1, resident));
}

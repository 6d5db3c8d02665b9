// Unix domain sockets with names, datagrams and descriptors.
#include "check.h"
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/un.h>

static char data[64];
static int flags, got[2];

static long pass(int socket, const char *text, int count, int first, int second) {
  char control[CMSG_SPACE(sizeof got)] = {0};
  struct msghdr message = {NULL, 0, &(struct iovec) {text, strlen(text)}, 1, control, CMSG_SPACE(count * sizeof(int))};
  *CMSG_FIRSTHDR(&message) = (struct cmsghdr) {CMSG_LEN(count * sizeof(int)), SOL_SOCKET, SCM_RIGHTS};
  memcpy(CMSG_DATA(CMSG_FIRSTHDR(&message)), (int[]) {first, second}, count * sizeof(int));
  return sendmsg(socket, &message, 0);
}

static long take(int socket, int room) {
  char control[CMSG_SPACE(sizeof got)] = {0};
  struct msghdr message = {NULL, 0, &(struct iovec) {data, sizeof data}, 1, control, CMSG_LEN(room * sizeof(int))};
  long count = recvmsg(socket, &message, MSG_CMSG_CLOEXEC);
  memcpy(got, CMSG_DATA((struct cmsghdr *) control), sizeof got);
  flags = message.msg_flags & MSG_CTRUNC;
  return count;
}

static void descriptors(int type) {
  int pair[2], ends[2];
  socketpair(AF_UNIX, type, 0, pair);
  pid_t child = CHILD(SHOW(take(pair[1], 2)); SHOW(fcntl(got[0], F_GETFD));
                      SHOW(write(got[0], "cd", 2)); SHOW(write(got[1], "x", 1)));
  int file = open("passed", O_CREAT | O_RDWR, 0600);
  pipe(ends);
  unlink("passed");
  write(file, "ab", 2);
  long sent = pass(pair[0], "one", 2, file, ends[1]);
  close(ends[1]);
  SHOW(status_of(child), sent);
  SHOW(write(file, "e", 1), pread(file, data, 9, 0));
  SHOW(memcmp(data, "abcde", 5));
  SHOW(read(ends[0], data, 9), read(ends[0], data, 9));

  SHOW(pass(pair[0], "bad", 1, 999, 0));
  pipe(ends);
  int reading = open("/dev/zero", O_RDONLY);
  SHOW(write(pair[0], "a", 1), pass(pair[0], "bc", 2, reading, ends[1]), write(pair[0], "d", 1));
  close(ends[1]);
  SHOW(events(ends[0]));
  if (type != SOCK_STREAM) SHOW(take(pair[1], 1));
  SHOW(take(pair[1], 1));
  SHOW(flags);
  SHOW(events(ends[0]));
  SHOW(write(got[0], "x", 1));
}

static void datagrams(void) {
  struct sockaddr_un name = {AF_UNIX, "datagrams"}, from;
  socklen_t size = sizeof from;
  int server = socket(AF_UNIX, SOCK_DGRAM, 0), client = socket(AF_UNIX, SOCK_DGRAM, 0);
  SHOW(sendto(client, "a", 1, 0, &name, sizeof name));
  SHOW(bind(server, &name, sizeof name), bind(client, &name, sizeof(short)));
  SHOW(connect(socket(AF_UNIX, SOCK_STREAM, 0), &name, sizeof name));
  SHOW(sendto(client, "abc", 3, 0, &name, sizeof name), sendto(client, "", 0, 0, &name, sizeof name));
  SHOW(recvfrom(server, data, 2, 0, &from, &size));
  SHOW(size);
  SHOW(read(server, data, 9));
  SHOW(sendto(server, "back", 4, 0, &from, size), read(client, data, 9));
  SHOW(connect(client, &name, sizeof name), close(server), write(client, "a", 1));
}

static void credentials(void) {
  int pair[2], on = 1;
  struct ucred peer;
  socketpair(AF_UNIX, SOCK_STREAM, 0, pair);
  SHOW(getsockopt(pair[0], SOL_SOCKET, SO_PEERCRED, &peer, &(socklen_t) {sizeof peer}), peer.pid == getpid());
  setsockopt(pair[1], SOL_SOCKET, SO_PASSCRED, &on, sizeof on);
  SHOW(write(pair[0], "a", 1), take(pair[1], 2), got[0] == getpid());
}

int main(void) {
  descriptors(SOCK_STREAM);
  descriptors(SOCK_DGRAM);
  datagrams();
  credentials();
}

#include "check.h"
#include <arpa/inet.h>
#include <ifaddrs.h>
#include <netinet/tcp.h>
#include <sys/epoll.h>
#include <sys/un.h>

static struct sockaddr_in address, other;
static socklen_t size = sizeof address;
static int server, a, b;
static char data[3000000];

static int bound(int type) {
  int fd = socket(AF_INET, type, 0);
  address = (struct sockaddr_in) {AF_INET, 0, {htonl(INADDR_LOOPBACK)}};
  bind(fd, &address, size);
  getsockname(fd, &address, &size);
  return fd;
}

static int option(int fd, int level, int name) {
  int value;
  return getsockopt(fd, level, name, &value, &(socklen_t) {sizeof value}) ?: value;
}

static void connect_pair(void) {
  a = socket(AF_INET, SOCK_STREAM, 0);
  connect(a, &address, size);
  b = accept(server, &other, &size);
}

static void connecting(void) {
  server = bound(SOCK_STREAM);
  SHOW(accept(server, NULL, NULL));
  a = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  SHOW(events(a));
  SHOW(read(a, data, 1));
  SHOW(write(a, data, 1));
  SHOW(connect(a, &address, size));
  SHOW(await(a, POLLOUT), events(a));
  SHOW(option(a, SOL_SOCKET, SO_ERROR));
  SHOW(option(a, SOL_SOCKET, SO_ERROR));
  SHOW(getpeername(a, &other, &size));
  a = socket(AF_INET, SOCK_STREAM, 0);
  SHOW(connect(a, &address, size));
  SHOW(listen(server, 5), option(server, SOL_SOCKET, SO_ACCEPTCONN));
  SHOW(bind(socket(AF_INET, SOCK_STREAM, 0), &address, size));
  SHOW(connect(a, &address, size));
  SHOW(connect(a, &address, size));
  SHOW(getpeername(a, &other, &size), memcmp(&other, &address, size));
  SHOW(await(server, POLLIN), events(server));
  SHOW(fcntl(accept4(server, NULL, NULL, SOCK_NONBLOCK), F_GETFL));
  SHOW(setsockopt(a, SOL_TCP, TCP_KEEPIDLE, &(int) {9}, 4), option(a, SOL_TCP, TCP_KEEPIDLE));
}

static void stream(void) {
  SHOW(recv(b, data, 9, MSG_DONTWAIT));
  SHOW(write(a, "hello", 5));
  SHOW(recv(b, data, 2, MSG_PEEK));
  SHOW(read(b, data, 9));
  pid_t writer = CHILD(data[sizeof data - 1] = 7; write(a, data, sizeof data));
  SHOW(recv(b, data, sizeof data, MSG_WAITALL));
  SHOW(data[sizeof data - 1]--);
  SHOW(status_of(writer));
  setsockopt(b, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval) {0, 5000}, sizeof(struct timeval));
  SHOW(read(b, data, 9));
  SHOW(shutdown(a, SHUT_WR), write(a, data, 1));
  SHOW(await(b, POLLIN), events(b));
  SHOW(read(b, data, 9));
  SHOW(write(b, "x", 1), read(a, data, 9));
  SHOW(close(b), await(a, POLLIN), events(a));
}

static void resets(void) {
  connect_pair();
  SHOW(write(a, "unread", 6), await(b, POLLIN), close(b));
  SHOW(await(a, POLLERR), events(a));
  SHOW(read(a, data, 1));
  SHOW(read(a, data, 1));
  SHOW(write(a, data, 1));
  connect_pair();
  SHOW(close(b), read(a, data, 1));
  SHOW(write(a, data, 1));
  SHOW(await(a, POLLERR), write(a, data, 1));
  SHOW(status_of(CHILD(signal(SIGPIPE, SIG_DFL); send(a, data, 1, MSG_NOSIGNAL))));
  SHOW(status_of(CHILD(signal(SIGPIPE, SIG_DFL); send(a, data, 1, 0))));
}

static void datagrams(void) {
  struct msghdr message = {&other, size, &(struct iovec) {data, 2}, 1};
  b = bound(SOCK_DGRAM);
  a = socket(AF_INET, SOCK_DGRAM, 0);
  SHOW(write(a, "one", 3));
  SHOW(sendto(a, data, 70000, 0, &address, size));
  SHOW(sendto(a, "one", 3, 0, &address, size));
  SHOW(recv(b, data, 1, MSG_PEEK | MSG_TRUNC));
  SHOW(recvmsg(b, &message, 0));
  SHOW(message.msg_flags);
  SHOW(sendmsg(b, &message, 0), read(a, data, 9));
  SHOW(close(b), connect(a, &address, size), write(a, "x", 1), read(a, data, 9));
}

static void unix_domain(void) {
  struct sockaddr_un name = {AF_UNIX, "socket"};
  int pair[2];
  server = socket(AF_UNIX, SOCK_STREAM, 0);
  a = socket(AF_UNIX, SOCK_STREAM, 0);
  SHOW(connect(a, &name, sizeof name));
  SHOW(sendto(socket(AF_UNIX, SOCK_DGRAM, 0), "x", 1, 0, &name, sizeof name));
  SHOW(bind(server, &name, sizeof name), connect(a, &name, sizeof name));
  strcpy(name.sun_path, "./socket");
  SHOW(listen(server, 1), connect(a, &name, sizeof name));
  b = accept(server, NULL, NULL);
  stream();
  SHOW(unlink("socket"), connect(socket(AF_UNIX, SOCK_STREAM, 0), &name, sizeof name));
  socketpair(AF_UNIX, SOCK_SEQPACKET, 0, pair);
  SHOW(write(pair[0], "ab", 2), write(pair[0], "cde", 3), read(pair[1], data, 9));
}

static void sharing_a_port(int reuse) {
  int first = bound(SOCK_STREAM), second = socket(AF_INET, SOCK_STREAM, 0);
  setsockopt(first, SOL_SOCKET, SO_REUSEADDR, &reuse, sizeof reuse);
  setsockopt(second, SOL_SOCKET, SO_REUSEADDR, &reuse, sizeof reuse);
  SHOW(bind(second, &address, size));
  SHOW(listen(first, 1));
  SHOW(reuse ? listen(second, 1) : 0);
  close(first);
  SHOW(reuse ? listen(second, 1) : bind(second, &address, size));
}

static void waiting_bytes(void) {
  server = bound(SOCK_STREAM);
  listen(server, 1);
  connect_pair();
  int epoll = epoll_create1(0);
  struct epoll_event event = {EPOLLRDNORM};
  epoll_ctl(epoll, EPOLL_CTL_ADD, b, &event);
  SHOW(write(a, "1234", 4), epoll_wait(epoll, &event, 1, 5000), event.events);
  pid_t late = CHILD(usleep(20000); write(a, "5678", 4));
  SHOW(recv(b, data, 8, MSG_PEEK | MSG_WAITALL));
  SHOW(recv(b, data, 9, MSG_PEEK | MSG_WAITALL | MSG_DONTWAIT));
  SHOW(status_of(late), shutdown(b, SHUT_RD), events(b));
  SHOW(read(b, data, 9));
  SHOW(read(b, data, 9));
}

static void interfaces(void) {
  struct ifaddrs *each;
  SHOW(getifaddrs(&each));
  for (; each; each = each->ifa_next) {
    struct sockaddr_in *own = (struct sockaddr_in *) each->ifa_addr;
    if (own && own->sin_family == AF_INET && own->sin_addr.s_addr == htonl(INADDR_LOOPBACK)) {
      SHOW(strcmp(each->ifa_name, "lo"));
    }
  }
}

int main(void) {
  signal(SIGPIPE, SIG_IGN);
  connecting();
  connect_pair();
  stream();
  resets();
  datagrams();
  unix_domain();
  sharing_a_port(0);
  sharing_a_port(1);
  waiting_bytes();
  interfaces();
}

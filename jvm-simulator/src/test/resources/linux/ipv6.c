// Needs a machine with the address ::1.
#include "check.h"
#include <arpa/inet.h>
#include <net/if.h>
#include <netinet/tcp.h>

static struct sockaddr_in6 six;
static char text[64];

static struct sockaddr_in6 *at(const char *host) {
  six.sin6_family = AF_INET6;
  inet_pton(AF_INET6, host, &six.sin6_addr);
  return &six;
}

static struct sockaddr_in *four(void) {
  static struct sockaddr_in address;
  address = (struct sockaddr_in) {AF_INET, six.sin6_port, {htonl(INADDR_LOOPBACK)}};
  return &address;
}

static void print(int (*name)(int, struct sockaddr *, socklen_t *), int fd) {
  struct sockaddr_in6 found;
  name(fd, &found, &(socklen_t) {sizeof found});
  dprintf(1, "%s\n", inet_ntop(AF_INET6, &found.sin6_addr, text, sizeof text));
}

static int everywhere(int type, int only) {
  int fd = socket(AF_INET6, type, 0);
  six.sin6_port = 0;
  setsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &only, sizeof only);
  SHOW(bind(fd, at("::"), sizeof six));
  getsockname(fd, &six, &(socklen_t) {sizeof six});
  print(getsockname, fd);
  return fd;
}

static void streams(int only) {
  int server = everywhere(SOCK_STREAM, only);
  listen(server, 5);
  SHOW(getsockopt(server, IPPROTO_TCP, TCP_INFO, text, &(socklen_t) {8}), text[0]);
  SHOW(connect(socket(AF_INET6, SOCK_STREAM, 0), at("::1"), sizeof six));
  print(getpeername, accept(server, NULL, NULL));
  SHOW(connect(socket(AF_INET, SOCK_STREAM, 0), four(), sizeof *four()));
  if (!only) print(getpeername, accept(server, NULL, NULL));
  SHOW(connect(socket(AF_INET6, SOCK_STREAM, 0), at("::ffff:127.0.0.1"), sizeof six));
  struct sockaddr_in any = {AF_INET, six.sin6_port};
  int other = socket(AF_INET, SOCK_STREAM, 0);
  SHOW(bind(other, &any, sizeof any));
  SHOW(listen(other, 1), close(server), connect(socket(AF_INET6, SOCK_STREAM, 0), at("::1"), sizeof six));
}

static void interfaces(int fd) {
  struct ifreq all[64];
  SHOW(ioctl(fd, SIOCGIFCONF, &(struct ifconf) {sizeof all, {(char *) all}}), strcmp(all->ifr_name, "lo"));
  SHOW(ioctl(fd, SIOCGIFFLAGS, all), all->ifr_flags);
  SHOW(ioctl(fd, SIOCGIFNETMASK, all), ((struct sockaddr_in *) &all->ifr_addr)->sin_addr.s_addr);
  SHOW(ioctl(fd, SIOCGIFHWADDR, all), all->ifr_hwaddr.sa_family);
}

static void answers_from_its_address(int server) {
  int client = socket(AF_INET, SOCK_DGRAM, 0), control[16];
  struct sockaddr_in6 from;
  struct mmsghdr two[2] = {{{&from, sizeof from, &(struct iovec) {text, 3}, 1, control, sizeof control}}};
  setsockopt(server, IPPROTO_IPV6, IPV6_RECVPKTINFO, &(int) {1}, sizeof(int));
  SHOW(sendto(client, "abc", 3, 0, four(), sizeof *four()), recvmmsg(server, two, 2, MSG_WAITFORONE, NULL));
  for (int i = 0; i < 9; i++) SHOW(control[i]);
  SHOW(sendmsg(server, &two->msg_hdr, 0), read(client, text, 9));
}

int main(void) {
  SHOW(strcmp(if_indextoname(if_nametoindex("lo"), text), "lo"));
  streams(0);
  streams(1);
  int server = everywhere(SOCK_DGRAM, 0);
  SHOW(sendto(socket(AF_INET, SOCK_DGRAM, 0), "a", 1, 0, four(), sizeof *four()), read(server, text, 9));
  SHOW(sendto(socket(AF_INET6, SOCK_DGRAM, 0), "ab", 2, 0, at("::1"), sizeof six), read(server, text, 9));
  interfaces(socket(AF_INET, SOCK_DGRAM, 0));
  answers_from_its_address(server);
  SHOW(bind(socket(AF_INET6, SOCK_STREAM, 0), at("2001:db8::1"), sizeof six));
}

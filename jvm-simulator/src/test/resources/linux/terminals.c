#include "check.h"
#include <pty.h>
#include <utmp.h>

static int master, slave;
static char data[20000];

// Linux moves the bytes in the background, so this waits for all that are expected.
static int gives(int end, const char *text) {
  int done = 0, count = 1;
  while (done < strlen(text) && count > 0) done += count = read(end, data + done, strlen(text) - done);
  return !memcmp(data, text, strlen(text));
}

static void lines(void) {
  struct termios settings;
  SHOW(tcgetattr(slave, &settings), settings.c_lflag);
  SHOW(dprintf(master, "x\025ab\177c\rnext\004\004"), gives(master, "x\b \bab\b \bc\r\nnext"));
  SHOW(read(slave, data, 99) == 3 && !memcmp(data, "ac\n", 3));
  SHOW(read(slave, data, 99));
  SHOW(read(slave, data, 99));
  SHOW(dprintf(slave, "out\n"), gives(master, "out\r\n"));
  cfmakeraw(&settings);
  SHOW(tcsetattr(slave, TCSAFLUSH, &settings), dprintf(master, "\r\003"), gives(slave, "\r\003"));
  SHOW(events(master));
  settings.c_cc[VMIN] = 0;
  SHOW(tcsetattr(slave, TCSANOW, &settings), read(slave, data, 9));
  pid_t writer = CHILD(write(slave, data, sizeof data));
  long total = 0;
  close(slave);
  for (long count; (count = read(master, data, sizeof data)) > 0;) total += count;
  SHOW(status_of(writer), total);
  SHOW(read(master, data, 1));
  SHOW(events(master));
}

static pid_t session(void) {
  openpty(&master, &slave, NULL, NULL, NULL);
  pid_t child = CHILD(signal(SIGINT, SIG_DFL), signal(SIGHUP, SIG_DFL), close(master), login_tty(slave);
                      dprintf(open("/dev/tty", O_WRONLY), "up"), pause());
  SHOW(gives(master, "up") && tcgetpgrp(master) == child);
  return child;
}

int main(void) {
  struct winsize size = {24, 80};
  SHOW(open(ptsname(posix_openpt(O_RDWR)), O_RDWR));
  SHOW(openpty(&master, &slave, NULL, NULL, &size), isatty(slave));
  SHOW(strcmp(ttyname(slave), ptsname(master)));
  SHOW(size.ws_col = 0, ioctl(master, TIOCGWINSZ, &size), size.ws_col);
  SHOW(tcgetpgrp(slave));
  status_of(CHILD(setsid(); SHOW(open("/dev/tty", O_RDWR))));
  lines();
  pid_t child = session();
  SHOW(dprintf(master, "\003"), status_of(child));
  child = session();
  SHOW(close(master), status_of(child));
  SHOW(read(slave, data, 1));
  SHOW(write(slave, data, 1));
}

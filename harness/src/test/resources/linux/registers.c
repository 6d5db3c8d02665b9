// Registers over HTTP: registers NODE DATA MODE. n1 stores them, and the other nodes ask n1.
// The mode "sound" is correct, and so is "spinning". Each other mode has one weakness:
//   caching   a node whose read gets no answer in time returns what it has read last
//   hasty     a write is confirmed if the thread that stores it is late
//   trusting  the log has no copy to be compared with
#include <fcntl.h>
#include <netdb.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { PATIENCE_MILLIS = 200, WORD = 64, KEYS = 1024, LOG_BYTES = 1 << 20 };

struct entry {
  char key[WORD], value[WORD];
};

static struct entry entries[KEYS];
static pthread_mutex_t table = PTHREAD_MUTEX_INITIALIZER, order = PTHREAD_MUTEX_INITIALIZER;
static const char *node, *mode;
static int queue[2], files[2], copies, queued;
static atomic_int stored;

static int is(const char *word) { return !strcmp(mode, word); }

static void access_table(struct entry *given, int writes) {
  pthread_mutex_lock(&table);
  struct entry *at = entries;
  while (*at->key && strcmp(at->key, given->key)) at++;
  if (writes) *at = *given;
  else strcpy(given->value, at->value);
  pthread_mutex_unlock(&table);
}

static void *store(void *unused) {
  struct entry next;
  while (read(queue[0], &next, sizeof next) > 0) {
    for (int i = 0; i < copies; i++) dprintf(files[i], "%s %s\n", next.key, next.value);
    for (int i = 0; i < copies; i++) fsync(files[i]);
    access_table(&next, 1);
    stored++;
  }
  return unused;
}

static void put(struct entry *entry) {
  pthread_mutex_lock(&order);
  int number = ++queued;
  write(queue[1], entry, sizeof *entry);
  pthread_mutex_unlock(&order);
  for (int millis = 0; stored < number; millis += 50) {
    if (millis == PATIENCE_MILLIS && is("hasty")) return;
    if (millis == PATIENCE_MILLIS && is("spinning")) {
      while (stored < number) {}
    }
    usleep(50000);
  }
}

static void answer(int client, struct entry *entry) {
  access_table(entry, 0);
  dprintf(client, "HTTP/1.1 %d OK\r\nConnection: close\r\nContent-Length: %zu\r\n\r\n%s",
          *entry->value ? 200 : 404, strlen(entry->value), entry->value);
}

static void forward(int client, const char *request, struct entry *entry) {
  struct addrinfo *first, hints = {.ai_family = AF_INET, .ai_socktype = SOCK_STREAM};
  if (getaddrinfo("n1", "8080", &hints, &first)) return;
  struct pollfd link = {socket(AF_INET, SOCK_STREAM, 0), POLLIN};
  char reply[512] = "";
  if (!connect(link.fd, first->ai_addr, first->ai_addrlen)) {
    write(link.fd, request, strlen(request));
    int reads = *request == 'G';
    if (reads && is("caching") && !poll(&link, 1, PATIENCE_MILLIS)) {
      answer(client, entry);
    } else if (read(link.fd, reply, sizeof reply - 1) > 0) {
      strcpy(entry->value, strrchr(reply, '\n') + 1);
      if (reads) access_table(entry, 1);
      write(client, reply, strlen(reply));
    }
  }
  close(link.fd);
  freeaddrinfo(first);
}

static void *serve(void *descriptor) {
  int client = (long)descriptor;
  char request[1024] = "";
  struct entry entry = {0};
  read(client, request, sizeof request - 1);
  int words = sscanf(request, "%*s /%63[^/ ]/%63s", entry.key, entry.value);
  if (words > 0 && strcmp(node, "n1")) {
    forward(client, request, &entry);
  } else if (words == 2) {
    put(&entry);
    dprintf(client, "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
  } else if (words == 1) {
    answer(client, &entry);
  }
  close(client);
  return NULL;
}

static void load(void) {
  static char logs[2][LOG_BYTES];
  copies = is("trusting") ? 1 : 2;
  for (int i = 0; i < copies; i++) {
    files[i] = open(i ? "copy" : "log", O_RDWR | O_CREAT | O_APPEND, 0600);
    read(files[i], logs[i], LOG_BYTES - 1);
  }
  if (copies == 2 && memcmp(logs[0], logs[1], LOG_BYTES)) abort();
  for (char *line = logs[0], *end; (end = strchr(line, '\n')); line = end + 1) {
    struct entry entry;
    if (sscanf(line, "%63s %63s", entry.key, entry.value) == 2) access_table(&entry, 1);
  }
}

int main(int count, char **words) {
  if (count != 4 || chdir(words[2]) || pipe(queue)) return 2;
  node = words[1];
  mode = words[3];
  signal(SIGPIPE, SIG_IGN);
  load();
  pthread_t thread;
  pthread_create(&thread, NULL, store, NULL);
  int server = socket(AF_INET, SOCK_STREAM, 0), on = 1;
  setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  struct sockaddr_in address = {AF_INET, htons(8080)};
  if (bind(server, (struct sockaddr *)&address, sizeof address) || listen(server, 64)) return 2;
  for (;;) {
    pthread_create(&thread, NULL, serve, (void *)(long)accept(server, NULL, NULL));
    pthread_detach(thread);
  }
}

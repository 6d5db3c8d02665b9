/*
 * Shifts the time of day that the programs of a node read. The harness compiles it, preloads it into them
 * (LD_PRELOAD), and shares a file with them that says how far their time is ahead. In the same file each
 * program notes the last change that it has read, so the harness sees whether the fault took effect.
 *
 * Programs that read the time without libc, such as those in Go, keep the right time. Time stamps of files
 * also stay right, since the kernel sets them.
 *
 * It is linked without libc, and finds all functions in the program's own one. So it loads into programs of
 * older systems than this, too.
 */
typedef struct { long seconds, nanos; } Time;
typedef struct { long seconds, micros; } MicroTime;

/* The layout of a file, which clock.pl reads and writes. */
enum { PROGRAMS = 32767 };
typedef struct { long letters[2]; } Name;
typedef struct { long change; Name name; } Program;
typedef struct { long ahead, change, programs; Program program[PROGRAMS]; } Clock;

enum { REALTIME = 0, REALTIME_COARSE = 5, TAI = 11 };
enum { O_RDWR = 2, O_CLOEXEC = 02000000, PROT_READ_WRITE = 3, MAP_SHARED = 1, PR_GET_NAME = 16 };
#ifdef __aarch64__
enum { SYS_CLOCK_GETTIME = 113 };
#else
enum { SYS_CLOCK_GETTIME = 228 };
#endif
#define NEXT ((void *)-1l) /* RTLD_NEXT */
#define SECOND 1000000000l

char *getenv(const char *);
int open(const char *, int, ...);
int close(int);
int prctl(int, ...);
void *mmap(void *, unsigned long, int, int, int, long);
long syscall(long, ...);
void *dlsym(void *, const char *);
__attribute__((weak)) void *dlvsym(void *, const char *, const char *);

static Clock *node;
static Program *self;
static Name name;
static int (*read_clock)(int, Time *);

/*
 * Returns libc's own function of this name. Before glibc 2.36, dlsym finds the oldest version, and the oldest
 * pthread_cond_timedwait expects another kind of condition. All others have one version only, or equal ones.
 */
static void *next(const char *function) {
  void *found = dlvsym ? dlvsym(NEXT, function, "GLIBC_2.3.2") : 0;
  return found ? found : dlsym(NEXT, function);
}

__attribute__((constructor)) static void join(void) {
  read_clock = (int (*)(int, Time *))next("clock_gettime");
  prctl(PR_GET_NAME, &name);
  const char *path = getenv("ORDEAL_CLOCK");
  int file = path ? open(path, O_RDWR | O_CLOEXEC) : -1;
  if (file < 0) return;
  Clock *shared = mmap(0, sizeof(Clock), PROT_READ_WRITE, MAP_SHARED, file, 0);
  close(file);
  if (shared == (void *)-1l) return;
  node = shared;
}

/* Notes that this program knows a change. Those that never read the time, such as sleep, take no entry. */
static void note(long change) {
  if (!self) {
    long entry = __atomic_fetch_add(&node->programs, 1, __ATOMIC_RELAXED);
    if (entry >= PROGRAMS) return;
    node->program[entry].name = name;
    self = &node->program[entry];
  }
  if (self->change != change) self->change = change;
}

/* Returns how many nanoseconds the time of day is ahead. */
static long ahead(void) {
  if (!node) return 0;
  long change = __atomic_load_n(&node->change, __ATOMIC_ACQUIRE);
  long nanos = __atomic_load_n(&node->ahead, __ATOMIC_RELAXED);
  note(change);
  return nanos;
}

static Time later(Time time, long by) {
  long nanos = time.nanos + by % SECOND;
  long carry = nanos < 0 ? -1 : nanos >= SECOND;
  return (Time){time.seconds + by / SECOND + carry, nanos - carry * SECOND};
}

int clock_gettime(int clock, Time *time) {
  int failed = read_clock ? read_clock(clock, time) : (int)syscall(SYS_CLOCK_GETTIME, clock, time);
  if (!failed && (clock == REALTIME || clock == REALTIME_COARSE || clock == TAI)) *time = later(*time, ahead());
  return failed;
}

int gettimeofday(MicroTime *time, long *zone) {
  Time now;
  if (zone) *zone = 0;
  if (!time) return 0;
  int failed = clock_gettime(REALTIME, &now);
  *time = (MicroTime){now.seconds, now.nanos / 1000};
  return failed;
}

long time(long *seconds) {
  Time now;
  clock_gettime(REALTIME, &now);
  if (seconds) *seconds = now.seconds;
  return now.seconds;
}

int timespec_get(Time *time, int base) { return base == 1 && !clock_gettime(REALTIME, time) ? base : 0; }

/*
 * A program computes the end of a wait from the shifted time, but the kernel compares it with the right one. An
 * end on the monotonic clock, which counts from the boot, is smaller than any time of day, and so is a duration.
 * One in the distant future means that the wait never ends.
 */
static Time right(const Time *end) {
  return end->seconds < SECOND || end->seconds > 100 * SECOND ? *end : later(*end, -ahead());
}

#define WAIT(function, parameters, arguments)             \
  int function parameters {                               \
    static int(*wait) parameters;                         \
    if (!wait) wait = (int(*) parameters)next(#function); \
    Time until = right(end);                              \
    return wait arguments;                                \
  }

WAIT(pthread_cond_timedwait, (void *condition, void *mutex, const Time *end), (condition, mutex, &until))
WAIT(cnd_timedwait, (void *condition, void *mutex, const Time *end), (condition, mutex, &until))
WAIT(pthread_mutex_timedlock, (void *mutex, const Time *end), (mutex, &until))
WAIT(pthread_rwlock_timedrdlock, (void *lock, const Time *end), (lock, &until))
WAIT(pthread_rwlock_timedwrlock, (void *lock, const Time *end), (lock, &until))
WAIT(mtx_timedlock, (void *mutex, const Time *end), (mutex, &until))
WAIT(sem_timedwait, (void *semaphore, const Time *end), (semaphore, &until))
WAIT(clock_nanosleep, (int clock, int flags, const Time *end, Time *left), (clock, flags, &until, left))

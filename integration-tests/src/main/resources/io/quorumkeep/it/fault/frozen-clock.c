// SPDX-License-Identifier: Apache-2.0
// An LD_PRELOAD library that hides from the monotonic clock how long a process was stopped, as a
// hypervisor does for a suspended VM. It can also slow that clock down. FrozenNode controls it
// through the file "frozen-clock" in the working directory, which both processes map, and writes to
// it only while this process is stopped.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

#define NANOS 1000000000LL
#define SLOWDOWN 5

// A condition variable does not tell its clock. Wall clocks are past this, and uptimes are not.
#define YEAR_2001 1000000000

// In nanoseconds. The hidden time grows with every change.
static struct {
  atomic_llong hidden;
  atomic_llong slow_since;  // 0 at normal speed
} *control;

__attribute__((constructor)) static void map_control(void) {
  int fd = open("frozen-clock", O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  if (fd < 0 || ftruncate(fd, sizeof *control) != 0 ||
      (control = mmap(NULL, sizeof *control, PROT_READ, MAP_SHARED, fd, 0)) == MAP_FAILED) {
    perror("cannot map frozen-clock");
    _exit(1);
  }
  close(fd);
}

static long long hidden(void) { return control == NULL ? 0 : control->hidden; }

static long long slow_since(void) { return control == NULL ? 0 : control->slow_since; }

static long long to_nanos(const struct timespec *time) {
  return time->tv_sec * NANOS + time->tv_nsec;
}

static struct timespec from_nanos(long long nanos) {
  return (struct timespec){nanos / NANOS, nanos % NANOS};
}

int clock_gettime(clockid_t clock, struct timespec *time) {
  static int (*_Atomic real)(clockid_t, struct timespec *);
  if (real == NULL) real = dlsym(RTLD_NEXT, "clock_gettime");
  if (clock != CLOCK_MONOTONIC) return real(clock, time);
  long long lag, since;
  // A freeze between these readings would make the clock jump.
  do {
    lag = hidden();
    since = slow_since();
    if (real(clock, time) != 0) return -1;
  } while (lag != hidden());
  long long now = to_nanos(time);
  *time = from_nanos((since == 0 ? now : since + (now - since) / SLOWDOWN) - lag);
  return 0;
}

// The kernel compares deadlines with its own clock.
static struct timespec for_kernel(const struct timespec *deadline, long long lag) {
  if (deadline->tv_sec >= YEAR_2001) return *deadline;
  long long since = slow_since(), end = to_nanos(deadline) + lag;
  return from_nanos(since == 0 || end < since ? end : since + (end - since) * SLOWDOWN);
}

// If a deadline passed during a freeze, the caller sees a spurious wakeup, and waits again.
static int unless_frozen_since(long long lag, int result) {
  return result == ETIMEDOUT && lag != hidden() ? 0 : result;
}

int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex,
                           const struct timespec *deadline) {
  static int (*_Atomic real)(pthread_cond_t *, pthread_mutex_t *, const struct timespec *);
  // On x86-64, dlsym may return an older version with another layout of condition variables.
  if (real == NULL) real = dlvsym(RTLD_NEXT, "pthread_cond_timedwait", "GLIBC_2.3.2");
  if (real == NULL) real = dlsym(RTLD_NEXT, "pthread_cond_timedwait");
  long long lag = hidden();
  struct timespec end = for_kernel(deadline, lag);
  return unless_frozen_since(lag, real(condition, mutex, &end));
}

int pthread_cond_clockwait(pthread_cond_t *condition, pthread_mutex_t *mutex, clockid_t clock,
                           const struct timespec *deadline) {
  static int (*_Atomic real)(pthread_cond_t *, pthread_mutex_t *, clockid_t,
                             const struct timespec *);
  if (real == NULL) real = dlsym(RTLD_NEXT, "pthread_cond_clockwait");
  long long lag = hidden();
  struct timespec end = for_kernel(deadline, lag);
  return unless_frozen_since(lag, real(condition, mutex, clock, &end));
}

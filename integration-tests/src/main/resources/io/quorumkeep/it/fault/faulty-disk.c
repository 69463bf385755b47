// SPDX-License-Identifier: Apache-2.0
// An LD_PRELOAD library that fails or blocks writes and fsyncs below one path. FaultyDisk controls
// it through the file "disk-fault" in the working directory, which both processes map.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/uio.h>
#include <unistd.h>

enum mode { HEALTHY, FSYNC_FAILS, FSYNC_HANGS, FULL, WRITE_FAILS, FSYNC_LIES };

// In place of an error number: skip the call and report success.
#define SKIP (-1)

static struct {
  atomic_int mode;
  atomic_int hits;
  char prefix[PATH_MAX];
} *control;

__attribute__((constructor)) static void map_control(void) {
  int fd = open("disk-fault", O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  if (fd < 0 || ftruncate(fd, sizeof *control) != 0 ||
      (control = mmap(NULL, sizeof *control, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0)) ==
          MAP_FAILED) {
    perror("cannot map disk-fault");
    _exit(1);
  }
  close(fd);
}

static bool is_hit(int fd, int mode) {
  if (control == NULL || control->mode != mode) return false;
  char link[32], path[PATH_MAX] = {0};
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  if (readlink(link, path, sizeof path - 1) < 0) return false;
  if (strncmp(path, control->prefix, strlen(control->prefix)) != 0) return false;
  control->hits++;
  return true;
}

static int sync_error(int fd) {
  if (is_hit(fd, FSYNC_HANGS)) {
    while (control->mode == FSYNC_HANGS) usleep(20000);
  }
  return is_hit(fd, FSYNC_FAILS) ? EIO : is_hit(fd, FSYNC_LIES) ? SKIP : 0;
}

static int write_error(int fd) {
  return is_hit(fd, FULL) ? ENOSPC : is_hit(fd, WRITE_FAILS) ? EIO : 0;
}

#define INTERCEPT(type, name, check, parameters, ...) \
  type name parameters {                              \
    static type(*_Atomic real) parameters;            \
    int error = check(fd);                            \
    if (error == SKIP) return 0;                      \
    if (error != 0) {                                 \
      errno = error;                                  \
      return -1;                                      \
    }                                                 \
    if (real == NULL) real = dlsym(RTLD_NEXT, #name); \
    return real(__VA_ARGS__);                         \
  }

INTERCEPT(int, fsync, sync_error, (int fd), fd)
INTERCEPT(int, fdatasync, sync_error, (int fd), fd)
INTERCEPT(ssize_t, write, write_error, (int fd, const void *p, size_t n), fd, p, n)
INTERCEPT(ssize_t, writev, write_error, (int fd, const struct iovec *p, int n), fd, p, n)
INTERCEPT(ssize_t, pwrite, write_error, (int fd, const void *p, size_t n, off_t o), fd, p, n, o)
INTERCEPT(ssize_t, pwrite64, write_error, (int fd, const void *p, size_t n, off64_t o), fd, p, n, o)

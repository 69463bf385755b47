// SPDX-License-Identifier: Apache-2.0
// power-cut MOUNT-POINT IMAGE: shuts down an ext4 file system without flushing data or journal.
// It refuses any file system that is not on a loop device backed by IMAGE.
#include <err.h>
#include <fcntl.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#define EXT4_IOC_SHUTDOWN _IOR('X', 125, uint32_t)
#define EXT4_GOING_FLAGS_NOLOGFLUSH 2

int main(int argc, char **argv) {
  if (argc != 3) errx(2, "usage: power-cut MOUNT-POINT IMAGE");
  struct stat status;
  int fd = open(argv[1], O_RDONLY | O_DIRECTORY);
  if (fd < 0 || fstat(fd, &status) != 0) err(1, "%s", argv[1]);

  char name[64], backing[PATH_MAX];
  snprintf(name, sizeof name, "/sys/dev/block/%u:%u/loop/backing_file", major(status.st_dev),
           minor(status.st_dev));
  FILE *file = fopen(name, "r");
  if (file == NULL || fgets(backing, sizeof backing, file) == NULL) {
    errx(1, "%s is not on a loop device", argv[1]);
  }
  backing[strcspn(backing, "\n")] = '\0';
  if (strcmp(backing, argv[2]) != 0) errx(1, "%s is not on %s", argv[1], argv[2]);

  uint32_t flags = EXT4_GOING_FLAGS_NOLOGFLUSH;
  if (ioctl(fd, EXT4_IOC_SHUTDOWN, &flags) != 0) err(1, "cannot shut down %s", argv[1]);
  return 0;
}

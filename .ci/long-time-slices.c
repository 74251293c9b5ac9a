// usage: long-time-slices PID
// Lets a process, and all that it starts from now on, keep a core for longer before another process gets its turn. It affects only the speed.
//
// .ci/run has more busy processes than cores. Linux switches between them hundreds of times a second, and after each switch a process has to
// fill the caches of the core again. Linux ignores this setting before version 6.12. Debian 12's `chrt` cannot set it, which is why this
// program exists.
#define _GNU_SOURCE
#include <linux/sched/types.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

// Linux's default is at most 3 ms. A process that wakes up may wait this long for a core, so it must stay far below the timeouts of the tests.
static const unsigned SLICE_NANOSECONDS = 50 * 1000 * 1000;

int main(int count, char **arguments) {
  pid_t process = count == 2 ? atoi(arguments[1]) : 0;
  if (process <= 0) {
    fputs("usage: long-time-slices PID\n", stderr);
    return 2;
  }
  // The other settings, such as the priority, are written back as they are.
  struct sched_attr settings = {0};
  if (syscall(SYS_sched_getattr, process, &settings, sizeof settings, 0) == 0) {
    // For an ordinary process, this field is the length of its time slice.
    settings.sched_runtime = SLICE_NANOSECONDS;
    if (syscall(SYS_sched_setattr, process, &settings, 0) == 0) return 0;
  }
  perror("long-time-slices");
  return 1;
}

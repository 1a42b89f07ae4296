/* Preloaded, it sets a program's wall clock ahead by as many seconds as /run/ahead has bytes. */
#define _GNU_SOURCE
#include <errno.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static time_t ahead(void) {
    struct stat file;
    int before = errno;
    time_t seconds = stat("/run/ahead", &file) == 0 ? file.st_size : 0;
    errno = before;
    return seconds;
}

int clock_gettime(clockid_t which, struct timespec *now) {
    if (syscall(SYS_clock_gettime, which, now) != 0) return -1;
    if (which == CLOCK_REALTIME || which == CLOCK_REALTIME_COARSE) now->tv_sec += ahead();
    return 0;
}

int gettimeofday(struct timeval *now, void *zone) {
    if (syscall(SYS_gettimeofday, now, zone) != 0) return -1;
    now->tv_sec += ahead();
    return 0;
}

time_t time(time_t *copy) {
    struct timeval now;
    gettimeofday(&now, NULL);
    return copy == NULL ? now.tv_sec : (*copy = now.tv_sec);
}

/* Preloaded by JumpingClocks.cs: the wall clock is CLOCK_JUMP_SECONDS ahead while the file CLOCK_JUMP_FILE exists. */
#include <errno.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

int clock_gettime(clockid_t clock, struct timespec *time)
{
    if (syscall(SYS_clock_gettime, clock, time) != 0)
        return -1;

    int error = errno;
    if ((clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE) && access(getenv("CLOCK_JUMP_FILE"), F_OK) == 0)
        time->tv_sec += atol(getenv("CLOCK_JUMP_SECONDS"));
    errno = error;
    return 0;
}

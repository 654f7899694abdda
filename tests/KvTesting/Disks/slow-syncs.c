/* Preloaded into a node by SlowSyncs.cs: each sync first waits for the milliseconds in SYNC_DELAY_FILE. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static void delay(void)
{
    long ms;
    FILE *file = fopen(getenv("SYNC_DELAY_FILE"), "re");
    if (!file || fscanf(file, "%ld", &ms) != 1) {
        perror("slow-syncs: cannot read the delay");
        abort();
    }
    fclose(file);

    struct timespec left = { .tv_sec = ms / 1000, .tv_nsec = ms % 1000 * 1000000 };
    while (nanosleep(&left, &left) != 0 && errno == EINTR)
        continue;
}

int fsync(int descriptor)
{
    delay();
    return syscall(SYS_fsync, descriptor);
}

int fdatasync(int descriptor)
{
    delay();
    return syscall(SYS_fdatasync, descriptor);
}

// For LD_PRELOAD, before libfaketime, which shifts absolute timers of the monotonic clock despite DONT_FAKE_MONOTONIC. Asio sets such a
// timer for work that is already due, so a node would not respond if its clock is set back by more than the machine's uptime.
#include <sys/syscall.h>
#include <unistd.h>

struct itimerspec;

// NOLINTNEXTLINE(readability-identifier-naming): the C library's name
extern "C" __attribute__((visibility("default"))) int timerfd_settime(int timer, int flags, const itimerspec *value, itimerspec *previous)
{
    return static_cast<int>(syscall(SYS_timerfd_settime, timer, flags, value, previous));
}

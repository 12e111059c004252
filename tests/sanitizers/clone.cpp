// Linked into the node that is built with the thread sanitizer. QProcess starts a child that shares the parent's memory until it executes
// its program. The sanitizer takes that for a fork, and crashes. This gives the child a copy instead.
#include <sched.h>

#include <cstdarg>

// NOLINTNEXTLINE(bugprone-reserved-identifier): the sanitizer's name
extern "C" int __interceptor_clone(int (*function)(void *), void *stack, int flags, void *argument, int *parentId, void *tls, int *childId);

extern "C" int clone(int (*function)(void *), void *stack, int flags, void *argument, ...) noexcept
{
    va_list rest;
    va_start(rest, argument);
    int *descriptor = va_arg(rest, int *); // of CLONE_PIDFD, the only further argument that Qt uses
    va_end(rest);
    return __interceptor_clone(function, stack, flags & ~CLONE_VM, argument, descriptor, nullptr, nullptr);
}

#pragma once

#if defined(__has_feature)
#if __has_feature(thread_sanitizer)
#include <sanitizer/tsan_interface.h>
#define MDASH_THREAD_SANITIZER
#endif
#endif

namespace mdash {

// Qt is not built with the thread sanitizer, which therefore does not see its locks. These functions report what such a lock guarantees:
// everything before a release of `lock` happens before a later acquire. In other builds they do nothing.
#ifdef MDASH_THREAD_SANITIZER
inline void reportRelease(void *lock)
{
    __tsan_release(lock);
}
inline void reportAcquire(void *lock)
{
    __tsan_acquire(lock);
}
#else
inline void reportRelease(void *) {}
inline void reportAcquire(void *) {}
#endif

} // namespace mdash

#include "platform/work/continuation.h"

#include <QDebug>

#include <exception>
#include <utility>

#if defined(__has_feature)
#if __has_feature(thread_sanitizer)
#include <sanitizer/tsan_interface.h>
#define MDASH_TELL_SANITIZER(what) __tsan_##what(&handOver)
#endif
#endif
#ifndef MDASH_TELL_SANITIZER
#define MDASH_TELL_SANITIZER(what)
#endif

namespace mdash {
namespace {

[[maybe_unused]] char handOver; // represents Qt's lock around a continuation, which the thread sanitizer does not see

struct Continuable : QFutureInterfaceBase
{
    explicit Continuable(const QFutureInterfaceBase &future) : QFutureInterfaceBase(future) {}
    using QFutureInterfaceBase::setContinuation;
};

} // namespace

void continueOnce(const QFutureInterfaceBase &future, std::function<void(const QFutureInterfaceBase &)> step)
{
    // Qt's two calls never overlap, because it stores the function where only one thread can access it.
    std::function<void(const QFutureInterfaceBase &)> next = [step = std::move(step)](const QFutureInterfaceBase &finished) mutable {
        MDASH_TELL_SANITIZER(acquire);
        const auto once = std::exchange(step, nullptr);
        MDASH_TELL_SANITIZER(release);
        if (!once || finished.isCanceled())
            return;
        try {
            once(finished);
        } catch (const std::exception &error) {
            qCritical() << "a continuation failed"
                        << "exception" << error.what();
        }
    };
    MDASH_TELL_SANITIZER(release);
    Continuable(future).setContinuation(std::move(next));
}

} // namespace mdash

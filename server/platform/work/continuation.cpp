#include "platform/work/continuation.h"

#include "platform/work/threadsanitizer.h"

#include <QDebug>

#include <exception>
#include <utility>

namespace mdash {
namespace {

char handOver; // represents Qt's lock around a continuation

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
        reportAcquire(&handOver);
        const auto once = std::exchange(step, nullptr);
        reportRelease(&handOver);
        if (!once || finished.isCanceled())
            return;
        try {
            once(finished);
        } catch (const std::exception &error) {
            qCritical() << "a continuation failed"
                        << "exception" << error.what();
        }
    };
    reportRelease(&handOver);
    Continuable(future).setContinuation(std::move(next));
}

} // namespace mdash

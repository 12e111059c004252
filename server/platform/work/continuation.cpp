#include "platform/work/continuation.h"

#include "base/computation.h"
#include "platform/work/threadsanitizer.h"
#include "platform/work/work.h"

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
    std::function<void(const QFutureInterfaceBase &)> next = [step = std::move(step),
                                                              attached = Work::current()](const QFutureInterfaceBase &finished) mutable {
        reportAcquire(&handOver);
        const auto once = std::exchange(step, nullptr);
        const Work work = std::exchange(attached, {});
        reportRelease(&handOver);
        if (!once || finished.isCanceled())
            return;
        std::optional<Computation> withoutLimits; // of the step that has finished the future
        if (Computation::current())
            withoutLimits.emplace(Computation::Limits());
        if (work)
            work.run([&] { once(finished); });
        else // an exception must not pass through Qt
            static_cast<void>(work.attempt([&] { once(finished); }));
    };
    reportRelease(&handOver);
    Continuable(future).setContinuation(std::move(next));
}

} // namespace mdash

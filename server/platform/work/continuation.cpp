#include "platform/work/continuation.h"

#include <QDebug>

#include <exception>
#include <utility>

namespace mdash {
namespace {

struct Continuable : QFutureInterfaceBase
{
    explicit Continuable(const QFutureInterfaceBase &future) : QFutureInterfaceBase(future) {}
    using QFutureInterfaceBase::setContinuation;
};

} // namespace

void continueOnce(const QFutureInterfaceBase &future, std::function<void(const QFutureInterfaceBase &)> step)
{
    // Qt's two calls never overlap: it holds the function where only one thread finds it.
    Continuable(future).setContinuation([step = std::move(step)](const QFutureInterfaceBase &finished) mutable {
        const auto once = std::exchange(step, nullptr);
        if (!once || finished.isCanceled())
            return;
        try {
            once(finished);
        } catch (const std::exception &error) {
            qCritical() << "a continuation failed"
                        << "exception" << error.what();
        }
    });
}

} // namespace mdash

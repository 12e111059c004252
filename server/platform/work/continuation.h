#pragma once

#include <QFuture>
#include <QPromise>

#include <functional>
#include <memory>

namespace mdash {

/// Runs @p step once when @p future has its result; drops it if the future is cancelled. What it throws is logged.
void continueOnce(const QFutureInterfaceBase &future, std::function<void(const QFutureInterfaceBase &)> step);

/// Gives @p next the result of @p future, or the finished future if it takes that: at once, or on the thread that finishes it. Returns
/// the future of what @p next returns, if anything; that one is cancelled if @p future is, or @p next throws. A future has one such step.
///
/// In place of QFuture::then() and QtFuture::whenAll(): when one thread attaches those while another finishes the future, Qt 6.4 runs
/// them twice, and the process dies.
template<class T, class Next>
auto whenFinished(const QFuture<T> &future, Next next)
{
    const auto step = [shared = std::make_shared<Next>(std::move(next))](const QFutureInterfaceBase &state) {
        const QFuture<T> finished = QFutureInterface<T>(state).future();
        if constexpr (std::is_invocable_v<Next &, const T &>)
            return (*shared)(*finished.constBegin());
        else
            return (*shared)(finished);
    };
    using Out = std::invoke_result_t<decltype(step), const QFutureInterfaceBase &>;
    if constexpr (std::is_void_v<Out>) {
        continueOnce(QFutureInterfaceBase::get(future), step);
    } else {
        auto promise = std::make_shared<QPromise<Out>>();
        promise->start();
        QFuture<Out> result = promise->future();
        continueOnce(QFutureInterfaceBase::get(future), [step, promise = std::move(promise)](const QFutureInterfaceBase &state) {
            promise->addResult(step(state));
            promise->finish();
        });
        return result;
    }
}

} // namespace mdash

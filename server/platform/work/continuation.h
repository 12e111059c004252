#pragma once

#include <QFuture>
#include <QPromise>

#include <functional>
#include <memory>

namespace mdash {

/// Runs @p step once when @p future has its result, or drops it if the future is cancelled. It is a step of the current Work.
void continueOnce(const QFutureInterfaceBase &future, std::function<void(const QFutureInterfaceBase &)> step);

/// Calls @p next with the result of @p future, or with the finished future if it accepts that. It runs immediately, or on the thread that
/// finishes the future. Returns a future for the result of @p next, if it has one. That future is cancelled if @p future is cancelled or @p
/// next throws. A future can have only one continuation.
///
/// Use this instead of QFuture::then() and QtFuture::whenAll(). If one thread attaches those while another finishes the future, Qt 6.4 runs
/// them twice and the process crashes.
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

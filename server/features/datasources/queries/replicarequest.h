#pragma once

#include "features/datasources/queries/replicamonitor.h"
#include "platform/work/executor.h"

#include <span>

namespace mdash {

/// The id of the error for a replica whose response was not waited for.
inline constexpr QLatin1StringView slowReplicaId{"query.slowReplica"};
[[nodiscard]] inline Error slowReplicaError()
{
    return {
        ErrorCode::Timeout, userText("queries.replicaTooSlow", QStringLiteral("The server did not respond in time")), slowReplicaId, {}};
}

/// Sends one request to the replicas of a data source: to all at once, or to one after the other until one serves it. It does not wait for
/// a replica that turns out not to be well, nor beyond the grace once another one has served it.
template<class Value>
class ReplicaRequest : public std::enable_shared_from_this<ReplicaRequest<Value>>
{
public:
    using Unwanted = std::shared_ptr<const std::atomic<bool>>;
    struct Steps
    {
        std::function<QFuture<Value>(const DataSourceSettings &replica, Unwanted)> send;
        std::function<bool(const Value &)> hasFailed; // so that another replica may do better
        std::function<Value(const Error &)> ofError{};
        std::function<bool(const Value &)> isServed{}; // if some values are neither a failure nor of use
        std::optional<Millis> grace{}; // it grows by a quarter of the time that the first one needed
        bool cancelsLate = true;
    };
    /// By the position of the replica, in the order of their choice. Never empty.
    using Values = std::vector<std::pair<std::size_t, Value>>;

    /// Asks one after the other if @p choice is BestFirst. @p isUnwanted may be null.
    [[nodiscard]] static QFuture<Values> run(std::shared_ptr<ReplicaMonitor> monitor, const DataSourceSettings &source,
                                             ReplicaMonitor::Choice choice, Steps steps, Unwanted isUnwanted = {})
    {
        const auto request = std::make_shared<ReplicaRequest>();
        for (DataSourceSettings &replica : monitor->choose(source, choice))
            request->m_attempts.push_back({std::move(replica)});
        request->m_monitor = std::move(monitor);
        request->m_steps = std::move(steps);
        request->m_isUnwanted = std::move(isUnwanted);
        request->m_promise.start();
        const QFuture<Values> values = request->m_promise.future();
        const std::size_t count = request->m_asked = choice == ReplicaMonitor::Choice::BestFirst ? 1 : request->m_attempts.size();
        for (std::size_t i = 0; i < count; ++i)
            request->ask(i);
        request->checkLater();
        return values;
    }

private:
    static constexpr Millis checkInterval{1'000};
    struct Attempt
    {
        DataSourceSettings replica;
        std::shared_ptr<std::atomic<bool>> isUnwanted = std::make_shared<std::atomic<bool>>(false);
        std::optional<Value> value{};
        bool hasEnded = false, hasFailed = false;
    };

    void ask(std::size_t index)
    {
        whenFinished(m_steps.send(m_attempts[index].replica, m_attempts[index].isUnwanted),
                     [self = this->shared_from_this(), index](const QFuture<Value> &done) { self->end(index, takeResultOf(done)); });
    }

    void checkLater()
    {
        m_monitor->delay(checkInterval, [weak = this->weak_from_this()] {
            if (const auto self = weak.lock())
                self->check();
        });
    }

    void check()
    {
        std::vector<std::size_t> abandoned;
        std::unique_lock lock(m_mutex);
        ++m_checks;
        const bool isLate = m_servedAt && m_steps.grace && (m_checks - *m_servedAt * 5 / 4) * checkInterval >= *m_steps.grace;
        for (std::size_t i = 0; i < m_asked; ++i) {
            if (!m_attempts[i].hasEnded && (isUnwanted() || m_monitor->suspect(m_attempts[i].replica) || isLate))
                abandoned.push_back(i);
        }
        lock.unlock();
        for (const std::size_t index : abandoned) {
            if (isLate)
                m_monitor->reportLate(m_attempts[index].replica);
            end(index, m_steps.ofError(slowReplicaError()), isLate);
            *m_attempts[index].isUnwanted = m_steps.cancelsLate || isUnwanted();
        }
        checkLater();
    }

    void end(std::size_t index, Value value, bool isLate = false)
    {
        Attempt &attempt = m_attempts[index];
        std::unique_lock lock(m_mutex);
        if (std::exchange(attempt.hasEnded, true))
            return;
        const bool isServed = m_steps.isServed ? m_steps.isServed(value) : !m_steps.hasFailed(value);
        attempt.hasFailed = !isLate && m_steps.hasFailed(value);
        attempt.value = std::move(value);
        if (isServed) {
            m_servedAt = m_servedAt.value_or(m_checks);
            m_monitor->reportResponse(attempt.replica);
        }
        if (attempt.hasFailed && !isUnwanted())
            m_monitor->suspect(attempt.replica);
        if (++m_ended < m_asked)
            return;
        const bool goesOn = !m_servedAt && m_asked < m_attempts.size() && !isUnwanted();
        const std::size_t next = goesOn ? m_asked++ : m_asked;
        lock.unlock();
        goesOn ? ask(next) : finish(next);
    }

    void finish(std::size_t count)
    {
        Values values;
        for (Attempt &attempt : std::span(m_attempts).first(count)) {
            if (attempt.hasFailed && m_servedAt && !isUnwanted())
                m_monitor->reportFailure(attempt.replica);
            values.emplace_back(attempt.replica.replica, std::move(*attempt.value));
        }
        m_promise.addResult(std::move(values));
        m_promise.finish();
    }

    [[nodiscard]] bool isUnwanted() const { return m_isUnwanted && *m_isUnwanted; }

    std::shared_ptr<ReplicaMonitor> m_monitor;
    Steps m_steps;
    Unwanted m_isUnwanted;
    QPromise<Values> m_promise;
    std::mutex m_mutex; // guards the members below, until the last attempt has ended
    std::vector<Attempt> m_attempts;
    std::size_t m_asked = 0, m_ended = 0;
    int m_checks = 0;
    std::optional<int> m_servedAt; // the checks until then
};

/// The first result that is no failure of its replica, or else the last one.
template<class T>
[[nodiscard]] QFuture<Result<T>> fromFirstWorkingReplica(std::shared_ptr<ReplicaMonitor> monitor, const DataSourceSettings &source,
                                                         typename ReplicaRequest<Result<T>>::Steps steps,
                                                         std::shared_ptr<const std::atomic<bool>> isUnwanted = {})
{
    using Request = ReplicaRequest<Result<T>>;
    steps.ofError = [](const Error &error) { return tl::unexpected(error); };
    return whenFinished(
        Request::run(std::move(monitor), source, ReplicaMonitor::Choice::BestFirst, std::move(steps), std::move(isUnwanted)),
        [](const QFuture<typename Request::Values> &done) { return std::move(takeResultOf(done).back().second); });
}

} // namespace mdash

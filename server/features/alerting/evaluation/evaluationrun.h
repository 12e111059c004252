#pragma once

#include "features/alerting/evaluation/trackedrule.h"
#include "features/datasources/queries/queryservice.h"
#include "platform/cluster/bootclock.h"

namespace mdash {

/// Evaluates the rules that are due at one evaluation time. Identical queries run once, failed queries are retried, and a query without a
/// response times out with an error. Thread-safe. Stays alive while any of its queries is pending.
class EvaluationRun : public std::enable_shared_from_this<EvaluationRun>
{
public:
    /// What the ordered rules of one evaluation of a group share. Guarded by the scheduler's mutex.
    struct Ordered
    {
        std::optional<TimePoint> tick; // set by the first one to get its turn
        std::map<std::string, Error> incomplete; // by the metric that was therefore not recorded
    };
    struct Rule
    {
        std::shared_ptr<TrackedRule> tracked;
        PreparedRulePtr rule; // as of the start of the evaluation
        TimePoint dueAt{}; // the evaluation time, or later if this node did not have the rule then
        std::function<void()> onDone = [] {}; // call once, when the rules that follow in its group may start
        std::shared_ptr<Ordered> ordered{}; // null if it neither waits for another rule nor is waited for
        TimePoint waitsSince{}; // one interval after its last turn, or that of its group; orders the queue
        bool isQuick = false; // set by the queue
        std::optional<ServerId> lateServer{}; // it only asks that replica again, for the next evaluation; the same for all rules of a run
    };
    struct Limits
    {
        Millis timeout{30'000}; // for all attempts, without the waits for a connection
        int attempts = 3;
        int places = 32; // see EvaluationQueue
    };
    /// By refId. Rules with identical queries share the result until each makes its working copy.
    struct Results : std::map<std::string, std::shared_ptr<const QueryResult>>
    {
        [[nodiscard]] QueryResults copied() const;
    };
    /// Called for each rule as soon as all its queries have completed, on the thread that received the last response.
    using OnResults = std::function<void(const Rule &, TimePoint tick, Results)>;

    EvaluationRun(TimePoint tick, std::vector<Rule> rules, Limits limits, const BootClock &clock, OnResults onResults);

    /// Sends the queries that are due. Call on the thread of @p queries.
    void runQueries(QueryService &queries);
    /// Times out late queries. Returns true if a retry is due; then call runQueries().
    [[nodiscard]] bool follow();
    [[nodiscard]] bool isOver() const { return m_open == 0; }
    /// Stops all callbacks and cancels the pending queries.
    void close();
    [[nodiscard]] std::size_t ruleCount() const { return m_rules.size(); }

private:
    struct PendingQuery
    {
        OrgId orgId;
        DataQuery query;
        std::vector<std::size_t> rules; // the rules that wait for this query
        WorkLabelPtr label{}; // names the first of them
        int attempts = 0;
        std::optional<Millis> fetchAt = Millis(0); // nullopt while in flight or complete
        bool isComplete = false;
        MemoryBudget budget{}; // held until the query completes
        Millis waited{0}; // for a connection
        std::shared_ptr<std::atomic<bool>> isUnwanted = std::make_shared<std::atomic<bool>>(false);
    };
    void onResult(std::size_t number, int attempt, QueryResult result);
    void countWait(PendingQuery &requested, Millis time);
    void finish(std::vector<std::size_t> rules);
    [[nodiscard]] bool isRetryable(const PendingQuery &requested, const Error &error) const;

    const TimePoint m_tick;
    const std::vector<Rule> m_rules;
    const Limits m_limits;
    const BootClock &m_clock;
    const Millis m_deadline;
    const OnResults m_onResults;
    std::atomic<std::size_t> m_open{0}; // pending queries, plus one for the first runQueries()
    std::mutex m_callbackMutex; // held during a callback; guards m_isClosed
    bool m_isClosed = false;
    std::mutex m_mutex; // guards the members below
    std::vector<PendingQuery> m_requested;
    struct Waiting
    {
        Results results; // held until the rule's callback
        std::size_t missing = 0; // number of outstanding results
    };
    std::vector<Waiting> m_waiting; // by rule
    std::vector<std::size_t> m_withoutQueries; // rules that have no queries
    Millis m_followedAt = m_clock.now();
    bool m_isStarted = false;
};

} // namespace mdash

#pragma once

#include "features/alerting/evaluation/trackedrule.h"
#include "features/queries/queryservice.h"
#include "platform/cluster/bootclock.h"

namespace mdash {

/// The evaluation of rules that are due at one instant: equal queries are asked once, a source that fails is asked again, and one that does
/// not answer ends with an error. Thread-safe; lives while something of it is open.
class EvaluationRun : public std::enable_shared_from_this<EvaluationRun>
{
public:
    struct Rule
    {
        std::shared_ptr<TrackedRule> tracked;
        PreparedRulePtr rule; // as it was when the evaluation began
    };
    struct Limits
    {
        Millis timeout{30'000}; // for all attempts
        int attempts = 3;
    };
    /// By refId. Rules with equal queries share the result, until each makes its copy to work on.
    struct Answers : std::map<std::string, std::shared_ptr<const QueryResult>>
    {
        [[nodiscard]] QueryResults copied() const;
    };
    /// Told of each rule as soon as all that it asked is answered, on whichever thread brought the last answer.
    using OnAnswered = std::function<void(const Rule &, qint64 tick, Answers)>;

    EvaluationRun(qint64 tick, std::vector<Rule> rules, Limits limits, const BootClock &clock, OnAnswered onAnswered);

    /// Asks what is due to be asked. On the thread of @p queries.
    void ask(QueryService &queries);
    /// Ends what is late. True if something is due to be asked again: call ask().
    [[nodiscard]] bool follow();
    [[nodiscard]] bool isOver() const { return m_open == 0; }
    /// Tells nothing any more, and nobody waits for what was asked.
    void close();

private:
    struct Asked
    {
        OrgId orgId;
        DataQuery query;
        std::vector<std::size_t> rules; // that wait for it
        int attempts = 0;
        std::optional<Millis> askAt = Millis(0); // none while it is under way or answered
        bool isAnswered = false;
        MemoryBudget budget{}; // until it is answered
    };
    void answer(std::size_t number, int attempt, QueryResult result);
    void finish(std::vector<std::size_t> rules);
    [[nodiscard]] bool isWorthRepeating(const Asked &asked, const Error &error) const;

    const qint64 m_tick;
    const std::vector<Rule> m_rules;
    const Limits m_limits;
    const BootClock &m_clock;
    const Millis m_deadline;
    const OnAnswered m_onAnswered;
    const std::shared_ptr<std::atomic<bool>> m_isUnwanted = std::make_shared<std::atomic<bool>>(false);
    std::atomic<std::size_t> m_open{0}; // queries without an answer, and the first ask()
    std::mutex m_telling; // held while somebody is told; guards m_isClosed
    bool m_isClosed = false;
    std::mutex m_mutex; // guards what follows
    std::vector<Asked> m_asked;
    struct Waiting
    {
        Answers answers; // until the rule is told
        std::size_t missing = 0; // answers
    };
    std::vector<Waiting> m_waiting; // by rule
    std::vector<std::size_t> m_withoutQueries; // rules that need no answer
    bool m_isBegun = false;
};

} // namespace mdash

#pragma once

#include "features/alerting/evaluation/evaluationcontext.h"
#include "features/alerting/evaluation/ruleregistry.h"

namespace mdash {

/// Compares the loaded rules, policies and data sources with the database about once a minute. A restore or a statement of an operator
/// changes them without raising a counter or publishing an event. Use from the thread that updates the registry.
class DefinitionCheck
{
public:
    static constexpr Millis interval{60'000};

    DefinitionCheck(EvaluationSharedState &shared, RuleRegistry &rules) : m_shared(shared), m_rules(rules) {}

    /// Call before they are loaded. Marks what differs as outdated, and returns whether the registry needs an update.
    Result<bool> run(Database &database, Millis now);
    /// Call when they are loaded for another reason. The tables may then be half restored, and be as before by the next comparison.
    void noteLoad() { m_hasLoaded = true; }

private:
    struct Total
    {
        qint64 hash = 0, counter = 0; // the counter rises with each change that a node makes
    };

    EvaluationSharedState &m_shared;
    RuleRegistry &m_rules;
    std::map<QString, Total> m_totals; // by table
    Millis m_dueAt{0};
    bool m_hasLoaded = false; // since the last comparison
};

} // namespace mdash

#pragma once

#include "api/codec/described.h"
#include "base/clock.h"
#include "base/error.h"

namespace mdash {

/// A data source whose rules are in trouble on one node. Times are epoch ms by the database's clock.
struct SourceProgress
{
    qint64 orgId = 0;
    std::string uid; // several, one on each line, for the rules that query all of them
    qint64 evaluatedTo = 0;
    qint64 overloaded = 0; // rules that have lately skipped an evaluation while they waited for their turn
    qint64 incomplete = 0; // rules whose last result was incomplete
};
template<>
inline constexpr auto members<SourceProgress> =
    MemberList{member("orgId", &SourceProgress::orgId), member("uid", &SourceProgress::uid),
               member("evaluatedTo", &SourceProgress::evaluatedTo), sparse("overloaded", &SourceProgress::overloaded),
               sparse("incomplete", &SourceProgress::incomplete)};

/// A rule whose state the database refuses or has locked, although it stores those of others.
struct UnstoredRule
{
    qint64 orgId = 0;
    QString uid, title, cause;

    [[nodiscard]] UserText explanation() const
    {
        return userText("evaluation.stateNotStored", QStringLiteral("Failed to store the rule's state: %1"), cause);
    }
};
template<>
inline constexpr auto members<UnstoredRule> =
    MemberList{member("orgId", &UnstoredRule::orgId), member("uid", &UnstoredRule::uid), member("cause", &UnstoredRule::cause)};

/// A shard's `evaluated_to` is that of the node's slowest rule. While a rule is in trouble, the heartbeat tells the data sources apart.
struct EvaluationReport
{
    qint64 othersEvaluatedTo = 0; // the rules of data sources that are not listed; 0: there is nothing to report
    std::vector<SourceProgress> sources{};
    std::vector<UnstoredRule> unstored{};

    /// From cluster_node.detail.
    [[nodiscard]] static EvaluationReport read(std::string_view detail);
};
template<>
inline constexpr auto members<EvaluationReport> =
    MemberList{member("othersEvaluatedTo", &EvaluationReport::othersEvaluatedTo), member("sources", &EvaluationReport::sources),
               sparse("unstored", &EvaluationReport::unstored)};

/// SQL condition on cluster_node: its heartbeat has a report.
inline constexpr QLatin1StringView hasEvaluationReportSql{R"(detail LIKE '%"othersEvaluatedTo":%')"};

} // namespace mdash

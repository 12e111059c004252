// Joins the outcomes of a rule on the replicas of its data sources.
#include "features/alerting/evaluation/alertoutcome.h"

#include <algorithm>
#include <span>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Null if that replica has returned no result.
const QueryResult *resultOfReplica(const QueryResult &result, std::size_t position)
{
    if (result.replica == position)
        return &result;
    const auto other = std::ranges::find(result.ofOtherReplicas, std::optional(position), &QueryResult::replica);
    return other == result.ofOtherReplicas.end() ? nullptr : &*other;
}

/// By data source: the replicas that have returned the results of all its queries, so that a condition never compares two servers.
std::map<std::string, std::set<std::size_t>> completeReplicasOf(const PreparedRule &rule, const QueryResults &data)
{
    std::map<std::string, std::set<std::size_t>> complete;
    for (const PreparedRule::Query &each : rule.queries) {
        const auto result = data.find(each.query.refId);
        if (result == data.end() || !result->second.replica)
            continue;
        std::set<std::size_t> all{result->second.replica.value_or(0)};
        for (const QueryResult &other : result->second.ofOtherReplicas)
            all.insert(other.replica.value_or(0));
        std::erase_if(complete.try_emplace(each.query.datasourceUid, all).first->second,
                      [&](std::size_t position) { return !all.contains(position); });
    }
    std::erase_if(complete, [](const auto &each) { return each.second.empty(); });
    return complete;
}

/// The results of the replica @p turn of each data source, or of its last one if it has fewer.
QueryResults resultsOfTurn(const PreparedRule &rule, const QueryResults &data, const std::map<std::string, std::set<std::size_t>> &complete,
                           std::size_t turn)
{
    QueryResults chosen;
    for (const PreparedRule::Query &each : rule.queries) {
        const QueryResult *result = &data.at(each.query.refId);
        if (const auto found = complete.find(each.query.datasourceUid); found != complete.end()) {
            const auto steps = static_cast<std::ptrdiff_t>(std::min(turn, found->second.size() - 1));
            result = resultOfReplica(*result, *std::next(found->second.begin(), steps));
        }
        chosen[each.query.refId] = {result->frames, result->error, result->took, result->memory};
    }
    return chosen;
}

int weightOfSeries(const AlertOutcome::Series &series)
{
    if (series.condition == AlertOutcome::Condition::Normal)
        return series.isRecovered.value_or(true) ? 1 : 2;
    return series.condition == AlertOutcome::Condition::Alerting ? 3 : 0;
}

/// A result outweighs no data, and that an error. A defect outweighs all, because it would not be reported otherwise.
int weightOfOutcome(const AlertOutcome &outcome)
{
    return outcome.isDefect() ? 3 : !outcome.error ? 2 : outcome.error->isError ? 0 : 1;
}

void joinOutcome(AlertOutcome &joined, AlertOutcome other)
{
    if (weightOfOutcome(other) > weightOfOutcome(joined))
        std::swap(joined, other);
    if (joined.notices.isEmpty() && !joined.error)
        joined.notices = other.error ? other.error->text : other.notices;
    std::map<std::string, std::size_t> known;
    for (const AlertOutcome::Series &each : joined.series)
        known.emplace(each.labelsHash, known.size());
    for (AlertOutcome::Series &each : joined.error ? std::span<AlertOutcome::Series>() : other.series) {
        if (const auto found = known.find(each.labelsHash); found == known.end())
            joined.series.push_back(std::move(each));
        else if (weightOfSeries(each) > weightOfSeries(joined.series[found->second]))
            joined.series[found->second] = std::move(each);
    }
}

} // namespace

AlertOutcome evaluateResults(const PreparedRule &rule, TimePoint tick, const QueryResults &data)
{
    const auto complete = completeReplicasOf(rule, data);
    if (complete.empty())
        return evaluateOneReplica(rule, tick, data);
    const std::set<std::size_t> &most = std::ranges::max_element(complete, {}, [](const auto &each) { return each.second.size(); })->second;
    const bool recordsEach = rule.settings.recording && rule.sourceUids().size() == 1;
    std::map<std::size_t, std::vector<AlertOutcome::Series>> ofReplicas;
    std::optional<AlertOutcome> joined;
    std::size_t turn = 0;
    for (const std::size_t position : most) {
        AlertOutcome outcome = evaluateOneReplica(rule, tick, resultsOfTurn(rule, data, complete, turn++));
        if (recordsEach && !(outcome.error && outcome.error->isError))
            ofReplicas[position] = outcome.series;
        if (joined)
            joinOutcome(*joined, std::move(outcome));
        else
            joined = std::move(outcome);
    }
    AlertOutcome outcome = std::move(joined).value_or(AlertOutcome());
    outcome.keepsAlerts |= std::ranges::any_of(data, [](const auto &each) { return each.second.isIncompleteElsewhere; });
    if (outcome.keepsAlerts && outcome.error && !outcome.error->isError && !rule.settings.recording) {
        outcome.error.reset(); // no data needs all of them empty
        outcome.notices = userText("evaluation.emptyBesideFailure",
                                   u"One replica has no data, and another has returned an error or only a part of its data"_s);
    }
    if (recordsEach)
        outcome.ofReplicas = std::make_shared<const decltype(ofReplicas)>(std::move(ofReplicas));
    return outcome;
}

} // namespace mdash

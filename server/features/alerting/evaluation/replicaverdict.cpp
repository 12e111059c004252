#include "features/alerting/evaluation/replicaverdict.h"

#include <algorithm>

namespace mdash {
namespace {

auto findWitness(auto &witnesses, const AlertOutcome::Server &server)
{
    return std::ranges::find(witnesses, std::to_underlying(server.id), &AlertWitness::server);
}

AlertOutcome::Verdict verdictAt(const ReplicaEvidence &evidence, std::size_t index)
{
    return evidence.verdicts.empty() ? AlertOutcome::Verdict::Absent : evidence.verdicts[index];
}

/// Table 1, for a server that is not left out.
Truth truthOfServer(const AlertInstance &alert, const AlertWitness &witness, const ReplicaEvidence &evidence, std::size_t index)
{
    using enum AlertOutcome::Verdict;
    const AlertOutcome::Verdict verdict = verdictAt(evidence, index);
    if (!evidence.servers[index].isKnown)
        return Truth::Unknown;
    if (verdict == True || (verdict == Unrecovered && alert.state != AlertState::Recovering))
        return Truth::True;
    if (verdict == Absent && witness.isTrue && witness.missed + 1 < evidence.missingEvaluations)
        return Truth::Unknown;
    return Truth::False;
}

/// An alert that began before its data source had replicas was seen by the first server, unless a failure has raised it.
std::vector<AlertWitness> knownWitnessesOf(const AlertInstance &alert, const ReplicaEvidence &evidence)
{
    const bool isOfFailure = (alert.reason == "Error" && alert.value.empty()) || alert.reason == "NoData";
    if (!alert.witnesses.empty() || isOfFailure || alert.state == AlertState::Normal)
        return alert.witnesses;
    return {{std::to_underlying(evidence.servers.front().id)}};
}

} // namespace

Truth joinVerdicts(const AlertInstance &alert, const ReplicaEvidence &evidence)
{
    const std::vector<AlertWitness> witnesses = knownWitnessesOf(alert, evidence);
    bool isUnknown = false;
    std::map<DataSourceId, bool> hasWitnessLeft; // for each data source that has a witness
    for (std::size_t i = 0; i < evidence.servers.size(); ++i) {
        const auto found = findWitness(witnesses, evidence.servers[i]);
        const bool isWitness = found != witnesses.end();
        const AlertWitness witness = isWitness ? *found : AlertWitness{.isTrue = false};
        if (isWitness)
            hasWitnessLeft[evidence.servers[i].source] |= !evidence.servers[i].isDown;
        if (evidence.servers[i].isDown)
            continue;
        const Truth truth = truthOfServer(alert, witness, evidence, i);
        if (truth == Truth::True)
            return Truth::True;
        isUnknown |= truth == Truth::Unknown && (alert.isFiring() || witness.isTrue);
    }
    const bool hasLostWitnesses = std::ranges::any_of(hasWitnessLeft, [](const auto &source) { return !source.second; });
    return isUnknown || hasLostWitnesses ? Truth::Unknown : Truth::False;
}

bool lacksAllWitnesses(const AlertInstance &alert, const ReplicaEvidence &evidence)
{
    return !alert.witnesses.empty() && std::ranges::none_of(evidence.servers, [&](const AlertOutcome::Server &server) {
        return server.isKnown && findWitness(alert.witnesses, server) != alert.witnesses.end();
    });
}

bool updateWitnesses(AlertInstance &alert, const ReplicaEvidence &evidence)
{
    constexpr int maxContradictions = 3;
    const bool isSeen = std::ranges::count(evidence.verdicts, AlertOutcome::Verdict::True) > 0;
    std::vector<AlertWitness> updated;
    for (std::size_t i = 0; i < evidence.servers.size(); ++i) {
        const auto found = findWitness(alert.witnesses, evidence.servers[i]);
        AlertWitness witness = found == alert.witnesses.end() ? AlertWitness{std::to_underlying(evidence.servers[i].id), false} : *found;
        if (evidence.servers[i].isKnown) {
            const Truth truth = truthOfServer(alert, witness, evidence, i);
            witness = {witness.server, truth != Truth::False, truth == Truth::Unknown ? witness.missed + 1 : 0,
                       truth == Truth::False && isSeen ? witness.contradicted + 1 : 0};
        }
        if (witness.isTrue || (found != alert.witnesses.end() && witness.contradicted < maxContradictions))
            updated.push_back(witness);
    }
    if (updated.empty()) // a server that was removed must not be replaced by the first one
        return false;
    const std::vector<AlertWitness> before = std::exchange(alert.witnesses, std::move(updated));
    return !std::ranges::equal(before, alert.witnesses,
                               [](const auto &a, const auto &b) { return a.server == b.server && a.isTrue == b.isTrue; });
}

} // namespace mdash

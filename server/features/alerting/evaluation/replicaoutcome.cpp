#include "features/alerting/evaluation/replicaoutcome.h"

#include "base/commontexts.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/replicarequest.h"
#include "features/datasources/queries/replicatedbackend.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using ServerFailure = ServerOutcome::Failure;
using ResultsOfServer = std::map<std::string, const QueryResult *>; // by refId
using ServersOfSource = std::vector<ResultsOfServer>; // by position

/// By data source, for those with replicas.
std::map<std::string, ServersOfSource> resultsByServer(const PreparedRule &rule, const QueryResults &data)
{
    std::map<std::string, ServersOfSource> sources;
    for (const PreparedRule::Query &each : rule.queries) {
        const auto first = data.find(each.query.refId);
        if (first == data.end() || !first->second.server)
            continue;
        std::vector<const QueryResult *> all{&first->second};
        std::ranges::transform(first->second.ofOtherReplicas, std::back_inserter(all), [](const QueryResult &other) { return &other; });
        std::ranges::sort(all, {}, [](const QueryResult *result) { return result->server.value_or(QueriedServer()).position; });
        ServersOfSource &servers = sources[each.query.datasourceUid];
        servers.resize(std::max(servers.size(), all.size()));
        for (std::size_t i = 0; i < all.size(); ++i)
            servers[i][each.query.refId] = all[i];
    }
    return sources;
}

bool hasFailedQuery(const ResultsOfServer &results)
{
    return std::ranges::any_of(results, [](const auto &each) { return each.second->error.has_value(); });
}

/// The server of another data source whose data goes with that of the replica number @p turn.
const ResultsOfServer &partnerOf(const ServersOfSource &servers, std::size_t turn)
{
    const ResultsOfServer *chosen = &servers.front();
    for (std::size_t complete = 0; const ResultsOfServer &each : servers) {
        if (!hasFailedQuery(each) && complete++ <= turn)
            chosen = &each;
    }
    return *chosen;
}

ServerFailure serverFailureOf(const AlertOutcome &outcome, const QueryResults &data)
{
    if (!outcome.error || !outcome.error->isError)
        return ServerFailure::None;
    const auto cause = data.find(outcome.error->refId);
    const std::optional<Error> error = cause == data.end() ? std::nullopt : cause->second.error;
    if (!error || !isConnectivityError(*error))
        return ServerFailure::Refused;
    if (error->messageId == slowReplicaId)
        return ServerFailure::Slow;
    return error->messageId == "query.upstream"_L1 && proxyStatusOf(*error) == 0 ? ServerFailure::Overloaded : ServerFailure::Unanswered;
}

AlertOutcome::Verdict verdictOfSeries(const AlertOutcome::Series &series)
{
    using enum AlertOutcome::Verdict;
    if (series.condition == AlertOutcome::Condition::NoData)
        return NoValue;
    if (series.condition == AlertOutcome::Condition::Alerting)
        return True;
    return series.isRecovered.value_or(true) ? False : Unrecovered;
}

/// Whether asking again may give a result.
bool mayPass(const ServerOutcome &each)
{
    return !each.server.isDown && each.failure != ServerFailure::None && each.failure != ServerFailure::Refused;
}

/// A failure that may pass counts only once the server was asked again, so that a replica that is just going down raises no error.
bool isAwaited(const ServerOutcome &each)
{
    return mayPass(each) && !each.isLate;
}

bool hasFailedForGood(const ServerOutcome &each)
{
    return each.failure != ServerFailure::None && !each.server.isDown && !isAwaited(each);
}

/// Such a server is running, and may have data that the others lack.
bool hasRespondedWithError(const ServerOutcome &each)
{
    return hasFailedForGood(each) && each.failure != ServerFailure::Unanswered;
}

/// The error of one server must then not silence the missing data of another.
bool notifiesOnlyOfNoData(const AlertRule &rule)
{
    return (rule.noDataState == NoDataState::Alerting || rule.noDataState == NoDataState::NoData) &&
           (rule.execErrState == ExecErrState::Ok || rule.execErrState == ExecErrState::KeepLast);
}

class ReplicaJoin
{
public:
    ReplicaJoin(const PreparedRule &rule, TimePoint tick, std::vector<ServerOutcome> all) : m_rule(rule), m_all(std::move(all))
    {
        m_joined.tick = tick;
    }

    AlertOutcome run(const EarlierResults &earlier)
    {
        for (ServerOutcome &each : m_all) {
            if (each.outcome.isDefect()) // it would not be reported otherwise
                return std::move(each.outcome);
        }
        noteOwnResults();
        const bool isOnlySlow = std::ranges::count(m_all, ServerFailure::None, &ServerOutcome::failure) == 0;
        for (std::size_t i = 0; i < m_all.size(); ++i) {
            ServerOutcome &each = m_all[i];
            if (isOnlySlow && each.failure != ServerFailure::Slow && mayPass(each)) // EvaluationRun has retried it already
                each.isLate = true;
            const auto found = earlier.late.find(each.server.id);
            add(i, found == earlier.late.end() ? nullptr : found->second.get());
        }
        const bool hasResult = std::ranges::any_of(m_joined.servers, &AlertOutcome::Server::isKnown);
        for (ServerOutcome &each : m_all) {
            each.server.isDown |= hasResult && earlier.leftOut.contains(each.server.id);
            // Rules still read a server that responds, and must know that it lacks these samples.
            m_joined.keepsAlerts |= m_rule.settings.recording && hasRespondedWithError(each);
        }
        if (m_joined.series.empty())
            explainEmptiness();
        return std::move(m_joined);
    }

private:
    /// A recording rule writes to each replica what that has just returned.
    void noteOwnResults()
    {
        if (!m_rule.settings.recording || m_rule.sourceUids().size() != 1)
            return;
        std::map<std::size_t, std::vector<AlertOutcome::Series>> own;
        for (const ServerOutcome &each : m_all) {
            if (each.failure == ServerFailure::None)
                own[each.server.position] = each.outcome.series;
        }
        m_joined.ofReplicas = std::make_shared<const decltype(own)>(std::move(own));
    }

    void add(std::size_t index, const ServerOutcome *late)
    {
        ServerOutcome &each = m_all[index];
        AlertOutcome::Server &server = m_joined.servers.emplace_back(AlertOutcome::Server{each.server});
        server.isLate = isAwaited(each);
        server.lateTick = late ? late->outcome.tick : TimePoint();
        if (late && server.isLate) {
            each = {each.server, late->outcome, late->failure, true};
        } else if (late && each.failure == ServerFailure::None && !m_rule.settings.recording) { // what was true meanwhile still fires
            for (const AlertOutcome::Series &series : late->outcome.series) {
                if (series.condition == AlertOutcome::Condition::Alerting)
                    addSeries(index, series);
            }
        }
        server.isKnown = each.failure == ServerFailure::None;
        server.isDown = server.isDown && !server.isKnown;
        for (AlertOutcome::Series &series : each.outcome.series)
            addSeries(index, std::move(series));
        if (hasFailedForGood(each))
            addNotice(replicaFailure(server.position, errorOf(each).text));
        else if (server.isKnown)
            addNotice(each.outcome.notices);
    }

    void addSeries(std::size_t index, AlertOutcome::Series series)
    {
        const AlertOutcome::Verdict verdict = verdictOfSeries(series);
        const auto [position, isNew] = m_positions.try_emplace(series.labelsHash, m_joined.series.size());
        if (isNew)
            m_joined.series.emplace_back().verdicts.resize(m_all.size());
        AlertOutcome::Series &joined = m_joined.series[position->second];
        if (verdict > std::ranges::max(joined.verdicts)) {
            series.verdicts = std::move(joined.verdicts);
            joined = std::move(series);
        }
        joined.verdicts[index] = std::max(joined.verdicts[index], verdict);
    }

    void addNotice(const UserText &notice)
    {
        if (!notice.isEmpty() && !m_joined.notices.contains(notice))
            m_joined.notices = m_joined.notices.isEmpty() ? notice : joinTexts({m_joined.notices, notice}, u"; "_s);
    }

    [[nodiscard]] static AlertOutcome::EvaluationError errorOf(const ServerOutcome &each)
    {
        return each.outcome.error.value_or(AlertOutcome::EvaluationError());
    }

    /// No server has a series.
    void explainEmptiness()
    {
        const auto known = std::ranges::find(m_all, ServerFailure::None, &ServerOutcome::failure);
        const auto failed = std::ranges::find_if(m_all, known == m_all.end() ? hasFailedForGood : hasRespondedWithError);
        const bool isResult = known != m_all.end() && (!known->outcome.error || m_rule.settings.recording); // as in Prometheus
        if (isResult) {
            m_joined.error = known->outcome.error;
            if (std::ranges::any_of(m_all, hasFailedForGood) && !m_rule.settings.recording) // that server may be the only one with data
                m_joined.warning = std::exchange(m_joined.notices, {}).toStdString();
        } else if (std::ranges::any_of(m_all, isAwaited)) {
            m_joined.warning =
                userText("evaluation.replicaAwaited", u"No replica has returned data, and one has not responded yet"_s).toStdString();
        } else if (failed != m_all.end() && !(known != m_all.end() && notifiesOnlyOfNoData(m_rule.rule))) {
            m_joined.error = errorOf(*failed);
            m_joined.notices = {};
        } else { // no data, or all are down
            m_joined.error = errorOf(known == m_all.end() ? m_all.front() : *known);
        }
    }

    const PreparedRule &m_rule;
    std::vector<ServerOutcome> m_all;
    AlertOutcome m_joined;
    std::map<std::string, std::size_t> m_positions; // in m_joined.series, by hash
};

/// The constants that the queries of @p rule, or else its expressions, compare values with.
std::vector<double> thresholdsOf(const AlertRule &rule, bool ofQueries)
{
    static const QRegularExpression comparison(uR"([<>]=?\s*(-?[\d.]+(e[+-]?\d+)?))"_s);
    std::vector<double> all;
    for (const AlertQuery &query : rule.data) {
        const JsonDocument model = jsonOrEmpty(query.model);
        for (const QRegularExpressionMatch &match : comparison.globalMatch(model.root()[ofQueries ? "expr" : "expression"].text()))
            all.push_back(match.captured(1).toDouble());
        for (const JsonValue &condition : ofQueries ? std::vector<JsonValue>() : model.root()["conditions"].elements()) {
            for (const JsonValue &number : condition["evaluator"]["params"].elements())
                all.push_back(QByteArrayView(number.json()).toDouble());
        }
    }
    return all;
}

/// Healthy servers sample at different times, so they can differ on such a value for long. Counts and flags do not drift.
bool isNearThreshold(const AlertValues &values, const std::vector<double> &thresholds)
{
    return std::ranges::any_of(values, [&](const AlertValue &each) {
        const auto isNear = [&](double limit) { return *each.value != limit && std::abs(*each.value - limit) <= 0.05 * std::abs(limit); };
        return each.value.value_or(1) != 1 && std::ranges::any_of(thresholds, isNear);
    });
}

ReplicaMonitor::RuleResult ruleResultOf(const PreparedRule &rule, const AlertOutcome &outcome, std::size_t index)
{
    using enum AlertOutcome::Verdict;
    const AlertOutcome::Server &server = outcome.servers[index];
    ReplicaMonitor::RuleResult result{outcome.tick, rule.schedule.interval, !server.isKnown && !server.isDown};
    if (!server.isKnown || outcome.series.empty() || rule.isHeartbeat())
        return result;
    result.lacks.emplace();
    std::map<bool, std::vector<double>> thresholds; // read when needed
    for (const AlertOutcome::Series &series : outcome.series) {
        const AlertOutcome::Verdict own = series.verdicts[index];
        const bool lacksAlert = own < Unrecovered && std::ranges::max(series.verdicts) == True && !rule.settings.recording;
        const bool isHidden = own == Absent; // by a threshold in the query
        if (lacksAlert && !thresholds.contains(isHidden))
            thresholds[isHidden] = thresholdsOf(rule.rule, isHidden);
        const bool isClose = lacksAlert && isNearThreshold(series.values, thresholds[isHidden]);
        if (own != Absent || isClose)
            result.lacks.erase(std::string());
        result.agrees |= own != Absent && std::ranges::count(series.verdicts, own) > 1;
        if (constexpr std::size_t enough = 100; lacksAlert && !isClose && result.lacks.size() < enough)
            result.lacks.insert(series.labelsHash);
    }
    return result;
}

/// One for each replica in @p data. Empty if the data sources have none.
std::vector<ServerOutcome> evaluateServers(const PreparedRule &rule, TimePoint tick, const QueryResults &data)
{
    const auto sources = resultsByServer(rule, data);
    std::vector<ServerOutcome> all;
    for (const auto &[uid, servers] : sources) {
        for (std::size_t turn = 0; turn < servers.size(); ++turn) {
            QueryResults own;
            for (const PreparedRule::Query &each : rule.queries) {
                const QueryResult *result = &data.at(each.query.refId);
                if (result->server) // otherwise the data source has no replicas, or the query has timed out on all
                    result = (each.query.datasourceUid == uid ? servers[turn] : partnerOf(sources.at(each.query.datasourceUid), turn))
                                 .at(each.query.refId);
                own[each.query.refId] = {result->frames, result->error, result->took, result->memory};
            }
            AlertOutcome outcome = evaluateOneReplica(rule, tick, own);
            const ServerFailure failure = serverFailureOf(outcome, own);
            all.push_back({servers[turn].begin()->second->server.value_or(QueriedServer()), std::move(outcome), failure});
        }
    }
    return all;
}

} // namespace

ServerOutcome evaluateServer(const PreparedRule &rule, TimePoint tick, const QueryResults &data, ServerId server)
{
    for (ServerOutcome &each : evaluateServers(rule, tick, data)) {
        if (each.server.id == server)
            return std::move(each);
    }
    AlertOutcome outcome = evaluateOneReplica(rule, tick, data); // it has timed out, or was removed meanwhile
    const bool hasFailed = outcome.error && outcome.error->isError;
    return {{server}, std::move(outcome), hasFailed ? ServerFailure::Unanswered : ServerFailure::None};
}

AlertOutcome evaluateResults(const PreparedRule &rule, TimePoint tick, const QueryResults &data, const EarlierResults &earlier)
{
    std::vector<ServerOutcome> all = evaluateServers(rule, tick, data);
    return all.empty() ? evaluateOneReplica(rule, tick, data) : ReplicaJoin(rule, tick, std::move(all)).run(earlier);
}

void reportReplicas(ReplicaMonitor &monitor, const PreparedRule &rule, AlertOutcome &outcome)
{
    if (std::ranges::none_of(outcome.servers, &AlertOutcome::Server::isKnown)) // the rule's own error says it all
        return;
    for (std::size_t i = 0; i < outcome.servers.size(); ++i)
        outcome.servers[i].isDown |= monitor.reportRule(outcome.servers[i], rule.rule.uid, ruleResultOf(rule, outcome, i));
}

} // namespace mdash

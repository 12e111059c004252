#include "features/datasources/queries/replicatedbackend.h"

#include "features/datasources/datasources/replicaurls.h"
#include "features/datasources/queries/completeness.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/replicarequest.h"
#include "features/datasources/queries/responselimits.h"
#include "platform/crypto/digest.h"

#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using ReplicaQuery = ReplicaRequest<QueryResults>;

bool isFailureOfReplica(const std::optional<Error> &error)
{
    return error && isConnectivityError(*error) && error->messageId != "query.cancelled"_L1;
}

/// Another replica may have fewer series or higher limits, but it cannot help with this node's own limits.
bool mayOtherReplicaDoBetter(const std::optional<Error> &error)
{
    return isFailureOfReplica(error) || (error && (isIncomplete(*error) || error->messageId == "query.upstream"_L1));
}

std::string serverUrlOf(const std::string &url)
{
    return url.substr(0, url.find_last_not_of('/') + 1);
}

QueriedServer queriedServerOf(const DataSourceSettings &replica, ReplicaMonitor &monitor)
{
    const auto id = static_cast<ServerId>(sha256Hex(replica.uid + ' ' + serverUrlOf(replica.url)).first(8).toUInt(nullptr, 16));
    return {id, replica.id, replica.replica, monitor.isDown(replica)};
}

/// For each query, the first result without an error.
QueryResults resultsForPanel(ReplicaQuery::Values values)
{
    QueryResults chosen;
    for (auto &[position, results] : values) {
        for (auto &[refId, result] : results) {
            if (position > 0 && !result.error)
                addWarning(result.frames,
                           userText("queries.fromReplica",
                                    u"This result is from server %1 of the data source, because the first has failed"_s, position + 1));
            const auto known = chosen.find(refId);
            if (known == chosen.end() || (mayOtherReplicaDoBetter(known->second.error) && !result.error) ||
                (isFailureOfReplica(known->second.error) && !isFailureOfReplica(result.error)))
                chosen[refId] = std::move(result);
        }
    }
    return chosen;
}

void dropReplicaLabels(Frames &frames, const JsonValue &names)
{
    for (const JsonValue &name : names.elements()) {
        for (Frame &frame : frames) {
            for (Field &field : frame.fields) {
                if (field.labels)
                    field.labels->erase(std::string(name.string()));
            }
        }
    }
}

/// A result with data comes first, for those who read only one.
QueryResult resultForRule(ReplicaQuery::Values &values, const std::vector<QueriedServer> &servers, const std::string &refId,
                          const JsonValue &replicaLabels)
{
    std::vector<QueryResult> all;
    for (const QueriedServer &server : servers) {
        const auto asked = std::ranges::find(values, server.position, &ReplicaQuery::Values::value_type::first);
        QueryResult &result =
            all.emplace_back(asked == values.end() ? QueryResult{.error = slowReplicaError()} : std::move(asked->second[refId]));
        result.server = server;
        dropReplicaLabels(result.frames, replicaLabels);
    }
    std::ranges::stable_sort(all, {}, [](const QueryResult &each) {
        const bool isEmpty = std::ranges::none_of(each.frames, [](const Frame &frame) { return frame.rows() > 0; });
        return std::tuple(each.error && each.error->messageId == slowReplicaId, isFailureOfReplica(each.error), each.error.has_value(),
                          isEmpty);
    });
    QueryResult first = std::move(all.front());
    std::ranges::move(std::span(all).subspan(1), std::back_inserter(first.ofOtherReplicas));
    return first;
}

/// A server that is listed twice passes each test, but adds no redundancy.
UserTextList repeatedServersOf(const DataSourceSettings &source)
{
    const auto addressOf = [](const std::string &url) { return QUrl(QString::fromStdString(serverUrlOf(url))); };
    QList<QUrl> servers{addressOf(source.url)};
    UserTextList repeats;
    for (const std::string &replica : source.replicas) {
        if (const qsizetype first = servers.indexOf(addressOf(replica)); first >= 0)
            repeats.append(userText("queries.replicaRepeated",
                                    u"Server %1 of the data source has the same address as server %2: expected another server"_s,
                                    servers.size() + 1, first + 1));
        servers.append(addressOf(replica));
    }
    return repeats;
}

/// A data source of which only some replicas fail is reachable, but not healthy.
Result<UserText> healthOfReplicas(const ReplicaRequest<Result<UserText>>::Values &values, UserTextList problems)
{
    if (std::ranges::none_of(values, [](const auto &each) { return each.second.has_value(); }))
        return values.front().second;
    UserTextList reasons;
    for (const auto &[position, health] : values) {
        if (health)
            continue;
        problems.append(replicaFailure(position, health.error().detail));
        if (!health.error().reason.isEmpty())
            reasons.append(health.error().reason);
    }
    if (problems.isEmpty())
        return values.front().second;
    return tl::unexpected(Error{ErrorCode::Unprocessable, joinTexts(problems, u"; "_s), partlyHealthyId, {}, joinTexts(reasons, u"; "_s)});
}

class ReplicatedBackend final : public DataSourceBackend
{
public:
    ReplicatedBackend(std::shared_ptr<DataSourceBackend> inner, std::shared_ptr<ReplicaMonitor> monitor)
        : m_inner(std::move(inner)), m_monitor(std::move(monitor))
    {}

    QFuture<QueryResults> query(const DataSourceSettings &source, std::vector<DataQuery> queries) override
    {
        if (source.replicas.empty() || queries.empty())
            return m_inner->query(source, std::move(queries));
        if (needsCompleteResponse(queries.front()))
            return queryForRule(source, std::move(queries));
        return whenFinished(
            ReplicaQuery::run(m_monitor, source, ReplicaMonitor::Choice::BestFirst, stepsFor(queries), queries.front().isUnwanted),
            [](const QFuture<ReplicaQuery::Values> &done) { return resultsForPanel(takeResultOf(done)); });
    }

    QFuture<Result<UserText>> checkHealth(const DataSourceSettings &source) override
    {
        if (source.replicas.empty())
            return m_inner->checkHealth(source);
        return whenFinished(
            ReplicaRequest<Result<UserText>>::run(
                m_monitor, source, ReplicaMonitor::Choice::All,
                {[inner = m_inner](const DataSourceSettings &replica, const auto &) { return inner->checkHealth(replica); },
                 [](const Result<UserText> &health) { return !health; }, [](const Error &error) { return tl::unexpected(error); }}),
            [repeats = repeatedServersOf(source)](const ReplicaRequest<Result<UserText>>::Values &values) {
                return healthOfReplicas(values, repeats);
            });
    }

    QFuture<Result<std::vector<std::string>>> variableValues(const DataSourceSettings &source, std::string query, TimeRange range) override
    {
        const auto send = [inner = m_inner, query = std::move(query), range](const DataSourceSettings &replica, const auto &) {
            return inner->variableValues(replica, query, range);
        };
        if (source.replicas.empty())
            return send(source, nullptr);
        const auto hasFailed = [](const auto &values) { return !values && isConnectivityError(values.error()); };
        return fromFirstWorkingReplica<std::vector<std::string>>(m_monitor, source, {send, hasFailed});
    }

private:
    [[nodiscard]] ReplicaQuery::Steps stepsFor(const std::vector<DataQuery> &queries) const
    {
        const auto send = [inner = m_inner, queries](const DataSourceSettings &replica, const ReplicaQuery::Unwanted &isUnwanted) {
            std::vector<DataQuery> own = queries;
            for (DataQuery &each : own) {
                each.memory = each.memory.sibling();
                each.isUnwanted = isUnwanted;
            }
            return inner->query(replica, std::move(own));
        };
        const auto hasFailed = [](const QueryResults &results) {
            return std::ranges::any_of(results, [](const auto &each) {
                return isFailureOfReplica(each.second.error) || (each.second.error && isIncomplete(*each.second.error));
            });
        };
        const auto ofError = [queries](const Error &error) {
            QueryResults results;
            for (const DataQuery &each : queries)
                results[each.refId].error = error;
            return results;
        };
        const auto isServed = [isForRule = needsCompleteResponse(queries.front())](const QueryResults &results) {
            return std::ranges::none_of(results, [&](const auto &each) {
                return isForRule ? each.second.error.has_value() : mayOtherReplicaDoBetter(each.second.error);
            });
        };
        return {send, hasFailed, ofError, isServed, queries.front().replicaGrace};
    }

    QFuture<QueryResults> queryForRule(const DataSourceSettings &source, std::vector<DataQuery> queries)
    {
        const ReplicaMonitor::Replicas all = m_monitor->choose(source, ReplicaMonitor::Choice::All);
        const auto merge = [monitor = m_monitor, jsonData = source.jsonData](ReplicaQuery::Values values,
                                                                             const ReplicaMonitor::Replicas &servers) {
            const JsonDocument settings = jsonOrEmpty(jsonData);
            std::vector<QueriedServer> queried;
            for (const DataSourceSettings &each : servers)
                queried.push_back(queriedServerOf(each, *monitor));
            QueryResults merged;
            for (const auto &each : values.front().second)
                merged[each.first] = resultForRule(values, queried, each.first, settings.root()[replicaLabelsSetting]);
            return merged;
        };
        for (const DataSourceSettings &replica : queries.front().onlyServer ? all : ReplicaMonitor::Replicas()) {
            if (queriedServerOf(replica, *m_monitor).id == queries.front().onlyServer)
                return whenFinished(m_inner->query(replica, std::move(queries)), [merge, replica](const QFuture<QueryResults> &done) {
                    return merge({{replica.replica, takeResultOf(done)}}, {replica});
                });
        }
        return whenFinished(
            ReplicaQuery::run(m_monitor, source, ReplicaMonitor::Choice::Prompt, stepsFor(queries), queries.front().isUnwanted),
            [merge, all](const QFuture<ReplicaQuery::Values> &done) { return merge(takeResultOf(done), all); });
    }

    const std::shared_ptr<DataSourceBackend> m_inner;
    const std::shared_ptr<ReplicaMonitor> m_monitor;
};

} // namespace

UserText replicaFailure(std::size_t position, const UserText &error)
{
    return userText("queries.replicaFailed", u"Server %1 of the data source has failed: %2"_s, position + 1, error);
}

int proxyStatusOf(const Error &error)
{
    const bool isNotOfApi = error.detail.id() == "prometheus.errorStatus"_L1 || error.detail.id() == "queries.errorStatusWithBody"_L1;
    const int status = isNotOfApi ? error.detail.arguments().value(0).toInt() : 0;
    return status >= 502 && status <= 504 ? status : 0;
}

std::shared_ptr<DataSourceBackend> withReplicas(std::shared_ptr<DataSourceBackend> backend, std::shared_ptr<ReplicaMonitor> monitor)
{
    return std::make_shared<ReplicatedBackend>(std::move(backend), std::move(monitor));
}

} // namespace mdash

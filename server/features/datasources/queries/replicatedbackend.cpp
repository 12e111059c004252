#include "features/datasources/queries/replicatedbackend.h"

#include "features/datasources/datasources/replicaurls.h"
#include "features/datasources/queries/completeness.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/replicarequest.h"
#include "features/datasources/queries/responselimits.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using ReplicaQuery = ReplicaRequest<QueryResults>;

bool isFailureOfReplica(const std::optional<Error> &error)
{
    return error && isConnectivityError(*error) && error->messageId != "query.cancelled"_L1;
}

/// Whether the server is running, so that it may have alerts which its failure hides.
bool isErrorOfRunningReplica(const Error &error)
{
    return !isFailureOfReplica(error) || isIncomplete(error) || error.messageId == "query.upstream"_L1 || error.messageId == slowReplicaId;
}

UserText replicaFailure(std::size_t position, const Error &error)
{
    return userText("queries.replicaFailed", u"Server %1 of the data source has failed: %2"_s, position + 1, error.detail);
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
            if (!chosen.contains(refId) || (isFailureOfReplica(chosen.at(refId).error) && !isFailureOfReplica(result.error)))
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

/// A result with data comes first, for those who read only one. The cluster warns of a replica that is down, and a notice of other errors.
QueryResult resultForRule(ReplicaQuery::Values &values, const std::string &refId, const JsonValue &replicaLabels)
{
    std::vector<QueryResult> all;
    for (auto &[position, results] : values) {
        QueryResult &result = all.emplace_back(std::move(results[refId]));
        result.replica = position;
        dropReplicaLabels(result.frames, replicaLabels);
    }
    std::ranges::stable_sort(all, {}, [](const QueryResult &each) {
        const bool isEmpty = std::ranges::none_of(each.frames, [](const Frame &frame) { return frame.rows() > 0; });
        return std::tuple(isFailureOfReplica(each.error), each.error.has_value(), isEmpty);
    });
    QueryResult first = std::move(all.front());
    for (QueryResult &other : std::span(all).subspan(1)) {
        first.isIncompleteElsewhere |= other.error && isErrorOfRunningReplica(*other.error);
        first.lacksReplica |= other.error.has_value();
        if (!other.error)
            first.ofOtherReplicas.push_back(std::move(other));
        else if (!first.error && isErrorOfRunningReplica(*other.error))
            addWarning(first.frames, replicaFailure(other.replica.value_or(0), *other.error));
    }
    return first;
}

/// A data source of which only some replicas fail is reachable, but not healthy.
Result<UserText> healthOfReplicas(const ReplicaRequest<Result<UserText>>::Values &values)
{
    UserTextList failures;
    for (const auto &[position, health] : values) {
        if (!health)
            failures.append(replicaFailure(position, health.error()));
    }
    if (failures.isEmpty() || failures.size() == std::ssize(values))
        return values.front().second;
    return fail(ErrorCode::Unprocessable, joinTexts(failures, u"; "_s));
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
        const bool isForRule = needsCompleteResponse(queries.front());
        const auto choice = isForRule ? ReplicaMonitor::Choice::Reachable : ReplicaMonitor::Choice::BestFirst;
        return whenFinished(
            ReplicaQuery::run(m_monitor, source, choice, stepsFor(queries), queries.front().isUnwanted),
            [isForRule, jsonData = source.jsonData, count = source.replicas.size() + 1](const QFuture<ReplicaQuery::Values> &done) {
                ReplicaQuery::Values values = takeResultOf(done);
                if (!isForRule)
                    return resultsForPanel(std::move(values));
                const JsonDocument settings = jsonOrEmpty(jsonData);
                QueryResults merged;
                for (const auto &each : values.front().second) {
                    merged[each.first] = resultForRule(values, each.first, settings.root()[replicaLabelsSetting]);
                    merged[each.first].lacksReplica |= values.size() < count;
                }
                return merged;
            });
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
            &healthOfReplicas);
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
        return {send, hasFailed, ofError, queries.front().replicaPatience};
    }

    const std::shared_ptr<DataSourceBackend> m_inner;
    const std::shared_ptr<ReplicaMonitor> m_monitor;
};

} // namespace

std::shared_ptr<DataSourceBackend> withReplicas(std::shared_ptr<DataSourceBackend> backend, std::shared_ptr<ReplicaMonitor> monitor)
{
    return std::make_shared<ReplicatedBackend>(std::move(backend), std::move(monitor));
}

} // namespace mdash

#pragma once

#include "base/error.h"
#include "base/id.h"
#include "base/json.h"
#include "base/memorybudget.h"
#include "base/timerange.h"
#include "features/datasources/datasources/datasourceregistry.h"
#include "frames/frame.h"
#include "platform/net/connectionwait.h"

#include <QFuture>

#include <atomic>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace mdash {

/// Identifies a replica by its address, so that it stays the same when others are added or removed. It is stored with alerts.
enum class ServerId : quint32 {};

/// One replica of a data source.
struct QueriedServer
{
    ServerId id{};
    DataSourceId source{};
    std::size_t position = 0; // 0 is the data source's URL
    bool isDown = false;
};

/// One query of a panel, an editor or an API client, after interpolation of dashboard variables.
struct DataQuery
{
    std::string refId = "A";
    std::string datasourceUid; // "__expr__" for expressions, "-- Mixed --" never occurs here
    std::string datasourceType;
    DataSourceId datasourceId; // if set, it wins over the uid
    std::string model; // the query's JSON object
    std::string queryType;
    TimeRange range;
    Millis interval{1000};
    bool hasInterval = true; // who asks said `interval`; else a source with a least distance of its own takes that
    qint64 maxDataPoints = 100;
    qint64 panelId = 0; // of made-up data, which is named after its query and which each panel has for itself; else 0
    bool hidden = false;
    /// Panels get the shape that the query's `format` asks for (one table, heatmap rows); API clients get the frames as
    /// the data source made them.
    bool appliesFormat = true;
    /// True once nobody waits for the answer any more; may be absent. Backends pass it on to what they send.
    std::shared_ptr<const std::atomic<bool>> isUnwanted;
    /// Who asks has no use for more: a backend may fail with TooLarge before they cost memory.
    std::size_t mostSeries = SIZE_MAX;
    bool feedsExpression = false; // which tells series apart by their labels only
    /// Of this query alone, in the budget of its request or rule. Backends charge responses and frames to it.
    MemoryCharge memory{};
    ConnectionWaits waits{}; // set for rules; backends pass it on to what they send
    // For the query of a rule, if its data source has replicas:
    Millis replicaGrace{5'000}; // how long it waits for a slow one after another has responded
    std::optional<ServerId> onlyServer{}; // if that is one of them, no other is asked
};

/// What one refId gave. `frames` may be set beside `error`.
struct QueryResult
{
    Frames frames;
    std::optional<Error> error;
    Millis took{0};
    MemoryCharge memory{}; // for the frames
    // For the query of a rule, if its data source has replicas:
    std::optional<QueriedServer> server{}; // whose result this is
    std::vector<QueryResult> ofOtherReplicas{}; // one for each; it has an error if the server was not asked
};
using QueryResults = std::map<std::string, QueryResult>;

/// One kind of data source. Stateless towards callers; query() may be called from any worker, and finishes on any thread.
class DataSourceBackend
{
public:
    virtual ~DataSourceBackend() = default;
    /// All queries belong to @p source.
    [[nodiscard]] virtual QFuture<QueryResults> query(const DataSourceSettings &source, std::vector<DataQuery> queries) = 0;
    /// "Is it there and does it understand us": answers a sentence.
    [[nodiscard]] virtual QFuture<Result<UserText>> checkHealth(const DataSourceSettings &source) = 0;
    /// Values of a query variable (`label_values(up, job)` …): @p query is the variable's query as JSON text or string.
    [[nodiscard]] virtual QFuture<Result<std::vector<std::string>>> variableValues(const DataSourceSettings &source, std::string query,
                                                                                   TimeRange range) = 0;
};

} // namespace mdash

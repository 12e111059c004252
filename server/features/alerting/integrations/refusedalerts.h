#pragma once

#include "base/epochtime.h"
#include "base/json.h"
#include "platform/storage/database.h"

#include <mutex>

namespace mdash {

/// The alerts of one organisation that an external Alertmanager has not taken.
struct RefusedAlerts
{
    OrgId orgId;
    qint64 alerts = 0;
    TimePoint since; // the first failure after the last success
    QString host{}; // only on the node that posted them
    TimePoint postedAt{};
};

/// The failures of this node's posts to Alertmanagers. Its heartbeat tells the others. Times are by the database's clock. Thread-safe.
class ForwardingFailures
{
public:
    /// @p batch is one of the requests of a post to @p url.
    void record(const std::string &url, const RefusedAlerts &batch, bool hasFailed);
    /// Those that have lasted too long to be passing. A target to which nothing is posted any more is forgotten.
    [[nodiscard]] std::vector<RefusedAlerts> overdue(TimePoint now);
    /// Writes the last result of overdue(), because a heartbeat cannot read the database's clock while its node starts or stops.
    void report(JsonWriter &heartbeat);

private:
    std::mutex m_mutex;
    std::map<std::pair<OrgId, std::string>, RefusedAlerts> m_byTarget;
    std::vector<RefusedAlerts> m_overdue;
};

/// What the running nodes report.
[[nodiscard]] Result<std::vector<RefusedAlerts>> findRefusedAlerts(Database &database);

} // namespace mdash

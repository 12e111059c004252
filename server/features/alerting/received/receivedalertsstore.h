#pragma once

#include "frames/frame.h"
#include "platform/storage/database.h"

namespace mdash {

/// An alert that another program posted: a row of alert_received. Times are ms; 0: not said.
struct ReceivedAlert
{
    Labels labels, annotations;
    qint64 startsAt = 0, endsAt = 0;
    qint64 heldUntil = 0; // 0: it has an instance. Else an imported rule tells of it, or may until then
};
using ReceivedAlerts = std::map<std::string, ReceivedAlert>; // by hash of the labels

class ReceivedAlertsStore
{
public:
    explicit ReceivedAlertsStore(Database &database) : m_database(database) {}

    /// Those of @p wanted that are stored, as they are.
    [[nodiscard]] Result<ReceivedAlerts> find(OrgId orgId, const ReceivedAlerts &wanted);
    /// The first @p most that end, or whose hold does, in that time.
    [[nodiscard]] Result<ReceivedAlerts> due(OrgId orgId, qint64 from, qint64 to, qint64 most);
    [[nodiscard]] Result<qint64> count(OrgId orgId);
    Result<void> put(OrgId orgId, const ReceivedAlerts &alerts);
    Result<void> remove(OrgId orgId, const ReceivedAlerts &alerts);
    /// Labels of the rule's instances that are pending or firing, or were after @p since.
    [[nodiscard]] Result<std::vector<Labels>> activeOfRule(OrgId orgId, const QString &ruleUid, qint64 since);

    struct Receiving
    {
        OrgId orgId;
        bool needsLook = false; // something is due, or grouped by older policies
    };
    /// Organisations that have received alerts, or members of groups that were such. What was due before @p dueFrom does not count.
    [[nodiscard]] Result<std::vector<Receiving>> organisations(qint64 dueFrom);

private:
    Result<void> read(ReceivedAlerts &into, const QString &condition, const SqlValues &values);

    Database &m_database;
};

} // namespace mdash

#pragma once

#include "frames/frame.h"
#include "platform/storage/database.h"

#include <set>

namespace mdash {

/// An alert that another program posted: a row of alert_received. Times are ms, and 0 means not set.
struct ReceivedAlert
{
    Labels labels, annotations;
    TimePoint startsAt{}, endsAt{};
    TimePoint heldUntil{}; // zero: it has an instance; otherwise left to an imported rule until this time
};
using ReceivedAlerts = std::map<std::string, ReceivedAlert>; // by hash of the labels

class ReceivedAlertsStore
{
public:
    explicit ReceivedAlertsStore(Database &database) : m_database(database) {}

    /// The stored versions of the @p wanted alerts that exist.
    [[nodiscard]] Result<ReceivedAlerts> find(OrgId orgId, const ReceivedAlerts &wanted);
    /// The first alerts, up to the limit, that expire or whose hold expires in the given period.
    [[nodiscard]] Result<ReceivedAlerts> due(OrgId orgId, TimePoint from, TimePoint to, qint64 limit);
    /// The hashes of those @p wanted alerts that started, ended or got another text after @p time.
    [[nodiscard]] Result<std::set<std::string>> changedAfter(OrgId orgId, const ReceivedAlerts &wanted, TimePoint time);
    [[nodiscard]] Result<qint64> count(OrgId orgId);
    Result<void> put(OrgId orgId, const ReceivedAlerts &alerts);
    Result<void> remove(OrgId orgId, const ReceivedAlerts &alerts);
    /// Labels of the rule's instances that are pending or firing, or were after @p since.
    [[nodiscard]] Result<std::vector<Labels>> activeOfRule(OrgId orgId, const QString &ruleUid, TimePoint since);

    struct Receiving
    {
        OrgId orgId;
        bool needsCheck = false; // an alert is due, or was grouped by older policies
    };
    /// Organisations that have received alerts, or group members that were received alerts. Ignores what was due before @p dueFrom.
    [[nodiscard]] Result<std::vector<Receiving>> organisations(TimePoint dueFrom);

private:
    Result<void> read(ReceivedAlerts &into, const QString &condition, const SqlValues &values);

    Database &m_database;
};

} // namespace mdash

#pragma once

#include "features/alerting/delivery/incidentkeys.h"
#include "features/alerting/outbox/notificationlogstore.h"
#include "features/alerting/outbox/outboxstore.h"
#include "platform/cluster/outagecontrol.h"
#include "platform/storage/columns.h"

#include <functional>

namespace mdash {

struct NotificationSubject;

/// The node and cluster information that a flush needs. The functions are called on the flushing thread.
struct FlushNode
{
    QString owner; // "node id/incarnation"
    QString clusterId;
    std::string rootUrl; // ends in '/'
    /// Returns the policies and contact points of an organisation in this version or a newer one.
    std::function<Result<NotificationConfigPtr>(OrgId, qint64 version)> configOf;
    /// Returns an error message if the integration cannot send as configured, otherwise an empty string.
    std::function<QString(const Integration &)> unsendableReason;
    /// Returns true if this node will send one more notification for the integration immediately.
    std::function<bool(OrgId, const Integration &)> takeSlot;
    std::function<std::string(const AlertInstance &)> imageUrlOf{};
    /// Must not change during a flush.
    std::function<NotifyMode()> mode = [] { return NotifyMode::Normal; };
    bool isOnlyForPanels = false; // see isGroupOfPanelsSql()
};

/// The result of a flush.
struct FlushedGroups
{
    struct Failure
    {
        std::string groupId;
        Error error;
        Millis retryIn{0};
    };
    std::vector<ClaimedNotification> messages; // claimed by this node, to be sent now
    std::vector<PendingNotification> queued;
    std::vector<Failure> failures;
    std::vector<std::string> remaining; // groups that are still due, because the transaction would have become too long
    int groups = 0, decided = 0, superseded = 0, unsendable = 0;
};

struct GroupMember
{
    QString ruleUid;
    std::string labelsHash;
};

/// A locked row of alert_group, and the rows that belong to it.
struct LockedGroup
{
    std::string id;
    OrgId orgId;
    std::string routeUid, ownRoute;
    Labels labels;
    QString receiver;
    TimePoint scheduleOrigin{}, now{}, flushAt{}, waitsUntil{}, dueAt{};
    qint64 configVersion = 0, flushes = 0, memberCount = 0;
    std::string lastReason;
    std::vector<AlertInstance> instances{};
    std::vector<GroupMember> orphans{}; // members without an instance
    std::vector<NotificationLogEntry> logEntries{};
    std::map<quint64, Departure> departed{};
};

/// Collects what the flushes of one transaction change, and writes each table in a few statements.
class FlushWriter
{
public:
    FlushWriter(Database &database, const FlushNode &node, const std::vector<LockedGroup> &groups);

    Result<void> add(const LockedGroup &group, const FlushInput &input, const FlushPlan &plan);
    /// The group waits until evaluation has moved its members.
    void addWithoutRoute(const LockedGroup &group);
    /// Stores @p error on the group. The delay until it is due again doubles with each consecutive failure, from 5 s to 5 min, or to
    /// 20 s after a lock or a timeout.
    void addFailure(const LockedGroup &group, const Error &error);
    /// Call once.
    Result<FlushedGroups> write();

private:
    struct Schedule
    {
        TimePoint checkAt{}, flushAt{}, waitsUntil{}; // next_flush_at, slot_at and waits_until
    };
    void addGroupRow(const LockedGroup &group, const QString &receiver, const Schedule &schedule, std::string_view reason);
    void addRemovals(const LockedGroup &group, const FlushInput &input, const FlushPlan &plan);
    [[nodiscard]] bool isLeftToPeer(const FlushInput &input, const IntegrationFlush &flush) const;
    /// Returns false if a sender has claimed the notification in the meantime.
    Result<bool> supersede(const LastNotification &last, bool hasLapsed);
    Result<NotificationSubject> subjectOf(const LockedGroup &group, const FlushInput &input, const IntegrationFlush &flush);
    Result<std::string> addNotification(const LockedGroup &group, const FlushInput &input, const IntegrationFlush &flush, qint64 seq);
    void nameRules(const ClaimedNotification &message, const FlushInput &input, const NotificationContent &content);

    Database &m_database;
    const FlushNode &m_node;
    IncidentKeys m_incidentKeys;
    SqlValues m_unlockedQueued; // keys of the groups' queued notifications, until one must be superseded
    std::map<std::string, qint64> m_queuedFences; // from then on, those that are locked
    std::map<const Integration *, QString> m_unsendableReasons;
    SqlValues m_superseded, m_cancelled, m_lapsed;
    std::vector<ColumnValues> m_groupRows, m_outboxRows, m_ruleRows;
    std::vector<NotificationLogStore::Change> m_logChanges;
    std::vector<SqlValues> m_removedMembers;
    FlushedGroups m_flushed;
};

[[nodiscard]] SqlValues idsOfGroups(const std::vector<LockedGroup> &groups);

/// The same decision gets the same key on every node, even after the database lost commits. Different content gets a different key.
[[nodiscard]] std::string messageKey(const QString &clusterId, const QString &integrationUid, const std::string &groupId, qint64 seq,
                                     const std::vector<AlertInstance> &instances, const NotificationContent &content);

} // namespace mdash

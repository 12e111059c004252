#pragma once

#include "features/alerting/outbox/claimednotification.h"
#include "features/alerting/outbox/notificationlogstore.h"
#include "platform/storage/database.h"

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
    /// Whether this node could send a notification for the integration immediately.
    std::function<bool(const Integration &)> hasCapacity;
    std::function<std::string(const AlertInstance &)> imageUrlOf{};
};

/// The result of a flush.
struct FlushedGroup
{
    std::vector<ClaimedNotification> messages; // claimed by this node, to be sent now
    int decided = 0, superseded = 0, unsendable = 0;
};

/// Flushes a group in one transaction: reads its rows, calls decide(), and writes the notifications and the notification log. Use from one
/// thread.
class GroupFlusher
{
public:
    static constexpr int maxDue = 50;

    GroupFlusher(Database &database, FlushNode node) : m_database(database), m_node(std::move(node)) {}

    struct DueGroups
    {
        struct Group
        {
            std::string id;
            Millis lateBy{0};
        };
        TimePoint now{}; // by the database's clock
        std::vector<Group> groups; // at most maxDue, most overdue first
    };
    /// Groups that have been due for at least @p timeout.
    [[nodiscard]] Result<DueGroups> findDue(Millis timeout = Millis(0));
    /// Returns nullopt if another node has flushed the group or is flushing it.
    Result<std::optional<FlushedGroup>> flush(const std::string &groupId);
    /// Call after a flush failed with @p error. Stores the error on the group and returns the delay until it is due again. The delay
    /// doubles with each consecutive failure, from 5 s to 5 min.
    Result<Millis> postpone(const std::string &groupId, const Error &error);

private:
    struct Group // the group's locked row
    {
        std::string id;
        OrgId orgId;
        std::string routeUid;
        Labels labels;
        TimePoint scheduleOrigin{}, now{};
        qint64 configVersion = 0;
        TimePoint flushAt{};
        std::string ownRoute;
    };
    struct Member
    {
        QString ruleUid;
        std::string labelsHash;
    };
    struct Members
    {
        std::vector<AlertInstance> instances;
        std::vector<Member> orphans; // without an instance
    };
    Result<std::optional<Group>> lock(const std::string &groupId);
    Result<Members> readMembers(const Group &group);
    Result<std::vector<Labels>> readFiring(const Group &group, const NotificationConfig &config);
    Result<FlushedGroup> decideAndWrite(const Group &group);
    Result<FlushedGroup> write(const Group &group, const FlushInput &input, const FlushPlan &plan, const std::vector<Member> &orphans);
    /// Returns false if a sender has claimed the last notification in the meantime.
    Result<bool> supersede(const NotificationLogEntry &logEntry);
    Result<NotificationSubject> subjectOf(const Group &group, const FlushInput &input, const IntegrationFlush &flush);
    Result<std::string> insert(const Group &group, const FlushInput &input, const IntegrationFlush &flush, qint64 seq,
                               FlushedGroup &flushed);
    Result<void> nameRules(const ClaimedNotification &message, const FlushInput &input, const NotificationContent &content);
    Result<void> cancelNotificationsOf(const QStringList &integrations, const std::vector<NotificationLogEntry> &logEntries);
    Result<void> removeMembers(const Group &group, const std::vector<Member> &members);

    Database &m_database;
    NotificationLogStore m_notificationLog{m_database};
    const FlushNode m_node;
    /// Labels of firing alerts that may inhibit others, by organisation and configuration version. Read once per findDue().
    std::map<std::pair<OrgId, qint64>, std::vector<Labels>> m_inhibiting;
};

/// The same decision gets the same key on every node, even after the database lost commits. Different content gets a different key.
[[nodiscard]] std::string messageKey(const QString &clusterId, const QString &integrationUid, const std::string &groupId, qint64 seq,
                                     const std::vector<AlertInstance> &instances, const NotificationContent &content);

/// The route with that uid; null if the tree has none.
[[nodiscard]] const NotificationRoute *findRoute(const NotificationRoute &root, std::string_view uid);

} // namespace mdash

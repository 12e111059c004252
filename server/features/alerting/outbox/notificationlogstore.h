#pragma once

#include "features/alerting/outbox/flush.h"
#include "platform/storage/database.h"

namespace mdash {

/// alert_group.last_why of a group whose route no longer exists.
inline constexpr std::string_view noRouteReason = R"({"reason":"noRoute"})";

/// Rows of alert_told with the notifications that they refer to. Call in transactions that have locked the groups.
class NotificationLogStore
{
public:
    explicit NotificationLogStore(Database &database) : m_database(database) {}

    using ByGroup = std::map<std::string, std::vector<NotificationLogEntry>>;
    [[nodiscard]] Result<ByGroup> ofGroups(const SqlValues &groupIds);
    [[nodiscard]] Result<std::vector<NotificationLogEntry>> of(const std::string &groupId);
    /// @p idempotencyKey identifies the notification that follows the given set. It is empty if that set is what the receiver holds now.
    Result<void> write(const std::string &groupId, const QString &integrationUid, qint64 seq, const NotifiedSet &notified,
                       TimePoint notifiedAt, const std::string &idempotencyKey);
    struct Change // the arguments of write()
    {
        std::string groupId;
        QString integrationUid;
        qint64 seq = 0;
        NotifiedSet notified;
        TimePoint notifiedAt{};
        std::string idempotencyKey;
    };
    Result<void> writeAll(const std::vector<Change> &changes);

    /// Carries the log entries of instances along when a policy change moves them to another group, so that they are not notified again.
    /// Skips the integrations that another group notifies of these instances.
    Result<void> move(const std::string &from, const std::string &to, const std::vector<quint64> &instances,
                      const std::function<bool(const QString &integrationUid)> &isSkipped = {});
    /// Drops what a group recorded about instances before they left it. Call it when they return, before move(), because their receivers
    /// may have got a resolved notification in the meantime.
    Result<void> forget(const std::string &groupId, const std::vector<quint64> &instances);

private:
    Database &m_database;
};

} // namespace mdash

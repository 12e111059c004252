#pragma once

#include "api/alerting/alertnotifications.h"
#include "base/clock.h"
#include "base/id.h"
#include "platform/storage/database.h"

#include <QMap>

#include <span>

namespace mdash {

/// Reads the notifications of an organisation and their delivery attempts.
class NotificationHistory
{
public:
    struct Filter
    {
        QString rule, group, integration; // empty: any
        QString state; // also a term of api/alerting/deliverystatus.h or hastatus.h, or "problem" for overdue and failed
        TimePoint from{}, to{}; // bounds of the creation time; zero: any
        /// Cursor: the last notification of the previous page.
        TimePoint beforeTime{};
        QString beforeKey;
        bool showsReasons = false; // include why connections failed; for server administrators only
        QString receiver{}; // the current name of a contact point
        QStringList words{}; // each must occur in the title, a rule, the contact point, the integration, the node or the error
        bool isOnCopy = false; // omits those that ended before the journals begin, of which the local copy has only a few
    };

    explicit NotificationHistory(Database &database) : m_database(database) {}

    /// Newest first.
    [[nodiscard]] Result<std::vector<NotificationEntry>> list(OrgId orgId, const Filter &filter, qint64 limit);
    struct Found
    {
        NotificationEntry entry;
        QString decidedBy; // the node's name
        std::string payload;
    };
    [[nodiscard]] Result<std::optional<Found>> find(OrgId orgId, const QString &idempotencyKey, bool showsReasons = false);
    /// In chronological order.
    [[nodiscard]] Result<std::vector<NotificationAttempt>> attempts(const QString &idempotencyKey, bool showsReasons = false);
    /// The rules whose alerts are in a notification or a group.
    struct Rules
    {
        QStringList uids;
        TimePoint groupStartedAt{}, decidedAt{}; // for a group, both are its start time
    };
    /// By notification.
    [[nodiscard]] Result<std::map<QString, Rules>> rulesOf(const std::vector<NotificationEntry> &messages);

    /// The error of the newest overdue or failed notification that has one, by current contact point name.
    [[nodiscard]] Result<QMap<QString, QString>> lastErrors(OrgId orgId, bool showsReasons);

    struct Group
    {
        NotificationGroup group;
        Rules rules;
    };
    /// Groups that are active or were active recently.
    [[nodiscard]] Result<std::vector<Group>> groups(OrgId orgId);

    // Clean-up functions. Call them within a transaction. Each returns the number of deleted rows. The last notification of an integration
    // is kept, and so is a failed one while it counts as failed.
    Result<qint64> removeMessages(Millis olderThan, qint64 limit);
    Result<qint64> removeIdleGroups(Millis olderThan, qint64 limit);

private:
    Result<void> addNames(OrgId orgId, std::span<NotificationEntry> messages);
    Database &m_database;
};

/// Describes the outcome of a flush with @p reason for users.
[[nodiscard]] UserText flushMessage(QStringView reason, const QStringList &detail);

} // namespace mdash

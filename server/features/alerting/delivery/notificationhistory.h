#pragma once

#include "api/alertnotifications.h"
#include "base/clock.h"
#include "base/id.h"
#include "platform/storage/database.h"

#include <QMap>

#include <span>

namespace mdash {

/// The messages of an organisation with their attempts, for who asks what was told and why.
class MessageLedger
{
public:
    struct Filter
    {
        QString rule, group, integration; // empty: any
        QString state; // also "pending", "overdue", "failed" (see api/deliverystatus.h), or "problem" for either of the last two
        qint64 from = 0, to = 0; // when it was decided, ms; 0: any
        /// Of the last message of the page before.
        qint64 beforeTime = 0;
        QString beforeKey;
        bool showsReasons = false; // why connections failed: for server administrators only
        QString receiver{}; // the current name of a contact point
    };

    explicit MessageLedger(Database &database) : m_database(database) {}

    /// Newest first.
    [[nodiscard]] Result<std::vector<NotificationEntry>> list(OrgId orgId, const Filter &filter, qint64 limit);
    struct Found
    {
        NotificationEntry entry;
        QString decidedBy; // the node's name
        std::string payload;
    };
    [[nodiscard]] Result<std::optional<Found>> find(OrgId orgId, const QString &nkey, bool showsReasons = false);
    /// In the order in which they were made.
    [[nodiscard]] Result<std::vector<NotificationAttempt>> attempts(const QString &nkey, bool showsReasons = false);
    /// Whose alerts a message or a group has.
    struct Rules
    {
        QStringList uids;
        qint64 groupStartedAt = 0, decidedAt = 0; // ms; both are its start for a group
    };
    /// By message.
    [[nodiscard]] Result<std::map<QString, Rules>> rulesOf(const std::vector<NotificationEntry> &messages);

    /// By the current name of a contact point: the error of its newest overdue or failed notification that has one.
    [[nodiscard]] Result<QMap<QString, QString>> lastErrors(OrgId orgId, bool showsReasons);

    struct Group
    {
        NotificationGroup group;
        Rules rules;
    };
    /// Groups that have something to tell, or had lately.
    [[nodiscard]] Result<std::vector<Group>> groups(OrgId orgId);

    // For clean-up, within a transaction; each answers how many rows it removed. An integration's last notification is kept, and so
    // is a failed one while it counts.
    Result<qint64> removeMessages(Millis olderThan, qint64 most);
    Result<qint64> removeIdleGroups(Millis olderThan, qint64 most);

private:
    Result<void> addNames(OrgId orgId, std::span<NotificationEntry> messages);
    Result<qint64> removeByKey(const QString &select, const SqlValues &values, const QString &column, const QStringList &tables);
    Database &m_database;
};

/// What a flush that found @p reason did, for people.
[[nodiscard]] QString flushSentence(QStringView reason, const QStringList &detail);

} // namespace mdash

#pragma once

#include "features/alerting/outbox/flush.h"
#include "features/alerting/routing/notificationdocument.h"
#include "platform/storage/database.h"

namespace mdash {

/// An instance as a transition left it, without annotations: `since` is the transition's tick.
struct PastInstance
{
    AlertInstance instance;
    AlertState from = AlertState::Normal;
    std::string routes; // for ownRoutesIn()
};

/// A message as it stood at an instant.
struct PastMessage
{
    QString nkey;
    std::string groupId;
    QString integrationUid;
    MessageState state = MessageState::Queued;
    qint64 decidedAt = 0, gridFrom = 0;
    ToldSet tells;
    QString node, error, inPlaceOf;

    [[nodiscard]] bool isTold() const
    {
        return state == MessageState::Sent || state == MessageState::Unknown || state == MessageState::Withheld;
    }
};

/// All that decided what was told in an organisation at one instant.
struct PastAlerting
{
    qint64 at = 0;
    NotificationDocument document;
    qint64 documentUpdatedAt = 0;
    QString documentUpdatedBy;
    std::vector<PastInstance> instances; // not Normal, or not for a day yet
    std::vector<Silence> silences; // that had not ended a day before; later ones too
    std::vector<PastMessage> messages; // newest first: of each group and integration the last in each state
};

/// Reads transitions, messages, silences and policies as they were. Times are ms of the database's clock.
class AlertHistoryStore
{
public:
    static constexpr qint64 keptFor = 30 * 86'400'000LL;

    explicit AlertHistoryStore(Database &database) : m_database(database) {}

    /// After @p after up to @p to, newest first; of all rules if @p ruleUids is empty.
    [[nodiscard]] Result<std::vector<PastInstance>> transitions(OrgId orgId, const QStringList &ruleUids, qint64 after, qint64 to,
                                                                qint64 most);
    /// With @p ruleUid it has all instances that this rule ever had, and its last messages in place of those of all groups.
    [[nodiscard]] Result<PastAlerting> asOf(OrgId orgId, qint64 at, const QString &ruleUid = {});

private:
    Result<void> readDocument(OrgId orgId, PastAlerting &past);
    Result<std::vector<PastMessage>> messages(OrgId orgId, qint64 at, const QString &ruleUid);

    Database &m_database;
};

} // namespace mdash

#pragma once

#include "features/alerting/outbox/flush.h"
#include "features/alerting/routing/notificationdocument.h"
#include "platform/storage/database.h"

#include <set>

namespace mdash {

/// An instance as recorded by a transition, without annotations. `since` is the transition's tick.
struct PastInstance
{
    AlertInstance instance;
    AlertState from = AlertState::Normal;
    std::string routes; // for ownRoutesIn()
};

/// The state of a notification at a given time.
struct PastNotification
{
    QString idempotencyKey;
    std::string groupId;
    QString integrationUid;
    NotificationState state = NotificationState::Queued;
    TimePoint decidedAt{}, scheduleOrigin{};
    NotifiedSet notifiedSet;
    QString node, error, fallbackFor;

    [[nodiscard]] bool isNotified() const
    {
        return state == NotificationState::Sent || state == NotificationState::Unknown || state == NotificationState::Shadowed;
    }
};

/// Everything that determined an organisation's notifications at a given time.
struct PastAlerting
{
    TimePoint at{};
    NotificationDocument document;
    TimePoint documentUpdatedAt{};
    QString documentUpdatedBy;
    std::vector<PastInstance> instances; // not Normal, or Normal for less than a day
    std::vector<Silence> silences; // excludes those that ended over a day earlier; includes later ones
    std::vector<PastNotification> messages; // newest first; the last one in each state per group and integration
    std::set<std::string> overdueGroups{}; // whose flush was overdue then, and still is
};

/// Reads past transitions, notifications, silences and policies. Times are ms by the database's clock.
class AlertHistoryStore
{
public:
    static constexpr Millis retention = std::chrono::days(30);

    explicit AlertHistoryStore(Database &database) : m_database(database) {}

    /// Transitions after @p after up to @p to, newest first. An empty @p ruleUids means all rules. A page goes on from the
    /// transition @p previous, which ended the page before it.
    [[nodiscard]] Result<std::vector<PastInstance>> transitions(OrgId orgId, const QStringList &ruleUids, TimePoint after, TimePoint to,
                                                                qint64 limit, const AlertInstance *previous = nullptr);
    /// The last two transitions of one instance up to @p to, newest first.
    [[nodiscard]] Result<std::vector<PastInstance>> lastTransitions(OrgId orgId, const QString &ruleUid, const std::string &labelsHash,
                                                                    TimePoint to);
    /// PastAlerting::instances of asOf() without a rule.
    [[nodiscard]] Result<std::vector<PastInstance>> instancesAt(OrgId orgId, TimePoint at);
    /// If @p ruleUid is given, the result has all instances that this rule ever had, of the others only those that may inhibit them,
    /// and its last notifications instead of those of all groups.
    [[nodiscard]] Result<PastAlerting> asOf(OrgId orgId, TimePoint at, const QString &ruleUid = {});

private:
    Result<std::vector<PastInstance>> instancesOfRule(OrgId orgId, const PastAlerting &past, const QString &ruleUid);
    Result<void> readDocument(OrgId orgId, PastAlerting &past);
    Result<std::vector<PastNotification>> messages(OrgId orgId, TimePoint at, const QString &ruleUid);

    Database &m_database;
};

} // namespace mdash

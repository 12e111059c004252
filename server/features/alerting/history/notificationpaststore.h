#pragma once

#include "api/alerting/alertnotifications.h"
#include "features/alerting/history/alerthistorystore.h"
#include "features/alerting/history/pastoutages.h"
#include "features/alerting/history/pendingpast.h"

namespace mdash {

/// What the history has about the time before a notification was delivered.
struct NotificationPast
{
    /// A version of the policies, and when it applied.
    struct Policies
    {
        TimePoint from{}, to{};
        NotificationConfig config;
    };
    /// One firing period of an alert that may have inhibited others.
    struct Source
    {
        AlertInstance instance;
        TimePoint to{};
        bool isReadable = false; // by the caller
    };
    /// An earlier notification of the same group.
    struct Earlier
    {
        TimePoint from{}, to{};
        QString integrationUid, receiver;
        bool hadChange = false; // it would have reported the same change
    };

    TimePoint start{}, now{}; // start: the first breach, the resolution, or else the creation
    TimePoint scheduleOrigin{}; // of the group; zero if unknown
    std::optional<PastInstance> change; // the oldest state change that this notification is the first to report
    std::vector<PendingPeriodPart> pending;
    std::vector<Policies> policies; // newest first
    std::vector<Silence> silences; // that cover the alert
    std::vector<Source> sources;
    std::vector<Earlier> earlier;
    std::vector<PastOutage> outages;
};

/// As in NotifiedAlert.
[[nodiscard]] std::map<QString, QString> notifiedLabelsOf(const AlertInstance &instance);

class NotificationPastStore
{
public:
    NotificationPastStore(Database &database, OrgId orgId) : m_database(database), m_orgId(orgId) {}

    [[nodiscard]] Result<NotificationPast> read(const NotificationDetails &details);

private:
    struct Stored;
    Result<Stored> stored(const NotificationEntry &entry);
    Result<std::vector<PastInstance>> oldestChange(const NotificationEntry &entry, const Stored &row);
    Result<std::vector<NotificationPast::Policies>> policies(qint64 version, TimePoint from, TimePoint to);
    Result<std::vector<NotificationPast::Source>> sources(const std::vector<NotificationPast::Policies> &versions,
                                                          const AlertInstance &alert, TimePoint to);
    Result<std::vector<NotificationPast::Earlier>> earlier(const NotificationEntry &entry, const AlertInstance &alert);

    Database &m_database;
    const OrgId m_orgId;
    AlertHistoryStore m_history{m_database};
};

} // namespace mdash

#pragma once

#include "features/alerting/files/filenotifications.h"
#include "features/alerting/routing/notificationsservice.h"
#include "features/operations/provisioning/appliedentries.h"

namespace mdash {

/// Brings the document of one organisation to what its files say. An entry that fails leaves its object as it is. Use it once, within
/// NotificationsService::changeTogether().
struct NotificationsUpdate
{
    NotificationsService &service;
    NotificationDocument &document;
    const FileNotifications &wanted; // with encrypted secrets
    const Principal caller;
    const UnreadItems &unread;
    const AppliedEntries &fromFiles; // the integrations that a file has ever had

    UserTextList faults{};
    QStringList awaitedNames{}; // of contact points whose rename waits, so that what takes their names waits too

    void run();

private:
    /// Returns false and notes a fault if @p edit fails.
    bool attempt(const EntryOrigin &origin, const UserText &what, const std::function<Result<void>(NotificationDocument &)> &edit);
    bool note(const EntryOrigin &origin, const UserText &what, const Result<void> &done);
    void putMuteTimingsAndTemplates();
    [[nodiscard]] bool mayBeUnread(const QString &pointName) const;
    /// Whether integrations may leave their contact points.
    enum class Departures { Allowed, Held };
    QStringList followRenames(Departures departures);
    void putContactPoints(Departures departures);
    bool isTakenOut(const StoredIntegration &integration, const QString &pointName, bool isHeld);
    void putInhibitRules();
    bool putTrees();
    Result<void> checkNewRoutes(const FileEntry<NotificationPolicy> &entry, const NotificationPolicy &tree,
                                const NotificationPolicy *stored);
    Result<void> putPolicies();
    void removeDeleted();
    [[nodiscard]] ProvisionedNotifications provided() const;
};

} // namespace mdash

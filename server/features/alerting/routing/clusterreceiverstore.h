#pragma once

#include "base/id.h"
#include "features/alerting/routing/provenance.h"
#include "platform/storage/database.h"

namespace mdash {

struct NotificationDocument;
struct Principal;

/// The contact point that is notified of the cluster's own problems.
struct ClusterReceiver
{
    OrgId orgId;
    QString name;
    QString provenance{}, orgName{};

    [[nodiscard]] bool isProvisioned() const { return provenance == provenanceOf(ChangedBy::File); }
};

class ClusterReceiverStore
{
public:
    explicit ClusterReceiverStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<std::optional<ClusterReceiver>> find();
    /// An empty name means nobody.
    Result<void> set(const ClusterReceiver &receiver);
    /// In the transaction that renames the contact point.
    Result<void> rename(OrgId orgId, const QString &name);
    /// Whoever can edit the chosen contact point or its fallbacks could read or drop the cluster's alerts, so only its administrators may.
    Result<void> checkEdit(const Principal &caller, const NotificationDocument &before, const NotificationDocument &after);

private:
    Database &m_database;
};

} // namespace mdash

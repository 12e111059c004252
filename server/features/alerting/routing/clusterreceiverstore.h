#pragma once

#include "base/id.h"
#include "features/alerting/routing/provenance.h"
#include "platform/storage/database.h"

namespace mdash {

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

private:
    Database &m_database;
};

} // namespace mdash

#pragma once

#include "features/alerting/routing/clusterreceiverstore.h"
#include "features/alerting/routing/notificationconfigstore.h"
#include "features/operations/provisioning/provisionedkind.h"

namespace mdash {

/// `clusterAlerts` of `provisioning/alerting/*.yaml`. A choice that is no longer in any file is kept and becomes editable. One per worker.
class ClusterReceiverFiles final : public ProvisionedKind
{
public:
    static constexpr const char *section = "clusterAlerts";

    ClusterReceiverFiles(Database &database, NotificationConfigStore &configs) : m_database(database), m_configs(configs) {}

    [[nodiscard]] QString folder() const override { return QStringLiteral("alerting"); }
    [[nodiscard]] QStringList keys() const override { return {QString::fromLatin1(section)}; }
    /// Adds what it cannot read to @p unread.
    static std::optional<ClusterReceiver> read(const std::vector<ProvisioningFile> &files, UnreadItems &unread);
    [[nodiscard]] Result<bool> hasProvisioned() override;
    Result<bool> apply(const std::vector<ProvisioningFile> &files, UnreadItems &unread, const ProvisioningRules &rules) override;

private:
    Database &m_database;
    NotificationConfigStore &m_configs;
};

} // namespace mdash

#pragma once

#include "features/alerting/legacy/alertchannelsservice.h"
#include "features/identity/people/organisationsstore.h"
#include "features/operations/provisioning/appliedentries.h"
#include "features/operations/provisioning/filemistakes.h"
#include "features/operations/provisioning/provisionedkind.h"

namespace mdash {

/// The legacy notification channels of `provisioning/notifiers/*.yaml`. As in Grafana, they are not marked as provisioned: users can edit
/// them until their entry changes, and one that is no longer in any file stays. One per worker.
class NotifierFiles final : public ProvisionedKind
{
public:
    static constexpr QLatin1StringView directory{"notifiers"};

    NotifierFiles(Database &database, AlertChannelsService &channels, NotificationsService &notifications, const Fingerprints &fingerprints)
        : m_organisations(database), m_channels(channels), m_notifications(notifications),
          m_entries(database, fingerprints, QStringLiteral("channel"))
    {}

    [[nodiscard]] QString folder() const override { return directory; }
    [[nodiscard]] QStringList keys() const override { return sections(); }
    [[nodiscard]] static QStringList sections() { return {QStringLiteral("notifiers"), QStringLiteral("delete_notifiers")}; }
    /// Reads the files as apply() does, without a database.
    static void check(const std::vector<ProvisioningFile> &files, UnreadItems &unread);
    [[nodiscard]] Result<bool> hasProvisioned() override { return false; }
    Result<bool> apply(const std::vector<ProvisioningFile> &files, UnreadItems &unread, const ProvisioningRules &rules) override;
    Result<void> adopt(const std::vector<ProvisioningFile> &files) override;

    /// An entry of either list.
    struct Entry
    {
        QString path, uid;
        OrgId orgId; // 0 if orgName counts
        QString orgName;
        std::optional<ChannelDraft> draft{}; // absent if the channel is to be deleted
        EntryOrigin origin{};
    };

private:
    Result<OrgId> organisationOf(const Entry &entry);
    Result<void> applyEntry(OrgId orgId, const Entry &entry, const ProvisioningRules &rules);
    Result<std::optional<AlertChannel>> storedChannel(OrgId orgId, const QString &uid);
    [[nodiscard]] AppliedEntries::Entry printsOf(const ChannelDraft &wanted, const AlertChannel &stored) const;
    Result<void> record(OrgId orgId, const Entry &entry);

    OrganisationsStore m_organisations;
    AlertChannelsService &m_channels;
    NotificationsService &m_notifications;
    AppliedEntries m_entries;
};

} // namespace mdash

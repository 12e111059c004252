#pragma once

#include "features/alerting/files/alertrulefiles.h"
#include "features/alerting/files/filenotifications.h"
#include "features/alerting/routing/notificationsservice.h"
#include "features/operations/provisioning/appliedentries.h"

namespace mdash {

/// Contact points, policies, mute timings, templates and inhibition rules of `provisioning/alerting/*.yaml`. Those of an organisation
/// change in one transaction, with the rules' references to them. An object that is no longer in any file is kept and becomes editable. One
/// per worker.
class NotificationFiles final : public ProvisionedKind
{
public:
    NotificationFiles(Database &database, NotificationsService &notifications, NotificationConfigStore &store, AlertRuleFiles &ruleFiles,
                      const Fingerprints &fingerprints)
        : m_notifications(notifications), m_store(store), m_ruleFiles(ruleFiles),
          m_fromFiles(database, fingerprints, QStringLiteral("integration"))
    {}

    [[nodiscard]] QString folder() const override { return QStringLiteral("alerting"); }
    [[nodiscard]] QStringList keys() const override { return notificationSections(); }
    [[nodiscard]] QSet<QString> subjectsOf(const YamlValue &document) const override;
    /// Reads the files as apply() does, and puts their contact points and policies into @p documents instead of the database.
    static void check(const std::vector<ProvisioningFile> &files, UnreadItems &unread, std::map<OrgId, NotificationDocument> &documents);
    [[nodiscard]] Result<bool> hasProvisioned() override;
    Result<bool> apply(const std::vector<ProvisioningFile> &files, UnreadItems &unread, const ProvisioningRules &rules) override;

private:
    /// Returns what is wrong with the entries that it has left out.
    Result<UserTextList> applyTo(OrgId orgId, FileNotifications wanted, const std::vector<ProvisioningFile> &files,
                                 const UnreadItems &unread);
    Result<void> prepareIntegrations(OrgId orgId, FileNotifications &wanted, const ProvisioningRules &rules);

    NotificationsService &m_notifications;
    NotificationConfigStore &m_store;
    AlertRuleFiles &m_ruleFiles;
    AppliedEntries m_fromFiles;
};

} // namespace mdash

#pragma once

#include "features/alerting/rules/alertgroupsservice.h"
#include "features/operations/provisioning/provisionedfolders.h"
#include "features/operations/provisioning/provisionedkind.h"

namespace mdash {

/// `groups` and `deleteRules` of `provisioning/alerting/*.yaml`. A rule that is no longer in any file is kept and becomes editable. One per
/// worker.
class AlertRuleFiles final : public ProvisionedKind
{
public:
    AlertRuleFiles(Database &database, AlertRulesStore &store, AlertRulesService &rules, AlertGroupsService &groups,
                   NotificationConfigStore &configs, ProvisionedFolders &folders)
        : m_database(database), m_store(store), m_rules(rules), m_groups(groups), m_configs(configs), m_folders(folders)
    {}

    [[nodiscard]] QString folder() const override { return QStringLiteral("alerting"); }
    [[nodiscard]] QStringList keys() const override { return sections(); }
    [[nodiscard]] static QStringList sections() { return {QStringLiteral("groups"), QStringLiteral("deleteRules")}; }
    /// Reads the files as apply() does, without a database, and returns their rules.
    static std::map<OrgId, std::vector<AlertRule>> check(const std::vector<ProvisioningFile> &files, UnreadItems &unread);
    [[nodiscard]] Result<bool> hasProvisioned() override;
    Result<bool> apply(const std::vector<ProvisioningFile> &files, UnreadItems &unread, const ProvisioningRules &rules) override;
    Result<void> adopt(const std::vector<ProvisioningFile> &files) override;
    /// The groups and the rules that it names.
    [[nodiscard]] QSet<QString> subjectsOf(const YamlValue &document) const override;
    /// Call in the transaction that stores @p document. Gives the stored rules the contact points and mute timings that @p files name for
    /// them, and removes those that the files delete. @p others are the unread items of the same files.
    Result<void> applyReferences(OrgId orgId, const std::vector<ProvisioningFile> &files, const UnreadItems &others,
                                 const NotificationDocument &document);

private:
    struct Group;
    class Reader;
    Result<void> adoptFolders(const std::vector<Group> &groups);
    Result<std::vector<AlertRule>> storedRulesOf(const Group &group);
    Result<void> adoptFolder(const Group &group);
    Result<QString> folderOf(const Group &group);
    Result<void> applyGroup(const Group &group, const ProvisioningRules &rules);
    Result<void> checkChange(const Group &group, const AlertRule &wanted, const AlertRule &stored);
    Result<void> releaseOthers(const std::vector<Group> &groups, const ProvisioningRules &rules);

    Database &m_database;
    AlertRulesStore &m_store;
    AlertRulesService &m_rules;
    AlertGroupsService &m_groups;
    NotificationConfigStore &m_configs;
    ProvisionedFolders &m_folders;
};

} // namespace mdash

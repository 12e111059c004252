#pragma once

#include "features/alerting/rules/folderpath.h"
#include "features/alerting/rules/ruleversionsstore.h"
#include "features/dashboards/content/contentcatalogue.h"
#include "features/identity/permissions/permissionsservice.h"

namespace mdash {

/// Folders as containers of alert rules. The permissions on a folder's rules are the same as on its dashboards. One per worker.
class RuleFolders
{
public:
    RuleFolders(ContentStore &content, ContentCatalogue &catalogue, PermissionsService &permissions)
        : m_content(content), m_catalogue(catalogue), m_permissions(permissions)
    {}

    struct Folder
    {
        QString uid, title;
        QStringList path{}; // as AlertRule::folderPath
    };
    /// Resolves `folder: name` in a file: as a path from the top, or else as a UID.
    [[nodiscard]] Result<FolderPlace> placeOf(OrgId orgId, const QString &name);
    /// Looks up by UID, then by path, then by title. Fails with NotFound, or with Forbidden if the caller lacks @p minPermission.
    [[nodiscard]] Result<Folder> find(const Principal &caller, const QString &uidOrTitle, Right minPermission);
    /// Fails with Forbidden. Only administrators have access to the rules of a deleted folder.
    [[nodiscard]] Result<void> require(const Principal &caller, const QString &uid, Right minPermission);
    /// The same for a rule. A rule that is generated from a panel alert, or is in no folder, has the permissions of its dashboard.
    [[nodiscard]] Result<void> require(const Principal &caller, const AlertRule &rule, Right minPermission);
    /// The @p items on whose rule the caller has @p minPermission. @p ruleOf returns a pointer to an item's rule.
    template<class Item, class RuleOf>
    [[nodiscard]] Result<std::vector<Item>> allowed(const Principal &caller, std::vector<Item> items, Right minPermission, RuleOf ruleOf)
    {
        std::vector<const AlertRule *> rules;
        rules.reserve(items.size());
        for (const Item &item : items)
            rules.push_back(ruleOf(item));
        return permissionsOn(caller, rules).map([&](const std::vector<Right> &permissions) {
            std::vector<Item> kept;
            for (std::size_t i = 0; i < items.size(); ++i) {
                if (permissions[i] >= minPermission)
                    kept.push_back(std::move(items[i]));
            }
            return kept;
        });
    }
    /// The @p rules that the caller may see.
    [[nodiscard]] Result<std::vector<AlertRule>> visible(const Principal &caller, std::vector<AlertRule> rules);
    /// The deleted @p rules on which the caller has @p minPermission. A folder or dashboard created after the deletion grants no
    /// permission, even if it has the same UID.
    [[nodiscard]] Result<std::vector<PastRule>> allowedDeleted(const Principal &caller, std::vector<PastRule> rules, Right minPermission);

    [[nodiscard]] Result<std::vector<Right>> permissionsOn(const Principal &caller, const std::vector<const AlertRule *> &rules);

private:
    ContentStore &m_content;
    ContentCatalogue &m_catalogue;
    PermissionsService &m_permissions;
};

} // namespace mdash

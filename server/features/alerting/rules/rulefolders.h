#pragma once

#include "features/alerting/rules/folderpath.h"
#include "features/alerting/rules/ruleversionsstore.h"
#include "features/compatibility/compatibilitystore.h"
#include "features/content/contentcatalogue.h"
#include "features/permissions/permissionsservice.h"

namespace mdash {

/// Folders as places of alert rules: who may see or change a folder's rules is who may so its dashboards. One per worker.
class RuleFolders
{
public:
    RuleFolders(Database &database, ContentStore &content, ContentCatalogue &catalogue, PermissionsService &permissions)
        : m_compatibility(database), m_content(content), m_catalogue(catalogue), m_permissions(permissions)
    {}

    struct Folder
    {
        QString uid, title;
        QStringList path{}; // as AlertRule::folderPath
    };
    [[nodiscard]] Result<Behaviour> behaviour() { return m_compatibility.behaviour(); }
    /// What `folder: name` means in a file: a path from the top, or with the legacy behaviour a title at any depth; else a uid.
    [[nodiscard]] Result<FolderPlace> placeOf(OrgId orgId, const QString &name);
    /// By uid, else by path, else by title. Fails with NotFound, or with Forbidden without the right @p least.
    [[nodiscard]] Result<Folder> find(const Principal &caller, const QString &uidOrTitle, Right least);
    /// Fails with Forbidden. Rules of a folder that is gone are the administrators'.
    [[nodiscard]] Result<void> require(const Principal &caller, const QString &uid, Right least);
    /// The same for a rule. One that follows a panel's alert, or lies in no folder, has the rights of its dashboard.
    [[nodiscard]] Result<void> require(const Principal &caller, const AlertRule &rule, Right least);
    /// Those of @p items on whose rule, to which @p ruleOf points, the caller has the right @p least.
    template<class Item, class RuleOf>
    [[nodiscard]] Result<std::vector<Item>> allowed(const Principal &caller, std::vector<Item> items, Right least, RuleOf ruleOf)
    {
        std::vector<const AlertRule *> rules;
        rules.reserve(items.size());
        for (const Item &item : items)
            rules.push_back(ruleOf(item));
        return rightsOn(caller, rules).map([&](const std::vector<Right> &rights) {
            std::vector<Item> kept;
            for (std::size_t i = 0; i < items.size(); ++i) {
                if (rights[i] >= least)
                    kept.push_back(std::move(items[i]));
            }
            return kept;
        });
    }
    /// Those of @p rules that the caller may see.
    [[nodiscard]] Result<std::vector<AlertRule>> visible(const Principal &caller, std::vector<AlertRule> rules);
    /// Those of the deleted @p rules on which the caller has the right @p least. A folder or dashboard that was created after the deletion
    /// gives none, although it has the uid.
    [[nodiscard]] Result<std::vector<PastRule>> allowedDeleted(const Principal &caller, std::vector<PastRule> rules, Right least);

private:
    Result<std::vector<Right>> rightsOn(const Principal &caller, const std::vector<const AlertRule *> &rules);
    CompatibilityStore m_compatibility;
    ContentStore &m_content;
    ContentCatalogue &m_catalogue;
    PermissionsService &m_permissions;
};

} // namespace mdash

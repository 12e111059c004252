#pragma once

#include "features/alerting/convert/convertedgroup.h"
#include "features/alerting/import/importdependencies.h"
#include "model/principal.h"

#include <map>

namespace mdash {

/// Rule groups in the format of Prometheus. A namespace is the title of a folder directly in a parent folder. One per worker.
class ConvertService
{
public:
    explicit ConvertService(const ImportDependencies &deps) : m_deps(deps) {}

    struct Selection
    {
        QString parentUid; // empty for the top level
        QString namespaceName, group; // empty for all
    };
    template<class Group>
    using ByNamespace = std::map<QString, std::vector<Group>>;

    /// Only converted rules. Fails with NotFound if a selected namespace or group does not exist.
    [[nodiscard]] Result<ByNamespace<AlertRuleGroup>> list(const Principal &caller, const Selection &selection);
    /// Creates missing folders, then replaces all the groups or none.
    Result<void> save(const Principal &caller, const QString &parentUid, const ByNamespace<YamlValue> &posted,
                      const ConversionOptions &options);
    /// Deletes only converted rules, and keeps the folder.
    Result<void> remove(const Principal &caller, const Selection &selection);

private:
    Result<QString> folderOf(const Principal &caller, const Selection &selection);
    Result<QString> findOrCreateFolder(const Principal &caller, const Selection &selection);
    Result<void> checkSources(OrgId orgId, const ConversionOptions &options, const std::vector<AlertRuleGroup> &groups);

    const ImportDependencies &m_deps;
};

} // namespace mdash

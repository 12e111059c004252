#pragma once

#include "features/alerting/import/alertorigin.h"
#include "features/alerting/import/importdependencies.h"
#include "features/alerting/import/importedalerting.h"
#include "features/alerting/rules/alertgroupsservice.h"
#include "features/datasources/datasources/datasource.h"

namespace mdash {

/// Merges the rules of an import into an organisation, one transaction per group. Replaces only unmodified rules that the same origin
/// wrote, and deletes none.
class RulesMerge
{
public:
    RulesMerge(const ImportDependencies &deps, const Principal &caller, const AlertImportRequest &request, ImportedAlerting &all,
               ImportOrigin &origin)
        : m_deps(deps), m_caller(caller), m_request(request), m_all(all), m_origin(origin)
    {}

    /// Loads the existing objects. Fails with InvalidInput if the request names no suitable data source or folder.
    Result<void> prepare();
    /// Fails on a database error.
    Result<void> run(bool isShadowed);

    std::function<void(const AlertRule &, const ImportLocation &)> onRule; // called for each rule that is accepted; may be empty

private:
    struct Target
    {
        ImportLocation place;
        AlertRuleGroup group;
    };

    Result<void> chooseSource();
    Result<void> addReplicas();
    Result<RuleFolders::Folder> folderOf(const ImportedGroup &group);
    Result<void> createFolder(const QString &uid);
    std::chrono::seconds intervalOf(const Imported<ImportedGroup> &group);
    AlertRuleGroup &groupFor(const RuleFolders::Folder &folder, const Imported<ImportedGroup> &from, std::chrono::seconds interval);
    void setSources(AlertRule &rule, const ImportLocation &place);
    void setUidAndTitle(AlertRule &rule, const ImportedGroup &from);
    void chooseLabels(AlertRule &rule);
    void recordRerouted();
    void recordAlertsReader(const AlertRule &rule, const ImportLocation &place);
    void add(AlertRuleGroup &group, const ImportedGroup &from, const Imported<AlertRule> &imported);
    Result<void> write(AlertRuleGroup group);

    const ImportDependencies &m_deps;
    const Principal &m_caller;
    const AlertImportRequest &m_request;
    ImportedAlerting &m_all;
    ImportOrigin &m_origin;
    bool m_isShadowed = false;
    std::vector<DataSource> m_sources;
    QString m_sourceUid;
    std::map<QString, AlertRule> m_present; // by uid
    std::map<QStringList, int> m_counts; // occurrences of each name
    std::map<QStringList, Target> m_targets; // by folder and name
    QMap<QString, QString> m_newFolders; // uid by name
};

/// Fails with InvalidInput unless @p source runs PromQL or LogQL.
[[nodiscard]] Result<void> checkRunsRuleFiles(const DataSource &source);

} // namespace mdash

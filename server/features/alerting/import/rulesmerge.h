#pragma once

#include "features/alerting/import/alertorigin.h"
#include "features/alerting/import/importedalerting.h"
#include "features/alerting/import/importmeans.h"
#include "features/alerting/rules/alertgroupsservice.h"
#include "features/datasources/datasource.h"

namespace mdash {

/// Brings the rules of an import among those of an organisation, a group in a transaction. Replaces only rules that the same origin wrote
/// and nobody has changed, and deletes none.
class RulesMerge
{
public:
    RulesMerge(const ImportMeans &means, const Principal &caller, const AlertImportRequest &request, ImportedAlerting &all,
               ImportOrigin &origin)
        : m_means(means), m_caller(caller), m_request(request), m_all(all), m_origin(origin)
    {}

    /// Reads what is there. Fails with InvalidInput if the request names no fitting data source or folder.
    Result<void> prepare();
    /// Fails if the database does.
    Result<void> run(bool isWithheld);

private:
    struct Target
    {
        ImportPlace place;
        AlertRuleGroup group;
    };

    Result<void> chooseSource();
    Result<RuleFolders::Folder> folderOf(const ImportedGroup &group);
    Result<void> createFolder(const QString &uid);
    std::chrono::seconds intervalOf(const Imported<ImportedGroup> &group);
    AlertRuleGroup &groupFor(const RuleFolders::Folder &folder, const Imported<ImportedGroup> &from, std::chrono::seconds interval);
    void setSources(AlertRule &rule, const ImportPlace &place);
    void setUidAndTitle(AlertRule &rule, const ImportedGroup &from);
    void add(AlertRuleGroup &group, const ImportedGroup &from, const Imported<AlertRule> &imported);
    Result<void> write(AlertRuleGroup group);

    const ImportMeans &m_means;
    const Principal &m_caller;
    const AlertImportRequest &m_request;
    ImportedAlerting &m_all;
    ImportOrigin &m_origin;
    bool m_isWithheld = false;
    std::vector<DataSource> m_sources;
    QString m_sourceUid;
    std::map<QString, AlertRule> m_present; // by uid
    std::map<QStringList, int> m_counts; // how often a name has come
    std::map<QStringList, Target> m_targets; // by folder and name
    QMap<QString, QString> m_newFolders; // uid by name
};

/// The label alertname of the rule's alerts.
[[nodiscard]] std::string importedAlertName(const AlertRule &rule);

} // namespace mdash

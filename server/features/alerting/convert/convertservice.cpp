#include "features/alerting/convert/convertservice.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "features/alerting/import/rulesmerge.h"
#include "features/alerting/rules/alertgroupsservice.h"
#include "features/dashboards/folders/folderrules.h"
#include "features/dashboards/folders/foldersservice.h"
#include "features/datasources/datasources/datasourcesservice.h"
#include "panels/sourcetypes/sourcetype.h"

#include <algorithm>
#include <limits>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Otherwise the later group would silently replace the earlier one, or take its rule.
Result<void> checkPostedOnce(const std::vector<AlertRuleGroup> &groups)
{
    const auto twice = [](const QString &field, const QString &value) {
        return fail(ErrorCode::InvalidInput,
                    withLabel(field, userText("convert.postedTwice", u"expected a unique value, got \"%1\" twice"_s, value)));
    };
    std::set<QStringList> seen;
    for (const AlertRuleGroup &group : groups) {
        if (!seen.insert(QStringList{group.folderTitle, group.name}).second)
            return twice(u"name"_s, group.name);
        for (const AlertRule &rule : group.rules) {
            if (!rule.uid.isEmpty() && !seen.insert(QStringList{rule.uid}).second)
                return twice(u"uid"_s, rule.uid);
        }
    }
    return {};
}

bool hasRecordingRules(const AlertRuleGroup &group)
{
    return std::ranges::any_of(group.rules, [](const AlertRule &rule) { return !rawMember(rule.otherSettings, "record").empty(); });
}

} // namespace

Result<QString> ConvertService::folderOf(const Principal &caller, const Selection &selection)
{
    const auto folder =
        TRY(FoldersStore(m_deps.database).findByTitle(caller.orgId, folderUidOf(selection.parentUid), selection.namespaceName.trimmed()));
    if (!folder)
        return folderNotFound();
    TRY(m_deps.groups.folder(caller, folder->uid, Right::View));
    return folder->uid;
}

Result<QString> ConvertService::findOrCreateFolder(const Principal &caller, const Selection &selection)
{
    if (auto found = folderOf(caller, selection); found || found.error().code != ErrorCode::NotFound)
        return found;
    auto created = createMissingFolders(m_deps.folders, caller, {selection.parentUid, {selection.namespaceName}}, {});
    if (created || created.error().code != ErrorCode::Conflict)
        return created;
    const auto concurrent = folderOf(caller, selection); // clients post several groups of a namespace at once
    return concurrent ? concurrent : created;
}

Result<ConvertService::ByNamespace<AlertRuleGroup>> ConvertService::list(const Principal &caller, const Selection &selection)
{
    AlertRulesStore::Filter filter{.group = selection.group};
    if (!selection.namespaceName.isEmpty())
        filter.folderUid = TRY(folderOf(caller, selection));
    const auto folders = TRY(m_deps.folders.list(caller, selection.parentUid, Right::View, std::numeric_limits<qint64>::max(), 0));
    QHash<QString, QString> titles;
    for (const FolderEntry &folder : folders)
        titles.insert(folder.uid, folder.title);
    ByNamespace<AlertRuleGroup> found;
    TRY(m_deps.groups.forEach(caller, filter, [&](AlertRuleGroup group) {
        std::erase_if(group.rules, [](const AlertRule &rule) { return rule.provenance != convertedProvenance; });
        if (const QString title = titles.value(group.folderUid); !title.isEmpty() && !group.rules.empty())
            found[title].push_back(std::move(group));
    }));
    if (found.empty() && !selection.group.isEmpty())
        return fail(ErrorCode::NotFound, userText("rules.groupNotFound", u"rulegroup not found"_s));
    return found;
}

Result<void> ConvertService::checkSources(OrgId orgId, const ConversionOptions &options, const std::vector<AlertRuleGroup> &groups)
{
    const DataSource source = TRY(m_deps.sources.byUid(orgId, options.sourceUid));
    TRY(checkRunsRuleFiles(source));
    const DataSource target = TRY(m_deps.sources.byUid(orgId, options.targetUid));
    if (sourceTypeOf(target.type.toStdString()).language == QueryLanguage::PromQl || std::ranges::none_of(groups, hasRecordingRules))
        return {};
    return fail(ErrorCode::InvalidInput,
                userText("convert.invalidTarget", u"recording rules need a Prometheus data source as their target, got \"%1\" of type %2"_s,
                         target.name, target.type),
                u"alerting.invalidTargetDatasourceType"_s);
}

Result<void> ConvertService::save(const Principal &caller, const QString &parentUid, const ByNamespace<YamlValue> &posted,
                                  const ConversionOptions &options)
{
    const MemoryCharge memory{MemoryBudget(MemoryBudget::Owner::Request)};
    std::vector<AlertRuleGroup> groups;
    for (const auto &[name, inNamespace] : posted) {
        for (const YamlValue &yaml : inNamespace) {
            AlertRuleGroup group = TRY(convertPrometheusGroup(yaml, options, memory));
            group.folderTitle = TRY(checkedFolderTitle(name));
            groups.push_back(std::move(group));
        }
    }
    TRY(checkPostedOnce(groups));
    TRY(checkSources(caller.orgId, options, groups));
    for (AlertRuleGroup &group : groups) {
        group.folderUid = TRY(findOrCreateFolder(caller, {parentUid, group.folderTitle, {}}));
        const auto stored = TRY(m_deps.rules.list(caller, {.folderUid = group.folderUid, .group = group.name}));
        assignConvertedUids(caller.orgId, group, stored);
    }
    const ChangedBy changedBy = options.isEditable ? ChangedBy::ApiUnmarked : ChangedBy::Converter;
    TRY(m_deps.groups.replaceAll(caller, std::move(groups), changedBy, AlertGroupsService::UnknownUids::Create));
    return {};
}

Result<void> ConvertService::remove(const Principal &caller, const Selection &selection)
{
    const QString folderUid = TRY(folderOf(caller, selection));
    TRY(m_deps.groups.remove(caller, folderUid, selection.group, ChangedBy::Converter));
    return {};
}

} // namespace mdash

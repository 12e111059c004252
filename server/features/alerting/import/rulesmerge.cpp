#include "features/alerting/import/rulesmerge.h"

#include "api/codec/describedjson.h"
#include "base/commontexts.h"
#include "base/duration.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/routing/alertoriginstore.h"
#include "features/alerting/rules/alertname.h"
#include "features/alerting/rules/alertrulecheck.h"
#include "features/alerting/rules/alertruledefinition.h"
#include "features/alerting/rules/prometheusrule.h"
#include "features/alerting/rules/rulereceivers.h"
#include "features/alerting/rules/rulesettings.h"
#include "features/alerting/rules/selectedmetrics.h"
#include "features/alerting/templates/alerttemplate.h"
#include "features/dashboards/folders/foldersservice.h"
#include "features/datasources/datasources/datasourcecheck.h"
#include "features/datasources/datasources/datasourcesservice.h"
#include "features/datasources/datasources/replicaurls.h"
#include "features/datasources/datasources/sourceorigins.h"
#include "panels/sourcetypes/sourcetype.h"
#include "platform/cluster/nodemembership.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QStringList importedRuleObject(const AlertRule &rule)
{
    return {u"rule"_s,
            rule.uid,
            rule.folderUid,
            rule.group,
            rule.title,
            rule.provenance,
            QString::number(rule.isPaused),
            fromUtf8(definitionOf(rule))};
}

QStringList importedIntervalObject(const AlertRuleGroup &group, std::chrono::seconds interval)
{
    return {u"interval"_s, group.folderUid, group.name, QString::number(interval.count())};
}

bool importedRuleRecords(const AlertRule &rule)
{
    return !rawMember(rule.otherSettings, "record").empty();
}

QString numberedImportName(const QString &name, int number)
{
    constexpr qsizetype maxLength = 180;
    return name.left(maxLength) + (number > 1 ? u" (%1)"_s.arg(number) : QString());
}

void recordRuleTemplates(ImportedAlerting &all, const Imported<AlertRule> &rule)
{
    static const QRegularExpression querying(uR"(\{\{([^{}"]*[\s(])?query\s+["`($]|\|\s*query\s*[|}-])"_s);
    for (const auto &[member, texts] : {std::pair(".labels.", &rule.value.labels), std::pair(".annotations.", &rule.value.annotations)}) {
        for (const auto &[name, text] : *texts) {
            const ImportLocation place{rule.place.file, rule.place.field + fromUtf8(member + name)};
            if (const std::string part = AlertTemplate(text).unreadable(); !part.empty())
                all.record(place, userText("import.templateUnexpanded", u"cannot be parsed and is left unexpanded: %1"_s, part));
            else if (querying.match(fromUtf8(text)).hasMatch())
                all.record(place, userText("import.queryFunctionUnsupported",
                                           u"the function query returns nothing, because templates cannot query data sources"_s));
        }
    }
}

/// Replaces or adds the rules of @p imported. They get the order of their file, in which a group is evaluated, and other rules stay behind
/// the rule that they followed.
void mergeInOrder(std::vector<AlertRule> &rules, std::vector<AlertRule> imported)
{
    std::map<QString, std::vector<AlertRule>> followers; // by the uid of an imported rule
    for (const AlertRule &rule : imported)
        followers.try_emplace(rule.uid);
    std::vector<AlertRule> *others = &rules;
    for (AlertRule &rule : std::exchange(rules, {})) {
        if (const auto found = followers.find(rule.uid); found != followers.end())
            others = &found->second;
        else
            others->push_back(std::move(rule));
    }
    for (AlertRule &rule : imported) {
        rules.push_back(std::move(rule));
        std::ranges::move(followers.at(rules.back().uid), std::back_inserter(rules));
    }
}

/// A metric query in LogQL applies a function to a stream selector, or is a constant.
bool mayBeLogQl(const AlertQuery &query)
{
    static const QRegularExpression selector(uR"([(,](\s|#.*+)*+\{|\bvector\s*\()"_s);
    const auto model = JsonDocument::parse(query.model);
    return model && model->root()["expr"].text().contains(selector);
}

} // namespace

/// Loki's rule files have the same format as those of Prometheus.
Result<void> checkRunsRuleFiles(const DataSource &source)
{
    if (const QueryLanguage language = sourceTypeOf(source.type.toStdString()).language;
        language == QueryLanguage::PromQl || language == QueryLanguage::LogQl)
        return {};
    return fail(ErrorCode::InvalidInput,
                withLabel(u"datasourceUid"_s, userText("import.sourceCannotRunRules",
                                                       u"expected a data source that runs PromQL or LogQL, got \"%1\" of type %2"_s,
                                                       source.name, source.type)));
}

Result<void> RulesMerge::chooseSource()
{
    const QString &wanted = m_request.datasourceUid;
    QStringList fitting, ofPrometheus;
    for (const DataSource &each : m_sources) {
        const SourceType &type = sourceTypeOf(each.type.toStdString());
        const bool fits = type.language == QueryLanguage::PromQl && type.has(SourceCapability::Rules);
        if (fits)
            fitting.append(each.uid);
        if (fits && type.id == type.family)
            ofPrometheus.append(each.uid);
        if (wanted.isEmpty() ? fits && each.isDefault : each.uid == wanted || (each.name == wanted && m_sourceUid.isEmpty()))
            m_sourceUid = each.uid;
    }
    if (wanted.isEmpty() && fitting.size() == 1)
        m_sourceUid = fitting.front();
    else if (wanted.isEmpty() && m_sourceUid.isEmpty() && ofPrometheus.size() == 1) // the others only speak its language
        m_sourceUid = ofPrometheus.front();
    const bool isNeeded = std::ranges::any_of(m_all.groups, [](const auto &group) { return group.value.isOfPrometheus; });
    if (const auto chosen = std::ranges::find(m_sources, m_sourceUid, &DataSource::uid); isNeeded && chosen != m_sources.end())
        return checkRunsRuleFiles(*chosen);
    if (!m_sourceUid.isEmpty() || (wanted.isEmpty() && (!isNeeded || m_request.dryRun)))
        return {};
    return fail(
        ErrorCode::InvalidInput,
        fitting.isEmpty()
            ? withLabel(u"datasourceUid"_s,
                        userText("import.noPrometheusSource",
                                 u"expected the Prometheus data source that the rules query (none exists yet), got \"%1\""_s, wanted))
            : withLabel(u"datasourceUid"_s,
                        userText("import.invalidDataSource",
                                 u"expected the Prometheus data source that the rules query (available: %1), got \"%2\""_s,
                                 fitting.join(", "_L1), wanted)));
}

Result<void> RulesMerge::prepare()
{
    if (!m_request.folderUid.isEmpty()) {
        const auto folder = m_deps.groups.folder(m_caller, m_request.folderUid, Right::Edit);
        if (!folder && folder.error().code == ErrorCode::NotFound)
            return fail(ErrorCode::InvalidInput,
                        withLabel(u"folderUid"_s,
                                  userText("import.folderNotFound", u"expected an existing folder, got \"%1\""_s, m_request.folderUid)));
    }
    auto sources = TRY(m_deps.sources.list(m_caller.orgId));
    auto rules = TRY(m_deps.rules.list(m_caller, {}));
    m_sources = std::move(sources);
    for (AlertRule &rule : rules)
        m_present.emplace(QString(rule.uid), std::move(rule));
    TRY(chooseSource());
    return addReplicas();
}

Result<void> RulesMerge::addReplicas()
{
    const auto chosen = std::ranges::find(m_sources, m_sourceUid, &DataSource::uid);
    if (m_request.replicas.isEmpty()) {
        if (m_all.replicaHint && (chosen == m_sources.end() || replicaUrlsOf(*chosen).isEmpty()))
            m_all.record(
                *m_all.replicaHint,
                userText("import.replicasAdvised",
                         u"this server seems to be one of several: give the URLs of the others as replicas, or the rules depend on one"_s));
        return {};
    }
    if (chosen == m_sources.end() || !mayHaveReplicas(*chosen) || m_caller.role != OrgRole::Admin)
        return fail(
            ErrorCode::InvalidInput,
            withLabel(u"replicas"_s, userText("import.replicasNeedSource",
                                              u"only an administrator can add them, and only to a Prometheus or Loki data source"_s)));
    DataSourceDraft draft{*chosen};
    QStringList urls = replicaUrlsOf(*chosen);
    for (const QString &url : m_request.replicas) {
        const auto isSame = [&](const QString &known) { return known == url || known + u'/' == url || known == url + u'/'; };
        if (!isSame(chosen->url) && std::ranges::none_of(urls, isSame))
            urls.append(url);
    }
    setReplicaUrls(draft.source, urls);
    if (draft.source.jsonData == chosen->jsonData)
        return {};
    if (chosen->isReadOnly)
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"replicas"_s, userText("import.replicasOfProvisioned",
                                                      u"\"%1\" is provisioned: add jsonData.replicas to its file"_s, chosen->name)));
    const DataSource stored = TRY(m_deps.sources.byId(m_caller.orgId, chosen->id));
    if (!stored.secretNames.isEmpty() && hasNewOrigin(draft.source, stored))
        return fail(
            ErrorCode::InvalidInput,
            withLabel(u"replicas"_s,
                      userText("import.replicasNeedSecrets",
                               u"\"%1\" has stored credentials: add the replicas in its settings, and enter the credentials again"_s,
                               chosen->name)));
    if (m_request.dryRun)
        return checkDataSource(draft.source);
    return m_deps.sources.update(m_caller.orgId, *chosen, std::move(draft), false).map([](const DataSource &) {});
}

Result<RuleFolders::Folder> RulesMerge::folderOf(const ImportedGroup &group)
{
    const QString name = !m_request.folderUid.isEmpty() ? m_request.folderUid : group.folder.isEmpty() ? u"Imported"_s : group.folder;
    const QString isGeneratedUid = derivedUid({u"folder"_s, name});
    const auto place = TRY(m_deps.groups.placeOf(m_caller.orgId, name));
    const QString givenUid = m_request.folderUid.isEmpty() ? group.folderUid : m_request.folderUid;
    for (const QString &each : {givenUid, isGeneratedUid, place.missing.isEmpty() ? place.uid : QString()}) {
        if (each.isEmpty())
            continue;
        if (auto found = m_deps.groups.folder(m_caller, each, Right::Edit); found || found.error().code != ErrorCode::NotFound)
            return found;
    }
    m_newFolders.insert(name, isGeneratedUid);
    return RuleFolders::Folder{isGeneratedUid, name};
}

/// Does nothing if the folder exists. Creates new parent folders first, because rules already refer to them by UID.
Result<void> RulesMerge::createFolder(const QString &uid)
{
    const QString wanted = m_newFolders.key(uid);
    for (const QString &name : wanted.isEmpty() ? QStringList() : m_newFolders.keys()) {
        if (name != wanted && !wanted.startsWith(name + u'/'))
            continue;
        const FolderPlace place = TRY(m_deps.groups.placeOf(m_caller.orgId, name));
        TRY(createMissingFolders(m_deps.folders, m_caller, place, m_newFolders.take(name)));
    }
    return {};
}

std::chrono::seconds RulesMerge::intervalOf(const Imported<ImportedGroup> &group)
{
    constexpr Millis step{10'000};
    const Millis standard = group.value.isOfPrometheus ? m_all.evaluationInterval : Millis(60'000);
    const Millis wanted = group.value.interval > Millis(0) ? group.value.interval : standard;
    const Millis possible = std::max<Millis>(wanted / step * step, m_deps.minInterval);
    if (possible != wanted) {
        m_all.record(group.place,
                     userText("import.intervalAdjusted",
                              u"evaluated every %1 instead of %2: an interval must be a multiple of 10s and at least min_interval"_s,
                              formatDuration(possible), formatDuration(wanted)));
    }
    return std::chrono::duration_cast<std::chrono::seconds>(possible);
}

/// Merges groups with the same name, provided that they have the same interval and the merged group is not full.
AlertRuleGroup &RulesMerge::groupFor(const RuleFolders::Folder &folder, const Imported<ImportedGroup> &from, std::chrono::seconds interval)
{
    constexpr std::size_t maxRules = 500; // leaves room for rules that users add
    for (int &number = m_counts[{u"group"_s, folder.uid, from.value.name}];; ++number) {
        const QString name = numberedImportName(from.value.name, number + 1);
        const Target fresh{from.place, {folder.uid, folder.title, name, interval, {}}};
        AlertRuleGroup &group = m_targets.try_emplace({folder.uid, name}, fresh).first->second.group;
        if (group.interval == interval && group.rules.size() < maxRules)
            return group;
    }
}

void RulesMerge::setSources(AlertRule &rule, const ImportLocation &place)
{
    const auto chosen = std::ranges::find(m_sources, m_request.datasourceUid.isEmpty() ? QString() : m_sourceUid, &DataSource::uid);
    const bool needsLogQl = chosen != m_sources.end() && sourceTypeOf(chosen->type.toStdString()).language == QueryLanguage::LogQl;
    for (AlertQuery &query : rule.data) {
        const QString uid = fromUtf8(query.datasourceUid);
        if (uid.isEmpty())
            query.datasourceUid = m_sourceUid.toStdString();
        if (uid.isEmpty() && needsLogQl && !mayBeLogQl(query))
            m_all.record(place, userText("import.notLogQl",
                                         u"the query of \"%1\" has no stream selector, so it fails on \"%2\", which runs LogQL"_s,
                                         rule.title, chosen->name));
        if (uid.isEmpty() || uid == "__expr__"_L1 || std::ranges::count(m_sources, uid, &DataSource::uid) > 0)
            continue;
        const auto model = JsonDocument::parse(query.model);
        const std::string guessed = model && model->root()["expr"].exists() ? firstSourceType(QueryLanguage::PromQl).id : std::string();
        const bool fits = model && chosen != m_sources.end() &&
                          sourceFamilyOf(model->root()["datasource"]["type"].string(guessed)) == sourceFamilyOf(chosen->type.toStdString());
        if (fits) {
            const std::map<std::string, QString> reference{{"type", chosen->type}, {"uid", chosen->uid}};
            query.datasourceUid = chosen->uid.toStdString();
            query.model = withMembersOfObject(query.model, {{"datasource", jsonOf(reference)}});
        }
        if (m_counts[{u"source"_s, QString::number(place.file), uid}]++ == 0) {
            const UserText result = fits ? userText("import.rulesUseSubstitute", u"query \"%1\" instead"_s, chosen->name)
                                         : userText("import.rulesFailUntilCreated", u"fail until you create it"_s);
            m_all.record(
                place, userText("import.dataSourceNotFound", u"there is no data source with the uid \"%1\": its rules %2"_s, uid, result));
        }
    }
}

void RulesMerge::setUidAndTitle(AlertRule &rule, const ImportedGroup &from)
{
    const QString name = rule.title;
    const QStringList identity = rule.uid.isEmpty() ? QStringList{u"uid"_s, rule.folderUid, from.name, name} : QStringList{rule.uid};
    const int before = m_counts[identity]++;
    const QString generated = m_origin.uidOf(identity + QStringList(QString::number(before)));
    const bool isFree = !m_present.contains(rule.uid) && !m_present.contains(generated);
    if (before > 0 || rule.uid.isEmpty() || !m_origin.keepUid(ImportOrigin::Kind::Rule, rule.uid, isFree))
        rule.uid = generated;
    const std::string alertName = alertNameOfRule(rule);
    // A stored rule keeps its title, also a numbered one, because that appears in the label `rulename`.
    if (const auto present = m_present.find(rule.uid);
        present != m_present.end() &&
        (from.isOfPrometheus || (present->second.title.startsWith(name + " ("_L1) && alertNameOfRule(present->second) == alertName)))
        rule.title = present->second.title;
    if (rule.title != name && !importedRuleRecords(rule))
        rule.otherSettings = withMembersOfObject(rule.otherSettings, {{"alert_name", jsonOf(alertName)}});
}

/// An alert whose labels change resolves and fires again, so a stored rule keeps its labels.
void RulesMerge::chooseLabels(AlertRule &rule)
{
    const auto present = m_present.find(rule.uid);
    if (present == m_present.end() || hasPrometheusLabels(present->second))
        setPrometheusLabels(rule);
}

void RulesMerge::recordAlertsReader(const AlertRule &rule, const ImportLocation &place)
{
    const SelectedMetrics selected = selectedMetricsOf(rule);
    if (selected.names.contains("ALERTS_FOR_STATE"))
        m_all.record(place,
                     userText("import.readsAlertsForState", u"the rule \"%1\" reads ALERTS_FOR_STATE, which is not written"_s, rule.title));
    if (!selected.names.contains(alertsMetric))
        return;
    const auto source = std::ranges::find(m_sources, fromUtf8(rule.data.front().datasourceUid), &DataSource::uid);
    if (m_isShadowed || source == m_sources.end() || !writesAlertsSeries(source->jsonData))
        m_all.record(
            place,
            userText(
                "import.readsAlerts",
                u"the rule \"%1\" reads ALERTS, which is written only if you turn on writeAlertsSeries for its data source, and never in shadow mode"_s,
                rule.title));
}

void RulesMerge::add(AlertRuleGroup &group, const ImportedGroup &from, const Imported<AlertRule> &imported)
{
    AlertRule rule = imported.value;
    rule.folderUid = group.folderUid;
    rule.group = group.name;
    setSources(rule, imported.place);
    setUidAndTitle(rule, from);
    if (from.isOfPrometheus)
        chooseLabels(rule);
    if (!importedRuleRecords(rule)) {
        if (!m_all.keepsOrigins)
            rule.labels[originLabel] = m_origin.name().toStdString();
    } else if (m_isShadowed) {
        rule.isPaused = true;
        if (m_counts[{u"paused"_s, QString::number(imported.place.file)}]++ == 0)
            m_all.record(imported.place, userText("import.recordingRulesPaused",
                                                  u"recording rules are paused: resume them when the old system has stopped recording"_s));
    }
    if (const auto good = checkAlertRule(rule).and_then([&] { return m_deps.groups.checkAlone(m_caller, rule); }); !good)
        return m_all.skip(imported.place, good.error().detail);
    if (const auto found = m_present.find(rule.uid); found != m_present.end()) {
        const AlertRule &present = found->second;
        if (!m_origin.wrote(importedRuleObject(present)))
            return m_all.skip(imported.place,
                              userText("import.ruleModified", u"the rule \"%1\" was created or edited here"_s, present.title));
        if (importedRuleObject(present) != importedRuleObject(rule) ||
            (present.interval != group.interval && m_origin.wrote(importedIntervalObject(group, present.interval))))
            m_all.recordReplaced(imported.place, present.title);
    }
    recordRuleTemplates(m_all, imported);
    if (kindOf(rule) == RuleKind::Prometheus)
        recordAlertsReader(rule, imported.place);
    if (onRule)
        onRule(rule, imported.place);
    m_origin.writes(importedRuleObject(rule));
    group.rules.push_back(std::move(rule));
}

Result<void> RulesMerge::write(AlertRuleGroup group)
{
    TRY(createFolder(group.folderUid));
    auto rules = TRY(m_deps.rules.list(m_caller, {.folderUid = group.folderUid, .group = group.name}));
    const QString firstUid = rules.empty() ? QString() : rules.front().uid;
    mergeInOrder(rules, std::move(group.rules));
    if (const auto first = m_present.find(firstUid); first != m_present.end() && first->second.group == group.name &&
                                                     first->second.folderUid == group.folderUid &&
                                                     !m_origin.wrote(importedIntervalObject(group, first->second.interval)))
        group.interval = first->second.interval; // a user chose it
    else
        m_origin.writes(importedIntervalObject(group, group.interval));
    group.rules = std::move(rules);
    TRY(AlertOriginStore(m_deps.database).addMarks(m_caller.orgId, m_origin.takeNewMarks()));
    return m_deps.groups.replace(m_caller, std::move(group), ChangedBy::User, AlertGroupsService::UnknownUids::Create)
        .map([](const AlertGroupChange &) {});
}

/// All imports share one origin, so the routes of the latest also get the alerts of the others.
void RulesMerge::recordRerouted()
{
    constexpr qsizetype maxNamed = 5;
    QStringList titles;
    for (const auto &[uid, rule] : m_present) {
        if (hasOrigin(rule.labels, m_origin.name()) && ownReceiversOf(rule).isEmpty() && chosenTreeOf(rule).isEmpty())
            titles.append(rule.title);
    }
    titles.sort();
    if (!titles.isEmpty())
        m_all.record(m_all.tree->place,
                     userText("import.reroutesRules", u"these routes also apply to rules that were imported earlier (%1), such as: %2"_s,
                              titles.size(), titles.mid(0, maxNamed).join(u", "_s)));
}

Result<void> RulesMerge::run(bool isShadowed)
{
    m_isShadowed = isShadowed;
    if (m_all.changesRoutes)
        recordRerouted();
    for (const auto &from : m_all.groups) {
        const auto folder = TRY(folderOf(from.value));
        if (from.value.isOfPrometheus && m_sourceUid.isEmpty() && m_counts[{u"source"_s, {}}]++ == 0)
            m_all.record(from.place, userText("import.dataSourceNeeded",
                                              u"to import these rules, you will need to choose the data source that they query"_s));
        const std::chrono::seconds interval = intervalOf(from);
        for (const Imported<AlertRule> &rule : from.value.rules)
            add(groupFor(folder, from, interval), from.value, rule);
    }
    for (auto &[name, target] : m_targets) {
        const qint64 all = std::ssize(target.group.rules), recording = std::ranges::count_if(target.group.rules, importedRuleRecords);
        const auto done = m_request.dryRun || all == 0 ? checkAlertGroup(target.group) : write(std::move(target.group));
        if (done) {
            m_all.report.rules += all - recording;
            m_all.report.recordingRules += recording;
        } else if (done.error().code == ErrorCode::Internal || done.error().code == ErrorCode::Unavailable) {
            return done;
        } else {
            m_all.skip(target.place, done.error().detail);
        }
    }
    return {};
}

} // namespace mdash

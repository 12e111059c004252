#include "commands/planprovisioning.h"

#include "base/try.h"
#include "base/utf8.h"
#include "commands/commandnode.h"
#include "commands/plancopy.h"
#include "commands/planstate.h"
#include "features/operations/provisioning/filefacts.h"
#include "features/operations/sourcereports/sourceusage.h"
#include "features/outage/copy/copyfile.h"
#include "platform/yaml/references.h"
#include "runtime/administration.h"

#include <QLoggingCategory>
#include <QRegularExpression>
#include <QTemporaryDir>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// A file can put a secret into a name, and a plan ends up in the logs of CI.
void concealSecrets(ProvisioningPlan &plan, const std::vector<ScannedFile> &files, const QMap<QString, QString> &environment)
{
    constexpr qsizetype shortestSecret = 10; // replacing a common word in other names would give that secret away
    static const QRegularExpression secretName(u"__file|pass|secret|token|key|credential|auth|url|dsn"_s,
                                               QRegularExpression::CaseInsensitiveOption);
    QMap<QString, QString> references; // by their values
    for (const ScannedFile &file : files) {
        for (const QString &reference : file.isYaml ? referencesInFile(file.path).filter(secretName) : QStringList())
            references.insert(withReferences(reference, environment).value_or(QString()), reference);
    }
    const auto conceal = [&](QString &text) {
        for (const auto &[value, reference] : references.asKeyValueRange()) {
            if (value.size() >= shortestSecret)
                text.replace(value, reference);
        }
    };
    for (std::vector<PlannedObject> *objects : {&plan.changes, &plan.edits}) {
        for (PlannedObject &object : *objects) {
            conceal(object.key);
            conceal(object.name);
        }
    }
    for (PlannedAlert &alert : plan.alerts) {
        std::ranges::for_each(alert.before, conceal);
        std::ranges::for_each(alert.after, conceal);
    }
    std::ranges::for_each(plan.mistakes, conceal);
    std::ranges::for_each(plan.warnings, conceal);
}

using SourcesByOrganisation = std::map<OrgId, std::vector<DataSource>>;

Result<SourcesByOrganisation> allDataSources(Database &copy)
{
    SourcesByOrganisation all;
    TRY(copy.forEach(u"SELECT id FROM org"_s, {}, [&](const Row &row) { all[row.id<OrgId>(0)]; }));
    for (auto &[orgId, sources] : all)
        sources = TRY(DataSourcesStore(copy).list(orgId));
    return all;
}

QString plannedDependantsText(const Dependants &kind)
{
    return u"%1 (%2)"_s.arg(kind.label, QStringList(kind.titles.begin(), kind.titles.end()).join(u", "_s));
}

/// Names what refers to a dashboard that has gone or has another uid.
Result<QStringList> brokenDashboardReferences(const References &references, const PlanState &before, const PlanState &after)
{
    QStringList warnings;
    for (const auto &[key, object] : before.objects) {
        if (!object.dashboard.isSet() || after.objects.contains(key))
            continue;
        const OrgId orgId{std::get<0>(key)};
        const QString &uid = std::get<2>(key);
        auto targets = ReferenceTargets::one(orgId, Referent::Dashboard, object.dashboard.value, {uid, object.name});
        targets.objects[Referent::DashboardData] = targets.of(Referent::Dashboard);
        const DependantsReport report = TRY(references.dependantsOf(provisioner(orgId), targets));
        QStringList users;
        std::ranges::transform(report.uses, std::back_inserter(users), plannedDependantsText);
        if (!users.isEmpty())
            warnings.append(u"these refer to the dashboard \"%1\" (%2), which goes: %3"_s.arg(object.name, uid, users.join(u", "_s)));
    }
    return warnings;
}

/// Names what is affected by a data source of @p before that has gone, has another uid or name, or has lost a former name.
Result<QStringList> brokenSourceReferences(const References &references, const SourcesByOrganisation &before)
{
    QStringList warnings;
    SourceUsageStore store(references.database());
    SourcesByOrganisation after = TRY(allDataSources(references.database()));
    for (const auto &[orgId, sources] : before) {
        const std::vector<DataSource> &present = after[orgId];
        for (const DataSource &source : sources) {
            const auto now = std::ranges::find(present, source.uid, &DataSource::uid);
            const auto isTaken = [&](const auto &name) { return std::ranges::count(present, fromUtf8(name), &DataSource::name) > 0; };
            if (now != present.end() && now->name == source.name && std::ranges::none_of(source.formerNames, isTaken))
                continue;
            const SourceUsage usage = TRY(usageOfSource(store, orgId, source, sources, present));
            const auto byUid = ReferenceTargets::one(orgId, Referent::DataSource, 0, {source.uid, source.name});
            DependantsReport others = TRY(now == present.end() ? references.dependantsOf(provisioner(orgId), byUid) : DependantsReport());
            std::ranges::copy(usage.uses, std::back_inserter(others.uses));
            QStringList users;
            for (const std::vector<SourceUser> *kind : {&usage.rules, &usage.dashboards, &usage.libraryPanels})
                std::ranges::transform(*kind, std::back_inserter(users), &SourceUser::title);
            std::ranges::transform(others.uses, std::back_inserter(users), plannedDependantsText);
            if (usage.more)
                users.append(u"possibly others"_s);
            if (!users.isEmpty())
                warnings.append(u"these would no longer use the data source \"%1\" (%2) as before: %3"_s.arg(source.name, source.uid,
                                                                                                             users.join(u", "_s)));
        }
    }
    return warnings;
}

/// A misspelt PATH would otherwise give a plan without the changes in that directory.
Result<void> requireUsedOverrides(const PlanArguments &arguments, const PathOverrides &overrides, const Settings &settings)
{
    UnreadItems unread;
    const auto providers = readDashboardProviders(arguments.directories.at({}), settings.environment(), unread, overrides);
    for (const auto &[onNode, local] : arguments.directories) {
        const auto readsIt = [directory = QString(local + u'/')](const DashboardProvider &each) {
            return (each.path + u'/').startsWith(directory);
        };
        if (!onNode.isEmpty() && unread.isEmpty() && std::ranges::none_of(providers, readsIt))
            return fail(ErrorCode::InvalidInput, u"--with: expected the path of a provider or a directory above it, got %1"_s.arg(onNode));
    }
    return {};
}

Result<ProvisioningPlan> planOnCopy(WorkerFeatureParts &parts, Database &copy, const PathOverrides &overrides, const Settings &settings)
{
    constexpr int maxPasses = 3; // a node tries again what it could not save, and an earlier pass may have made way for it
    QStringList mistakes, warnings;
    std::set<PlanState::Key> edited;
    const auto addTo = [&](QStringList &texts) {
        return [&](const QString &text) { texts.append(overrides.withNodePaths(text.section(u", got \""_s, 0, 0))); }; // it may be a secret
    };
    const ProvisioningRules rules{.mayDeleteAll = true,
                                  .publish = addTo(warnings),
                                  .report = addTo(mistakes),
                                  .reportFile = addTo(mistakes),
                                  .reportDirectory = [&](const QString &path) { addTo(mistakes)(unreadableDirectoryText(path)); },
                                  .noteEdit = [&](const char *kind, OrgId orgId,
                                                  const QString &key) { edited.emplace(orgId.value, QString::fromLatin1(kind), key); }};
    ProvisioningService &service = parts.get<ProvisioningWorker>().service;
    service.use(overrides);
    const PlanState before = TRY(PlanState::read(parts, copy));
    const SourcesByOrganisation sources = TRY(allDataSources(copy));
    bool isComplete = false;
    for (int pass = 0; pass < maxPasses && !isComplete; ++pass) {
        mistakes.clear();
        isComplete = TRY(service.apply(rules));
    }
    const PlanState after = TRY(PlanState::read(parts, copy, &before));
    ProvisioningPlan plan = after.since(before, edited);
    const References &references = parts.get<ReferencesWorker>().references;
    warnings += TRY(brokenSourceReferences(references, sources));
    warnings += TRY(brokenDashboardReferences(references, before, after));
    mistakes.removeDuplicates();
    warnings.removeDuplicates();
    std::tie(plan.mistakes, plan.warnings) = std::tie(mistakes, warnings);
    concealSecrets(plan, service.scan(), settings.environment());
    return plan;
}

} // namespace

Result<ProvisioningPlan> planProvisioning(const NodeOptions &options, const PlanArguments &arguments)
{
    QLoggingCategory::setFilterRules(u"*=false"_s); // the log would say that things were deleted
    PathOverrides overrides;
    for (const auto &[onNode, local] : arguments.directories)
        overrides.directories[QDir(onNode.isEmpty() ? options.settings->path(u"paths"_s, u"provisioning"_s) : onNode).absolutePath()] =
            local;
    TRY(requireUsedOverrides(arguments, overrides, *options.settings));
    NodeOptions live = options;
    live.database.onlyLooks = true;
    live.database.statementTimeout = PlanRunner::timeout; // a table is read in one statement
    const auto source = TRY(openServedDatabase(live));
    const QTemporaryDir scratch(QDir(options.dataPath).absoluteFilePath(u"plan-XXXXXX"_s));
    if (!scratch.isValid())
        return fail(ErrorCode::InvalidInput,
                    u"[paths] data: no directory can be created in %1: %2"_s.arg(options.dataPath, scratch.errorString()));
    NodeOptions onCopy = options;
    onCopy.database = localFileOptions(scratch.filePath(u"plan.db"_s));
    TRY(copyForPlan(*source, onCopy.database));
    ProvisioningPlan plan;
    TRY(runOnCommandNode(onCopy, {}, [&](WorkerFeatureParts &parts, Database &copy) -> Result<void> {
        plan = TRY(planOnCopy(parts, copy, overrides, *options.settings));
        return {};
    }));
    return plan;
}

} // namespace mdash

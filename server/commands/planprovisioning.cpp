#include "commands/planprovisioning.h"

#include "base/try.h"
#include "commands/commandnode.h"
#include "commands/plancopy.h"
#include "commands/planstate.h"
#include "features/operations/provisioning/filefacts.h"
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

Result<ProvisioningPlan> planOnCopy(WorkerFeatureParts &parts, Database &copy, const StandIns &standIns, const Settings &settings)
{
    constexpr int maxPasses = 3; // a node tries again what it could not save, and an earlier pass may have made way for it
    QStringList mistakes, warnings;
    std::set<PlanState::Key> edited;
    const auto addTo = [&](QStringList &texts) {
        return [&](const QString &text) { texts.append(standIns.withNodePaths(text.section(u", got \""_s, 0, 0))); }; // it may be a secret
    };
    const ProvisioningRules rules{.mayDeleteAll = true,
                                  .publish = addTo(warnings),
                                  .report = addTo(mistakes),
                                  .reportFile = addTo(mistakes),
                                  .reportDirectory = [&](const QString &path) { addTo(mistakes)(unreadableDirectoryText(path)); },
                                  .noteEdit = [&](const char *kind, OrgId orgId,
                                                  const QString &key) { edited.emplace(orgId.value, QString::fromLatin1(kind), key); }};
    ProvisioningService &service = parts.get<ProvisioningWorker>().service;
    service.use(standIns);
    const PlanState before = TRY(PlanState::read(parts, copy));
    bool isComplete = false;
    for (int pass = 0; pass < maxPasses && !isComplete; ++pass) {
        mistakes.clear();
        isComplete = TRY(service.apply(rules));
    }
    const PlanState after = TRY(PlanState::read(parts, copy, &before));
    ProvisioningPlan plan = after.since(before, edited);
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
    StandIns standIns;
    for (const auto &[onNode, local] : arguments.directories)
        standIns.directories[QDir(onNode.isEmpty() ? options.settings->path(u"paths"_s, u"provisioning"_s) : onNode).absolutePath()] =
            local;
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
        plan = TRY(planOnCopy(parts, copy, standIns, *options.settings));
        return {};
    }));
    return plan;
}

} // namespace mdash

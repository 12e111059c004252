#include "features/alerting/import/alertimportservice.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "features/alerting/alerts/silencesstore.h"
#include "features/alerting/import/importfiles.h"
#include "features/alerting/import/notificationsmerge.h"
#include "features/alerting/import/rulesmerge.h"
#include "features/alerting/routing/alertoriginstore.h"
#include "features/alerting/routing/clusterreceiverstore.h"
#include "features/alerting/routing/notificationcheck.h"
#include "features/alerting/rules/metriccheck.h"
#include "features/datasources/queries/tokenforwarding.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<void> checkImportSize(const ImportedAlerting &all)
{
    std::size_t integrations = 0;
    for (const auto &point : all.contactPoints)
        integrations += point.value.integrations.size();
    const std::size_t limit =
        std::max({integrations, all.contactPoints.size(), all.muteTimings.size(), all.templates.size(), all.inhibitRules.size()});
    if (limit <= maxImportedNames)
        return {};
    return fail(
        ErrorCode::InvalidInput,
        withLabel(u"files"_s,
                  userText("import.tooManyResources",
                           u"expected at most %1 each of receivers, integrations, time intervals, templates and inhibition rules, got %2"_s,
                           maxImportedNames, limit)));
}

Result<RouteJoin> routeJoinOf(const QString &text)
{
    if (text.isEmpty() || text == "separate"_L1)
        return RouteJoin::Separate;
    if (text == "merge"_L1 || text == "replace"_L1)
        return text == "merge"_L1 ? RouteJoin::Merge : RouteJoin::Replace;
    return fail(
        ErrorCode::InvalidInput,
        withLabel(u"routes"_s, userText("import.invalidPolicyMode", u"expected separate, merge or replace, got \"%1\""_s, text.left(100))));
}

UserTextList importWarnings(const AlertImportReport &report)
{
    UserTextList lines;
    for (const AlertImportFileReport &file : report.files) {
        if (!file.error.isEmpty())
            lines.append(withLabel(file.name, userText("import.fileSkipped", u"skipped: %1"_s, file.error)));
        for (const AlertImportNote &note : file.notes)
            lines.append(u"%1: %2%3"_s.arg(file.name, note.place.isEmpty() ? QString() : note.place + u": "_s, note.text));
    }
    return lines;
}

} // namespace

Result<void> AlertImportService::importNotifications(const Principal &caller, ImportedAlerting &all, ImportOrigin &origin, bool isShadowed,
                                                     bool isDryRun)
{
    NotificationConfigStore &configs = m_deps.configs;
    const auto encrypt = [&](IntegrationDraft &draft, const StoredIntegration *stored) {
        return keepSameSecrets(configs, caller.orgId, draft, stored).and_then([&] {
            for (const auto &secret : draft.secrets) // enough for a dry run; encrypting could write a data key
                draft.integration.secrets[secret.first] = {};
            return isDryRun ? Result<void>() : encryptSecrets(configs, caller.orgId, draft);
        });
    };
    auto merged = TRY(configs.document(caller.orgId));
    auto good = NotificationsMerge(merged, all, origin, isShadowed, encrypt).run().and_then([&] { return checkNotifications(merged); });
    if (good && isShadowed && !hasShadowRoutes(merged, origin)) {
        const UserText warnings = joinTexts(importWarnings(all.report).mid(0, 20), u"; "_s);
        const UserText problem = withLabel(
            u"files"_s,
            userText("import.shadowNeedsRoutes",
                     u"shadow mode needs the old system's routes: expected alertmanager.yml or exported policies. %1"_s, warnings));
        return fail(ErrorCode::InvalidInput, keepIdIfUnchanged(problem, problem.trimmed()));
    }
    if (!good || isDryRun)
        return good;
    const QStringList marks = origin.takeNewMarks();
    return configs.change(caller.orgId, caller.login, [&](NotificationDocument &document) -> Result<void> {
        if (document.version != merged.version)
            return fail(ErrorCode::Conflict,
                        userText("import.concurrentChange",
                                 u"someone else changed the contact points or policies during the import: import again"_s));
        TRY(ClusterReceiverStore(m_deps.database).checkEdit(caller, document, merged));
        document = merged;
        return AlertOriginStore(m_deps.database).addMarks(caller.orgId, marks);
    });
}

Result<AlertImportReport> AlertImportService::import(const Principal &caller, const AlertImportRequest &request, Purpose purpose,
                                                     const std::function<void(const AlertRule &, const ImportLocation &)> &onRule)
{
    if (request.files.empty() || request.files.size() > maxImportedNames)
        return fail(ErrorCode::InvalidInput, withLabel(u"files"_s, userText("validation.outOfRangeFromOne", u"expected 1 to %1, got %2"_s,
                                                                            maxImportedNames, request.files.size())));
    const auto join = TRY(routeJoinOf(request.routes));
    ImportedAlerting all = readImportFiles(request.files, purpose == Purpose::ImportWithLocalFiles);
    all.routeJoin = join;
    AlertOriginStore store(m_deps.database);
    const auto origins = TRY(store.find(caller.orgId));
    auto marks = TRY(store.marks(caller.orgId));
    const bool isNewShadow = purpose == Purpose::NewShadowRun || purpose == Purpose::NewShadowOfInstallation;
    const bool isShadowed = isNewShadow || origins.isShadowRunning();
    if (isNewShadow && origins.hasShadowRun())
        return fail(ErrorCode::Conflict,
                    userText("import.shadowAlreadyStarted", u"shadow mode has already been started: import into it, or end it first"_s));
    if (isNewShadow && origins.wasReceiving())
        all.record(
            {}, userText(
                    "import.shadowIgnoresPostedAlerts",
                    u"alerts that are posted to the Alertmanager API notify as before: shadow mode gets only those sent to its own URL"_s));
    if (origins.isShadowRunning())
        all.record({},
                   userText("import.joinsShadow", u"shadow mode is on: this import joins it, and sends nothing until it is promoted"_s));
    ImportOrigin origin(isNewShadow ? origins.ofShadow() : origins.ofImports(), std::move(marks));
    if (purpose == Purpose::NewShadowOfInstallation)
        origin.markAsInstallation();
    RulesMerge rules(m_deps, caller, request, all, origin);
    rules.onRule = onRule;
    TRY(checkImportSize(all));
    TRY(rules.prepare());
    TRY(importNotifications(caller, all, origin, isShadowed, request.dryRun));
    return rules.run(isShadowed).map([&] { return std::move(all.report); });
}

Result<QFuture<AlertImportReport>> AlertImportService::importAndCheck(const Principal &caller, const AlertImportRequest &request,
                                                                      Purpose purpose)
{
    if (!m_deps.metricQueries || (request.dryRun && !request.replicas.isEmpty())) // replicas that are not stored cannot be asked
        return import(caller, request, purpose).map(&readyFuture<AlertImportReport>);
    const auto check =
        std::make_shared<MetricCheck>(*m_deps.metricQueries, caller.orgId, forwardedSessionOf(caller), MetricCheck::patienceOfUser);
    AlertRulesStore stored(m_deps.database);
    TRY(check->addRecorded(stored));
    const auto now = TRY(SilencesStore(m_deps.database).now());
    std::vector<std::pair<QString, ImportLocation>> places; // by rule
    auto report = TRY(import(caller, request, purpose, [&](AlertRule rule, const ImportLocation &place) {
        rule.isPaused = false; // in shadow mode, the old system records
        check->add(rule);
        places.emplace_back(rule.uid, place);
    }));
    const auto promise = std::make_shared<QPromise<AlertImportReport>>();
    promise->start();
    check->run(now, [promise, places = std::move(places), report = std::move(report)](MetricCheck::Findings findings) mutable {
        bool hasFailure = false; // one note about it is enough
        for (const auto &[uid, place] : places) {
            for (const UnknownMetric &each : findings[uid]) {
                if (each.lastSeen != metricNotChecked || !std::exchange(hasFailure, true))
                    report.files.at(place.file).notes.push_back({place.field, each.notice});
            }
        }
        promise->addResult(std::move(report));
        promise->finish();
    });
    return promise->future();
}

QString importReportText(const AlertImportReport &report, bool isDryRun)
{
    const UserText counts =
        isDryRun
            ? userText(
                  "import.previewSummary",
                  u"would be imported: rules %1, recording rules %2, contact points %3, policies %4, time intervals %5, templates %6, inhibition rules %7"_s,
                  report.rules, report.recordingRules, report.contactPoints, report.policies, report.muteTimings, report.templates,
                  report.inhibitRules)
            : userText(
                  "import.summary",
                  u"imported: rules %1, recording rules %2, contact points %3, policies %4, time intervals %5, templates %6, inhibition rules %7"_s,
                  report.rules, report.recordingRules, report.contactPoints, report.policies, report.muteTimings, report.templates,
                  report.inhibitRules);
    return joinTexts(importWarnings(report) << counts, u"\n"_s);
}

} // namespace mdash

#include "features/alerting/trial/alerttrialservice.h"

#include "features/alerting/import/inhibitionmerge.h"
#include "features/alerting/import/notificationsmerge.h"
#include "features/alerting/received/postedalerts.h"
#include "features/alerting/routing/notificationsservice.h"
#include "features/alerting/rules/alertrulesservice.h"
#include "features/alerting/trial/alerttrialstore.h"
#include "platform/crypto/digest.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 trialComparedFor = 30 * 86'400'000LL;

QString trialTokenHash(const QString &token)
{
    return QString::fromLatin1(sha256Hex(token.toUtf8()));
}

} // namespace

Result<AlertTrialStart> AlertTrialService::start(const Principal &caller, const AlertImportRequest &request)
{
    auto report = m_imports.import(caller, request, AlertImportService::Purpose::NewTrial);
    if (!report)
        return tl::unexpected(report.error());
    AlertTrialStart started{.report = *std::move(report)};
    if (request.dryRun)
        return started;
    started.token = QString::fromStdString(randomAlphanumeric(40));
    const auto begin = [&](AlertOrigins origins) -> Result<void> {
        if (origins.hasTrial())
            return fail(ErrorCode::Conflict, u"someone else has started shadow mode meanwhile"_s);
        origins.trialState = u"running"_s;
        origins.tokenHash = trialTokenHash(started.token);
        origins.startedAt = origins.now;
        return m_origins.write(caller.orgId, origins);
    };
    return m_means.database.transact([&](Transaction &) { return m_origins.lock(caller.orgId).and_then(begin); }).map([&] {
        return started;
    });
}

Result<AlertTrialReport> AlertTrialService::report(OrgId orgId)
{
    const auto origins = m_origins.find(orgId);
    if (!origins || !origins->hasTrial())
        return origins.map([](const AlertOrigins &none) { return AlertTrialReport{.state = none.trialState}; });
    AlertTrialStore store(m_means.database);
    TrialMessages ours;
    const auto addOurs = [&](qint64 at, const QString &receiver, const std::string &payload) {
        if (const auto body = JsonDocument::parse(payload))
            addTrialMessages(ours, body->root(), receiver, at);
    };
    const qint64 from = std::max(origins->startedAt, origins->now - trialComparedFor);
    const auto theirs = store.forEachOfOurs(orgId, from, addOurs).and_then([&] { return store.theirs(orgId); });
    const auto config = theirs ? m_means.configs.find(orgId) : tl::unexpected(theirs.error());
    if (!config)
        return tl::unexpected(config.error());
    AlertTrialReport compared = compareTrial(ours, *theirs, **config, ImportOrigin(origins->ofTrial(), {}).suffix(), origins->now);
    compared.state = origins->trialState;
    compared.startedAt = origins->startedAt;
    return compared;
}

Result<void> AlertTrialService::change(const Principal &caller, const Edit &edit)
{
    return m_means.notifications.change(caller, [&](NotificationDocument &document) {
        return m_origins.lock(caller.orgId).and_then([&](AlertOrigins origins) -> Result<void> {
            if (!origins.hasTrial())
                return fail(ErrorCode::NotFound, u"shadow mode has not been started"_s);
            return edit(document, origins).and_then([&] { return m_origins.write(caller.orgId, origins); });
        });
    });
}

Result<void> AlertTrialService::setReal(const Principal &caller, bool isReal)
{
    return change(caller, [&](NotificationDocument &document, AlertOrigins &origins) {
        const ImportOrigin origin(origins.ofTrial(), {});
        for (StoredContactPoint &point : document.contactPoints) {
            for (StoredIntegration &each : point.integrations)
                each.isWithheld = !isReal && origin.madeUid(each.uid);
        }
        shieldInhibitRules(document, origin.name(), !isReal);
        origins.trialState = isReal ? u"real"_s : u"running"_s;
        return Result<void>();
    });
}

Result<void> AlertTrialService::removeRules(const Principal &caller, const ImportOrigin &origin)
{
    return m_means.rules.list(caller, {}).and_then([&](const std::vector<AlertRule> &rules) {
        Result<void> done;
        for (const AlertRule &rule : rules) {
            if (done && origin.madeUid(rule.uid))
                done = m_means.rules.remove(caller, rule.uid, ChangedBy::ApiUnmarked);
        }
        return done;
    });
}

Result<void> AlertTrialService::end(const Principal &caller)
{
    const auto before = m_origins.find(caller.orgId);
    auto marks = before ? m_origins.marks(caller.orgId) : tl::unexpected(before.error());
    if (!marks)
        return tl::unexpected(marks.error());
    ImportOrigin origin(before->ofTrial(), *std::move(marks));
    // Its alerts end before its tree goes, or people's policies would tell of them.
    if (auto removed = before->isTrialRunning() ? removeRules(caller, origin) : Result<void>(); !removed)
        return removed;
    return change(caller, [&](NotificationDocument &document, AlertOrigins &origins) -> Result<void> {
        if (origins.trialState != before->trialState || origins.endedTrials != before->endedTrials)
            return fail(ErrorCode::Conflict, u"someone else has changed shadow mode meanwhile"_s);
        if (origins.isTrialRunning()) {
            removeImportedNotifications(document, origin);
            if (auto ended = m_received.endTrial(caller.orgId, origins); !ended)
                return ended;
        } else {
            origins.keptTrial = origins.endedTrials + 1;
        }
        ++origins.endedTrials;
        origins.trialState = u"none"_s;
        origins.tokenHash.clear();
        return AlertTrialStore(m_means.database).removeTheirs(caller.orgId, std::numeric_limits<qint64>::max());
    });
}

Result<OrgId> AlertTrialService::ownerOf(const QString &token)
{
    return m_origins.ownerOfToken(trialTokenHash(token)).and_then([](const std::optional<OrgId> &owner) -> Result<OrgId> {
        if (!owner)
            return fail(ErrorCode::Unauthenticated, u"no trial has this address"_s);
        return *owner;
    });
}

Result<void> AlertTrialService::noteTheirs(OrgId orgId, const JsonValue &body)
{
    constexpr qsizetype longestName = 190;
    BodyReader reader(body);
    // Alertmanager writes the name as a regular expression.
    const QString receiver = reader.requiredText("receiver").remove(u'\\').left(longestName);
    if (const QString problem = readPostedAlerts(body["alerts"]).problem; !problem.isEmpty())
        reader.note("alerts", problem);
    return reader.done().and_then([&] { return m_origins.find(orgId); }).and_then([&](const AlertOrigins &origins) -> Result<void> {
        if (!origins.isTrialRunning())
            return {};
        TrialMessages messages;
        addTrialMessages(messages, body, receiver, origins.now);
        AlertTrialStore store(m_means.database);
        return store.removeTheirs(orgId, origins.now - trialComparedFor).and_then([&] { return store.addTheirs(orgId, messages); });
    });
}

} // namespace mdash

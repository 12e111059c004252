#include "features/alerting/shadow/alertshadowservice.h"

#include "base/try.h"
#include "features/alerting/import/inhibitionmerge.h"
#include "features/alerting/import/notificationsmerge.h"
#include "features/alerting/received/postedalerts.h"
#include "features/alerting/routing/notificationsservice.h"
#include "features/alerting/rules/alertrulesservice.h"
#include "features/alerting/shadow/alertshadowstore.h"
#include "platform/crypto/digest.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::chrono::days shadowComparisonWindow{30};

QString shadowTokenHash(const QString &token)
{
    return QString::fromLatin1(sha256Hex(token.toUtf8()));
}

void setShadowed(NotificationDocument &document, const std::function<bool(const StoredIntegration &)> &isShadowed)
{
    for (StoredContactPoint &point : document.contactPoints) {
        for (StoredIntegration &each : point.integrations)
            each.isShadowed = isShadowed(each);
    }
}

} // namespace

Result<AlertShadowStart> AlertShadowService::start(const Principal &caller, const AlertImportRequest &request,
                                                   AlertImportService::Purpose purpose)
{
    auto report = TRY(m_imports.import(caller, request, purpose));
    AlertShadowStart started{.report = std::move(report)};
    if (request.dryRun)
        return started;
    started.token = QString::fromStdString(randomAlphanumeric(40));
    const auto begin = [&](AlertOrigins origins) -> Result<void> {
        if (origins.hasShadowRun())
            return fail(ErrorCode::Conflict, userText("shadow.startedConcurrently", u"someone else has just started shadow mode"_s));
        origins.shadowState = u"running"_s;
        origins.tokenHash = shadowTokenHash(started.token);
        origins.startedAt = origins.now;
        if (purpose == AlertImportService::Purpose::NewShadowOfInstallation)
            origins.coveringShadowRun = origins.endedShadowRuns + 1;
        return m_origins.write(caller.orgId, origins);
    };
    // As a change of the configuration, which evaluation caches together with the shadow state.
    TRY(m_deps.configs.change(caller.orgId, caller.login,
                              [&](NotificationDocument &) { return m_origins.lock(caller.orgId).and_then(begin); }));
    return started;
}

Result<AlertShadowReport> AlertShadowService::report(OrgId orgId)
{
    const auto origins = m_origins.find(orgId);
    if (!origins || !origins->hasShadowRun())
        return origins.map([](const AlertOrigins &none) { return AlertShadowReport{.state = none.shadowState}; });
    AlertShadowStore store(m_deps.database);
    ShadowNotifications ours;
    const auto addOurs = [&](TimePoint at, const QString &receiver, const std::string &payload) {
        if (const auto body = JsonDocument::parse(payload))
            addShadowNotifications(ours, body->root(), receiver, at);
    };
    const TimePoint from = std::max(origins->startedAt, origins->now - shadowComparisonWindow);
    TRY(store.forEachShadowed(orgId, from, addOurs));
    const auto theirs = TRY(store.theirs(orgId));
    const auto config = TRY(m_deps.configs.find(orgId));
    AlertShadowReport compared = compareShadow(ours, theirs, *config, ImportOrigin(origins->ofShadow(), {}).suffix(), origins->now);
    compared.state = origins->shadowState;
    compared.startedAt = epochMillisOf(origins->startedAt);
    compared.untested = TRY(untestedContactPoints(orgId));
    return compared;
}

Result<QStringList> AlertShadowService::untestedContactPoints(OrgId orgId)
{
    const AlertOrigins origins = TRY(m_origins.find(orgId));
    const QSet<QString> tested = TRY(AlertShadowStore(m_deps.database).testedIntegrations(orgId, origins.startedAt));
    const NotificationDocument document = TRY(m_deps.configs.document(orgId));
    const auto isUntested = [&](const StoredIntegration &each) {
        return each.isShadowed && !isPlaceholder(each) && !tested.contains(each.uid);
    };
    QStringList names;
    for (const StoredContactPoint &point : document.contactPoints) {
        if (std::ranges::any_of(point.integrations, isUntested))
            names.append(point.name);
    }
    return names;
}

Result<void> AlertShadowService::change(const Principal &caller, const Edit &edit)
{
    return m_deps.notifications.change(caller, [&](NotificationDocument &document) {
        return m_origins.lock(caller.orgId).and_then([&](AlertOrigins origins) -> Result<void> {
            if (!origins.hasShadowRun())
                return fail(ErrorCode::NotFound, userText("shadow.notStarted", u"shadow mode has not been started"_s));
            TRY(edit(document, origins));
            return m_origins.write(caller.orgId, origins);
        });
    });
}

Result<void> AlertShadowService::setPromoted(const Principal &caller, bool isPromoted)
{
    const auto marks = TRY(m_origins.marks(caller.orgId));
    return change(caller, [&](NotificationDocument &document, AlertOrigins &origins) {
        const ImportOrigin origin(origins.ofShadow(), marks);
        setShadowed(document,
                    [&](const StoredIntegration &each) { return !isPromoted && origin.owns(ImportOrigin::Kind::Integration, each.uid); });
        isolateInhibitRules(document, origin.name(), !isPromoted);
        origins.shadowState = isPromoted ? u"real"_s : u"running"_s;
        return Result<void>();
    });
}

Result<void> AlertShadowService::removeRules(const Principal &caller, const ImportOrigin &origin)
{
    return m_deps.rules.forEachPage(caller, {}, [&](const std::vector<AlertRule> &rules) -> Result<void> {
        for (const AlertRule &rule : rules) {
            if (rule.provenance != "file"_L1 && origin.owns(ImportOrigin::Kind::Rule, rule.uid))
                TRY(m_deps.rules.remove(caller, rule.uid, ChangedBy::ApiUnmarked));
        }
        return {};
    });
}

Result<void> AlertShadowService::end(const Principal &caller)
{
    const auto before = TRY(m_origins.find(caller.orgId));
    auto marks = TRY(m_origins.marks(caller.orgId));
    ImportOrigin origin(before.ofShadow(), std::move(marks));
    // Resolves its alerts before removing its tree. Otherwise the user's policies would send notifications for them.
    if (before.isShadowRunning())
        TRY(removeRules(caller, origin));
    return change(caller, [&](NotificationDocument &document, AlertOrigins &origins) -> Result<void> {
        if (origins.shadowState != before.shadowState || origins.endedShadowRuns != before.endedShadowRuns)
            return fail(ErrorCode::Conflict, userText("shadow.changedConcurrently", u"someone else has just changed shadow mode"_s));
        if (origins.isShadowRunning()) {
            removeImportedNotifications(document, origin);
            setShadowed(document, [](const StoredIntegration &) { return false; });
            TRY(m_received.endShadow(caller.orgId, origins));
        } else {
            origins.retainedShadowRun = origins.endedShadowRuns + 1;
        }
        ++origins.endedShadowRuns;
        origins.shadowState = u"none"_s;
        origins.tokenHash.clear();
        return AlertShadowStore(m_deps.database).removeExternal(caller.orgId, TimePoint::max());
    });
}

Result<OrgId> AlertShadowService::ownerOf(const QString &token)
{
    const std::optional<OrgId> owner = TRY(m_origins.ownerOfToken(shadowTokenHash(token)));
    if (!owner)
        return fail(ErrorCode::Unauthenticated, userText("shadow.unknownUrl", u"this URL does not belong to an active shadow mode"_s));
    return *owner;
}

Result<void> AlertShadowService::recordExternal(OrgId orgId, const JsonValue &body)
{
    constexpr qsizetype maxNameLength = 190;
    BodyReader reader(body);
    // Alertmanager writes the name as a regular expression.
    const QString receiver = reader.requiredText("receiver").remove(u'\\').left(maxNameLength);
    if (const UserText problem = readPostedAlerts(body["alerts"]).problem; !problem.isEmpty())
        reader.note("alerts", problem);
    TRY(reader.done());
    const AlertOrigins origins = TRY(m_origins.find(orgId));
    if (!origins.isShadowRunning())
        return {};
    ShadowNotifications messages;
    addShadowNotifications(messages, body, receiver, origins.now);
    AlertShadowStore store(m_deps.database);
    TRY(store.removeExternal(orgId, origins.now - shadowComparisonWindow));
    return store.addExternal(orgId, messages);
}

} // namespace mdash

#include "features/alerting/integrations/alertforwarder.h"

#include "base/timestamp.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/integrations/alertmanagerpost.h"
#include "features/alerting/integrations/notificationdata.h"
#include "features/alerting/integrations/receivertimeouts.h"
#include "features/alerting/routing/policyroutes.h"
#include "features/alerting/states/alertstatesstore.h"
#include "features/alerting/states/outagerecovery.h"
#include "features/datasources/queries/datasourcehttp.h"
#include "platform/cluster/keyedfindings.h"
#include "platform/work/continuation.h"

#include <QLoggingCategory>
#include <QUrl>

using namespace Qt::StringLiterals;

Q_DECLARE_LOGGING_CATEGORY(lcNotify)

namespace mdash {

namespace {

constexpr Millis forwardInterval{1'500}, forwardRetryDelay{5'000}, forwardingPause{300'000}, forwardingLease{15'000};
constexpr Millis resendInterval = ForwardingMemory::resendInterval;
constexpr Millis latestRecording = std::chrono::minutes(1); // time after its tick; a change written later waits for the next full resend

/// Whether all recipients of @p instance are in shadow mode. Also true if it has none, as when its data source is unreachable.
bool isOnlyInShadowMode(const NotificationConfig &config, const AlertInstance &instance)
{
    return std::ranges::all_of(groupsOf(config, instance.labels, std::nullopt, instance.ruleUid), [&](const AlertGroupKey &group) {
        const ContactPoint *point = config.find(group.route->receiver);
        return point && !point->integrations.empty() && std::ranges::all_of(point->integrations, &Integration::isShadowed);
    });
}

} // namespace

TimePoint AlertForwarder::databaseTime() const
{
    return m_node.clock.now() + m_node.clockOffset();
}

Result<void> AlertForwarder::takeOver(const AlertForwarder &previous, Database &copy)
{
    const TimePoint evaluatedTo = TRY(ForwardingStore(copy).evaluatedTo());
    m_memory.takeOver(previous.m_memory, *m_node.outage.copiedAt, evaluatedTo);
    return {};
}

void AlertForwarder::run(const ForwardingDependencies &deps)
{
    const std::unique_lock lock(m_running, std::try_to_lock);
    if (!lock || m_node.outage.notifyMode() == NotifyMode::Paused)
        return;
    const auto pause = contained([&] { return round(deps); });
    if (!pause && pause.error().code != ErrorCode::Unavailable)
        qCWarning(lcNotify).noquote() << "failed to forward alerts to external Alertmanagers:" << pause.error().detail;
    m_dueAt = m_node.boot.now() + pause.value_or(forwardRetryDelay);
}

void AlertForwarder::resendWithoutDatabase(const ForwardingMemory::IsFiring &isFiring)
{
    if (m_node.outage.isReplacedByCopy)
        return m_memory.markCovered(databaseTime());
    for (const ForwardedAlerts &each : m_memory.takeDue(databaseTime(), isFiring))
        post(each, std::make_shared<Line>());
}

void AlertForwarder::warnOfRefusals()
{
    QStringList hosts;
    for (const RefusedAlerts &each : m_failures->overdue(databaseTime()))
        hosts.append(each.host);
    hosts.removeDuplicates();
    static const QString forwardingWarningKind = u"alert-forwarding-fails"_s;
    const UserText advice =
        userText("cluster.forwardingFailsAdvice", u"Search this node's log for \"failed to forward\" to see the reason."_s);
    std::vector<Finding> warnings;
    for (const QString &host : std::as_const(hosts)) {
        const UserText text = userText("cluster.alertmanagerRefuses", u"The Alertmanager %1 does not accept alerts."_s, host);
        warnings.push_back({.kind = forwardingWarningKind, .level = FindingLevel::Red, .key = host, .text = text, .advice = advice});
    }
    setFindingsOfKind(m_node.warnings, forwardingWarningKind, std::move(warnings));
}

/// Returns the delay until the next round.
Result<Millis> AlertForwarder::round(const ForwardingDependencies &deps)
{
    ForwardingStore store(deps.database);
    if (m_isWoken.exchange(false))
        m_keepsAliveAt = Millis(0);
    const bool keepsAlive = m_node.boot.now() >= m_keepsAliveAt;
    const auto organisations = TRY(keepsAlive ? store.organisationsWithIntegration() : m_withIntegration);
    const auto sources = TRY(store.sources());
    m_withIntegration = organisations;
    if (sources.empty() && organisations.empty()) {
        m_memory.keep({});
        m_memory.markCurrent(databaseTime(), forwardingPause);
        const auto lease = std::exchange(m_lease, std::nullopt);
        return (lease ? m_node.leases->release(deps.database, *lease) : Result<void>()).map([] { return forwardingPause; });
    }
    const bool areStatesStale = TRY(OutageRecovery(deps.database).isInProgress(false));
    if (areStatesStale) {
        if (!m_hasSeenCurrentStates) // a node that ran through the outage knows which alerts were missed
            m_mayLeadAt = m_node.boot.now() + forwardRetryDelay;
        return forwardInterval;
    }
    m_hasSeenCurrentStates = true;
    m_memory.markCurrent(databaseTime(), forwardRetryDelay);
    if (m_node.outage.notifyMode() == NotifyMode::Standby) { // its copy may contradict the sender's
        m_feeds.clear();
        return forwardInterval;
    }
    if ((!m_lease || !m_node.leases->isHeld(*m_lease)) && m_node.boot.now() >= m_mayLeadAt) {
        m_feeds.clear();
        m_lease = m_node.leases->take(deps.database, u"alert-forwarding"_s, forwardingLease).value_or(std::nullopt);
    }

    Result<Millis> pause = sources.empty() || !m_lease ? forwardRetryDelay : forwardInterval;
    const auto note = [&](const Error &error) { pause = tl::unexpected(error); }; // continues with the other targets
    auto previous = std::exchange(m_feeds, {});
    for (const AlertmanagerSource &source : sources) {
        const std::pair key(source.orgId, source.uid);
        if (m_lease && source.receivesAlerts())
            feed(deps, source, m_feeds[key] = std::move(previous[key])).map_error(note);
        else if (source.receivesAlerts() && m_node.outage.isEnabled)
            readAlerts(deps.database, source.orgId, false).map_error(note);
    }
    if (keepsAlive)
        keepAlive(deps, sources).map_error(note);
    return pause;
}

Result<std::vector<AlertInstance>> AlertForwarder::readAlerts(Database &database, OrgId orgId, bool isFullSync)
{
    auto alerts = TRY(ForwardingStore(database).instances(orgId, isFullSync ? TimePoint() : databaseTime() - latestRecording));
    m_memory.replayMissed(alerts, databaseTime());
    m_memory.noteStored(alerts);
    return alerts;
}

Result<void> AlertForwarder::feed(const ForwardingDependencies &deps, const AlertmanagerSource &source, Feed &state)
{
    if (state.line->open > 0) // otherwise an older state could arrive after a newer one
        return {};
    const Millis now = m_node.boot.now();
    if (state.line->hasFailed.exchange(false)) {
        state.posted.clear();
        state.fullSyncAt = std::min(state.fullSyncAt, now + forwardRetryDelay);
    }
    const bool isFullSync = now >= state.fullSyncAt;
    auto alerts = TRY(readAlerts(deps.database, source.orgId, isFullSync));
    auto posted = isFullSync ? std::map<quint64, TimePoint>() : state.posted;
    std::erase_if(alerts, [&](const AlertInstance &each) {
        const auto known = state.posted.find(instanceHashOf(each));
        posted[instanceHashOf(each)] = each.since;
        const bool isKnown = known != state.posted.end() && known->second == each.since;
        const bool staysHere = each.ruleUid == receivedRuleUid && !source.receivesAlertsExclusively();
        return (isKnown && !(isFullSync && each.isFiring())) || staysHere;
    });
    if (!alerts.empty()) {
        ForwardedAlerts forwarded = TRY(forSource(deps, source, std::move(alerts)));
        post(forwarded, state.line);
        m_memory.add(std::move(forwarded));
    }
    state.posted = std::move(posted);
    if (isFullSync)
        state.fullSyncAt = now + resendInterval;
    return {};
}

Result<void> AlertForwarder::keepAlive(const ForwardingDependencies &deps, const std::vector<AlertmanagerSource> &sources)
{
    m_keepsAliveAt = m_node.boot.now() + resendInterval;
    Result<void> done;
    const auto note = [&](const Error &error) { done = tl::unexpected(error); }; // continues with the other targets
    std::vector<ForwardedAlerts> all;
    for (const OrgId orgId : m_withIntegration) {
        const bool isLeftToOthers = std::ranges::any_of(
            sources, [&](const AlertmanagerSource &each) { return each.orgId == orgId && each.receivesAlertsExclusively(); });
        forIntegrations(deps, orgId, isLeftToOthers)
            .map([&](auto some) { std::ranges::move(some, std::back_inserter(all)); })
            .map_error(note);
    }
    if (m_lease) {
        for (const ForwardedAlerts &each : all)
            post(each, std::make_shared<Line>());
    }
    for (const AlertmanagerSource &source : sources) {
        if (!source.receivesAlerts())
            continue;
        auto firing = TRY(AlertStatesStore(deps.database).firing(source.orgId));
        forSource(deps, source, std::move(firing)).map([&](ForwardedAlerts one) { all.push_back(std::move(one)); }).map_error(note);
    }
    if (done || done.error().code != ErrorCode::Unavailable)
        m_memory.keep(std::move(all));
    return done;
}

Result<ForwardedAlerts> AlertForwarder::forSource(const ForwardingDependencies &deps, const AlertmanagerSource &source,
                                                  std::vector<AlertInstance> alerts)
{
    const auto config = TRY(deps.configs.find(source.orgId));
    const auto settings = TRY(deps.sources.find(source.orgId, {.uid = source.uid}));
    if (!settings)
        return ForwardedAlerts();
    auto request = TRY(requestTo(*settings, source.path));
    request.method = "POST";
    request.connectTimeout = ReceiverTimeouts::of(*m_node.settings).connect;
    request.headers.emplace_back("Content-Type", "application/json");
    std::erase_if(alerts, [&](const AlertInstance &each) {
        return config->isShadowed || each.ruleUid == clusterRuleUid || isOnlyInShadowMode(*config, each);
    });
    return ForwardedAlerts{&m_toSources, std::move(request), std::move(alerts)};
}

Result<std::vector<ForwardedAlerts>> AlertForwarder::forIntegrations(const ForwardingDependencies &deps, OrgId orgId, bool isLeftToOthers)
{
    std::vector<ForwardedAlerts> all;
    ForwardingStore store(deps.database);
    const auto config = TRY(deps.configs.find(orgId));
    auto instances = TRY(store.instances(orgId, TimePoint()));
    std::erase_if(instances, [&](const AlertInstance &each) { return isLeftToOthers && each.ruleUid != clusterRuleUid; });
    for (const ContactPoint &point : config->contactPoints) {
        for (const Integration &integration : point.integrations) {
            if (!integrationTypeOf(integration.type).isAlertmanager || integration.isShadowed)
                continue;
            const auto held = TRY(store.held(orgId, integration.uid));
            std::vector<AlertInstance> alerts;
            std::ranges::copy_if(instances, std::back_inserter(alerts),
                                 [&](const AlertInstance &each) { return each.isFiring() && held.contains(instanceHashOf(each)); });
            const IntegrationSettings settings(integration);
            for (EgressRequest &request : alertmanagerPosts(settings)) {
                ReceiverTimeouts::of(*m_node.settings).applyTo(request, settings);
                all.push_back({&m_toIntegrations, std::move(request), alerts});
            }
        }
    }
    return all;
}

void AlertForwarder::post(const ForwardedAlerts &forwarded, const std::shared_ptr<Line> &line) const
{
    std::vector<AlertInstance> alerts = forwarded.alerts;
    if (m_node.outage.notifyMode() == NotifyMode::Isolated) {
        std::erase_if(alerts, [this](const AlertInstance &each) {
            return !each.isFiring() || (each.isCausedByError() && each.startsAt > m_node.outage.copiedAt);
        });
    }
    EgressRequest request = forwarded.request;
    const QString host = QUrl(fromUtf8(request.url)).host();
    const QString address = QUrl(fromUtf8(request.url)).adjusted(QUrl::RemoveUserInfo).authority();
    constexpr std::size_t batch = 500;
    const TimePoint now = databaseTime();
    const std::string rootUrl = m_node.rootUrl.toString(QUrl::FullyEncoded).toStdString();
    for (std::size_t first = 0; first < alerts.size(); first += batch) {
        request.body.clear();
        JsonWriter json(request.body);
        json.beginArray();
        for (std::size_t i = first; i < std::min(alerts.size(), first + batch); ++i) {
            const NotificationAlert alert(alerts[i], alerts[i].isFiring(), alerts[i].orgId, rootUrl);
            const std::string endsAt = alert.isFiring ? std::string() : formatTimestamp(alert.endsAt());
            writePostableAlert(json, {alert.labels, alert.annotations, formatTimestamp(alerts[i].startsAt), endsAt, alert.generatorUrl},
                               databaseTime());
        }
        json.endArray();
        ++line->open;
        const RefusedAlerts posted{alerts[first].orgId, static_cast<qint64>(std::min(batch, alerts.size() - first)), now, address, now};
        whenFinished(forwarded.egress->send(request), [line, host, posted, url = request.url,
                                                       failures = m_failures](const Result<EgressResponse> &response) {
            const bool hasFailed = !response || response->status / 100 != 2;
            failures->record(url, posted, hasFailed);
            if (!line->isFailing.exchange(hasFailed) && hasFailed)
                qCWarning(lcNotify).noquote() << "failed to forward alerts to an Alertmanager"
                                              << "host" << host << "reason"
                                              << (response ? UserText(u"it returned %1"_s.arg(response->status)) : response.error().detail);
            line->hasFailed = line->hasFailed || hasFailed;
            --line->open;
        });
    }
}

} // namespace mdash

#include "features/alerting/integrations/alertforwarder.h"

#include "base/timestamp.h"
#include "base/utf8.h"
#include "features/alerting/integrations/alertmanagerpost.h"
#include "features/alerting/integrations/messagedata.h"
#include "features/alerting/routing/policyroutes.h"
#include "features/queries/datasourcehttp.h"
#include "platform/work/continuation.h"

#include <QLoggingCategory>
#include <QUrl>

using namespace Qt::StringLiterals;

Q_DECLARE_LOGGING_CATEGORY(lcNotify)

namespace mdash {

namespace {

constexpr Millis forwardsEach{1'500}, postsAllEach{30'000}, forwardsAgainAfter{5'000}, forwardingRests{300'000}, forwardingLease{15'000};
constexpr Millis postingTime{10'000};
constexpr qint64 latestRecording = 60'000; // ms after its tick; a change that is written later is posted with all others

/// Whether all who would be told of @p instance are on trial; also if nobody would, as of a blind rule.
bool isOnlyOnTrial(const NotificationConfig &config, const AlertInstance &instance)
{
    return std::ranges::all_of(groupsOf(config, instance.labels, std::nullopt, instance.ruleUid), [&](const AlertGroupKey &group) {
        const ContactPoint *point = config.find(group.route->receiver);
        return point && !point->integrations.empty() && std::ranges::all_of(point->integrations, &Integration::isWithheld);
    });
}

} // namespace

qint64 AlertForwarder::databaseTime() const
{
    return (m_node.clock.now() + m_node.clockOffset()).time_since_epoch().count();
}

void AlertForwarder::run(const ForwardingMeans &means)
{
    const std::unique_lock lock(m_running, std::try_to_lock);
    if (!lock)
        return;
    const auto pause = round(means);
    if (!pause && pause.error().code != ErrorCode::Unavailable)
        qCWarning(lcNotify).noquote() << "alerts are not handed to Alertmanagers:" << pause.error().detail;
    m_dueAt = m_node.boot.now() + pause.value_or(forwardsAgainAfter);
}

/// Answers how long it is until the next one.
Result<Millis> AlertForwarder::round(const ForwardingMeans &means)
{
    ForwardingStore store(means.database);
    if (m_isWoken.exchange(false))
        m_keepsAliveAt = Millis(0);
    const bool keepsAlive = m_node.boot.now() >= m_keepsAliveAt;
    const auto organisations = keepsAlive ? store.organisationsWithIntegration() : m_withIntegration;
    const auto sources = organisations ? store.sources() : tl::unexpected(organisations.error());
    if (!sources)
        return tl::unexpected(sources.error());
    m_withIntegration = *organisations;
    if (keepsAlive)
        m_keepsAliveAt = m_node.boot.now() + postsAllEach;
    if (sources->empty() && organisations->empty()) {
        const auto lease = std::exchange(m_lease, std::nullopt);
        return (lease ? m_node.leases->release(means.database, *lease) : Result<void>()).map([] { return forwardingRests; });
    }
    if (!m_lease || !m_node.leases->isHeld(*m_lease)) {
        m_feeds.clear();
        m_lease = m_node.leases->take(means.database, u"alert-forwarding"_s, forwardingLease).value_or(std::nullopt);
        if (!m_lease)
            return forwardsAgainAfter;
    }

    Result<Millis> pause = sources->empty() ? forwardsAgainAfter : forwardsEach;
    const auto note = [&](const Error &error) { pause = tl::unexpected(error); }; // and go on with the others
    auto former = std::exchange(m_feeds, {});
    for (const AlertmanagerSource &source : *sources) {
        const std::pair key(source.orgId, source.uid);
        if (source.getsAlerts())
            feed(means, source, m_feeds[key] = std::move(former[key])).map_error(note);
    }
    for (const OrgId orgId : keepsAlive ? *organisations : std::vector<OrgId>()) {
        if (std::ranges::none_of(*sources, [&](const AlertmanagerSource &each) { return each.orgId == orgId && each.getsThemAlone(); }))
            keepAlive(means, orgId).map_error(note);
    }
    return pause;
}

Result<void> AlertForwarder::feed(const ForwardingMeans &means, const AlertmanagerSource &source, Feed &state)
{
    if (state.line->open > 0) // else an older state could arrive after a newer one
        return {};
    const Millis now = m_node.boot.now();
    if (state.line->hasFailed.exchange(false)) {
        state.posted.clear();
        state.wholeAt = std::min(state.wholeAt, now + forwardsAgainAfter);
    }
    const bool isWhole = now >= state.wholeAt;
    auto alerts = ForwardingStore(means.database).instances(source.orgId, isWhole ? 0 : databaseTime() - latestRecording);
    if (!alerts)
        return tl::unexpected(alerts.error());
    auto posted = isWhole ? std::map<quint64, qint64>() : state.posted;
    std::erase_if(*alerts, [&](const AlertInstance &each) {
        const auto known = state.posted.find(toldHashOf(each));
        posted[toldHashOf(each)] = each.since;
        const bool isKnown = known != state.posted.end() && known->second == each.since;
        return (isKnown && !(isWhole && each.isFiring())) || (each.ruleUid == receivedRuleUid && !source.getsThemAlone());
    });
    if (!alerts->empty()) {
        const auto config = means.configs.find(source.orgId);
        const auto settings = config ? means.sources.find(source.orgId, {.uid = source.uid}) : tl::unexpected(config.error());
        if (!settings || !*settings)
            return settings.map([](const auto &) {});
        auto request = requestTo(**settings, source.path);
        if (!request)
            return tl::unexpected(request.error());
        request->method = "POST";
        request->headers.emplace_back("Content-Type", "application/json");
        std::erase_if(*alerts, [&](const AlertInstance &each) { return isOnlyOnTrial(**config, each); });
        post(m_toSources, *request, *alerts, state.line);
    }
    state.posted = std::move(posted);
    if (isWhole)
        state.wholeAt = now + postsAllEach;
    return {};
}

Result<void> AlertForwarder::keepAlive(const ForwardingMeans &means, OrgId orgId)
{
    ForwardingStore store(means.database);
    const auto config = means.configs.find(orgId);
    const auto instances = config ? store.instances(orgId, 0) : tl::unexpected(config.error());
    if (!instances)
        return tl::unexpected(instances.error());
    for (const ContactPoint &point : (*config)->contactPoints) {
        for (const Integration &integration : point.integrations) {
            if (integration.type != "prometheus-alertmanager" || integration.isWithheld)
                continue;
            const auto held = store.held(orgId, integration.uid);
            if (!held)
                return tl::unexpected(held.error());
            std::vector<AlertInstance> alerts;
            std::ranges::copy_if(*instances, std::back_inserter(alerts),
                                 [&](const AlertInstance &each) { return each.isFiring() && held->contains(toldHashOf(each)); });
            for (const EgressRequest &request : alertmanagerPosts(IntegrationSettings(integration)))
                post(m_toIntegrations, request, alerts, std::make_shared<Line>());
        }
    }
    return {};
}

void AlertForwarder::post(Egress &egress, EgressRequest request, const std::vector<AlertInstance> &alerts,
                          const std::shared_ptr<Line> &line) const
{
    constexpr std::size_t batch = 500;
    const std::string rootUrl = m_node.rootUrl.toString(QUrl::FullyEncoded).toStdString();
    request.timeout = postingTime;
    for (std::size_t first = 0; first < alerts.size(); first += batch) {
        request.body.clear();
        JsonWriter json(request.body);
        json.beginArray();
        for (std::size_t i = first; i < std::min(alerts.size(), first + batch); ++i) {
            const ToldAlert alert(alerts[i], alerts[i].isFiring(), alerts[i].orgId, rootUrl);
            const std::string endsAt = alert.isFiring ? std::string() : formatTimestamp(alert.endsAt());
            writeHandedAlert(json, {alert.labels, alert.annotations, formatTimestamp(alerts[i].startsAt), endsAt, alert.generatorUrl},
                             databaseTime());
        }
        json.endArray();
        ++line->open;
        whenFinished(egress.send(request), [line, host = QUrl(fromUtf8(request.url)).host()](const Result<EgressResponse> &answer) {
            const bool hasFailed = !answer || answer->status / 100 != 2;
            if (!line->isTroubled.exchange(hasFailed) && hasFailed)
                qCWarning(lcNotify).noquote() << "an Alertmanager does not take alerts"
                                              << "host" << host << "reason"
                                              << (answer ? u"it answered %1"_s.arg(answer->status) : answer.error().detail);
            line->hasFailed = line->hasFailed || hasFailed;
            --line->open;
        });
    }
}

} // namespace mdash

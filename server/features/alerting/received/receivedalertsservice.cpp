#include "features/alerting/received/receivedalertsservice.h"

#include "base/duration.h"
#include "features/alerting/evaluation/alertrecorder.h"
#include "features/alerting/import/alertoriginstore.h"
#include "features/alerting/import/rulesmerge.h"
#include "features/alerting/received/receivedstep.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 mostReceivedAlerts = 200'000; // of an organisation

std::string receivedLabel(const Labels &labels, const char *name)
{
    const auto found = labels.find(name);
    return found == labels.end() ? std::string() : found->second;
}

ReceivedAlerts completedPosts(const std::vector<ReceivedAlert> &posted, const QString &origin, qint64 now, qint64 resolveTimeout)
{
    ReceivedAlerts alerts;
    for (ReceivedAlert alert : posted) {
        alert.labels[originLabel] = origin.toStdString();
        alert.startsAt = alert.startsAt > 0 ? std::min(alert.startsAt, now) : now;
        alert.endsAt = alert.endsAt > 0 ? alert.endsAt : now + resolveTimeout;
        const std::string hash = labelsHashOf(alert.labels);
        alerts[hash] = std::move(alert);
    }
    return alerts;
}

} // namespace

Result<void> ReceivedAlertsService::readConfig(OrgId orgId)
{
    if (const int era = m_era; std::exchange(m_knownEra, era) != era)
        m_known.clear();
    Known &known = m_known[orgId];
    const auto version = m_configs.version(orgId);
    if (!version || (known.config && known.config->version == *version))
        return version.map([](qint64) {});
    const auto config = m_configs.find(orgId);
    return config.and_then([&](const NotificationConfigPtr &) { return m_configs.document(orgId); })
        .map([&](const NotificationDocument &document) {
            const auto timeout = JsonDocument::parse(document.otherSettings).and_then([](const JsonDocument &others) {
                return parseDuration(others.root()["global"]["resolve_timeout"].string());
            });
            known.resolveTimeout = timeout && timeout->count() > 0 ? timeout->count() : 300'000;
            known.config = *config;
        });
}

Result<void> ReceivedAlertsService::readRules(OrgId orgId)
{
    Known &known = m_known[orgId];
    const auto change = m_rules.lastChange();
    if (!change || *change == known.rulesChange)
        return change.map([](qint64) {});
    return m_rules.list(orgId, {}).map([&](const std::vector<AlertRule> &rules) {
        constexpr qint64 takeOver = 20'000; // of a node's rules by another
        known.rulesChange = *change;
        known.rules.clear();
        for (const AlertRule &rule : rules) {
            if (rule.isPaused || !rule.labels.contains(originLabel))
                continue;
            Namesakes &namesakes = known.rules[{rule.labels.at(originLabel), importedAlertName(rule)}];
            namesakes.uids.append(rule.uid);
            namesakes.patience = std::max<qint64>(namesakes.patience, 2 * Millis(rule.interval).count() + takeOver);
        }
    });
}

/// An alert that has the name of an imported rule waits whether that rule finds it too, and gets no instance while it does.
Result<void> ReceivedAlertsService::hold(OrgId orgId, const ReceivedAlerts &stored, ReceivedAlerts &alerts, qint64 now)
{
    std::map<std::pair<std::string, std::string>, std::vector<ReceivedAlert *>> undecided;
    for (auto &[hash, alert] : alerts) {
        const auto before = stored.find(hash);
        alert.heldUntil = before == stored.end() ? 0 : before->second.heldUntil;
        if (alert.endsAt > now && (before == stored.end() || (alert.heldUntil > 0 && alert.heldUntil <= now)))
            undecided[{receivedLabel(alert.labels, originLabel), receivedLabel(alert.labels, "alertname")}].push_back(&alert);
    }
    if (auto read = undecided.empty() ? Result<void>() : readRules(orgId); !read)
        return read;
    const auto &rules = m_known[orgId].rules;
    for (const auto &[name, named] : undecided) {
        const Namesakes namesakes = rules.contains(name) ? rules.at(name) : Namesakes();
        const bool hasWaited = std::ranges::any_of(named, [](const ReceivedAlert *each) { return each->heldUntil > 0; });
        AlertTwins twins;
        for (const QString &uid : hasWaited ? namesakes.uids : QStringList()) {
            const auto active = m_store.activeOfRule(orgId, uid, now - namesakes.patience);
            if (!active)
                return tl::unexpected(active.error());
            for (const Labels &labels : *active)
                twins.add(labels);
        }
        for (ReceivedAlert *alert : named) {
            const bool waits = !namesakes.uids.isEmpty() && (alert->heldUntil == 0 || twins.of(alert->labels));
            alert->heldUntil = waits ? now + namesakes.patience : 0;
        }
    }
    return {};
}

Result<AlertOrigins> ReceivedAlertsService::begin(OrgId orgId)
{
    return AlertOriginStore(m_database).lock(orgId).and_then([&](const AlertOrigins &origins) {
        return readConfig(orgId).map([&] { return origins; });
    });
}

Result<void> ReceivedAlertsService::write(OrgId orgId, AlertOrigins &origins, const ReceivedAlerts &stored, ReceivedAlerts alerts)
{
    if (auto held = hold(orgId, stored, alerts, origins.now); !held)
        return held;
    ReceivedStep step{origins.now, std::max(origins.now, origins.lastTick + 1)}; // the history has one row an instant
    for (auto &[hash, alert] : alerts) {
        const auto before = stored.find(hash);
        step.follow(hash, before == stored.end() ? nullptr : &before->second, std::move(alert));
    }
    const NotificationConfig &config = *m_known[orgId].config;
    AlertRecord record;
    record.orgId = orgId;
    record.ruleUid = receivedRuleUid;
    record.tick = origins.lastTick = step.tick;
    record.transitions = std::move(step.transitions);
    record.isRegrouped = std::exchange(origins.configVersion, config.version) != config.version;
    for (AlertInstance &instance : step.instances) {
        instance.orgId = orgId;
        record.instances.push_back(&instance);
    }
    if (step.changed.empty() && step.ended.empty() && !record.isRegrouped)
        return {};
    return m_store.put(orgId, step.changed)
        .and_then([&] { return m_store.remove(orgId, step.ended); })
        .and_then([&] { return AlertRecorder(m_database, {}).write(record, config); })
        .and_then([&] { return AlertOriginStore(m_database).write(orgId, origins); });
}

Result<void> ReceivedAlertsService::receive(OrgId orgId, const std::vector<ReceivedAlert> &posted, Address address)
{
    qint64 refused = 0;
    auto done = m_database.transact([&](Transaction &) -> Result<void> {
        auto origins = begin(orgId);
        if (!origins)
            return tl::unexpected(origins.error());
        if (address == Address::OfTrial && !origins->hasTrial())
            return fail(ErrorCode::NotFound, u"the trial has ended"_s);
        const QString origin = address == Address::OfTrial ? origins->ofTrial() : origins->ofPosts();
        if (origin == origins->ofKept())
            origins->postedAt = origins->now;
        ReceivedAlerts alerts = completedPosts(posted, origin, origins->now, m_known[orgId].resolveTimeout);
        const auto stored = m_store.find(orgId, alerts);
        const auto isNew = [&](const auto &each) { return each.second.endsAt > origins->now && !stored->contains(each.first); };
        const auto count =
            stored.and_then([&](const ReceivedAlerts &) { return std::ranges::any_of(alerts, isNew) ? m_store.count(orgId) : 0; });
        if (!count)
            return tl::unexpected(count.error());
        refused = *count >= mostReceivedAlerts ? static_cast<qint64>(std::erase_if(alerts, isNew)) : 0;
        return write(orgId, *origins, *stored, std::move(alerts));
    });
    if (done && refused > 0)
        return fail(ErrorCode::TooManyRequests, u"%1 new alerts are refused: %2 are firing already"_s.arg(refused).arg(mostReceivedAlerts));
    return done;
}

Result<bool> ReceivedAlertsService::look(qint64 dueFrom)
{
    constexpr qint64 mostAtOnce = 5'000;
    const auto all = m_store.organisations(dueFrom);
    if (!all)
        return tl::unexpected(all.error());
    Result<bool> watches = !all->empty();
    for (const ReceivedAlertsStore::Receiving &each : *all) {
        if (!each.needsLook)
            continue;
        const auto done = m_database.transact([&](Transaction &) {
            auto origins = begin(each.orgId);
            const auto due = origins ? m_store.due(each.orgId, dueFrom, origins->now, mostAtOnce) : tl::unexpected(origins.error());
            return due.and_then([&](const ReceivedAlerts &alerts) { return write(each.orgId, *origins, alerts, alerts); });
        });
        if (!done)
            watches = tl::unexpected(done.error());
    }
    return watches;
}

Result<void> ReceivedAlertsService::endTrial(OrgId orgId, AlertOrigins &origins)
{
    return readConfig(orgId)
        .and_then([&] { return m_store.due(orgId, 0, std::numeric_limits<qint64>::max(), 2 * mostReceivedAlerts); })
        .and_then([&](ReceivedAlerts alerts) {
            std::erase_if(alerts, [&](const auto &each) { return !hasOrigin(each.second.labels, origins.ofTrial()); });
            for (auto &[hash, alert] : alerts)
                alert.endsAt = origins.now;
            return write(orgId, origins, alerts, alerts);
        });
}

} // namespace mdash

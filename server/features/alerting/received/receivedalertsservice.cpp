#include "features/alerting/received/receivedalertsservice.h"

#include "base/duration.h"
#include "base/try.h"
#include "features/alerting/evaluation/alertrecorder.h"
#include "features/alerting/received/receivedstep.h"
#include "features/alerting/routing/alertoriginstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 maxReceivedAlerts = 200'000; // per organisation

std::string receivedLabel(const Labels &labels, const char *name)
{
    const auto found = labels.find(name);
    return found == labels.end() ? std::string() : found->second;
}

ReceivedAlerts completedPosts(const std::vector<ReceivedAlert> &posted, const QString &origin, TimePoint now, Millis resolveTimeout)
{
    ReceivedAlerts alerts;
    for (ReceivedAlert alert : posted) {
        alert.labels[originLabel] = origin.toStdString();
        alert.startsAt = alert.startsAt > TimePoint() ? std::min(alert.startsAt, now) : now;
        alert.endsAt = alert.endsAt > TimePoint() ? alert.endsAt : now + resolveTimeout;
        const std::string hash = labelsHashOf(alert.labels);
        alerts[hash] = std::move(alert);
    }
    return alerts;
}

} // namespace

Result<void> ReceivedAlertsService::readConfig(OrgId orgId)
{
    if (const int generation = m_generation; std::exchange(m_knownGeneration, generation) != generation)
        m_known.clear();
    Known &known = m_known[orgId];
    const auto version = TRY(m_configs.version(orgId));
    if (known.config && known.config->version == version)
        return {};
    const auto config = TRY(m_configs.find(orgId));
    return m_configs.document(orgId).map([&](const NotificationDocument &document) {
        const auto timeout = JsonDocument::parse(document.otherSettings).and_then([](const JsonDocument &others) {
            return parseDuration(others.root()["global"]["resolve_timeout"].string());
        });
        known.resolveTimeout = timeout && timeout->count() > 0 ? *timeout : Millis(std::chrono::minutes(5));
        known.config = config;
    });
}

Result<ReceivedAlertsService::RulesByName> ReceivedAlertsService::rulesNamed(OrgId orgId, const std::set<std::string> &names)
{
    constexpr std::chrono::seconds failoverTime{20}; // for another node to take over a node's rules
    AlertRulesStore store(m_database);
    const auto all = TRY(m_rules.read(store, orgId));
    RulesByName byName;
    for (const auto &each : all->rules) {
        if (each->rule.isPaused || !names.contains(each->alertName))
            continue;
        SameNameRules &sameNameRules = byName[{each->origin, each->alertName}];
        sameNameRules.uids.append(each->rule.uid);
        sameNameRules.timeout = std::max<Millis>(sameNameRules.timeout, 2 * each->rule.interval + failoverTime);
    }
    return byName;
}

/// An alert with the name of an imported rule is held back to see whether that rule produces it too. It gets no instance as long as the
/// rule does.
Result<void> ReceivedAlertsService::hold(OrgId orgId, const ReceivedAlerts &stored, ReceivedAlerts &alerts, TimePoint now)
{
    std::map<std::pair<std::string, std::string>, std::vector<ReceivedAlert *>> undecided;
    for (auto &[hash, alert] : alerts) {
        const auto before = stored.find(hash);
        alert.heldUntil = before == stored.end() ? TimePoint() : before->second.heldUntil;
        if (alert.endsAt > now && (before == stored.end() || (alert.heldUntil > TimePoint() && alert.heldUntil <= now)))
            undecided[{receivedLabel(alert.labels, originLabel), receivedLabel(alert.labels, "alertname")}].push_back(&alert);
    }
    std::set<std::string> names;
    for (const auto &[name, named] : undecided)
        names.insert(name.second);
    const RulesByName rules = TRY(names.empty() ? RulesByName() : rulesNamed(orgId, names));
    for (const auto &[name, named] : undecided) {
        const bool isImported = rules.contains(name);
        // A rule that has lost its origin still has it on the alerts that were firing then.
        const auto found = isImported ? rules.find(name) : rules.find({std::string(), name.second});
        const SameNameRules sameNameRules = found == rules.end() ? SameNameRules() : found->second;
        const bool hasWaited = std::ranges::any_of(named, [](const ReceivedAlert *each) { return each->heldUntil > TimePoint(); });
        DuplicateAlertIndex duplicates;
        for (const QString &uid : hasWaited ? sameNameRules.uids : QStringList()) {
            const auto active = TRY(m_store.activeOfRule(orgId, uid, now - sameNameRules.timeout));
            for (const Labels &labels : active) {
                if (isImported || receivedLabel(labels, originLabel) == name.first)
                    duplicates.add(labels);
            }
        }
        for (ReceivedAlert *alert : named) {
            const bool waits = alert->heldUntil == TimePoint() ? isImported : duplicates.of(alert->labels).has_value();
            alert->heldUntil = waits ? now + sameNameRules.timeout : TimePoint();
        }
    }
    return {};
}

Result<AlertOrigins> ReceivedAlertsService::begin(OrgId orgId)
{
    const AlertOrigins origins = TRY(AlertOriginStore(m_database).lock(orgId));
    return readConfig(orgId).map([&] { return origins; });
}

Result<void> ReceivedAlertsService::write(OrgId orgId, AlertOrigins &origins, const ReceivedAlerts &stored, ReceivedAlerts alerts,
                                          std::optional<TimePoint> postedAt)
{
    TRY(hold(orgId, stored, alerts, origins.now));
    ReceivedStep step{origins.now, std::max(origins.now, origins.lastTick + Millis(1))}; // the history has one row per timestamp
    for (auto &[hash, alert] : alerts) {
        const auto before = stored.find(hash);
        step.follow(hash, before == stored.end() ? nullptr : &before->second, std::move(alert));
    }
    const NotificationConfig &config = *m_known[orgId].config;
    AlertRecord record;
    record.orgId = orgId;
    record.ruleUid = receivedRuleUid;
    origins.lastTick = step.tick;
    record.tick = step.tick;
    record.transitions = std::move(step.transitions);
    for (AlertTransition &transition : record.transitions) // a flush compares it with the notifications of the outage
        transition.tick = postedAt.value_or(step.tick);
    record.isRegrouped = std::exchange(origins.configVersion, config.version) != config.version;
    for (AlertInstance &instance : step.instances) {
        instance.orgId = orgId;
        instance.lastTick = postedAt.value_or(step.tick); // the journals order changes by these two times
        instance.since = instance.isFiring() ? instance.since : instance.lastTick;
        record.instances.push_back(&instance);
    }
    if (step.changed.empty() && step.ended.empty() && !record.isRegrouped)
        return {};
    TRY(m_store.put(orgId, step.changed));
    TRY(m_store.remove(orgId, step.ended));
    TRY(AlertRecorder(m_database, {}).write(record, config));
    return AlertOriginStore(m_database).write(orgId, origins);
}

Result<void> ReceivedAlertsService::receive(OrgId orgId, const std::vector<ReceivedAlert> &posted, Address address)
{
    qint64 rejected = 0;
    auto done = m_database.transact([&](Transaction &) -> Result<void> {
        auto origins = TRY(begin(orgId));
        if (address == Address::OfShadow && !origins.hasShadowRun())
            return fail(ErrorCode::NotFound, userText("shadow.ended", u"shadow mode has ended"_s));
        const QString origin = address == Address::OfShadow ? origins.ofShadow() : origins.ofPosts();
        if (origin == origins.ofKept())
            origins.postedAt = origins.now;
        ReceivedAlerts alerts = completedPosts(posted, origin, origins.now, m_known[orgId].resolveTimeout);
        const auto stored = TRY(m_store.find(orgId, alerts));
        const auto isNew = [&](const auto &each) { return each.second.endsAt > origins.now && !stored.contains(each.first); };
        const auto count = TRY(std::ranges::any_of(alerts, isNew) ? m_store.count(orgId) : 0);
        rejected = count >= maxReceivedAlerts ? static_cast<qint64>(std::erase_if(alerts, isNew)) : 0;
        if (onPosted)
            TRY(onPosted(orgId, alerts, origins.now));
        return write(orgId, origins, stored, std::move(alerts));
    });
    if (done && rejected > 0)
        return fail(ErrorCode::TooManyRequests,
                    userText("alerts.limitReached", u"%1 new alerts were rejected: %2 are already firing"_s, rejected, maxReceivedAlerts));
    return done;
}

Result<void> ReceivedAlertsService::replay(OrgId orgId, const ReceivedAlerts &posted, TimePoint postedAt)
{
    return m_database.transact([&](Transaction &) -> Result<void> {
        auto origins = TRY(begin(orgId));
        const auto changed = TRY(m_store.changedAfter(orgId, posted, postedAt));
        const auto stored = TRY(m_store.find(orgId, posted));
        ReceivedAlerts alerts = posted;
        std::erase_if(alerts, [&](const auto &each) {
            const auto known = stored.find(each.first);
            const TimePoint coveredTo = known == stored.end() ? origins.now : std::max(origins.now, known->second.endsAt);
            return changed.contains(each.first) || (each.second.endsAt > postedAt && each.second.endsAt <= coveredTo);
        });
        for (auto &[hash, alert] : alerts) {
            if (alert.endsAt <= postedAt) // a resolution stays one, even if the node that accepted it had a later time
                alert.endsAt = std::min(alert.endsAt, origins.now);
        }
        return write(orgId, origins, stored, std::move(alerts), postedAt);
    });
}

Result<bool> ReceivedAlertsService::check(TimePoint dueFrom)
{
    constexpr qint64 maxConcurrent = 5'000;
    const auto all = TRY(m_store.organisations(dueFrom));
    Result<bool> watches = !all.empty();
    for (const ReceivedAlertsStore::Receiving &each : all) {
        if (!each.needsCheck)
            continue;
        const auto done = m_database.transact([&](Transaction &) -> Result<void> {
            auto origins = TRY(begin(each.orgId));
            const ReceivedAlerts alerts = TRY(m_store.due(each.orgId, dueFrom, origins.now, maxConcurrent));
            return write(each.orgId, origins, alerts, alerts);
        });
        if (!done)
            watches = tl::unexpected(done.error());
    }
    return watches;
}

Result<void> ReceivedAlertsService::endShadow(OrgId orgId, AlertOrigins &origins)
{
    TRY(readConfig(orgId));
    ReceivedAlerts alerts = TRY(m_store.due(orgId, TimePoint(), TimePoint::max(), 2 * maxReceivedAlerts));
    std::erase_if(alerts, [&](const auto &each) { return !hasOrigin(each.second.labels, origins.ofShadow()); });
    for (auto &[hash, alert] : alerts)
        alert.endsAt = origins.now;
    return write(orgId, origins, alerts, alerts);
}

} // namespace mdash

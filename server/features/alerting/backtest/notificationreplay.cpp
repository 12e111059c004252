#include "features/alerting/backtest/notificationreplay.h"

#include "base/try.h"

#include <set>

namespace mdash {

namespace {

/// The rows of alert_group, its members and alert_told, in memory.
class GroupReplay
{
public:
    GroupReplay(const NotificationConfig &config, const PastAlerting &past, const ReplayListener &listener)
        : m_config(config), m_past(past), m_listener(listener)
    {
        std::set<std::pair<std::string, QString>> seen;
        for (const PastNotification &message : past.messages) {
            if (message.state == NotificationState::Superseded || !seen.emplace(message.groupId, message.integrationUid).second)
                continue;
            m_lastOfGroup.try_emplace(message.groupId, &message);
            for (const auto &entry : message.notifiedSet.entries())
                m_heldSince.try_emplace({entry.first, message.integrationUid}, message.decidedAt);
        }
    }

    void follow(const ReplayedChange &change);
    void apply(const ReplayedChange &change);
    Result<void> flushBefore(TimePoint timestamp);

private:
    struct Group
    {
        AlertGroupKey key;
        std::map<quint64, AlertInstance> members;
        std::map<QString, NotificationLogEntry> logEntries;
        TimePoint scheduleOrigin{}, dueAt = neverFlushed;
    };

    bool restoreState(Group &group, quint64 instance);
    void schedule(Group &group, TimePoint timestamp);
    void flush(Group &group);

    const NotificationConfig &m_config;
    const PastAlerting &m_past;
    const ReplayListener &m_listener;
    const TimePoint m_start = m_past.at;
    std::map<std::string, const PastNotification *> m_lastOfGroup;
    std::map<std::pair<quint64, QString>, TimePoint> m_heldSince; // by instance and integration, before the replay
    std::map<std::string, Group> m_groups;
    std::set<std::pair<TimePoint, std::string>> m_due;
    std::map<quint64, Labels> m_inhibiting;
};

void GroupReplay::follow(const ReplayedChange &change)
{
    for (const AlertGroupKey &key : groupsOf(m_config, change.instance.labels, change.routes, change.instance.ruleUid)) {
        const auto [group, isNew] = m_groups.try_emplace(key.groupId, Group{key});
        const auto last = m_lastOfGroup.find(key.groupId);
        if (!isNew || last == m_lastOfGroup.end())
            continue;
        const PastNotification &message = *last->second;
        group->second.scheduleOrigin = message.scheduleOrigin > TimePoint() ? message.scheduleOrigin : message.decidedAt;
        // the group was not idle
        if (!message.notifiedSet.isEmpty() || nextFlushTime(*key.route, group->second.scheduleOrigin, message.decidedAt) > m_start)
            schedule(group->second, nextFlushTime(*key.route, group->second.scheduleOrigin, m_start));
    }
}

/// Returns true if an integration of @p group had @p instance as firing at the start of the replay.
bool GroupReplay::restoreState(Group &group, quint64 instance)
{
    bool isHeld = false;
    for (const Recipient &each : recipientsOf(m_config, group.key.route->receiver)) {
        const auto since = m_heldSince.find({instance, each.integration.uid});
        if (since == m_heldSince.end())
            continue;
        NotificationLogEntry &logEntry = group.logEntries[each.integration.uid];
        logEntry.integrationUid = each.integration.uid;
        logEntry.notified.add(instance, true);
        logEntry.notifiedAt = std::max(logEntry.notifiedAt, since->second);
        isHeld = true;
    }
    return isHeld;
}

void GroupReplay::schedule(Group &group, TimePoint timestamp)
{
    m_due.erase({group.dueAt, group.key.groupId});
    group.dueAt = timestamp;
    if (timestamp != neverFlushed)
        m_due.emplace(timestamp, group.key.groupId);
}

void GroupReplay::apply(const ReplayedChange &change)
{
    const AlertInstance &instance = change.instance;
    const quint64 hash = instanceHashOf(instance);
    m_inhibiting.erase(hash);
    if (Labels labels = withRuleUid(instance.labels, instance.ruleUid); instance.isFiring() && mayInhibit(m_config, labels))
        m_inhibiting.emplace(hash, std::move(labels));
    for (const AlertGroupKey &key : groupsOf(m_config, instance.labels, change.routes, instance.ruleUid)) {
        const auto found = m_groups.find(key.groupId);
        if (found == m_groups.end())
            continue;
        Group &group = found->second;
        const bool wasHeld = instance.since <= m_start && (instance.isFiring() || group.dueAt != neverFlushed) && restoreState(group, hash);
        if (!instance.isFiring() && !wasHeld && !group.members.contains(hash))
            continue;
        group.members.insert_or_assign(hash, instance);
        if (group.dueAt == neverFlushed)
            group.scheduleOrigin = instance.since + key.route->groupWait;
        schedule(group,
                 std::min(group.dueAt, nextFlushTime(*key.route, group.scheduleOrigin, std::max(instance.since - Millis(1), m_start))));
    }
}

void GroupReplay::flush(Group &group)
{
    const NotificationRoute &route = *group.key.route;
    FlushInput input{.config = m_config, .route = route, .scheduleOrigin = group.scheduleOrigin, .now = group.dueAt};
    for (const auto &[hash, instance] : group.members)
        input.instances.push_back(instance);
    for (const auto &[uid, logEntry] : group.logEntries)
        input.logEntries.push_back(logEntry);
    std::vector<Labels> firingLabels;
    for (const auto &[hash, labels] : m_inhibiting)
        firingLabels.push_back(labels);
    const Inhibitors inhibitors(input.config.inhibitRules, firingLabels);
    input.inhibitors = &inhibitors;
    input.setSilences(m_past.silences);
    const FlushPlan plan = decide(input);
    TimePoint quietTo = input.now + route.repeatInterval; // skips flushes that cannot produce a notification
    for (const IntegrationFlush &each : plan.integrations) {
        NotificationLogEntry &logEntry = group.logEntries[each.integrationUid];
        logEntry.integrationUid = each.integrationUid;
        if (each.message) {
            m_listener.onMessage(group.key, input, each);
            logEntry.notified = each.message->notifiedSet;
            logEntry.notifiedAt = input.now;
        } else if (each.notified) {
            logEntry.notified = *each.notified;
        }
        if (each.reason != FlushReason::FallbackIdle)
            quietTo = std::min(quietTo, each.reason == FlushReason::Unchanged
                                            ? logEntry.notifiedAt + route.repeatInterval - maxFlushDelay - Millis(1)
                                            : TimePoint());
    }
    for (const std::size_t position : plan.removable)
        group.members.erase(instanceHashOf(input.instances[position]));
    const bool mayWorsen = std::ranges::any_of(m_past.silences, [&](const Silence &each) {
        return each.acknowledgement && each.acknowledgement->hasWorsened && each.endsAt > input.now && each.endsAt <= quietTo;
    });
    schedule(group, std::max(plan.nextFlushAt, mayWorsen ? TimePoint() : nextFlushTime(route, group.scheduleOrigin, quietTo)));
}

Result<void> GroupReplay::flushBefore(TimePoint timestamp)
{
    while (!m_due.empty() && m_due.begin()->first < timestamp) {
        TRY(m_listener.shouldContinue());
        flush(m_groups.at(m_due.begin()->second));
    }
    return {};
}

} // namespace

Result<void> replayNotifications(const NotificationConfig &config, const PastAlerting &past, const std::vector<ReplayedChange> &changes,
                                 TimePoint to, const ReplayListener &listener)
{
    std::multimap<TimePoint, const ReplayedChange *> inOrder;
    GroupReplay replay(config, past, listener);
    for (const ReplayedChange &change : changes) {
        inOrder.emplace(change.instance.since, &change);
        if (listener.concerns(change.instance.ruleUid))
            replay.follow(change);
    }
    for (const auto &[tick, change] : inOrder) {
        TRY(replay.flushBefore(tick));
        replay.apply(*change);
    }
    return replay.flushBefore(to + Millis(1));
}

} // namespace mdash

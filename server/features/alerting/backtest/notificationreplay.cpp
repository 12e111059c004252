#include "features/alerting/rehearsal/messagereplay.h"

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
        for (const PastMessage &message : past.messages) {
            if (message.state == MessageState::Superseded || !seen.emplace(message.groupId, message.integrationUid).second)
                continue;
            m_lastOfGroup.try_emplace(message.groupId, &message);
            for (const auto &entry : message.tells.entries())
                m_heldSince.try_emplace({entry.first, message.integrationUid}, message.decidedAt);
        }
    }

    void follow(const ReplayedChange &change);
    void apply(const ReplayedChange &change);
    Result<void> flushBefore(qint64 instant);

private:
    struct Group
    {
        AlertGroupKey key;
        std::map<quint64, AlertInstance> members;
        std::map<QString, ToldIntegration> told;
        qint64 gridFrom = 0, dueAt = neverFlushed;
    };

    bool recall(Group &group, quint64 instance);
    void schedule(Group &group, qint64 instant);
    void flush(Group &group);

    const NotificationConfig &m_config;
    const PastAlerting &m_past;
    const ReplayListener &m_listener;
    std::map<std::string, const PastMessage *> m_lastOfGroup;
    std::map<std::pair<quint64, QString>, qint64> m_heldSince; // by instance and integration, before the replay
    std::map<std::string, Group> m_groups;
    std::set<std::pair<qint64, std::string>> m_due;
    std::map<quint64, Labels> m_inhibiting;
};

void GroupReplay::follow(const ReplayedChange &change)
{
    for (const AlertGroupKey &key : groupsOf(m_config, change.instance.labels, change.routes, change.instance.ruleUid)) {
        const auto [group, isNew] = m_groups.try_emplace(key.groupId, Group{key});
        const auto last = m_lastOfGroup.find(key.groupId);
        if (!isNew || last == m_lastOfGroup.end())
            continue;
        const PastMessage &message = *last->second;
        group->second.gridFrom = message.gridFrom > 0 ? message.gridFrom : message.decidedAt;
        if (!message.tells.isEmpty() || nextSlot(*key.route, group->second.gridFrom, message.decidedAt) > m_past.at) // it was not idle
            schedule(group->second, nextSlot(*key.route, group->second.gridFrom, m_past.at));
    }
}

/// True if an integration of @p group held @p instance as firing when the replay begins.
bool GroupReplay::recall(Group &group, quint64 instance)
{
    bool isHeld = false;
    for (const Recipient &each : recipientsOf(m_config, group.key.route->receiver)) {
        const auto since = m_heldSince.find({instance, each.integration.uid});
        if (since == m_heldSince.end())
            continue;
        ToldIntegration &told = group.told[each.integration.uid];
        told.integrationUid = each.integration.uid;
        told.told.add(instance, true);
        told.toldAt = std::max(told.toldAt, since->second);
        isHeld = true;
    }
    return isHeld;
}

void GroupReplay::schedule(Group &group, qint64 instant)
{
    m_due.erase({group.dueAt, group.key.groupId});
    group.dueAt = instant;
    if (instant != neverFlushed)
        m_due.emplace(instant, group.key.groupId);
}

void GroupReplay::apply(const ReplayedChange &change)
{
    const AlertInstance &instance = change.instance;
    const quint64 hash = toldHashOf(instance);
    m_inhibiting.erase(hash);
    if (Labels labels = withRuleUid(instance.labels, instance.ruleUid); instance.isFiring() && mayInhibit(m_config, labels))
        m_inhibiting.emplace(hash, std::move(labels));
    for (const AlertGroupKey &key : groupsOf(m_config, instance.labels, change.routes, instance.ruleUid)) {
        const auto found = m_groups.find(key.groupId);
        if (found == m_groups.end())
            continue;
        Group &group = found->second;
        const bool wasHeld = instance.since <= m_past.at && (instance.isFiring() || group.dueAt != neverFlushed) && recall(group, hash);
        if (!instance.isFiring() && !wasHeld && !group.members.contains(hash))
            continue;
        group.members.insert_or_assign(hash, instance);
        if (group.dueAt == neverFlushed)
            group.gridFrom = instance.since + key.route->groupWait.count();
        schedule(group, std::min(group.dueAt, nextSlot(*key.route, group.gridFrom, std::max(instance.since - 1, m_past.at))));
    }
}

void GroupReplay::flush(Group &group)
{
    const NotificationRoute &route = *group.key.route;
    FlushQuestion question{.config = m_config, .route = route, .gridFrom = group.gridFrom, .instant = group.dueAt};
    for (const auto &[hash, instance] : group.members)
        question.instances.push_back(instance);
    for (const auto &[uid, told] : group.told)
        question.told.push_back(told);
    for (const auto &[hash, labels] : m_inhibiting)
        question.firingLabels.push_back(labels);
    question.takeSilences(m_past.silences);
    const FlushAnswer answer = decide(question);
    qint64 quietTo = question.instant + route.repeatInterval.count(); // slots at which nothing can be said are left out
    for (const IntegrationFlush &each : answer.integrations) {
        ToldIntegration &told = group.told[each.integrationUid];
        told.integrationUid = each.integrationUid;
        if (each.message) {
            m_listener.onMessage(group.key, question, each);
            told.told = each.message->tells;
            told.toldAt = question.instant;
        } else if (each.told) {
            told.told = *each.told;
        }
        if (each.reason != FlushReason::StandsBy)
            quietTo =
                std::min(quietTo, each.reason == FlushReason::Unchanged ? told.toldAt + route.repeatInterval.count() - latestLook - 1 : 0);
    }
    for (const std::size_t place : answer.settled)
        group.members.erase(toldHashOf(question.instances[place]));
    const bool mayWorsen = std::ranges::any_of(m_past.silences, [&](const Silence &each) {
        return each.acknowledgement && each.acknowledgement->hasWorsened && each.endsAt > question.instant && each.endsAt <= quietTo;
    });
    schedule(group, std::max(answer.nextFlushAt, mayWorsen ? 0 : nextSlot(route, group.gridFrom, quietTo)));
}

Result<void> GroupReplay::flushBefore(qint64 instant)
{
    while (!m_due.empty() && m_due.begin()->first < instant) {
        if (auto allowed = m_listener.mayGoOn(); !allowed)
            return allowed;
        flush(m_groups.at(m_due.begin()->second));
    }
    return {};
}

} // namespace

Result<void> replayMessages(const NotificationConfig &config, const PastAlerting &past, const std::vector<ReplayedChange> &changes,
                            qint64 to, const ReplayListener &listener)
{
    std::multimap<qint64, const ReplayedChange *> inOrder;
    GroupReplay replay(config, past, listener);
    for (const ReplayedChange &change : changes) {
        inOrder.emplace(change.instance.since, &change);
        if (listener.concerns(change.instance.ruleUid))
            replay.follow(change);
    }
    for (const auto &[tick, change] : inOrder) {
        if (auto flushed = replay.flushBefore(tick); !flushed)
            return flushed;
        replay.apply(*change);
    }
    return replay.flushBefore(to + 1);
}

} // namespace mdash

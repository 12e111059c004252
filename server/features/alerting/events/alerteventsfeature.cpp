#include "features/alerting/events/alerteventsfeature.h"

#include "api/codec/describedjson.h"
#include "api/livereports.h"
#include "features/operations/live/liveclient.h"

#include <span>

namespace mdash {
namespace {

constexpr auto alertEventsTopic = "alert-states"; // payload: organisation, a space, an AlertStateEvent

AlertStateEvent stateEventOf(const AlertRecord &record, const QString &node)
{
    constexpr std::size_t limit = 100;
    std::map<std::string_view, Labels> labels; // of the instances in the event
    const std::span notified(record.transitions.data(), std::min(record.transitions.size(), limit));
    for (const AlertTransition &one : notified)
        labels.try_emplace(one.labelsHash);
    for (const AlertInstance *one : record.instances) {
        if (const auto wanted = labels.find(one->labelsHash); wanted != labels.end())
            wanted->second = withoutInternal(one->labels);
    }
    AlertStateEvent event{record.ruleUid, node, {}, std::ssize(record.transitions) - std::ssize(notified)};
    for (const AlertTransition &one : notified) {
        event.transitions.push_back({record.ruleUid, one.labelsHash, labels[one.labelsHash], epochMillisOf(record.tickOf(one)),
                                     nameOf(one.from), nameOf(one.to), one.reason, one.value});
    }
    return event;
}

bool mayReceiveAlertEvents(const ReadableAlerts &readable, const PendingAlertEvent &event)
{
    const auto predecessor = readable.predecessors.find(event.ruleUid);
    const auto isListed = [&](const std::string &labelsHash) { return event.json.find(labelsHash) != std::string::npos; };
    return readable.has(event.ruleUid) &&
           (predecessor == readable.predecessors.end() || std::ranges::none_of(predecessor->second.labelsHashes, isListed));
}

} // namespace

AlertEventsNode::AlertEventsNode(NodeBase &node, Dependencies deps) : m_live(deps.get<LiveNode>())
{
    m_live.listen(alertEventsTopic, [this](const std::string &text) { receive(text); });
    deps.get<EvaluationNode>().onRecorded([this, name = node.name()](const AlertRecord &record) {
        if (record.transitions.empty())
            return;
        const std::string text = std::to_string(record.orgId.value) + ' ' + jsonOf(stateEventOf(record, name));
        m_live.publishToPeers(alertEventsTopic, text);
        receive(text);
    });
}

void AlertEventsNode::receive(const std::string &text)
{
    constexpr std::size_t maxWaiting = 2'000;
    const OrgId orgId{std::strtoll(text.c_str(), nullptr, 10)};
    if (!m_live.hub.hasSubscribers(LiveChannel::ofAlertStates(orgId).name()))
        return;
    std::string json = text.substr(text.find(' ') + 1);
    const auto document = JsonDocument::parse(json);
    if (!document)
        return;
    const std::lock_guard lock(m_mutex);
    if (m_waiting[orgId].size() < maxWaiting)
        m_waiting[orgId].push_back({document->root()["ruleUid"].text(), std::move(json)});
    m_isPublishing = m_isPublishing || m_post([this](Worker &worker) { publishPending(worker); });
}

void AlertEventsNode::publishPending(Worker &worker)
{
    std::unique_lock lock(m_mutex);
    while (!m_waiting.empty()) {
        const auto taken = std::exchange(m_waiting, {});
        lock.unlock();
        for (const auto &ofOrg : taken)
            Work::current().run([&] { worker.publish(ofOrg.first, ofOrg.second); });
        lock.lock();
    }
    m_isPublishing = false;
}

void AlertEventsWorker::publish(OrgId orgId, const std::vector<PendingAlertEvent> &events)
{
    const std::string channel = LiveChannel::ofAlertStates(orgId).name();
    const auto clients = m_hub.subscribersOf(channel);
    std::map<std::tuple<UserId, TokenId, OrgRole>, ReadableAlerts> byCaller; // computed once for all tabs of a user
    std::map<const LiveClient *, const ReadableAlerts *> permissions;
    QStringList ruleUids;
    std::ranges::transform(events, std::back_inserter(ruleUids), &PendingAlertEvent::ruleUid);
    for (const auto &client : clients) {
        const Principal &caller = client->caller();
        const auto [known, isNew] = byCaller.try_emplace({caller.userId, caller.tokenId, caller.role});
        if (isNew)
            known->second = readableBy(caller, ruleUids);
        permissions.emplace(client.get(), &known->second);
    }
    for (const PendingAlertEvent &one : events) {
        m_hub.push(channel, livePublication(channel, one.json), [&](const LiveClient &client) {
            const auto own = permissions.find(&client);
            return own != permissions.end() && mayReceiveAlertEvents(*own->second, one);
        });
    }
}

/// Returns no rules if the permissions cannot be read.
ReadableAlerts AlertEventsWorker::readableBy(const Principal &caller, const QStringList &ruleUids)
{
    if (caller.role == OrgRole::Admin)
        return {}; // all
    ReadableAlerts nothing{{}, std::set<QString>()};
    if (!m_authorizer.hasAction(caller, "alert.rules:read").value_or(false))
        return nothing;
    return m_states.readableAmong(caller, ruleUids).value_or(nothing);
}

} // namespace mdash

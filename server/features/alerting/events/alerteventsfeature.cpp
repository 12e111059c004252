#include "features/alerting/news/alertnewsfeature.h"

#include "api/describedjson.h"
#include "api/livereports.h"
#include "features/live/liveclient.h"

#include <span>

namespace mdash {
namespace {

constexpr auto alertNewsTopic = "alert-states"; // organisation, a space, an AlertStateNews

AlertStateNews stateNewsOf(const AlertRecord &record, const QString &node)
{
    constexpr std::size_t most = 100;
    std::map<std::string_view, Labels> labels; // of those that are told
    const std::span told(record.transitions.data(), std::min(record.transitions.size(), most));
    for (const AlertTransition &one : told)
        labels.try_emplace(one.labelsHash);
    for (const AlertInstance *one : record.instances) {
        if (const auto wanted = labels.find(one->labelsHash); wanted != labels.end())
            wanted->second = withoutInternal(one->labels);
    }
    AlertStateNews news{record.ruleUid, node, {}, std::ssize(record.transitions) - std::ssize(told)};
    for (const AlertTransition &one : told) {
        news.transitions.push_back(
            {record.ruleUid, one.labelsHash, labels[one.labelsHash], record.tick, nameOf(one.from), nameOf(one.to), one.reason, one.value});
    }
    return news;
}

bool mayHearAlertNews(const ReadableAlerts &readable, const AlertNewsToTell &news)
{
    const auto predecessor = readable.predecessors.find(news.ruleUid);
    const auto isListed = [&](const std::string &labelsHash) { return news.json.find(labelsHash) != std::string::npos; };
    return readable.has(news.ruleUid) &&
           (predecessor == readable.predecessors.end() || std::ranges::none_of(predecessor->second.labelsHashes, isListed));
}

} // namespace

AlertNewsNode::AlertNewsNode(NodeBase &node, Needs needs) : m_live(needs.get<LiveNode>())
{
    m_live.listen(alertNewsTopic, [this](const std::string &text) { take(text); });
    needs.get<EvaluationNode>().onRecorded([this, name = node.name()](const AlertRecord &record) {
        if (record.transitions.empty())
            return;
        const std::string text = std::to_string(record.orgId.value) + ' ' + jsonOf(stateNewsOf(record, name));
        m_live.tellOthers(alertNewsTopic, text);
        take(text);
    });
}

void AlertNewsNode::take(const std::string &text)
{
    constexpr std::size_t mostWaiting = 2'000;
    const OrgId orgId{std::strtoll(text.c_str(), nullptr, 10)};
    if (!m_live.hub.hasSubscribers(LiveChannel::ofAlertStates(orgId).name()))
        return;
    std::string json = text.substr(text.find(' ') + 1);
    const auto document = JsonDocument::parse(json);
    if (!document)
        return;
    const std::lock_guard lock(m_mutex);
    if (m_waiting[orgId].size() < mostWaiting)
        m_waiting[orgId].push_back({document->root()["ruleUid"].text(), std::move(json)});
    m_isTelling = m_isTelling || m_post([this](Worker &worker) { tellWaiting(worker); });
}

void AlertNewsNode::tellWaiting(Worker &worker)
{
    std::unique_lock lock(m_mutex);
    while (!m_waiting.empty()) {
        const auto taken = std::exchange(m_waiting, {});
        lock.unlock();
        for (const auto &[orgId, news] : taken)
            worker.tell(orgId, news);
        lock.lock();
    }
    m_isTelling = false;
}

void AlertNewsWorker::tell(OrgId orgId, const std::vector<AlertNewsToTell> &news)
{
    const std::string channel = LiveChannel::ofAlertStates(orgId).name();
    const auto clients = m_hub.subscribersOf(channel);
    std::map<std::tuple<UserId, TokenId, OrgRole>, ReadableAlerts> byCaller; // asked once for all tabs of a person
    std::map<const LiveClient *, const ReadableAlerts *> rights;
    for (const auto &client : clients) {
        const Principal &caller = client->caller();
        const auto [known, isNew] = byCaller.try_emplace({caller.userId, caller.tokenId, caller.role});
        if (isNew)
            known->second = readableBy(caller, news.size() == 1 ? news.front().ruleUid : QString());
        rights.emplace(client.get(), &known->second);
    }
    for (const AlertNewsToTell &one : news) {
        m_hub.push(channel, livePublication(channel, one.json), [&](const LiveClient &client) {
            const auto his = rights.find(&client);
            return his != rights.end() && mayHearAlertNews(*his->second, one);
        });
    }
}

/// Nothing, where that cannot be found out.
ReadableAlerts AlertNewsWorker::readableBy(const Principal &caller, const QString &onlyRule)
{
    if (caller.role == OrgRole::Admin)
        return {}; // all
    ReadableAlerts nothing{{}, std::set<QString>()};
    if (!m_authorizer.hasAction(caller, "alert.rules:read").value_or(false))
        return nothing;
    return m_states.readable(caller, onlyRule).value_or(nothing);
}

} // namespace mdash

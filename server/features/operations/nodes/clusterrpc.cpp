#include "features/nodes/noderounds.h"

#include "api/describedjson.h"
#include "base/utf8.h"
#include "features/live/livefeature.h"
#include "platform/crypto/random.h"

namespace mdash {
namespace {

constexpr auto nodeQuestionTopic = "node-question"; // a NodeQuestion
constexpr auto nodeAnswerTopic = "node-answer"; // round, node id and JSON, with a space between

std::chrono::seconds patienceOfRound(NodeQuestion::Kind kind)
{
    switch (kind) {
    case NodeQuestion::Kind::SourceHealth:
    case NodeQuestion::Kind::ReceiverReach: return std::chrono::seconds(12); // each takes at most 10 s
    case NodeQuestion::Kind::ReceiverTest: return std::chrono::seconds(20); // a test message has 15 s
    default: return std::chrono::seconds(5);
    }
}

} // namespace

NodeRounds::NodeRounds(NodeBase &node, Needs needs) : m_node(node), m_live(needs.get<LiveNode>())
{
    m_live.listen(nodeQuestionTopic, [this](const std::string &text) { takeQuestion(text); });
    m_live.listen(nodeAnswerTopic, [this](const std::string &text) { takeAnswer(text); });
    answerWith(NodeQuestion::Kind::RollCall, [](const NodeQuestion &, const TellAnswer &tell) { tell("{}"); });
}

/// Before nodes can say whom they hear, each has to speak once.
void NodeRounds::ask(NodeQuestion question, Done done)
{
    if (question.kind != NodeQuestion::Kind::Reach)
        return begin(std::move(question), std::move(done));
    begin({.to = question.to}, [this, done = std::move(done)](const Answers &present) {
        NodeQuestion reach{.kind = NodeQuestion::Kind::Reach, .to = {m_node.nodeId}};
        for (const auto &[id, answer] : present)
            reach.to.append(id);
        reach.to.removeDuplicates();
        begin(reach, done);
    });
}

void NodeRounds::begin(NodeQuestion question, Done done)
{
    if (question.to.isEmpty())
        return done({});
    question.from = m_node.nodeId;
    question.round = randomUid();
    {
        const Instant deadline = std::chrono::steady_clock::now() + patienceOfRound(question.kind);
        const std::lock_guard lock(m_mutex);
        m_rounds[question.round] = {{question.to.begin(), question.to.end()}, {}, deadline, std::move(done)};
    }
    if (question.to != QStringList{m_node.nodeId})
        m_live.tellOthers(nodeQuestionTopic, jsonOf(question));
    answerIfAsked(question);
}

/// An answer goes by a worker: none runs once this object is gone.
void NodeRounds::answerIfAsked(const NodeQuestion &question)
{
    const auto answerer = m_answerers.find(question.kind);
    if (answerer == m_answerers.end() || !question.to.contains(m_node.nodeId))
        return;
    const auto deliver = [this, round = question.round, isOwn = question.from == m_node.nodeId](const std::string &answer) {
        if (isOwn)
            note(round, m_node.nodeId, answer);
        else
            m_live.tellOthers(nodeAnswerTopic, round.toStdString() + ' ' + m_node.nodeId.toStdString() + ' ' + answer);
    };
    answerer->second(question, [deliver, onWorker = m_node.workers.executor()](std::string json) {
        onWorker([deliver, answer = std::move(json)] { deliver(answer); });
    });
}

void NodeRounds::takeQuestion(const std::string &text)
{
    if (const auto question = readAnswer<NodeQuestion>(text)) {
        hear(question->from);
        answerIfAsked(*question);
    }
}

void NodeRounds::takeAnswer(std::string_view text)
{
    const std::size_t first = text.find(' '), second = text.find(' ', first + 1);
    if (second == std::string_view::npos)
        return;
    const QString nodeId = fromUtf8(text.substr(first + 1, second - first - 1));
    hear(nodeId);
    note(fromUtf8(text.substr(0, first)), nodeId, text.substr(second + 1));
}

/// Rounds of other nodes are ignored.
void NodeRounds::note(const QString &round, const QString &nodeId, std::string_view answer)
{
    std::unique_lock lock(m_mutex);
    const auto found = m_rounds.find(round);
    if (found == m_rounds.end() || found->second.awaited.erase(nodeId) == 0)
        return;
    found->second.answers[nodeId] = answer;
    if (!found->second.awaited.empty())
        return;
    Round whole = std::move(found->second);
    m_rounds.erase(found);
    lock.unlock();
    whole.done(std::move(whole.answers));
}

void NodeRounds::tick()
{
    const Instant now = std::chrono::steady_clock::now();
    std::vector<Round> late;
    {
        const std::lock_guard lock(m_mutex);
        for (auto &[id, round] : m_rounds) {
            if (round.deadline <= now)
                late.push_back(std::move(round));
        }
        std::erase_if(m_rounds, [now](const auto &entry) { return entry.second.deadline <= now; });
        std::erase_if(m_heardAt, [now](const auto &entry) { return now - entry.second > std::chrono::seconds(10); });
    }
    for (Round &round : late)
        round.done(std::move(round.answers));
}

void NodeRounds::hear(const QString &nodeId)
{
    const std::lock_guard lock(m_mutex);
    m_heardAt[nodeId] = std::chrono::steady_clock::now();
}

QStringList NodeRounds::heard() const
{
    const std::lock_guard lock(m_mutex);
    QStringList ids;
    for (const auto &[id, at] : m_heardAt)
        ids.append(id);
    return ids;
}

} // namespace mdash

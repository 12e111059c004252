#include "features/nodes/nodereportsfeature.h"

#include "api/describedjson.h"
#include "base/utf8.h"

namespace mdash {
namespace {

constexpr auto nodeQuestionTopic = "node-question"; // a NodeQuestion
constexpr auto nodeAnswerTopic = "node-answer"; // round, node id and JSON, with a space between

} // namespace

NodeReportsNode::NodeReportsNode(NodeBase &node, Needs needs) : m_node(node), m_live(needs.get<LiveNode>())
{
    m_live.listen(nodeQuestionTopic, [this](const std::string &text) { takeQuestion(text); });
    m_live.listen(nodeAnswerTopic, [this](const std::string &text) { takeAnswer(text); });
}

void NodeReportsNode::ask(NodeQuestion question, NodeRounds::Done done)
{
    question.from = m_node.nodeId;
    question.round = rounds.begin({question.to.begin(), question.to.end()}, std::move(done));
    if (question.to != QStringList{m_node.nodeId})
        m_live.tellOthers(nodeQuestionTopic, jsonOf(question));
    answerIfAsked(question);
}

void NodeReportsNode::answerIfAsked(const NodeQuestion &question)
{
    if (!question.to.contains(m_node.nodeId))
        return;
    m_post([this, question](Worker &worker) { // where all are too busy, the node counts as silent
        const std::string answer = worker.answers.answer(question);
        if (question.from == m_node.nodeId)
            rounds.note(question.round, m_node.nodeId, answer);
        else
            m_live.tellOthers(nodeAnswerTopic, question.round.toStdString() + ' ' + m_node.nodeId.toStdString() + ' ' + answer);
    });
}

void NodeReportsNode::takeQuestion(const std::string &text)
{
    if (const auto question = readAnswer<NodeQuestion>(text)) {
        rounds.hear(question->from);
        answerIfAsked(*question);
    }
}

void NodeReportsNode::takeAnswer(std::string_view text)
{
    const std::size_t first = text.find(' '), second = text.find(' ', first + 1);
    if (second == std::string_view::npos)
        return;
    const QString nodeId = fromUtf8(text.substr(first + 1, second - first - 1));
    rounds.hear(nodeId);
    rounds.note(fromUtf8(text.substr(0, first)), nodeId, text.substr(second + 1));
}

} // namespace mdash

#pragma once

#include "features/nodes/nodequestion.h"
#include "platform/feature/nodebase.h"

#include <chrono>
#include <map>
#include <mutex>
#include <set>

namespace mdash {

class LiveNode;

/// Asks nodes what only they know or can try, and has this one answer. Both travel as live messages do, so nothing of it is kept, and
/// a node whose answer is lost counts as silent. Thread-safe.
class NodeRounds
{
public:
    using Needs = Uses<LiveNode>;
    using Answers = std::map<QString, std::string>; // JSON by node id
    /// On whichever thread ends the round; must be quick.
    using Done = std::function<void(Answers)>;
    /// Must be quick.
    using Answerer = std::function<void(const NodeQuestion &, const TellAnswer &)>;

    NodeRounds(NodeBase &node, Needs needs);
    void tick();

    /// Before the node serves.
    void answerWith(NodeQuestion::Kind kind, Answerer answerer) { m_answerers[kind] = std::move(answerer); }
    /// Of the nodes in `question.to`, which may name this one. Ends when all have answered, or had the time that the kind needs.
    void ask(NodeQuestion question, Done done);
    /// The other nodes whose questions or answers came within the last 10 s.
    [[nodiscard]] QStringList heard() const;

private:
    using Instant = std::chrono::steady_clock::time_point;
    struct Round
    {
        std::set<QString> awaited;
        Answers answers;
        Instant deadline;
        Done done;
    };

    void begin(NodeQuestion question, Done done);
    void answerIfAsked(const NodeQuestion &question);
    void takeQuestion(const std::string &text);
    void takeAnswer(std::string_view text);
    void note(const QString &round, const QString &nodeId, std::string_view answer);
    void hear(const QString &nodeId);

    NodeBase &m_node;
    LiveNode &m_live;
    std::map<NodeQuestion::Kind, Answerer> m_answerers;
    mutable std::mutex m_mutex; // guards what follows
    std::map<QString, Round> m_rounds;
    std::map<QString, Instant> m_heardAt;
};

/// The node part of a feature that answers questions of these kinds, by `answer(question, tell)` of its worker part. Where all workers
/// are too busy, the node counts as silent.
template<class Part, NodeQuestion::Kind... kinds>
class AnsweringNode
{
public:
    using Needs = Uses<NodeRounds>;
    using Worker = Part;

    AnsweringNode(NodeBase &, Needs needs) : m_rounds(needs.get<NodeRounds>()) {}
    void attach(PostTo<Part> post)
    {
        for (const NodeQuestion::Kind kind : {kinds...}) {
            m_rounds.answerWith(kind, [post](const NodeQuestion &question, const TellAnswer &tell) {
                post([question, tell](Part &worker) { worker.answer(question, tell); });
            });
        }
    }

private:
    NodeRounds &m_rounds;
};

} // namespace mdash

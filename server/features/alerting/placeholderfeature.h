#pragma once

#include "features/alerting/alertingfeature.h"

#include <mutex>
#include <set>

namespace mdash {

/// Keeps the results of findRoutingWarnings() current. Checks an organisation at the start and after its rules or routing have changed.
class PlaceholderNode final : public NodePartWithWorker<AlertingWorker>
{
public:
    explicit PlaceholderNode(NodeBase &node) : m_node(node) {}

    void follow(EventBus &bus) override;
    void attach(PostTo<Worker> post) override { m_post = std::move(post); }
    void stop() override { m_post = {}; }
    void tick() override;
    void forget() override { markChanged({}); }
    [[nodiscard]] bool runsOnCopy() const override { return false; }

private:
    /// An unset id stands for all organisations.
    void markChanged(OrgId orgId);
    /// Returns the number of rules that it has read.
    Result<qint64> check(Worker &worker, std::set<OrgId> changed);

    NodeBase &m_node;
    PostTo<Worker> m_post;
    std::mutex m_mutex; // guards the next three
    std::set<OrgId> m_changed{OrgId()};
    qint64 m_ticksLeft = 0;
    bool m_isChecking = false;
    std::set<OrgId> m_warned; // only for check()
};

} // namespace mdash

#pragma once

#include "platform/http/handlercontext.h"
#include "runtime/features.h"

namespace mdash {

/// Everything one worker owns: its connection, and the parts of the features on it. Lives on the worker's thread.
class WorkerGraph final : public HandlerContext
{
public:
    /// @p isWatched lives as long as the connection.
    WorkerGraph(NodeBase &node, NodeFeatureParts &nodeParts, std::unique_ptr<Database> database, std::shared_ptr<void> isWatched,
                Worker &worker);

    [[nodiscard]] const Router &router() const override { return m_router; }
    [[nodiscard]] Authenticator &authenticator() override { return m_parts.get<SessionsWorker>().authenticator(); }
    [[nodiscard]] Authorizer &authorizer() override { return m_parts.get<PermissionsWorker>().authorizer(); }
    void readAhead(const std::function<void()> &reads) override { m_database->readAhead(reads); }
    void shareReadsSince(std::optional<SharedReads::Instant> arrival) override { m_database->shareReadsSince(arrival); }
    [[nodiscard]] Auditor *auditor() override;
    [[nodiscard]] std::optional<Millis> copyAge() const override;
    [[nodiscard]] WorkerFeatureParts &parts() { return m_parts; }

private:
    const std::unique_ptr<Database> m_database;
    const std::shared_ptr<void> m_isWatched;
    WorkerBase m_base;
    WorkerFeatureParts m_parts;
    Router m_router;
};

} // namespace mdash

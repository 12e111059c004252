#pragma once

#include "api/provisioningplan.h"
#include "base/error.h"
#include "platform/work/blockingpool.h"

namespace mdash {

/// Has `plan-provisioning` run on files that a client has sent. In a process of its own it has the node's configuration and environment,
/// but shares no cache, log or memory with it. One per node; thread-safe.
class PlanRunner
{
public:
    static constexpr std::size_t maxRequestBytes = 128u << 20;
    static constexpr std::chrono::minutes timeout{5};
    /// Runs the node's program with these arguments before its own, and returns the output.
    using Program = std::function<Result<QByteArray>(const QStringList &)>;

    /// Call before the node serves.
    void setHost(QString dataPath, Program program)
    {
        std::tie(m_dataPath, m_program) = std::pair(std::move(dataPath), std::move(program));
    }
    /// Fails with Unavailable if too many plans are waiting.
    [[nodiscard]] Result<QFuture<Result<ProvisioningPlan>>> start(PlanRequest request);

private:
    [[nodiscard]] Result<ProvisioningPlan> run(const PlanRequest &request) const;

    QString m_dataPath;
    Program m_program;
    BlockingPool m_pool{1, 4};
};

} // namespace mdash

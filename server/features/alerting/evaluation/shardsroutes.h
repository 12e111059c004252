#pragma once

#include "features/alerting/evaluation/shardowners.h"
#include "platform/http/router.h"

namespace mdash {

/// /api/alerting/shards: which node owns which shard.
class ShardsRoutes
{
public:
    ShardsRoutes(ShardOwners &owners, QString mode) : m_owners(owners), m_mode(std::move(mode)) {}
    void declare(Router &router);

private:
    [[nodiscard]] Result<Response> shards(const Request &request, const Principal &caller);

    ShardOwners &m_owners;
    const QString m_mode;
};

} // namespace mdash

#pragma once

#include "api/outage.h"

namespace mdash {

class Succession;

/// What this node last found at each database host, or nothing if it has not asked them lately. Never waits for a host.
/// @p clusterId is empty if it is unknown.
[[nodiscard]] std::optional<std::vector<HostFinding>> hostFindingsOf(const Succession &succession, const QString &clusterId);

/// HostFinding::progress for a result of readStandbyPosition().
[[nodiscard]] std::map<QString, qint64> progressOfPosition(const QString &position);

} // namespace mdash

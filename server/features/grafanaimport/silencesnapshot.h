#pragma once

#include "features/alerting/routing/suppression.h"

namespace mdash {

/// Reads Alertmanager's snapshot of silences, which Grafana keeps in its table kv_store: Protocol Buffers messages `MeshSilence`, each
/// after its length. Fails with InvalidInput if it is damaged.
[[nodiscard]] Result<std::vector<Silence>> readSilenceSnapshot(std::string_view bytes);

} // namespace mdash

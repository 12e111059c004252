#pragma once

#include "features/datasources/queries/protocolbackend.h"

namespace mdash {

/// Tempo: traces, searches, TraceQL metrics and the service graph.
[[nodiscard]] SourceProtocol tempoProtocol();

} // namespace mdash

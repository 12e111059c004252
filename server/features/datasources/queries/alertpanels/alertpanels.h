#pragma once

#include "features/datasources/queries/protocolbackend.h"

namespace mdash {

/// An Alertmanager's alerts and silences as tables, and its silences as annotations.
[[nodiscard]] SourceProtocol alertPanelsProtocol();

} // namespace mdash

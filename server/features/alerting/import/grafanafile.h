#pragma once

#include "features/alerting/import/importedalerting.h"

namespace mdash {

/// Reads a provisioning file, an answer of the provisioning, ruler or configuration API, or a Kubernetes resource of Grafana or its
/// operator. False if @p root is none of them.
[[nodiscard]] bool readGrafanaDocument(const ImportReading &reading, const YamlValue &root);

} // namespace mdash

#pragma once

#include "features/alerting/import/importedalerting.h"

namespace mdash {

/// Reads a provisioning file, a response of the provisioning, ruler or configuration API, or a Kubernetes resource of Grafana or its
/// operator. Returns false if @p root is none of these.
[[nodiscard]] bool readGrafanaDocument(const ImportReader &reader, const YamlValue &root);

} // namespace mdash

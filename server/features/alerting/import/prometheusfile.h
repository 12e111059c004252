#pragma once

#include "features/alerting/import/importedalerting.h"

namespace mdash {

/// Reads a rule file, a single rule group, or the rule settings of prometheus.yml. Returns false if @p root is none of these.
[[nodiscard]] bool readPrometheusDocument(const ImportReader &reader, const YamlValue &root);
/// Fails with InvalidInput where an import would skip a part of the group.
[[nodiscard]] Result<ImportedGroup> readWholePrometheusGroup(const YamlValue &yaml);
/// Call after all files are read. Adds the external labels that Prometheus adds when it sends alerts.
void addExternalLabels(ImportedAlerting &all);

} // namespace mdash

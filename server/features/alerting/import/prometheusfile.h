#pragma once

#include "features/alerting/import/importedalerting.h"

namespace mdash {

/// Reads a rule file, one of its groups, or what prometheus.yml says about rules. False if @p root is none of them.
[[nodiscard]] bool readPrometheusDocument(const ImportReading &reading, const YamlValue &root);
/// When all files are read: gives alerts the labels that Prometheus adds on sending.
void addExternalLabels(ImportedAlerting &all);

} // namespace mdash

#pragma once

#include "features/alerting/import/importedalerting.h"

namespace mdash {

/// Reads an alertmanager.yml, whose receivers may be Grafana's. False if @p root is none.
[[nodiscard]] bool readAlertmanagerDocument(const ImportReading &reading, const YamlValue &root);
/// `group_by: []` inherits in Grafana, and means one group for all alerts in Alertmanager.
enum class TreeDialect { Grafana, Alertmanager };
/// A tree is taken whole or not at all: without one of its routes it would tell the wrong people.
void readImportedTree(const ImportReading &reading, const YamlValue &route, TreeDialect dialect = TreeDialect::Grafana);
/// Adds an integration in Grafana's form.
void readImportedIntegration(const ImportReading &reading, ImportedContactPoint &point, const YamlValue &yaml);

} // namespace mdash

#pragma once

#include "features/alerting/import/importedalerting.h"

namespace mdash {

/// Reads an alertmanager.yml, whose receivers may be in Grafana's format. Returns false if @p root is not such a document.
[[nodiscard]] bool readAlertmanagerDocument(const ImportReader &reader, const YamlValue &root);
/// `group_by: []` inherits in Grafana, and means one group for all alerts in Alertmanager.
enum class TreeDialect { Grafana, Alertmanager };
/// A tree is imported completely or not at all, because a missing route would notify the wrong people.
void readImportedTree(const ImportReader &reader, const YamlValue &route, TreeDialect dialect = TreeDialect::Grafana);
/// Adds an integration given in Grafana's format.
void readImportedIntegration(const ImportReader &reader, ImportedContactPoint &point, const YamlValue &yaml);

} // namespace mdash

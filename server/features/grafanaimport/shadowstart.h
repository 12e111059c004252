#pragma once

#include "features/alerting/routing/alertoriginstore.h"
#include "features/grafanaimport/grafanaimportrun.h"

namespace mdash {

/// Whether an earlier import of a whole Grafana has been promoted in @p org, so that `--shadow` must leave it as it is.
[[nodiscard]] Result<bool> staysPromoted(const GrafanaImportRun &run, const ImportedOrganisation &org, const AlertOrigins &origins);

/// Fails, naming the cause, if shadow mode would silence an organisation that notifies people. Writes nothing.
[[nodiscard]] Result<void> checkShadowSilencesNobody(const GrafanaImportRun &run);

} // namespace mdash

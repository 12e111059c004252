#pragma once

#include "base/error.h"

namespace mdash {

struct Request;

/// The provenance of a rule that is generated from the `alert` block of a panel.
inline constexpr QLatin1StringView dashboardProvenance("dashboard");
/// The provenance of a rule from /api/convert. Grafana's name for it does not fit the column: see grafanaProvenance().
inline constexpr QLatin1StringView convertedProvenance("converted");

/// The source of a change to an alerting object. It determines what may be changed and which provenance is set. Objects from files or the
/// provisioning API cannot be edited by users, because the next run of the tool would undo their edits.
enum class ChangedBy {
    User,
    Api, // sets the provenance "api"
    ApiUnmarked, // with the header X-Disable-Provenance: removes the provenances "api" and "converted"
    Converter, // sets the provenance "converted"
    File, // overrides any provenance
};

/// "", "api", "converted" or "file".
[[nodiscard]] QString provenanceOf(ChangedBy changedBy);
/// A stored provenance as Grafana's APIs return it.
[[nodiscard]] QString grafanaProvenance(const QString &stored);
/// Api, or ApiUnmarked if the request has the header X-Disable-Provenance.
[[nodiscard]] ChangedBy changeSourceOf(const Request &request);
/// Fails with Conflict if this source may not change an object with the provenance @p stored. @p what names the object.
[[nodiscard]] Result<void> checkProvenance(const QString &stored, ChangedBy changedBy, const UserText &what);

} // namespace mdash

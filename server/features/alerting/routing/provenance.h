#pragma once

#include "base/error.h"

namespace mdash {

struct Request;

/// The mark of a rule that follows the `alert` block of a panel.
inline constexpr QLatin1StringView dashboardProvenance("dashboard");

/// By which way something of alerting is changed. It decides what may be changed and which mark is left: what a file or the provisioning
/// API made is not for people's editors, so that the next run of the tool that made it does not undo their work.
enum class ChangedBy {
    People,
    Api, // leaves the mark "api"
    ApiUnmarked, // with the header X-Disable-Provenance: takes the mark "api" away
    File, // takes over everything
};

/// "", "api" or "file".
[[nodiscard]] QString provenanceOf(ChangedBy way);
/// `api` for what tools write, without a mark where they send X-Disable-Provenance.
[[nodiscard]] ChangedBy provisioningWay(const Request &request);
/// Fails with Conflict if @p way may not change what has the mark @p stored; @p what names it.
[[nodiscard]] Result<void> checkProvenance(const QString &stored, ChangedBy way, const QString &what);

} // namespace mdash

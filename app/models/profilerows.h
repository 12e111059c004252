#pragma once

#include "client/connectiontest.h"
#include "client/lookout.h"
#include "models/keyedmodel.h"

namespace mdash::console {

[[nodiscard]] QString environmentText(Environment environment);

[[nodiscard]] std::vector<Column> profileColumns();
/// By id.
[[nodiscard]] std::vector<Row> profileRows(const std::vector<Profile> &profiles, const std::vector<Sighting> &sightings);

[[nodiscard]] std::vector<Column> stepColumns();
[[nodiscard]] std::vector<Row> stepRows(const std::vector<TestStep> &steps);

/// A certificate beside the one that was accepted before.
[[nodiscard]] QString certificateText(const CertificateQuestion &asked);

} // namespace mdash::console

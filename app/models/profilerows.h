#pragma once

#include "client/clustermonitor.h"
#include "client/clusterstatusfeed.h"
#include "client/connectiontest.h"
#include "models/keyedmodel.h"

namespace mdash::console {

[[nodiscard]] QString environmentText(Environment environment);

/// The status of a cluster, as seen by its open window.
struct OpenFacts
{
    Cell state;
    QString version; // version of the responding node
    std::optional<int> roundTripMs;
};

[[nodiscard]] OpenFacts openFacts(const ConnectionState &connection, const ClusterStatusFeed &statusFeed);

[[nodiscard]] std::vector<Column> profileColumns();
/// Rows and @p open are keyed by profile id.
[[nodiscard]] std::vector<Row> profileRows(const std::vector<Profile> &profiles, const std::vector<ProbeResult> &probes,
                                           const QHash<QString, OpenFacts> &open);

[[nodiscard]] std::vector<Column> stepColumns();
[[nodiscard]] std::vector<Row> stepRows(const std::vector<TestStep> &steps);

/// Describes a certificate, compared with the previously accepted one.
[[nodiscard]] QString certificateText(const CertificatePrompt &requested);

} // namespace mdash::console

#pragma once

#include "api/outage.h"
#include "models/keyedmodel.h"

namespace mdash::console {

/// What follows from the findings of all nodes at the database hosts.
struct HostDiagnosis
{
    struct Host
    {
        QString address;
        Cell state; // the text is short
    };

    QString missingPrimary; // a sentence; empty if a server can still be the primary, or nothing is known
    QString advice; // sentences
    std::vector<Host> hosts;
    std::vector<Row> rows; // for hostFindingColumns(); a host has several if the nodes disagree
};

[[nodiscard]] HostDiagnosis diagnoseHosts(const std::vector<NodeOutageReadiness> &nodes);
[[nodiscard]] std::vector<Column> hostFindingColumns();

} // namespace mdash::console

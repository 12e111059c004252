#pragma once

#include "api/chain.h"
#include "models/keyedmodel.h"

namespace mdash::console {

class ClusterStatusFeed;

/// One part of the chain, as the picture and its table show it.
struct ChainBox
{
    QString id; // that of the server's part; the same form for one that only the console knows
    ChainPart::Kind kind = ChainPart::Kind::Node;
    QString title;
    Cell state; // the text is short, and the tip has the rest
    QString object{}; // for the page of its kind
    bool isSinglePoint = false;
    std::optional<LossOutcome> ifLost{};
    friend bool operator==(const ChainBox &, const ChainBox &) = default;
};

/// The load balancer, the nodes and the database's availability are as the console sees them now, also in an outage. The rest comes from
/// @p chain, and is unknown unless @p isCurrent.
[[nodiscard]] std::vector<ChainBox> chainBoxesOf(const ClusterStatusFeed &statusFeed, const ChainReport &chain, bool isCurrent);
[[nodiscard]] QString chainKindText(ChainPart::Kind kind);
/// The worst level as a state, and all of the outcome as sentences.
[[nodiscard]] Cell outcomeCell(const LossOutcome &outcome);

[[nodiscard]] std::vector<Column> chainColumns();
[[nodiscard]] std::vector<Row> chainRows(const std::vector<ChainBox> &boxes);

} // namespace mdash::console

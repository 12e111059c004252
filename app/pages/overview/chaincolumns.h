#pragma once

#include "pages/overview/chainboxes.h"

#include <set>

namespace mdash::console {

/// The boxes of one kind. Replicas follow their data source.
struct ChainColumn
{
    ChainPart::Kind kind = ChainPart::Kind::Node;
    QString heading;
    std::vector<ChainBox> boxes; // the last may stand for a group, and has no id then
};

/// A long column that is not in @p expanded keeps the boxes that fail or are in @p selectedIds, and one box for the rest.
[[nodiscard]] std::vector<ChainColumn> chainColumnsOf(const std::vector<ChainBox> &boxes, const QStringList &selectedIds,
                                                      const std::set<ChainPart::Kind> &expanded);

} // namespace mdash::console

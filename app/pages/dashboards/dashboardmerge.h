#pragma once

#include "base/error.h"

#include <QSet>
#include <QStringList>

#include <vector>

namespace mdash::console {

/// A panel, variable, layout or setting in which both sides changed the same value differently.
struct MergeConflict
{
    QString key; // stable across merges of the same three texts
    QString name; // such as `Panel CPU`
    QStringList what; // field paths; empty if one side deleted the part
    QString lines; // diff from theirs to mine, see lineDiff()
};

struct MergedDashboard
{
    std::string text; // pretty-printed JSON
    std::vector<MergeConflict> conflicts; // includes those that the caller resolved in favour of theirs
};

/// Three-way merge of the changes that @p mine and @p theirs made to @p base. Panels are matched by id regardless of their position. Two
/// new panels with the same id are both kept. Mine wins a conflict unless its key is in @p yielded. Fails with InvalidInput if a text is
/// not a dashboard or the schemas differ.
[[nodiscard]] Result<MergedDashboard> mergeDashboards(std::string_view base, std::string_view mine, std::string_view theirs,
                                                      const QSet<QString> &yielded = {});

} // namespace mdash::console

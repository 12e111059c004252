#pragma once

#include "base/error.h"

#include <QSet>
#include <QStringList>

#include <vector>

namespace mdash::console {

/// A panel, a variable, the layout or a setting in which both sides changed the same thing differently.
struct MergeConflict
{
    QString key; // the same in each merge of the same three texts
    QString name; // such as `Panel CPU`
    QStringList what; // paths of members; empty if one side deleted the part
    QString lines; // from theirs to mine, see lineDifference()
};

struct MergedDashboard
{
    std::string text; // with lines
    std::vector<MergeConflict> conflicts; // also those that @p yielded settles
};

/// The changes that @p mine and @p theirs made to @p base, together. Panels are told apart by id, wherever they stand; two new ones with
/// the same id both stay. In a conflict mine counts, unless its key is among @p yielded.
/// Fails with InvalidInput if a text is no dashboard, or if they are not all of one schema.
[[nodiscard]] Result<MergedDashboard> mergeDashboards(std::string_view base, std::string_view mine, std::string_view theirs,
                                                      const QSet<QString> &yielded = {});

} // namespace mdash::console

#pragma once

#include "panels/upgrade/jsontree.h"

#include <QStringList>

#include <functional>

namespace mdash::console {

struct JsonConflict
{
    QStringList path; // names of members, and what tells entries of lists apart
    const JsonTree *mine, *theirs; // null: deleted
};
using KeepsMine = std::function<bool(const JsonConflict &)>;

/// Three-way merge by the rules of the browser's editor (server/web/src/editor/document/merge.ts): objects by member, lists by entry
/// where their entries can be told apart.
[[nodiscard]] JsonTree mergedJson(const JsonTree &base, const JsonTree &mine, const JsonTree &theirs, const KeepsMine &keepsMine);

} // namespace mdash::console

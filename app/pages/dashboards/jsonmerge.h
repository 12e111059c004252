#pragma once

#include "panels/upgrade/jsontree.h"

#include <QStringList>

#include <functional>

namespace mdash::console {

struct JsonConflict
{
    QStringList path; // field names and the identities of array elements
    const JsonTree *mine, *theirs; // null if that side deleted the value
};
using KeepsMine = std::function<bool(const JsonConflict &)>;

/// Three-way merge with the same rules as the browser's editor (server/web/src/editor/document/merge.ts). Objects are merged by field.
/// Arrays are merged by element if their elements have an identity.
[[nodiscard]] JsonTree mergedJson(const JsonTree &base, const JsonTree &mine, const JsonTree &theirs, const KeepsMine &keepsMine);

} // namespace mdash::console

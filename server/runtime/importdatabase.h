#pragma once

#include "features/takeover/takeoverreport.h"
#include "runtime/nodeoptions.h"

namespace mdash {

/// `import-database`: takes over from Grafana's database at @p from, a path or a URL, whose secret_key is in @p keyFile (empty: it has
/// the default one). Nodes may run meanwhile. After a failure @p report says what was done before it.
[[nodiscard]] Result<void> importDatabase(const NodeOptions &options, const Secret &from, const QString &keyFile,
                                          const TakeoverOptions &wanted, TakeoverReport &report);

} // namespace mdash

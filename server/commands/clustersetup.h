#pragma once

#include "commands/clusterfiles.h"
#include "runtime/nodeoptions.h"

namespace mdash {

/// Returns the answer of the person at the terminal, or nothing if there is none.
using AskOperator = std::function<QString(const QString &question)>;

/// These implement `cluster init` and `cluster join`, and return what to tell the operator. @p present are the settings of this machine,
/// which @p sources gave. Everything is checked before a file is written.
[[nodiscard]] Result<QString> initCluster(ClusterSetupRequest request, const SettingSources &sources, const NodeOptions &present,
                                          const AskOperator &ask);
[[nodiscard]] Result<QString> joinCluster(const ClusterSetupRequest &request, const SettingSources &sources, const NodeOptions &present,
                                          const AskOperator &ask);

} // namespace mdash

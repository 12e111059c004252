#include "platform/cluster/clusterwatch.h"

#include "base/try.h"
#include "platform/cluster/clusterfindings.h"
#include "platform/cluster/nodesettings.h"
#include "platform/cluster/nodeturnover.h"

#include <QLoggingCategory>

namespace mdash {

Q_LOGGING_CATEGORY(lcWatch, "mdash.cluster")

namespace {

Result<void> recordWarnings(NodesStore &store, const ClusterState &state, const std::vector<Finding> &warnings, const QString &self)
{
    QStringList present;
    for (const Finding &warning : warnings) {
        present.append(warning.id());
        if (state.openFindings.contains(warning.id()))
            continue;
        const auto isNew = TRY(store.openFinding(warning.id(), self, warning.text));
        if (isNew)
            qCWarning(lcWatch).noquote() << "cluster warning:" << warning.text << warning.advice;
    }
    for (const QString &id : state.openFindings.keys()) {
        if (present.contains(id))
            continue;
        const auto isOver = TRY(store.closeFinding(id, self));
        if (isOver)
            qCWarning(lcWatch).noquote() << "cluster warning resolved:" << id;
    }
    return {};
}

} // namespace

Result<std::pair<ClusterState, std::vector<Finding>>> watchCluster(NodesStore &store, const QString &self)
{
    auto state = TRY(store.state());
    for (const ClusterNode &node : state.nodes) {
        if (node.isLive() || node.isMarkedGone)
            continue;
        const auto isMarked = TRY(store.markLost(node));
        if (isMarked)
            qCWarning(lcWatch).noquote() << "node is down: no heartbeat for 15 s"
                                         << "name" << node.name << "id" << node.id;
    }
    state = TRY(withoutRetiredNodes(std::move(state), store));
    state = TRY(withSettingsToCompare(std::move(state), store));
    auto warnings = findingsOf(state);
    return recordWarnings(store, state, warnings, self).map([&] { return std::pair(std::move(state), std::move(warnings)); });
}

} // namespace mdash

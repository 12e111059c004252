#include "platform/cluster/clusterwatch.h"

#include "platform/cluster/clusterfindings.h"

#include <QLoggingCategory>

namespace mdash {

Q_LOGGING_CATEGORY(lcWatch, "mdash.cluster")

namespace {

Result<void> recordFindings(NodesStore &store, const ClusterState &state, const std::vector<Finding> &findings, const QString &self)
{
    QStringList present;
    for (const Finding &finding : findings) {
        present.append(finding.id());
        if (state.openFindings.contains(finding.id()))
            continue;
        const auto isNew = store.openFinding(finding.id(), self, finding.text);
        if (!isNew)
            return tl::unexpected(isNew.error());
        if (*isNew)
            qCWarning(lcWatch).noquote() << "finding:" << finding.text << finding.advice;
    }
    for (const QString &id : state.openFindings.keys()) {
        if (present.contains(id))
            continue;
        const auto isOver = store.closeFinding(id, self);
        if (!isOver)
            return tl::unexpected(isOver.error());
        if (*isOver)
            qCWarning(lcWatch).noquote() << "finding is over:" << id;
    }
    return {};
}

} // namespace

Result<std::pair<ClusterState, std::vector<Finding>>> watchCluster(NodesStore &store, const QString &self)
{
    auto state = store.state();
    if (!state)
        return tl::unexpected(state.error());
    for (const ClusterNode &node : state->nodes) {
        if (node.isLive() || node.isMarkedGone)
            continue;
        const auto isMarked = store.markLost(node);
        if (!isMarked)
            return tl::unexpected(isMarked.error());
        if (*isMarked)
            qCWarning(lcWatch).noquote() << "node is gone: it has not been heard of for 15 s"
                                         << "name" << node.name << "id" << node.id;
    }
    auto findings = findingsOf(*state);
    return recordFindings(store, *state, findings, self).map([&] { return std::pair(std::move(*state), std::move(findings)); });
}

} // namespace mdash

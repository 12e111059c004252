#pragma once

#include "platform/feature/nodebase.h"

namespace mdash {

/// The path of a Grafana database in the data directory. Empty if there is none.
[[nodiscard]] QString grafanaFileOf(const Settings &settings);

/// Raises a cluster warning while a Grafana database in the data directory has not been imported.
class GrafanaImportNode final : public NodePart
{
public:
    explicit GrafanaImportNode(NodeBase &node) : m_node(node), m_file(grafanaFileOf(*node.settings)) {}

    Result<void> onSchema(Database &database) override;
    void follow(EventBus &bus) override;
    void tick() override;
    [[nodiscard]] bool runsOnCopy() const override { return false; }

private:
    NodeBase &m_node;
    const QString m_file;
};

} // namespace mdash

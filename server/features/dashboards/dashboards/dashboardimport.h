#pragma once

#include "features/dashboards/dashboards/dashboardsservice.h"

namespace mdash {

struct ImportInput
{
    std::string name, type, pluginId, value; // name "*" fits any input of the type and plugin
};

/// A dashboard from a file of somebody else, and what its inputs stand for here.
struct ImportDashboard
{
    JsonValue model;
    std::vector<ImportInput> inputs;
    std::optional<QString> folderUid;
    std::optional<FolderId> folderId;
    bool overwrite = false;
    std::function<Result<void>(const DashboardEntry &)> beforeCommit{}; // as in SaveDashboard
};

/// Fills in a shared dashboard and saves it. Errors as a save, and InvalidInput that names
/// the input without a value.
class DashboardImport
{
public:
    explicit DashboardImport(DashboardsService &dashboards) : m_dashboards(dashboards) {}
    [[nodiscard]] Result<SavedDashboard> import(const Principal &caller, const ImportDashboard &command);

    /// Gets the `__elements` of an export in the transaction that saves its dashboard.
    std::function<Result<void>(const Principal &, const DashboardEntry &, const JsonValue &)> keepElements;

private:
    DashboardsService &m_dashboards;
};

/// @p model without __inputs and __requires, each `${NAME}` of an input replaced in every string.
/// Fails with InvalidInput that names the input without a value.
[[nodiscard]] Result<std::string> withInputs(const JsonValue &model, const std::vector<ImportInput> &inputs);

} // namespace mdash

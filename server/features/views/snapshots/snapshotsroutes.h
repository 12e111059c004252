#pragma once

#include "features/views/panels/panelsservice.h"
#include "features/views/snapshots/snapshotrecorder.h"
#include "features/views/snapshots/snapshotsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// /api/snapshots and related routes.
class SnapshotsRoutes
{
public:
    /// @p rootUrl ends with a slash.
    SnapshotsRoutes(SnapshotsService &snapshots, PanelsService &panels, ModelCache &models, QString rootUrl)
        : m_snapshots(snapshots), m_panels(panels), m_models(models), m_rootUrl(std::move(rootUrl))
    {}
    void declare(Router &router);

private:
    Result<Response> options(const Request &request, const Principal &caller);
    Result<Response> list(const Request &request, const Principal &caller);
    Reply read(const Request &request, const Principal &caller);
    Result<Response> view(const Request &request, const Principal &caller);
    Result<Response> post(const Request &request, const Principal &caller);
    Reply takeSnapshot(const Request &request, const Principal &caller);
    Result<Response> remove(const Request &request, const Principal &caller);
    /// Starts a view of the snapshot's own data. @p recorder may be null.
    Result<std::shared_ptr<BodyStream>> show(const DashboardSnapshot &snapshot, const LoadedDashboardPtr &loaded, ViewRequest wanted,
                                             const std::shared_ptr<SnapshotRecorder> &recorder);
    Result<LoadedDashboardPtr> load(const DashboardSnapshot &snapshot);
    Result<Response> create(const Principal &caller, const NewSnapshot &wanted, std::string_view dashboard);

    SnapshotsService &m_snapshots;
    PanelsService &m_panels;
    ModelCache &m_models;
    QString m_rootUrl;
};

} // namespace mdash

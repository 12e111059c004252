#pragma once

#include "features/views/panels/panelsservice.h"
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
    Result<Response> read(const Request &request, const Principal &caller);
    Result<Response> view(const Request &request, const Principal &caller);
    Result<Response> post(const Request &request, const Principal &caller);
    Reply takeSnapshot(const Request &request, const Principal &caller);
    Result<Response> remove(const Request &request, const Principal &caller);
    Result<Response> create(const Principal &caller, const NewSnapshot &wanted, std::string_view dashboard);

    SnapshotsService &m_snapshots;
    PanelsService &m_panels;
    ModelCache &m_models;
    QString m_rootUrl;
};

} // namespace mdash

#pragma once

#include "base/clock.h"
#include "features/api/resources/resourcebody.h"
#include "model/principal.h"

namespace mdash {

class DashboardsService;
class FoldersService;
class PlaylistsService;

/// Delegates writes to the services behind /api, so the same validation and permissions apply.
struct ResourceKinds
{
    DashboardsService &dashboards;
    FoldersService &folders;
    PlaylistsService &playlists;
    Millis minRefreshInterval;

    Result<void> save(const Principal &caller, const ResourceType &type, const ResourceBody &body, bool isNew, const BeforeCommit &last);
    /// Saves @p model at the location given in @p body.
    Result<void> saveDashboard(const Principal &caller, std::string model, const ResourceBody &body, const BeforeCommit &last);
    Result<void> remove(const Principal &caller, ContentKind kind, const QString &name, const BeforeCommit &last);
};

} // namespace mdash

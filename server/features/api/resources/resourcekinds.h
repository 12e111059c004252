#pragma once

#include "base/clock.h"
#include "features/resources/resourcebody.h"
#include "model/principal.h"

namespace mdash {

class DashboardsService;
class FoldersService;
class PlaylistsService;

/// Hands writes to the services that /api uses too, with their rules and rights.
struct ResourceKinds
{
    DashboardsService &dashboards;
    FoldersService &folders;
    PlaylistsService &playlists;
    Millis minRefreshInterval;

    Result<void> save(const Principal &caller, const ResourceType &type, const ResourceBody &body, bool isNew, const BeforeCommit &last);
    /// Saves @p model where @p body says.
    Result<void> saveDashboard(const Principal &caller, std::string model, const ResourceBody &body, const BeforeCommit &last);
    Result<void> remove(const Principal &caller, ContentKind kind, const QString &name, const BeforeCommit &last);
};

} // namespace mdash

#pragma once

#include "features/takeover/takeoverreport.h"
#include "platform/storage/foreigndatabase.h"

namespace mdash {

class AlertImportService;
class DashboardsService;
class Database;
class DataSourcesService;
class FoldersService;
class PermissionsService;

/// What a takeover uses of its worker.
struct TakeoverMeans
{
    Database &database;
    FoldersService &folders;
    DashboardsService &dashboards;
    PermissionsService &permissions;
    DataSourcesService &sources;
    AlertImportService &alerting;
};

/// Adds what Grafana's database @p source has and ours has not, each object in a transaction of its own. What is wrong with one is in
/// @p report. Fails before anything is written if @p source is not Grafana's or @p key not its secret_key, and when a database does.
Result<void> takeOver(ForeignDatabase &source, const Secret &key, const TakeoverMeans &means, const TakeoverOptions &options,
                      TakeoverReport &report);

} // namespace mdash

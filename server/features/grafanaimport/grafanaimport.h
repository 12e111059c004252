#pragma once

#include "features/grafanaimport/grafanaimportreport.h"
#include "platform/storage/foreigndatabase.h"

#include <QUrl>

namespace mdash {

class AlertImportService;
class AlertShadowService;
class DashboardsService;
class Database;
class DataSourcesService;
class FoldersService;
class NotificationConfigStore;
class PermissionsService;
class PreferencesService;
class PublicDashboardsService;
struct SignInPolicy;

/// The worker's services that an import uses.
struct GrafanaImportDependencies
{
    Database &database;
    FoldersService &folders;
    DashboardsService &dashboards;
    PermissionsService &permissions;
    DataSourcesService &sources;
    AlertImportService &alerting;
    std::shared_ptr<const SignInPolicy> signInPolicy;
    AlertShadowService &shadow;
    NotificationConfigStore &configs;
    PreferencesService &preferences;
    PublicDashboardsService &publicDashboards;
    QUrl rootUrl;
    Secret secretKey;
};

/// Fails if @p source is not a Grafana database, or @p key is not its secret_key.
Result<void> checkGrafanaDatabase(ForeignDatabase &source, const Secret &key, const GrafanaImportOptions &options);

/// Imports the objects of the Grafana database @p source that do not exist here, each in its own transaction. Problems with single objects
/// go into @p report. Fails before any write if @p source is not a Grafana database or @p key is not its secret_key, or if shadow
/// mode would silence an organisation. Also fails on a database error.
Result<void> importGrafanaDatabase(ForeignDatabase &source, const Secret &key, const GrafanaImportDependencies &deps,
                                   const GrafanaImportOptions &options, GrafanaImportReport &report);

} // namespace mdash

#pragma once

#include "base/clock.h"

namespace mdash {

class AlertGroupsService;
class AlertRulesService;
class Database;
class DataSourcesService;
class FoldersService;
class NotificationConfigStore;
class NotificationsService;
class QueryService;

/// The worker's services that an import uses.
struct ImportDependencies
{
    Database &database;
    NotificationConfigStore &configs;
    NotificationsService &notifications;
    AlertRulesService &rules;
    AlertGroupsService &groups;
    FoldersService &folders;
    DataSourcesService &sources;
    Millis minInterval;
    QueryService *metricQueries = nullptr; // null if metrics are not checked
};

} // namespace mdash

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

/// What an import uses of its worker.
struct ImportMeans
{
    Database &database;
    NotificationConfigStore &configs;
    NotificationsService &notifications;
    AlertRulesService &rules;
    AlertGroupsService &groups;
    FoldersService &folders;
    DataSourcesService &sources;
    Millis shortestInterval;
};

} // namespace mdash

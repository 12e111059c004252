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
};

} // namespace mdash

#pragma once

#include "platform/storage/database.h"

#include <map>

namespace mdash {

struct RoutingObject
{
    QString name;
    std::string json;
};
using RoutingObjects = std::map<std::pair<std::string, QString>, RoutingObject>; // by audit kind and key
/// For a result of notificationsText().
[[nodiscard]] RoutingObjects routingObjectsIn(std::string_view text);

/// Notes for the audit log the contact points, mute timings, templates and policies that differ between two results of notificationsText().
Result<void> noteAffectedRouting(Database &database, std::string_view before, std::string_view after);

} // namespace mdash

#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// Notes for the audit log the contact points, mute timings, templates and policies that differ between two results of notificationsText().
Result<void> noteAffectedRouting(Database &database, std::string_view before, std::string_view after);

} // namespace mdash

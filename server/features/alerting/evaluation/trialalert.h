#pragma once

#include "features/alerting/evaluation/alertrecorder.h"

namespace mdash {

using WhileTrialFires = std::function<Result<void>(const NotificationConfigPtr &config, const std::string &groupId)>;

/// Stores an alert that fires and ends, and rolls that back. It runs the statements of real work, with the present time and with the UID of
/// a real rule other than @p suspect, but changes no existing row. It therefore tells a failure of one item from a failure of all, and
/// shows when the latter has ended. Fails only with an error of the database.
Result<void> tryStoringAlert(Database &database, const QString &suspect = {}, const WhileTrialFires &whileFiring = {});

} // namespace mdash

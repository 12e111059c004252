#pragma once

#include "features/alerting/routing/notificationdocument.h"

namespace mdash {

// These rename an object and what refers to it in the document. NotificationsService::change() then updates the rules.

void renameContactPoint(NotificationDocument &document, StoredContactPoint &point, const QString &name);
/// If another contact point has @p name, it takes over the integrations, and @p point is removed.
void renameOrMergeContactPoint(NotificationDocument &document, StoredContactPoint &point, const QString &name);
void renameMuteTiming(NotificationDocument &document, MuteTiming &muteTiming, const QString &name);

} // namespace mdash

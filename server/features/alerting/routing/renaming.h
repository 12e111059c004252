#pragma once

#include "features/alerting/routing/notificationdocument.h"

namespace mdash {

// These rename an object and what refers to it in the document. NotificationsService::change() then updates the rules.

void renameContactPoint(NotificationDocument &document, StoredContactPoint &point, const QString &name);
/// If another contact point has @p name, it takes over the integrations, and @p point is removed.
void renameOrMergeContactPoint(NotificationDocument &document, StoredContactPoint &point, const QString &name);
/// The new names of the renamed or merged contact points of @p before, by their old ones. @p places are the names of the contact points
/// that the integrations are in afterwards, by uid. A name that is still in use counts only if its integrations have a contact point of
/// their own.
[[nodiscard]] QMap<QString, QString> newContactPointNames(const NotificationDocument &before, const QHash<QString, QString> &places);
void renameMuteTiming(NotificationDocument &document, MuteTiming &muteTiming, const QString &name);

} // namespace mdash

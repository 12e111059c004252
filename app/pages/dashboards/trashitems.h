#pragma once

#include "api/content.h"
#include "models/writerequests.h"

namespace mdash::console {

/// A folder or dashboard that was deleted in the last 30 days.
struct TrashItem
{
    ContentHit hit; // only uid, title, type and folderUid are set
    QString deletedAt; // ISO 8601
    bool hasPublicLink = false;
    QStringList alertRules = {}; // titles of the rules that are restored with it
    QString path = {}; // under /api/trash; empty if the item left the trash during the load
};

/// Returns @p tops and all their descendants in @p hits. Each folder precedes its contents.
[[nodiscard]] std::vector<ContentHit> withContents(std::vector<ContentHit> tops, const std::vector<ContentHit> &hits);

/// Fetches up to 5,000 folders and 5,000 dashboards. The response contains complete dashboards, so do not call this on every refresh.
void readTrash(ClusterClient &client, QObject *context, std::function<void(const Result<std::vector<TrashItem>> &)> done);

/// Starts a job that restores @p items from the trash, each in its original schema. Folders must precede their contents. An item whose
/// folder is in neither @p items nor @p hits is restored to the root. Calls @p done unless @p context was destroyed.
void restoreFromTrash(ClusterClient &client, Jobs &jobs, QObject *context, std::vector<ContentHit> items,
                      const std::vector<ContentHit> &hits, std::function<void(const BatchResults &)> done);

} // namespace mdash::console

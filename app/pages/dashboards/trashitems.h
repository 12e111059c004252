#pragma once

#include "api/content.h"
#include "models/orders.h"

namespace mdash::console {

/// A folder or dashboard that was deleted in the last 30 days.
struct BinItem
{
    ContentHit hit; // with uid, title, type and folderUid
    QString deletedAt; // ISO time
    bool hasPublicLink = false;
    QStringList alertRules = {}; // titles of those that are restored with it
};

/// @p tops and all of @p hits that is in them, each folder before what it holds.
[[nodiscard]] std::vector<ContentHit> withContents(std::vector<ContentHit> tops, const std::vector<ContentHit> &hits);

/// Up to 5,000 of each kind. The node sends each dashboard whole, so this is not for every refresh.
void readBin(ClusterClient &client, QObject *context, std::function<void(const Result<std::vector<BinItem>> &)> done);

/// Brings @p items back from the bin as a job, each in the schema that it had; folders must stand before what is in them. One whose
/// folder is neither among them nor among @p hits comes to the top. Calls @p done unless @p context is gone.
void restoreFromBin(ClusterClient &client, Jobs &jobs, QObject *context, std::vector<ContentHit> items, const std::vector<ContentHit> &hits,
                    std::function<void(const OrderResults &)> done);

} // namespace mdash::console

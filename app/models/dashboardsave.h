#pragma once

#include "api/content.h"
#include "models/orders.h"

namespace mdash::console {

/// One version of a dashboard, as a node has it.
struct StoredDashboard
{
    QString uid, title;
    qint64 id = 0;
    DashboardMeta meta;
    std::string text; // see portableText()
};

/// Asks for the newest version.
void readStoredDashboard(ClusterClient &client, QObject *context, const QString &uid,
                         std::function<void(const Result<StoredDashboard> &)> done);

/// Makes @p text the version after @p base; refused with PreconditionFailed if there is one. A base without id and version makes the
/// dashboard anew. Fails with InvalidInput if the text is no dashboard.
[[nodiscard]] Result<Order> saveOrder(const StoredDashboard &base, std::string_view text, const QString &message);

} // namespace mdash::console

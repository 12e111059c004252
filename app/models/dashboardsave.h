#pragma once

#include "api/content.h"
#include "models/writerequests.h"

namespace mdash::console {

/// One version of a dashboard, as stored on the server.
struct StoredDashboard
{
    QString uid, title;
    qint64 id = 0;
    DashboardMeta meta;
    std::string text; // see portableText()
};

/// Fetches the latest version.
void readStoredDashboard(ClusterClient &client, QObject *context, const QString &uid,
                         std::function<void(const Result<StoredDashboard> &)> done);

/// Creates a request that saves @p text as the version after @p base. The server rejects it with PreconditionFailed if that version exists.
/// A base without id and version recreates the dashboard. Fails with InvalidInput if @p text is not a valid dashboard.
[[nodiscard]] Result<WriteRequest> saveRequest(const StoredDashboard &base, std::string_view text, const QString &message);

} // namespace mdash::console

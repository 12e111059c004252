#pragma once

#include "api/views/viewstream.h"
#include "client/clusterclient.h"
#include "panels/upgrade/jsontree.h"

namespace mdash::console {

struct PanelPreview
{
    JsonTree panel;
    QString from; // until now
    bool mayWrite = false; // the query is then sent as a write: guarded and never retried
};

/// A panel of @p type with one query, which names its data source.
[[nodiscard]] JsonTree previewPanelOf(const std::string &type, const JsonTree &query);
/// Has the node compute a panel that is not stored. @p done is not called once @p context is destroyed.
void previewPanel(ClusterClient &client, QObject *context, const PanelPreview &preview,
                  const std::function<void(const Result<PanelView> &)> &done);

} // namespace mdash::console

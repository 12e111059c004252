#pragma once

#include "base/json.h"

#include <QCache>

#include <mutex>

namespace mdash {

struct PanelTitle
{
    qint64 id = 0;
    QString title, libraryUid; // a dashboard's reference to a library panel has no title
};
using PanelTitles = QList<PanelTitle>;

/// The panels of dashboard JSON of any schema, without rows.
[[nodiscard]] PanelTitles panelTitlesIn(const JsonValue &dashboard);

/// The titles of the versions that were last searched, in about 128 MiB at most. Thread-safe.
class PanelTitleCache
{
public:
    [[nodiscard]] std::optional<PanelTitles> find(qint64 id, qint64 version);
    void insert(qint64 id, qint64 version, const PanelTitles &titles);
    void clear();

private:
    std::mutex m_mutex;
    QCache<qint64, std::pair<qint64, PanelTitles>> m_versions{128 << 20};
};

struct PanelTitleCaches
{
    PanelTitleCache dashboards, library;
};

} // namespace mdash

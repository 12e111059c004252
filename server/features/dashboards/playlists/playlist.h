#pragma once

#include "base/id.h"

#include <QString>

#include <vector>

namespace mdash {

struct PlaylistItem
{
    QString type; // dashboard_by_uid, dashboard_by_tag or dashboard_by_id
    QString value;
    QString title{};
};

/// A list of dashboards that are displayed in rotation.
struct Playlist
{
    qint64 id = 0;
    QString uid, name;
    QString interval; // how long each dashboard is shown: "5m"
    std::vector<PlaylistItem> items;
    int version = 0;
    qint64 createdAt = 0, updatedAt = 0; // database ms
    UserId author{}; // of the pending write
};

} // namespace mdash

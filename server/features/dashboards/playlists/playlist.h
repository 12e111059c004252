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

/// Dashboards that a screen shows in turn.
struct Playlist
{
    qint64 id = 0;
    QString uid, name;
    QString interval; // for which each is shown: "5m"
    std::vector<PlaylistItem> items;
    int version = 0;
    qint64 createdAt = 0, updatedAt = 0; // database ms
    UserId author{}; // of what is to be written
};

} // namespace mdash

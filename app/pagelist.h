#pragma once

#include "client/clusternews.h"
#include "models/jobs.h"
#include "widgets/page.h"

namespace mdash::console {

/// What the pages of one cluster share. All of it outlives them.
struct PageNeeds
{
    ClusterClient &client;
    ClusterNews &news;
    Jobs &jobs;
};

struct PageKind
{
    QString id; // of --page; that of the page's place()
    Page *(*make)(const PageNeeds &); // the caller owns it
};

/// In the order of the navigation.
[[nodiscard]] const std::vector<PageKind> &pageKinds();
[[nodiscard]] QStringList pageIds();

} // namespace mdash::console

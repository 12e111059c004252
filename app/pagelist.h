#pragma once

#include "client/clusterstatusfeed.h"
#include "client/keychain.h"
#include "models/jobs.h"
#include "shell/pageregistry.h"
#include "shell/preferences.h"

namespace mdash::console {

/// Dependencies shared by the pages of one cluster. All of them outlive the pages.
struct PageNeeds
{
    ClusterClient &client;
    ClusterStatusFeed &statusFeed;
    Jobs &jobs;
    Preferences &preferences;
    Keychain &keychain;
    QString draftsFolder = {}; // separate for each cluster
};

struct PageKind
{
    QString id; // value for --page; equals the id in the page's place()
    QStringList routes; // from which it loads its list; they decide who can open it
    Page *(*create)(const PageNeeds &); // the caller takes ownership
};

/// Returns all pages in navigation order.
[[nodiscard]] const std::vector<PageKind> &pageKinds();
[[nodiscard]] QStringList pageIds();
[[nodiscard]] PageSource pageSource(const PageNeeds &deps);

} // namespace mdash::console

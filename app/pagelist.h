#pragma once

#include "client/clusternews.h"
#include "client/keychain.h"
#include "models/jobs.h"
#include "shell/pageshelf.h"
#include "shell/preferences.h"

namespace mdash::console {

/// What the pages of one cluster share. All of it outlives them.
struct PageNeeds
{
    ClusterClient &client;
    ClusterNews &news;
    Jobs &jobs;
    Preferences &preferences;
    Keychain &keychain;
    QString draftsFolder = {}; // of this cluster alone
};

struct PageKind
{
    QString id; // of --page; that of the page's place()
    Page *(*make)(const PageNeeds &); // the caller owns it
};

/// In the order of the navigation.
[[nodiscard]] const std::vector<PageKind> &pageKinds();
[[nodiscard]] QStringList pageIds();
[[nodiscard]] PageSource pageSource(const PageNeeds &needs);

} // namespace mdash::console

#include "base/try.h"
#include "features/dashboards/playlists/playlistsfeature.h"
#include "features/dashboards/playlists/playlistsstore.h"
#include "features/identity/references/references.h"

#include <set>

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

/// Playlist items that select by tag are ignored, because a deletion does not break them.
Result<QStringList> playlistsNamingAnyOf(Database &database, const ReferenceTargets &targets)
{
    std::set<std::pair<QString, QString>> names;
    for (const auto &[id, dashboard] : targets.of(Referent::Dashboard)) {
        names.emplace(u"dashboard_by_id"_s, QString::number(id));
        names.emplace(u"dashboard_by_uid"_s, dashboard.uid);
    }
    const auto all = TRY(PlaylistsStore(database).list(targets.orgId, {}, std::numeric_limits<int>::max(), 0));
    QStringList found;
    for (const Playlist &playlist : all) {
        if (std::ranges::any_of(playlist.items, [&](const PlaylistItem &item) { return names.contains({item.type, item.value}); }))
            found.append(playlist.name);
    }
    return found;
}

} // namespace

void PlaylistsWorker::declareReferences(References &references)
{
    references.addColumns(References::Handling::Reported, {"playlist.items"});
    references.addColumns(References::Handling::History, {"playlist.created_by", "playlist.updated_by"});
    const DependantKind playlists{
        .kind = u"playlists"_s, .label = userText("references.playlists", u"Playlists"_s), .isVisibleToViewers = true};
    references.addDependants(playlists, Referent::Organisation, u"SELECT org_id AS target, name FROM playlist"_s);
    references.addDependants(playlists, Referent::Dashboard, std::bind_front(playlistsNamingAnyOf, std::ref(references.database())));
}

} // namespace mdash

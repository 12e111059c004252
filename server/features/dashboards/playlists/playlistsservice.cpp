#include "features/dashboards/playlists/playlistsservice.h"

#include "base/badrequest.h"
#include "base/commontexts.h"
#include "base/duration.h"
#include "base/try.h"
#include "features/dashboards/content/contentstore.h"
#include "features/dashboards/content/slug.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Also fills in the default interval.
Result<void> checkPlaylist(Playlist &playlist)
{
    constexpr qsizetype maxNameLength = 255, maxIntervalLength = 40, maxEntries = 5'000;
    if (playlist.name.trimmed().isEmpty() || playlist.name.size() > maxNameLength)
        return badRequestData(withLabel(u"name"_s, userText("audit.invalidReasonLength", u"expected 1 to %1 characters, got %2"_s,
                                                            maxNameLength, playlist.name.trimmed().size())));
    if (playlist.interval.isEmpty())
        playlist.interval = u"5m"_s;
    if (playlist.interval.size() > maxIntervalLength || parseDuration(playlist.interval.toStdString()).value_or(Millis()) < Millis(1'000))
        return badRequestData(
            withLabel(u"interval"_s, userText("playlists.invalidInterval", u"expected a duration of at least 1s, such as 5m, got \"%1\""_s,
                                              playlist.interval.left(maxIntervalLength))));
    if (std::ssize(playlist.items) > maxEntries)
        return badRequestData(
            withLabel(u"items"_s, userText("validation.tooMany", u"expected at most %1, got %2"_s, maxEntries, playlist.items.size())));
    const QStringList types{u"dashboard_by_uid"_s, u"dashboard_by_tag"_s, u"dashboard_by_id"_s};
    for (int index = 0; const PlaylistItem &item : playlist.items) {
        // Clients may send items that have only a title.
        if (!item.type.isEmpty() && !types.contains(item.type))
            return badRequestData(
                withLabel(u"items[%1].type"_s.arg(index),
                          userText("validation.notOneOf", u"expected one of %1, got \"%2\""_s, types.join(u", "), item.type.left(40))));
        ++index;
    }
    return {};
}

tl::unexpected<Error> playlistChangedByOthers()
{
    return fail(ErrorCode::PreconditionFailed, userText("playlists.versionConflict", u"The playlist has been changed by someone else"_s),
                u"playlists.versionMismatch"_s);
}

} // namespace

Result<Playlist> PlaylistsService::get(OrgId orgId, const QString &uid)
{
    std::optional<Playlist> found = TRY(m_store.find(orgId, uid));
    if (!found)
        return fail(ErrorCode::NotFound, userText("playlists.notFound", u"Playlist not found"_s), u"playlists.notFound"_s);
    return std::move(*found);
}

Result<Playlist> PlaylistsService::logged(const Playlist &written)
{
    return ChangeLogStore(m_database).recordWritten(ContentKind::Playlist, written.id).map([&] { return written; });
}

Result<Playlist> PlaylistsService::change(OrgId orgId, const std::function<Result<Playlist>(qint64)> &write,
                                          const BeforeCommit &beforeCommit)
{
    return m_database.transact([&](Transaction &transaction) {
        return ContentStore(m_database).nextSequence(orgId).and_then(write).and_then([&](const Playlist &written) {
            transaction.publish(u"playlist"_s, written.uid);
            return (beforeCommit ? beforeCommit() : Result<void>()).map([&] { return written; });
        });
    });
}

Result<Playlist> PlaylistsService::create(OrgId orgId, Playlist wanted, const BeforeCommit &beforeCommit)
{
    if (wanted.uid.isEmpty())
        wanted.uid = randomUid();
    if (const auto problem = problemWithUid(wanted.uid))
        return fail(ErrorCode::InvalidInput, *problem);
    const auto write = [&](qint64 seq) -> Result<Playlist> {
        const auto done = m_store.insert(orgId, wanted, seq);
        if (!done && done.error().code == ErrorCode::Conflict)
            return fail(ErrorCode::Conflict, userText("playlists.uidExists", u"A playlist with the uid %1 already exists"_s, wanted.uid));
        const Playlist created = TRY(done.and_then([&] { return get(orgId, wanted.uid); }));
        return logged(created);
    };
    TRY(checkPlaylist(wanted));
    return change(orgId, write, beforeCommit);
}

Result<Playlist> PlaylistsService::update(OrgId orgId, Playlist wanted, const BeforeCommit &beforeCommit)
{
    const auto write = [&](qint64 seq) {
        return m_store.update(orgId, wanted, seq).and_then([&](bool isWritten) {
            return get(orgId, wanted.uid).and_then([&](const Playlist &stored) {
                return isWritten ? logged(stored) : playlistChangedByOthers();
            });
        });
    };
    TRY(checkPlaylist(wanted));
    return change(orgId, write, beforeCommit);
}

Result<Playlist> PlaylistsService::remove(OrgId orgId, const QString &uid, UserId by, const BeforeCommit &beforeCommit)
{
    const auto write = [&](qint64 seq) {
        return get(orgId, uid).and_then([&](const Playlist &stored) {
            return ChangeLogStore(m_database)
                .recordDeleted(ContentKind::Playlist, orgId, {stored.id}, seq, by)
                .and_then([&] { return m_store.remove(stored.id); })
                .map([&] { return stored; });
        });
    };
    return change(orgId, write, beforeCommit);
}

} // namespace mdash

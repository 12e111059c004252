#include "features/operations/provisioning/dashboardplaces.h"

#include "base/try.h"
#include "features/dashboards/folders/folderrules.h"
#include "platform/crypto/digest.h"

#include <QDir>
#include <QFile>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString anotherPlace = u"another"_s; // than the files name

QString providerPlaceText(const DashboardProvider &provider)
{
    return provider.hasFoldersFromFiles ? u"*"_s : provider.folderUid + u'/' + provider.folder;
}

QString placeOfDashboardFile(const DashboardProvider &provider, const QString &path)
{
    const QString directory = provider.hasFoldersFromFiles ? path.section(u'/', 0, -2) : QString();
    return QString::fromLatin1(sha256Hex((providerPlaceText(provider) + directory).toUtf8()));
}

/// Takes a provider's `folder` as one title, whatever slashes it has.
FolderName literalFolderName(const DashboardProvider &provider, const QString &path)
{
    if (provider.hasFoldersFromFiles)
        return {directoriesOf(path)};
    const QString title = provider.folder.isEmpty() ? provider.folderUid : provider.folder;
    return {title.isEmpty() ? QStringList() : QStringList{title}, provider.folderUid};
}

/// Whether @p folder has the UID or the last title of @p name.
bool fitsFolderName(const std::optional<FolderEntry> &folder, const FolderName &name)
{
    if (!folder || name.titles.isEmpty())
        return !folder && name.titles.isEmpty();
    return name.uid.isEmpty() ? folder->title.compare(name.titles.last().trimmed(), Qt::CaseInsensitive) == 0 : folder->uid == name.uid;
}

} // namespace

QStringList directoriesOf(const QString &path)
{
    return path.section(u'/', 0, -2).split(u'/', Qt::SkipEmptyParts);
}

QString checksumOfFile(const DashboardProvider &provider, const QByteArray &bytes)
{
    return QString::fromLatin1(sha256Hex(bytes + providerPlaceText(provider).toUtf8()));
}

/// A provider's `folder` is a path, unless a top-level folder had that title first.
Result<FolderName> DashboardPlaces::nameOf(const DashboardProvider &provider, const QString &path)
{
    const FolderName literal = literalFolderName(provider, path);
    const FolderName nested{splitFolderPath(provider.folder), provider.folderUid};
    if (provider.hasFoldersFromFiles || !provider.folder.contains(u'/') || nested.titles.isEmpty())
        return literal;
    for (const FolderName &name : {literal, nested}) {
        const auto remembered = TRY(m_places.folder(provider.orgId, name));
        if (remembered)
            return name;
    }
    const auto titled = TRY(m_folders.findByTitle(provider.orgId, {}, provider.folder));
    return titled ? literal : nested;
}

Result<QString> DashboardPlaces::namedFolder(const DashboardProvider &provider, const QString &path)
{
    const FolderName name = TRY(nameOf(provider, path));
    return m_provisioned.obtain(provider.orgId, name);
}

Result<DashboardPlaces::Destination> DashboardPlaces::folderFor(const DashboardProvider &provider, const QString &path,
                                                                const QString &checksum, const QString &uid)
{
    auto present = TRY(m_places.dashboard(provider.orgId, uid));
    // What adopt() did not see, because it was in the trash or its provider had another name.
    if (present && present->place.isEmpty() && (present->provider == provider.name || present->checksum == checksum))
        present->place = placeOfDashboardFile(provider, present->path);
    if (present && present->place == placeOfDashboardFile(provider, path))
        return Destination{present->folderUid};
    const QString named = TRY(namedFolder(provider, path));
    if (!present)
        return Destination{named};
    TRY(m_provisioned.prepareMove(provider.orgId, present->folderUid, named, present->id));
    const bool isHeld = TRY(m_provisioned.wouldOpen(provider.orgId, present->id, present->folderUid, named));
    return Destination{isHeld ? present->folderUid : named, isHeld};
}

Result<std::optional<PlacesStore::Placed>> DashboardPlaces::predecessor(const DashboardProvider &provider,
                                                                        const FormerDashboards::File &file)
{
    const FormerDashboards::Matches matches = TRY(m_former->match(provider.orgId, file));
    for (const PlacesStore::Placed &each : matches.possible) {
        const QString named = TRY(namedFolder(provider, file.path));
        TRY(m_provisioned.prepareMove(provider.orgId, each.folderUid, named, each.id));
    }
    return matches.own;
}

Result<void> DashboardPlaces::record(const DashboardProvider &provider, const QString &path, DashboardId id, bool isHeld)
{
    return m_places.setPlace(id, isHeld ? anotherPlace : placeOfDashboardFile(provider, path));
}

/// Without a recorded place there is only the checksum, which cannot tell an edited file from a provider with another folder.
/// In doubt, nothing moves.
Result<DashboardPlaces::Evidence> DashboardPlaces::evidenceOf(const DashboardProvider &provider, const PlacesStore::Placed &dashboard)
{
    const auto folder = TRY(m_folders.find(provider.orgId, dashboard.folderUid));
    if (fitsFolderName(folder, literalFolderName(provider, dashboard.path)))
        return Evidence::Named;
    const bool isFolderEdited = folder && folder->version > 1;
    const auto record = TRY(m_dashboards.findToSave(provider.orgId, dashboard.id));
    const bool isSavedByUser = record && record->entry.updatedBy.isSet();
    QFile file(QDir(provider.path).filePath(dashboard.path));
    if (const QByteArray bytes = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
        file.isOpen() && checksumOfFile(provider, bytes) != dashboard.checksum) {
        const FolderEntry present = folder.value_or(FolderEntry());
        const bool namedThatFolder = checksumOfFile({.folder = present.title}, bytes) == dashboard.checksum ||
                                     checksumOfFile({.folder = present.title, .folderUid = present.uid}, bytes) == dashboard.checksum;
        if (namedThatFolder || (!isFolderEdited && !isSavedByUser))
            return Evidence::NamedAnew;
    }
    if (!isFolderEdited)
        return Evidence::MovedByUser;
    const auto named = TRY(m_folders.findByTitle(provider.orgId, {}, literalFolderName(provider, dashboard.path).titles.join(u'/')));
    return isSavedByUser && named ? Evidence::MovedByUser : Evidence::Renamed;
}

Result<void> DashboardPlaces::adoptFolder(const DashboardProvider &provider, const PlacesStore::Placed &dashboard, Evidence evidence)
{
    const FolderName name = literalFolderName(provider, dashboard.path);
    const auto folder = TRY(m_folders.find(provider.orgId, dashboard.folderUid));
    if (!folder || name.titles.isEmpty())
        return {};
    const auto remembered = TRY(m_places.folder(provider.orgId, name));
    const bool isFlattened = evidence == Evidence::Named && name.titles.size() > 1 && folder->parentUid.isEmpty();
    return remembered && !isFlattened ? Result<void>() : m_places.remember(provider.orgId, name, {folder->id, isFlattened});
}

Result<void> DashboardPlaces::adopt(const DashboardProvider &provider)
{
    m_provisioned.beginPass();
    const auto dashboards = TRY(m_places.withoutPlace(provider.orgId, provider.name));
    std::multimap<Evidence, PlacesStore::Placed> byEvidence; // the strongest first
    for (const PlacesStore::Placed &dashboard : dashboards) {
        const Evidence evidence = TRY(evidenceOf(provider, dashboard));
        byEvidence.emplace(evidence, dashboard);
    }
    for (const auto &[evidence, dashboard] : byEvidence) {
        if (evidence == Evidence::Named || evidence == Evidence::Renamed)
            TRY(adoptFolder(provider, dashboard, evidence));
        TRY(m_places.setPlace(dashboard.id,
                              evidence == Evidence::NamedAnew ? anotherPlace : placeOfDashboardFile(provider, dashboard.path)));
    }
    return {};
}

} // namespace mdash

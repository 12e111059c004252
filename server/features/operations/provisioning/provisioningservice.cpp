#include "features/operations/provisioning/provisioningservice.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "features/dashboards/dashboards/dashboardtext.h"
#include "features/operations/provisioning/filefacts.h"
#include "features/operations/provisioning/unusedfiles.h"
#include "panels/upgrade/dashboardfile.h"
#include "platform/crypto/digest.h"
#include "platform/yaml/references.h"

#include <QDir>
#include <QFile>

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// For a @p directory that is not readable. One that is missing and has provisioned nothing is simply not in use.
Result<bool> keepObjectsOf(const QString &directory, const Result<bool> &hasProvisioned, const ProvisioningRules &rules)
{
    return hasProvisioned.map([&](bool hasAny) {
        if (hasAny || QFileInfo::exists(directory))
            rules.reportDirectory(directory);
        return true;
    });
}

/// The directory below the provider's path that hides the file @p path, because it exists but is not readable. Empty if there is none.
QString unreadableParentOf(const DashboardProvider &provider, const QString &path)
{
    for (QString parent = path.section(u'/', 0, -2); !parent.isEmpty(); parent = parent.section(u'/', 0, -2)) {
        if (QString directory = QDir(provider.path).filePath(parent); QFileInfo(directory).isDir() && !isReadableDirectory(directory))
            return directory;
    }
    return {};
}

Result<void> heldMove()
{
    return fail(ErrorCode::Conflict,
                userText("provisioning.moveHeld", u"its new folder has more readers, so the dashboard stays in its old one: restrict the "
                                                  "new folder, or give its readers access to the dashboard"_s));
}

} // namespace

/// One dashboard file of a provider.
struct ProvisioningService::File
{
    QString path;      // relative to the provider's
    std::string content; // the dashboard's JSON
    QString checksum;
};

ProvisioningService::ProvisioningService(Database &database, SourceFiles &sources, DashboardsService &dashboards, DashboardPlaces &places,
                                         FlattenedFolders &flattened, MissingFiles &missingFiles, const ProvisionedKinds &others,
                                         RelatedFiles &related, QString root, QMap<QString, QString> environment)
    : m_database(database), m_sources(sources), m_dashboards(dashboards), m_dashboardsStore(database), m_places(places),
      m_flattened(flattened), m_missingFiles(missingFiles), m_others(others), m_related(related), m_root(std::move(root)),
      m_environment(std::move(environment))
{}

void ProvisioningService::use(PathOverrides overrides)
{
    m_overrides = std::move(overrides);
    m_root = m_overrides.localPath(QDir(m_root).absolutePath());
}

std::vector<ScannedFile> ProvisioningService::scan() const
{
    return scanFiles(m_root, m_environment, foldersOf(m_others));
}

FormerFilesHash ProvisioningService::formerHashOf(const std::vector<ScannedFile> &files) const
{
    QStringList labels;
    std::ranges::transform(files, std::back_inserter(labels), &ScannedFile::label);
    return FormerFilesHash::of(labels, [&](qsizetype index) {
        const ScannedFile &file = files.at(static_cast<std::size_t>(index));
        if (!file.isYaml)
            return bytesOfFile(file.path);
        const QString text = textOfYamlFile(file.path);
        return withReferences(text, m_environment).value_or(text).toUtf8();
    });
}

QString ProvisioningService::yamlHash() const
{
    return hashOfFiles(scanYamlFiles(m_root, m_environment, foldersOf(m_others)));
}

qint64 ProvisioningService::updateSeconds() const
{
    UnreadItems unread;
    const auto providers = readDashboardProviders(m_root, m_environment, unread);
    return providers.empty() ? usualUpdateSeconds
                             : std::ranges::min_element(providers, {}, &DashboardProvider::updateSeconds)->updateSeconds;
}

Result<bool> ProvisioningService::apply(const Rules &rules)
{
    Rules ofDashboards = rules;
    if (rules.hasChangeIn(m_root + u"/dashboards"_s, ".json"_L1))
        ofDashboards.changedFiles.reset();
    bool isComplete = TRY(applyDataSources(rules));
    const bool hasDashboards = TRY(applyDashboards(ofDashboards));
    if (!ofDashboards.changedFiles)
        std::ranges::for_each(unusedFileWarnings(m_root, m_environment, foldersOf(m_others), m_overrides), rules.publish);
    Rules ofOthers = rules;
    ofOthers.noteLostName = [&] { ofOthers.changedFiles.reset(); };
    for (ProvisionedKind *kind : m_others) {
        const bool isApplied = TRY(applyKind(*kind, ofOthers));
        isComplete = isComplete && isApplied;
    }
    return isComplete && hasDashboards;
}

RelatedFiles::Selection ProvisioningService::filesOf(const ProvisionedKind &kind, UnreadItems &unread)
{
    const QStringList keys = keysIn(m_others, kind.folder());
    return m_related.select(kind, yamlFilesIn(m_root + u'/' + kind.folder()), unread.rules(),
                            [&](const QString &path) { return readProvisioningFile(path, keys, m_environment, unread); });
}

Result<bool> ProvisioningService::applyKind(ProvisionedKind &kind, Rules rules)
{
    const QString directory = m_root + u'/' + kind.folder();
    if (!isReadableDirectory(directory))
        return keepObjectsOf(directory, kind.hasProvisioned(), rules);
    if (!rules.hasChangeIn(directory))
        return true;
    UnreadItems unread(rules);
    const RelatedFiles::Selection selected = filesOf(kind, unread);
    rules.isElsewhere = [&](const QString &subject) { return selected.elsewhere.contains(subject); };
    return kind.apply(selected.files, unread, rules);
}

Result<void> ProvisioningService::catchUp(const Rules &rules)
{
    UnreadItems unread;
    TRY(m_sources.adopt(readDataSourceFiles(m_root, m_environment, unread)));
    const auto providers = readDashboardProviders(m_root, m_environment, unread);
    for (const DashboardProvider &provider : providers)
        TRY(m_places.adopt(provider));
    for (ProvisionedKind *kind : m_others)
        TRY(kind->adopt(filesOf(*kind, unread).files));
    return m_flattened.mirror(providers, rules.publish);
}

Result<bool> ProvisioningService::applyDataSources(const Rules &rules)
{
    const QString directory = m_root + u"/datasources"_s;
    if (!isReadableDirectory(directory))
        return keepObjectsOf(directory, m_sources.hasProvisioned(), rules);
    UnreadItems unread(rules);
    return rules.hasChangeIn(directory) ? m_sources.apply(readDataSourceFiles(m_root, m_environment, unread), unread) : true;
}

Result<bool> ProvisioningService::applyDashboards(const Rules &rules)
{
    if (const QString directory = m_root + u"/dashboards"_s; !isReadableDirectory(directory))
        return keepObjectsOf(directory, m_dashboardsStore.providers().map([](const auto &known) { return !known.empty(); }), rules);
    UnreadItems unread(rules);
    const auto providers = readDashboardProviders(m_root, m_environment, unread, m_overrides);
    m_places.beginPass(providers);
    for (const DashboardProvider &provider : providers)
        TRY(m_places.adopt(provider));
    TRY(m_flattened.mirror(providers, rules.publish));
    bool isComplete = true;
    std::set<std::pair<OrgId, QString>> names;
    for (const DashboardProvider &provider : providers) {
        // Each would delete what only the other has files for.
        const bool isNew = names.emplace(provider.orgId, provider.name).second;
        const auto done =
            isNew ? applyProvider(provider, rules)
                  : Result<bool>(fail(ErrorCode::InvalidInput,
                                      withLabel(u"name"_s, userText("provisioning.duplicateProviderName",
                                                                    u"another provider has the same name, expected a unique name"_s))));
        if (!done)
            rules.report(
                provider.origin.notApplied(userText("provisioning.provider", u"dashboard provider %1"_s, provider.name), done.error()));
        isComplete = isComplete && done && *done;
    }
    if (!rules.mayDelete || !unread.isEmpty() || !rules.continuesOnError())
        return isComplete;
    return releaseOthers(providers).map([&] { return isComplete; });
}

Result<bool> ProvisioningService::applyProvider(const DashboardProvider &provider, const Rules &rules)
{
    TRY(requireProvisionedOrganisation(m_database, provider.orgId));
    if (!QDir(provider.path).exists())
        return fail(ErrorCode::NotFound,
                    withLabel(u"options.path"_s, userText("provisioning.folderNotFound", u"there is no folder %1"_s, provider.path)));
    if (!isReadableDirectory(provider.path))
        return keepObjectsOf(provider.path, true, rules);
    const QSet<QString> changed = rules.changedFiles.value_or(QSet<QString>()); // also empty in a pass for deletions that are due
    if (!changed.isEmpty() && std::ranges::none_of(changed, [&](const QString &path) { return path.startsWith(provider.path); }))
        return true;
    if (!rules.changedFiles)
        TRY(ProvisioningStore(m_database).allowChanges(provider.orgId, provider.name, provider.allowsUiUpdates));
    const QStringList named = dashboardFilesOf(provider);
    const auto isComplete = applyFiles(provider, named, rules);
    if (!isComplete || !rules.mayDelete || !rules.continuesOnError())
        return isComplete;
    return deleteUnnamed(provider, {named.begin(), named.end()}, rules).map([&] { return *isComplete; });
}

/// What came from a provider that no file has any more stays, for nothing says whether it may be deleted, and may be changed and
/// deleted by people.
Result<void> ProvisioningService::releaseOthers(const std::vector<DashboardProvider> &providers)
{
    const auto known = m_dashboardsStore.providers();
    if (!known)
        return tl::unexpected(known.error());
    for (const DashboardsStore::Provider &each : *known) {
        if (std::ranges::any_of(providers, [&](const DashboardProvider &one) { return one.orgId == each.orgId && one.name == each.name; }))
            continue;
        const auto left = m_dashboardsStore.provisionedBy(each.orgId, each.name);
        if (!left)
            return tl::unexpected(left.error());
        for (const DashboardsStore::Provisioned &dashboard : *left) {
            if (auto done = m_dashboards.releaseProvisioned(dashboard.id, dashboard.uid); !done)
                return done;
        }
    }
    return {};
}

Result<ProvisioningService::File> ProvisioningService::readFile(const DashboardProvider &provider, const QString &path)
{
    constexpr qint64 largest = 16 << 20;
    constexpr qsizetype longestPath = 500;
    if (path.size() > longestPath)
        return fail(ErrorCode::InvalidInput, userText("provisioning.pathTooLong", u"its path has %1 characters: at most %2 are accepted"_s,
                                                      path.size(), longestPath));
    QFile content(QDir(provider.path).filePath(path));
    if (!content.open(QIODevice::ReadOnly) || content.size() > largest)
        return fail(ErrorCode::InvalidInput, userText("provisioning.fileUnreadable", u"it cannot be read or is larger than 16 MiB"_s));
    const QByteArray bytes = content.readAll();
    auto dashboard = (path.endsWith(".json"_L1, Qt::CaseInsensitive) ? dashboardInFile : dashboardInText)(bytes.toStdString());
    if (!dashboard)
        return tl::unexpected(dashboard.error());
    return File{.path = path, .content = *std::move(dashboard), .checksum = checksumOfFile(provider, bytes)};
}

Result<bool> ProvisioningService::applyFiles(const DashboardProvider &provider, const QStringList &named, const Rules &rules)
{
    auto known = m_dashboardsStore.provisionedBy(provider.orgId, provider.name);
    if (!known)
        return tl::unexpected(known.error());
    bool isComplete = true;
    QSet<QString> applied;
    for (const DashboardsStore::Provisioned &each : *known)
        applied.insert(each.externalId);
    for (const QString &path : named) {
        if (applied.contains(path) && !rules.hasChanged(provider.path + u'/' + path))
            continue;
        if (!rules.continuesOnError())
            return false;
        const auto done = readFile(provider, path).and_then([&](const File &file) { return applyFile(provider, file, *known); });
        if (!done)
            rules.report(EntryOrigin().notApplied(QDir(provider.path).filePath(path), done.error()));
        isComplete = isComplete && done;
    }
    return isComplete;
}

/// Deletes the dashboards whose files are gone, or leaves them to people: if the provider says so, or if its folder was empty when the
/// node started, for then it was rather not mounted. Asks the database again, for a file that moved gave its dashboard another name.
Result<void> ProvisioningService::deleteUnnamed(const DashboardProvider &provider, const QSet<QString> &named, const Rules &rules)
{
    const bool isDeleted = !provider.disablesDeletion && (rules.mayDeleteAll || !named.isEmpty());
    const auto known = m_dashboardsStore.provisionedBy(provider.orgId, provider.name);
    if (!known)
        return tl::unexpected(known.error());
    for (const DashboardsStore::Provisioned &each : *known) {
        const bool isNamed = named.contains(each.externalId);
        const QString hiding = isNamed ? QString() : unreadableParentOf(provider, each.externalId);
        if (!hiding.isEmpty())
            rules.reportDirectory(hiding);
        const bool isMissing = !isNamed && hiding.isEmpty();
        if (isMissing)
            TRY(provider.origin.requireNoDoubt());
        auto done =
            isDeleted || !isMissing ? m_missingFiles.follow(provider, each, isMissing) : m_dashboards.releaseProvisioned(each.id, each.uid);
        if (!done)
            return done;
    }
    return {};
}

/// Two files that mean one dashboard would replace each other with every look at them.
Result<void> ProvisioningService::checkOwner(const DashboardProvider &provider, const File &file, const QString &folderUid, const Known &known)
{
    const auto document = JsonDocument::parse(file.content);
    if (!document)
        return tl::unexpected(document.error());
    const QString uid = document->root()["uid"].text(), title = document->root()["title"].text().trimmed();
    const auto namesake = m_dashboardsStore.findByTitle(provider.orgId, folderUid, title);
    if (!namesake)
        return tl::unexpected(namesake.error());
    const auto other = std::ranges::find_if(known, [&](const DashboardsStore::Provisioned &each) {
        const bool isMeant = uid.isEmpty() ? *namesake && (*namesake)->id == each.id : each.uid == uid;
        return isMeant && each.externalId != file.path && QFile::exists(QDir(provider.path).filePath(each.externalId));
    });
    if (other == known.end())
        return {};
    return fail(ErrorCode::Conflict,
                uid.isEmpty() ? userText("provisioning.duplicateTitle",
                                         u"%1 has the same title, and neither has a uid: give each a unique uid"_s, other->externalId)
                              : userText("provisioning.duplicateUid", u"%1 has the same uid: give each a unique uid"_s, other->externalId));
}

Result<void> ProvisioningService::applyFile(const DashboardProvider &provider, const File &file, Known &known)
{
    const auto isOfFile = [&](const auto &each) { return each.externalId == file.path; };
    if (std::ranges::none_of(known, isOfFile)) {
        const auto restored = m_missingFiles.restore(provider, file.path, file.content, file.checksum,
                                                     [&] { return m_places.namedFolder(provider, file.path); });
        if (!restored)
            return tl::unexpected(restored.error());
        if (*restored)
            known.push_back(**restored);
    }
    const auto before = std::ranges::find_if(known, isOfFile);
    if (before != known.end() && before->checksum == file.checksum)
        return {};
    const QString uidOfFile = textInDashboardFile(file.content, "uid");
    std::optional<DashboardsStore::Provisioned> own = before != known.end() ? std::optional(*before) : std::nullopt;
    if (!own || uidOfFile.isEmpty()) {
        const QString title = textInDashboardFile(file.content, "title").trimmed();
        const auto renamed = TRY(m_places.predecessor(provider, {file.path, file.checksum, title, !uidOfFile.isEmpty(), own.has_value()}));
        if (renamed && !own) {
            own = {renamed->id, renamed->uid, renamed->path, renamed->checksum};
        } else if (renamed) { // its content would replace that of another dashboard
            const auto ofContent = TRY(m_places.folderFor(provider, file.path, file.checksum, renamed->uid));
            if (ofContent.isHeld)
                return heldMove();
        }
    }
    const auto destination = TRY(m_places.folderFor(provider, file.path, file.checksum, own ? own->uid : uidOfFile));
    if (!provider.origin.doubt.isEmpty()) {
        const auto present = TRY(PlacesStore(m_database).dashboard(provider.orgId, own ? own->uid : uidOfFile));
        if (present && present->folderUid != destination.folderUid)
            return provider.origin.requireNoDoubt();
    }
    // Another checksum than the file's makes each pass try the move again.
    const QString checksum = destination.isHeld ? QString::fromLatin1(sha256Hex(file.checksum.toUtf8())) : file.checksum;
    if (before == known.end() || before->checksum != checksum) {
        TRY(checkOwner(provider, file, destination.folderUid, known));
        SaveDashboard save;
        save.model = TRY(withTopLevelMembers(file.content, {{"id", own ? std::to_string(own->id.value) : "null"}}));
        save.folderUid = destination.folderUid;
        save.message = userText("provisioning.fromFile", u"Provisioned from a file"_s);
        save.overwrite = true;
        save.isProvisioning = true;
        save.beforeCommit = [&](Transaction &, const DashboardEntry &entry) -> Result<void> {
            TRY(m_dashboardsStore.setProvisioned(entry.id, provider.name, file.path, checksum, provider.allowsUiUpdates));
            return m_places.record(provider, file.path, entry.id, destination.isHeld);
        };
        const auto saved = TRY(m_dashboards.save(provisioner(provider.orgId), save));
        std::erase_if(known, [&](const auto &each) { return each.id == saved.entry.id; });
        known.push_back({saved.entry.id, saved.entry.uid, file.path, checksum});
    }
    return destination.isHeld ? heldMove() : Result<void>();
}

} // namespace mdash

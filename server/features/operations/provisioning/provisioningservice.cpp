#include "features/operations/provisioning/provisioningservice.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "features/dashboards/dashboards/dashboardtext.h"
#include "features/operations/provisioning/unusedfiles.h"
#include "panels/upgrade/dashboardfile.h"
#include "platform/crypto/digest.h"

#include <QDir>
#include <QFile>
#include <QLoggingCategory>

#include <set>

using namespace Qt::Literals::StringLiterals;

Q_DECLARE_LOGGING_CATEGORY(lcProvisioning)

namespace mdash {
namespace {

QString notApplied(const QString &what, const Error &error)
{
    return userText("provisioning.notApplied", u"%1 was not applied: %2"_s, what, error.detail);
}

/// The uid of a source whose file gives none. Dashboards made elsewhere name such sources by it, so it is the field's: P and
/// the first 16 hexadecimal digits of the name's SHA-256.
QString uidOfName(const QString &name)
{
    return u"P"_s + QString::fromLatin1(sha256Hex(name.toUtf8())).left(16).toUpper();
}

/// Files often delete a name and provide it again: then it stays, with its id.
bool isProvided(const std::vector<DataSourcesFile> &files, const DeletedSource &gone)
{
    return std::ranges::any_of(files, [&](const DataSourcesFile &file) {
        return std::ranges::any_of(file.sources, [&](const ProvisionedSource &each) {
            return each.orgId == gone.orgId && each.draft.source.name == gone.name;
        });
    });
}

/// Of several defaults in one organisation the first is one; else each start would change them in turn.
void keepOneDefault(std::vector<DataSourcesFile> &files, const std::function<void(const QString &)> &tell)
{
    QHash<qint64, QString> defaults;
    for (DataSourcesFile &file : files) {
        for (ProvisionedSource &each : file.sources) {
            DataSource &source = each.draft.source;
            if (!source.isDefault)
                continue;
            const QString first = defaults.value(each.orgId.value, source.name);
            defaults.insert(each.orgId.value, first);
            source.isDefault = first == source.name;
            if (!source.isDefault)
                tell(withLabel(file.path,
                               userText("provisioning.defaultAlreadySet",
                                        u"%1 was not set as the default data source: %2 is already the default"_s, source.name, first)));
        }
    }
}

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

ProvisioningService::ProvisioningService(Database &database, DataSourcesService &sources, CorrelationsService &correlations,
                                         DashboardsService &dashboards, DashboardPlaces &places, FlattenedFolders &flattened,
                                         MissingFiles &missingFiles, const ProvisionedKinds &others, QString root,
                                         QMap<QString, QString> environment)
    : m_store(database), m_organisations(database), m_sources(sources), m_correlations(correlations), m_dashboards(dashboards),
      m_dashboardsStore(database), m_places(places), m_flattened(flattened), m_secrets(database, sources), m_missingFiles(missingFiles),
      m_others(others), m_root(std::move(root)), m_environment(std::move(environment))
{}

QString ProvisioningService::filesHash() const
{
    return hashOfFiles(m_root, m_environment, foldersOf(m_others));
}

QString ProvisioningService::yamlHash() const
{
    return hashOfYamlFiles(m_root, m_environment, foldersOf(m_others));
}

qint64 ProvisioningService::updateSeconds() const
{
    UnreadItems unread;
    const auto providers = readDashboardProviders(m_root, m_environment, unread);
    return providers.empty() ? usualUpdateSeconds
                             : std::ranges::min_element(providers, {}, &DashboardProvider::updateSeconds)->updateSeconds;
}

Result<bool> ProvisioningService::applyOthers(const Rules &rules)
{
    bool isComplete = true;
    std::ranges::for_each(unusedFileWarnings(m_root, m_environment, foldersOf(m_others)), rules.publish);
    for (ProvisionedKind *kind : m_others) {
        UnreadItems unread(rules);
        const QString directory = m_root + u'/' + kind->folder();
        const auto files = readProvisioningFiles(directory, keysIn(m_others, kind->folder()), m_environment, unread, rules);
        const bool isUnread = files.empty() && !isReadableDirectory(directory);
        const auto done = isUnread ? keepObjectsOf(directory, kind->hasProvisioned(), rules) : kind->apply(files, unread, rules);
        if (!done)
            return done;
        isComplete = isComplete && *done;
    }
    return isComplete;
}

Result<void> ProvisioningService::catchUp(const Rules &rules)
{
    UnreadItems unread;
    for (const DataSourcesFile &file : readDataSourceFiles(m_root, m_environment, unread)) {
        for (const ProvisionedSource &each : file.sources) {
            const auto marked = m_sources.byName(each.orgId, each.draft.source.name).and_then([&](const DataSource &source) {
                return m_secrets.mark(each.orgId, source.id, each.draft);
            });
            if (!marked && marked.error().code == ErrorCode::Unavailable)
                return marked;
        }
    }
    const auto providers = readDashboardProviders(m_root, m_environment, unread);
    for (const DashboardProvider &provider : providers)
        TRY(m_places.adopt(provider));
    for (ProvisionedKind *kind : m_others)
        TRY(kind->adopt([&] {
            return readProvisioningFiles(m_root + u'/' + kind->folder(), keysIn(m_others, kind->folder()), m_environment, unread);
        }));
    return m_flattened.mirror(providers, rules.publish);
}

Result<void> ProvisioningService::checkOrganisation(OrgId orgId)
{
    const auto found = m_organisations.find(orgId);
    if (!found)
        return tl::unexpected(found.error());
    return *found ? Result<void>()
                  : fail(ErrorCode::NotFound,
                         withLabel(u"orgId"_s, userText("provisioning.orgNotFound", u"there is no organisation %1"_s, orgId.value)));
}

Result<bool> ProvisioningService::applyDataSources(const Rules &rules)
{
    if (const QString directory = m_root + u"/datasources"_s; !isReadableDirectory(directory))
        return keepObjectsOf(directory, m_store.hasProvisionedSources(), rules);
    UnreadItems unread(rules);
    auto files = readDataSourceFiles(m_root, m_environment, unread);
    keepOneDefault(files, rules.publish);
    bool isComplete = true;
    const auto note = [&](const QString &what, const Result<void> &done) {
        if (!done)
            rules.report(notApplied(what, done.error()));
        isComplete = isComplete && done;
    };
    for (const DataSourcesFile &file : files) {
        for (const DeletedSource &gone : file.deleted) {
            if (isProvided(files, gone) || unread.mayInclude(gone.name))
                continue;
            if (const auto source = m_sources.byName(gone.orgId, gone.name))
                note(gone.name, m_sources.remove(gone.orgId, *source, true));
        }
        for (const ProvisionedSource &source : file.sources)
            note(file.path + u": "_s + source.draft.source.name, applySource(source, files));
    }
    for (const DataSourcesFile &file : files) { // now that their targets exist
        for (const ProvisionedSource &each : file.sources) {
            if (const auto source = m_sources.byName(each.orgId, each.draft.source.name))
                note(file.path + u": "_s + source->name, m_correlations.provision(each.orgId, *source, each.correlations));
        }
    }
    note(u"prune"_s, prune(files, rules.mayDelete && unread.isEmpty()));
    return isComplete;
}

/// Removes what files with `prune: true` made and none provides any more, and remembers what such files provide now.
Result<void> ProvisioningService::prune(const SourceFiles &files, bool mayDelete)
{
    const auto former = m_store.prunable();
    if (!former)
        return tl::unexpected(former.error());
    std::vector<ProvisioningStore::Prunable> present;
    for (const auto &each : *former) {
        const auto source = m_sources.byId(each.orgId, each.id);
        if (!source && source.error().code != ErrorCode::NotFound)
            return tl::unexpected(source.error());
        if (!source || isProvided(files, {each.orgId, source->name}))
            continue;
        if (!mayDelete)
            present.push_back(each);
        else if (auto done = m_sources.remove(each.orgId, *source, true); !done)
            return done;
        else
            qCWarning(lcProvisioning) << "data source" << source->name << "was deleted, because no file provides it any more";
    }
    for (const DataSourcesFile &file : files) {
        for (const ProvisionedSource &each : file.prunes ? file.sources : std::vector<ProvisionedSource>()) {
            if (const auto source = m_sources.byName(each.orgId, each.draft.source.name))
                present.push_back({source->id, each.orgId});
        }
    }
    std::ranges::sort(present);
    present.erase(std::ranges::unique(present).begin(), present.end());
    return *former == present ? Result<void>() : m_store.setPrunable(present);
}

/// The source of that name; else the one of that uid, which has been renamed unless a file still provides it by its name.
Result<std::optional<DataSource>> ProvisioningService::meantSource(const ProvisionedSource &wanted, const SourceFiles &files)
{
    const DataSource &source = wanted.draft.source;
    auto found = m_sources.byName(wanted.orgId, source.name);
    if (!found && found.error().code == ErrorCode::NotFound && !source.uid.isEmpty())
        found = m_sources.byUid(wanted.orgId, source.uid).and_then([&](const DataSource &other) {
            return isProvided(files, {wanted.orgId, other.name}) ? Result<DataSource>(fail(ErrorCode::NotFound, {})) : Result<DataSource>(other);
        });
    if (found)
        return std::optional(*std::move(found));
    return found.error().code == ErrorCode::NotFound ? Result<std::optional<DataSource>>(std::nullopt) : tl::unexpected(found.error());
}

Result<void> ProvisioningService::applySource(ProvisionedSource provisioned, const SourceFiles &files)
{
    if (auto good = checkOrganisation(provisioned.orgId); !good)
        return good;
    DataSource &wanted = provisioned.draft.source;
    const auto meant = meantSource(provisioned, files);
    if (!meant)
        return tl::unexpected(meant.error());
    const std::optional<DataSource> &existing = *meant;
    if (wanted.uid.isEmpty())
        wanted.uid = existing ? existing->uid : uidOfName(wanted.name);
    const auto markSecrets = [&](const DataSource &saved) { return m_secrets.mark(provisioned.orgId, saved.id, provisioned.draft); };
    if (!existing)
        return m_sources.create(provisioned.orgId, provisioned.draft).and_then(markSecrets);
    DataSource same = *existing;
    same.id = {};
    same.version = wanted.version;
    same.secretNames = wanted.secretNames;
    const auto comparable = [](const DataSource &source) {
        return std::tie(source.uid, source.name, source.type, source.access, source.url, source.user, source.database, source.basicAuth,
                        source.basicAuthUser, source.withCredentials, source.isDefault, source.jsonData, source.isReadOnly);
    };
    DataSourceDraft change = provisioned.draft;
    change.secrets = TRY(m_secrets.changes(provisioned.orgId, *existing, provisioned.draft));
    if (change.secrets.isEmpty() && comparable(same) == comparable(wanted))
        return markSecrets(*existing);
    return m_sources.update(provisioned.orgId, *existing, change, true).and_then(markSecrets);
}

Result<bool> ProvisioningService::applyDashboards(const Rules &rules)
{
    if (const QString directory = m_root + u"/dashboards"_s; !isReadableDirectory(directory))
        return keepObjectsOf(directory, m_dashboardsStore.providers().map([](const auto &known) { return !known.empty(); }), rules);
    UnreadItems unread(rules);
    const auto providers = readDashboardProviders(m_root, m_environment, unread);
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
            rules.report(notApplied(userText("provisioning.provider", u"dashboard provider %1"_s, provider.name), done.error()));
        isComplete = isComplete && done && *done;
    }
    if (!rules.mayDelete || !unread.isEmpty() || !rules.continuesOnError())
        return isComplete;
    return releaseOthers(providers).map([&] { return isComplete; });
}

Result<bool> ProvisioningService::applyProvider(const DashboardProvider &provider, const Rules &rules)
{
    if (auto good = checkOrganisation(provider.orgId); !good)
        return tl::unexpected(good.error());
    if (!QDir(provider.path).exists())
        return fail(ErrorCode::NotFound,
                    withLabel(u"options.path"_s, userText("provisioning.folderNotFound", u"there is no folder %1"_s, provider.path)));
    if (!isReadableDirectory(provider.path))
        return keepObjectsOf(provider.path, true, rules);
    const auto isComplete = applyFiles(provider, rules);
    if (!isComplete || !rules.mayDelete || !rules.continuesOnError())
        return isComplete;
    return deleteUnnamed(provider, rules).map([&] { return *isComplete; });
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

Result<bool> ProvisioningService::applyFiles(const DashboardProvider &provider, const Rules &rules)
{
    auto known = m_dashboardsStore.provisionedBy(provider.orgId, provider.name);
    if (!known)
        return tl::unexpected(known.error());
    bool isComplete = true;
    for (const QString &path : dashboardFilesOf(provider)) {
        if (!rules.continuesOnError())
            return false;
        const auto done = readFile(provider, path).and_then([&](const File &file) { return applyFile(provider, file, *known); });
        if (!done)
            rules.report(notApplied(QDir(provider.path).filePath(path), done.error()));
        isComplete = isComplete && done;
    }
    return isComplete;
}

/// Deletes the dashboards whose files are gone, or leaves them to people: if the provider says so, or if its folder was empty when the
/// node started, for then it was rather not mounted. Asks the database again, for a file that moved gave its dashboard another name.
Result<void> ProvisioningService::deleteUnnamed(const DashboardProvider &provider, const Rules &rules)
{
    const QStringList named = dashboardFilesOf(provider);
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

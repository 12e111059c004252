#include "features/operations/provisioning/provisioningfiles.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "features/datasources/datasources/datasourcetypes.h"
#include "features/operations/provisioning/filefacts.h"
#include "features/operations/provisioning/yamlfields.h"
#include "platform/config/spelling.h"
#include "platform/crypto/digest.h"

#include <QDir>
#include <QRegularExpression>

#include <filesystem>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// The secret that @p name spells with at most two mistakes, or empty. Plugins have secrets of their own, so other names are valid.
QString meantSecretName(const QString &name)
{
    static const QStringList known =
        u"accessKey apiKey apiKeyValue basicAuthPassword bearerToken httpHeaderValue password secretKey "
        "secureQueryValue sigV4AccessKey sigV4SecretKey tlsCACert tlsClientCert tlsClientKey token"_s.split(u' ');
    const QString stem = name.left(name.lastIndexOf(QRegularExpression(u"\\D"_s)) + 1), nearest = nearestName(stem, known);
    return !nearest.isEmpty() && editDistance(stem, nearest) <= 2 ? nearest + name.mid(stem.size()) : QString();
}

Result<ProvisionedSource> readSource(const YamlValue &value, const QString &path)
{
    YamlFields fields(value);
    ProvisionedSource provisioned;
    DataSource &source = provisioned.draft.source;
    provisioned.orgId = OrgId{fields.orgId()};
    source.name = fields.required("name");
    source.type = canonicalSourceType(fields.required("type"));
    source.uid = fields.text("uid");
    source.access = fields.text("access", u"proxy"_s).toLower() == "direct"_L1 ? u"direct"_s : u"proxy"_s;
    source.url = fields.text("url");
    source.user = fields.text("user");
    source.database = fields.text("database");
    source.basicAuth = fields.boolean("basicAuth");
    source.basicAuthUser = fields.text("basicAuthUser");
    source.withCredentials = fields.boolean("withCredentials");
    source.isDefault = fields.boolean("isDefault");
    source.jsonData = fields.object("jsonData");
    if (!source.jsonData.empty())
        value["jsonData"].warnOfYesAndNo();
    value.accept("version"); // the file always wins
    for (const YamlValue &correlation : fields.list("correlations")) {
        correlation.accept("targetUID label description type config");
        correlation["config"].accept("type field target transformations");
    }
    if (!fields.list("correlations").empty())
        provisioned.correlations = fields.take(value["correlations"].json(), std::string());
    source.isReadOnly = !fields.boolean("editable");
    const auto secrets = fields.mapping("secureJsonData");
    for (const auto &[name, secret] : secrets)
        provisioned.draft.secrets.insert(name, Secret(fields.take(secret.text(), QString()).toUtf8()));
    provisioned.origin = EntryOrigin::of(path, value);
    for (const auto &[name, secret] : secrets) {
        if (const QString meant = meantSecretName(name); !meant.isEmpty() && !provisioned.draft.secrets.contains(meant)) {
            const UnreadKey key = secret.asUnread({meant});
            secret.warn(key.text());
            provisioned.origin.doubt = withLabel(key.field, key.text());
        }
    }
    return requireVariables(value).and_then([&] { return fields.finish(std::move(provisioned)); });
}

Result<DashboardProvider> readProvider(const YamlValue &value, const QString &file, const PathOverrides &overrides)
{
    TRY(requireVariables(value, NeededVariables::All));
    YamlFields fields(value);
    DashboardProvider provider;
    constexpr qsizetype longestName = 190;
    provider.name = fields.text("name", u"default"_s);
    if (provider.name.size() > longestName)
        return value["name"].failExpecting(userText("expected.maxCharacters", u"at most %1 characters"_s, longestName));
    provider.orgId = OrgId{fields.orgId()};
    value.accept("type editable"); // Grafana has only one type, and ignores the other
    provider.folder = fields.text("folder");
    provider.folderUid = fields.text("folderUid");
    provider.disablesDeletion = fields.boolean("disableDeletion");
    provider.allowsUiUpdates = fields.boolean("allowUiUpdates");
    if (const qint64 seconds = value["updateIntervalSeconds"].integer(0).value_or(0); seconds > 0)
        provider.updateSeconds = seconds;
    YamlFields options(value["options"]);
    const bool isOldFile = !value["options"]["path"].exists() && value["options"]["folder"].exists();
    const QString path = options.required(isOldFile ? "folder" : "path");
    provider.hasFoldersFromFiles = options.boolean("foldersFromFilesStructure");
    provider.path = overrides.localPath(QDir::cleanPath(QFileInfo(overrides.withNodePaths(file)).dir().absoluteFilePath(path)));
    provider.origin = EntryOrigin::of(file, value);
    auto checked = options.finish(std::move(provider));
    return checked ? fields.finish(std::move(*checked)) : checked;
}

/// A file that says something, but none of @p known, is a mistake: a misspelled key would be read as "nothing to provide".
Result<void> checkKeys(const YamlValue &document, const QString &path, const QStringList &known)
{
    const auto members = document.mapping();
    if (!members)
        return tl::unexpected(members.error());
    document.accept("apiVersion " + known.join(u' ').toStdString());
    QStringList others;
    for (const auto &[key, value] : *members) {
        if (known.contains(key, Qt::CaseInsensitive))
            return {};
        if (key.compare("apiVersion"_L1, Qt::CaseInsensitive) != 0)
            others.append(key);
    }
    if (others.isEmpty())
        return {};
    const UserText problem =
        userText("provisioning.keyMissing", u"expected the key %1, got only %2"_s, joinWithOr(known), others.join(u", "_s));
    const std::vector<UnreadKey> unread = document.unreadKeys(0);
    return fail(ErrorCode::InvalidInput, withLabel(path, unread.empty() ? problem : unread.front().withDetails(problem)));
}

/// The document of the file @p path, if it can be read and has one of @p keys.
std::optional<YamlValue> readDocumentWith(const QStringList &keys, const QString &path, const QMap<QString, QString> &environment,
                                          UnreadItems &unread)
{
    const auto documents = YamlValue::parseDocuments(path, environment);
    if (documents && documents->empty())
        return std::nullopt;
    if (documents && documents->size() > 1)
        unread.addRest(
            u"%1: only the first of its %2 YAML documents is read; remove the --- between them"_s.arg(path).arg(documents->size()));
    const auto good = documents.and_then([&](const std::vector<YamlValue> &all) { return checkKeys(all.front(), path, keys); });
    if (good)
        return documents->front();
    unread.addFile(good.error(), path);
    return std::nullopt;
}

DataSourcesFile readDataSources(const YamlValue &document, const QString &path, UnreadItems &unread)
{
    DataSourcesFile file{.path = path,
                         .prunes = unread.take(document["prune"].boolean(false), path, document["prune"], "").value_or(false)};
    for (const YamlValue &each : unread.list(path, document["deleteDatasources"])) {
        YamlFields fields(each);
        const DeletedSource source{OrgId{fields.orgId()}, fields.required("name")};
        if (const auto read = unread.take(fields.finish(source), path, each, "name"))
            file.deleted.push_back(*read);
    }
    for (const YamlValue &each : unread.list(path, document["datasources"])) {
        if (auto read = unread.take(readSource(each, path), path, each, "name"))
            file.sources.push_back(*std::move(read));
    }
    unread.warnAboutKeys(path, document);
    return file;
}

/// Hidden entries, such as the versions of a ConfigMap, and links to directories are left out.
void addDashboardFiles(QStringList &paths, const QString &directory, const QString &prefix)
{
    std::error_code error;
    for (std::filesystem::directory_iterator entry(directory.toStdString(), error), end; !error && entry != end; entry.increment(error)) {
        const QString name = QFile::decodeName(entry->path().filename().c_str());
        const auto endsWith = [&](QLatin1StringView suffix) { return name.endsWith(suffix, Qt::CaseInsensitive); };
        std::error_code unknownType;
        if (name.startsWith(u'.'))
            continue;
        if (!entry->is_regular_file(unknownType)) {
            if (entry->is_directory(unknownType) && !entry->is_symlink(unknownType))
                addDashboardFiles(paths, directory + u'/' + name, prefix + name + u'/');
        } else if (endsWith(".json"_L1) ||
                   ((endsWith(".yaml"_L1) || endsWith(".yml"_L1)) && isYamlDashboard(directory + u'/' + name).value_or(true))) {
            paths.append(prefix + name);
        }
    }
}

} // namespace

bool isReadableDirectory(const QString &path)
{
    std::error_code error;
    const std::filesystem::directory_iterator listing((path + u"/."_s).toStdString(), error); // the dot needs the permission to search
    return !error;
}

UserText unreadableDirectoryText(const QString &path)
{
    return userText("provisioning.directoryUnreadable",
                    u"the directory %1 is missing or unreadable, so its objects are kept: restore it, or create an empty one"_s, path);
}

QStringList yamlFilesIn(const QString &folder)
{
    QStringList paths;
    QStringList patterns{u"*.yaml"_s, u"*.yml"_s};
    if (!folder.endsWith("/dashboards"_L1) && !folder.endsWith("/datasources"_L1)) // dashboards often lie beside their providers
        patterns.append(u"*.json"_s);
    for (const QFileInfo &entry : QDir(folder).entryInfoList(patterns, QDir::Files | QDir::System, QDir::Name)) {
        if (entry.isFile() || !entry.exists()) // a link that leads nowhere is an unreadable file, not a removed one
            paths.append(QDir(folder).absoluteFilePath(entry.fileName()));
    }
    return paths;
}

std::vector<DataSourcesFile> readDataSourceFiles(const QString &root, const QMap<QString, QString> &environment, UnreadItems &unread)
{
    std::vector<DataSourcesFile> files;
    for (const QString &path : yamlFilesIn(root + u"/datasources"_s)) {
        if (const auto document = readDocumentWith({u"datasources"_s, u"deleteDatasources"_s}, path, environment, unread))
            files.push_back(readDataSources(*document, path, unread));
    }
    return files;
}

std::vector<DashboardProvider> readDashboardProviders(const QString &root, const QMap<QString, QString> &environment, UnreadItems &unread,
                                                      const PathOverrides &overrides)
{
    std::vector<DashboardProvider> providers;
    for (const QString &path : yamlFilesIn(root + u"/dashboards"_s)) {
        if (isYamlDashboard(path).value_or(false))
            continue;
        const auto document = readDocumentWith({u"providers"_s}, path, environment, unread);
        for (const YamlValue &each : document ? unread.list(path, (*document)["providers"]) : std::vector<YamlValue>()) {
            if (auto provider = unread.take(readProvider(each, path, overrides), path, each, "name"))
                providers.push_back(*std::move(provider));
        }
        if (document)
            unread.warnAboutKeys(path, *document);
    }
    return providers;
}

QStringList dashboardFilesOf(const DashboardProvider &provider)
{
    QStringList paths;
    addDashboardFiles(paths, provider.path, {});
    paths.sort();
    return paths;
}

std::vector<ProvisioningFile> readProvisioningFile(const QString &path, const QStringList &keys, const QMap<QString, QString> &environment,
                                                   UnreadItems &unread)
{
    std::vector<ProvisioningFile> files;
    const auto documents = YamlValue::parseDocuments(path, environment);
    if (!documents)
        unread.addFile(documents.error(), path);
    for (const YamlValue &document : documents.value_or(std::vector<YamlValue>())) {
        if (const auto good = checkKeys(document, path, keys); good)
            files.push_back({path, document});
        else if (path.endsWith(".json"_L1)) // people keep answers of the API beside their files
            unread.rules().publish(userText("provisioning.fileSkipped", u"skipped a file: %1"_s, good.error().detail));
        else
            unread.addFile(good.error(), path);
    }
    for (const ProvisioningFile &file : files)
        unread.warnAboutKeys(file.path, file.content, 0); // each kind checks what is below its own keys
    return files;
}

std::vector<ProvisioningFile> readProvisioningFiles(const QString &folder, const QStringList &keys,
                                                    const QMap<QString, QString> &environment, UnreadItems &unread)
{
    std::vector<ProvisioningFile> files;
    for (const QString &path : yamlFilesIn(folder))
        std::ranges::move(readProvisioningFile(path, keys, environment, unread), std::back_inserter(files));
    return files;
}

std::vector<ScannedFile> scanYamlFiles(const QString &root, const QMap<QString, QString> &environment, const QStringList &otherFolders)
{
    std::vector<ScannedFile> files;
    for (const QString &kind : QStringList{u"datasources"_s, u"dashboards"_s} + otherFolders) {
        for (const QString &path : yamlFilesIn(root + u'/' + kind))
            files.push_back({kind + u'/' + QFileInfo(path).fileName(), path, digestOfYamlFile(path, environment), true});
    }
    return files;
}

std::vector<ScannedFile> scanFiles(const QString &root, const QMap<QString, QString> &environment, const QStringList &otherFolders)
{
    std::vector<ScannedFile> files = scanYamlFiles(root, environment, otherFolders);
    UnreadItems unread;
    for (const DashboardProvider &provider : readDashboardProviders(root, environment, unread)) {
        for (const QString &name : dashboardFilesOf(provider)) {
            const QString path = provider.path + u'/' + name;
            files.push_back({provider.name + u'/' + name, path, digestOfFile(path), false});
        }
    }
    return files;
}

QString hashOfFiles(const std::vector<ScannedFile> &files)
{
    QByteArray all;
    for (const ScannedFile &file : files)
        all.append(file.label.toUtf8()).append('\0').append(file.digest);
    return QString::fromLatin1(sha256Hex(all));
}

QString PathOverrides::localPath(const QString &path) const
{
    for (const auto &[onNode, local] : directories) {
        if (path == onNode || path.startsWith(onNode + u'/'))
            return local + path.mid(onNode.size());
    }
    return path;
}

QString PathOverrides::withNodePaths(QString text) const
{
    for (const auto &[onNode, local] : directories)
        text.replace(local + u'/', onNode + u'/');
    return text;
}

} // namespace mdash

#include "commands/clustersetup.h"

#include "base/commontexts.h"
#include "base/textfile.h"
#include "base/try.h"
#include "commands/checkconfig.h"
#include "commands/patronifiles.h"
#include "features/maintenance/checks/survivalstore.h"
#include "platform/cluster/nodeidentity.h"
#include "platform/cluster/nodesstore.h"
#include "platform/crypto/random.h"
#include "platform/net/egress.h"
#include "platform/storage/schemastore.h"
#include "platform/work/executor.h"
#include "runtime/secretkey.h"

#include <QDateTime>
#include <QDir>
#include <QHostInfo>
#include <QNetworkInterface>
#include <QRegularExpression>
#include <QSaveFile>
#include <QTemporaryDir>

#include <unistd.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr QFile::Permissions ownerOnly = QFile::ReadOwner | QFile::WriteOwner;
constexpr QLatin1StringView patroniAuthorityFile{"patroni-ca.key"};

/// Empty if there is no such file.
QByteArray contentOfFile(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// With @p group, that group may read the file too. Its content never exists with wider permissions.
Result<void> writeSetupFile(const QString &path, const QByteArray &content, std::optional<uint> group = {})
{
    QSaveFile file(path);
    const bool isOpen = file.open(QIODevice::WriteOnly);
    const bool isShared = isOpen && group && fchown(file.handle(), static_cast<uid_t>(-1), *group) == 0;
    if (!isOpen || !file.setPermissions(isShared ? ownerOnly | QFile::ReadGroup : ownerOnly) || file.write(content) != content.size() ||
        !file.commit())
        return fail(ErrorCode::InvalidInput, u"cannot write %1: %2"_s.arg(path, file.errorString()));
    return {};
}

/// Keeps the file @p path under a name with the time, unless it is missing or has the content @p next.
Result<void> keepCopy(const QString &path, const QByteArray &next)
{
    const QByteArray before = contentOfFile(path);
    if (before.isEmpty() || before.trimmed() == next.trimmed())
        return {};
    return writeSetupFile(path + QDateTime::currentDateTimeUtc().toString(u".yyyyMMdd-HHmmss"_s), before);
}

QStringList notesOnUnusedData(const NodeOptions &present)
{
    if (present.database.kind != DatabaseKind::Sqlite || !QFile::exists(present.database.path))
        return {};
    return {
        u"The data in %1 is not used any more. To keep it, restore a backup of it before you start a node."_s.arg(present.database.path)};
}

QList<QUrl> urlsOnThisMachine(const QStringList &nodes)
{
    const QList<QHostAddress> own = QNetworkInterface::allAddresses();
    QList<QUrl> local;
    for (const QString &node : nodes) {
        const QUrl url(u"http://%1/"_s.arg(node));
        if (std::ranges::any_of(QHostInfo::fromName(url.host()).addresses(), [&](const QHostAddress &each) { return own.contains(each); }))
            local.append(url);
    }
    return local;
}

/// The files of the node on this machine.
class LocalNode
{
public:
    LocalNode(SettingSources sources, const NodeOptions &present)
        : m_sources(std::move(sources)), m_present(present), m_settings(*present.settings),
          m_ini(!m_sources.configFile.isEmpty() ? m_sources.configFile
                : !m_settings.file().isEmpty()  ? m_settings.file()
                                                : QDir(m_settings.homePath()).filePath(u"metrics-dashboard.ini"_s))
    {}

    [[nodiscard]] QString iniPath() const { return m_ini.absoluteFilePath(); }
    [[nodiscard]] QString presentIni() const { return QString::fromStdString(readCommentedFile(iniPath(), 4).value_or(std::string())); }
    [[nodiscard]] QString pathOf(QLatin1StringView name) const { return m_ini.absoluteDir().filePath(name); }
    [[nodiscard]] QByteArray existing(QLatin1StringView name) const { return contentOfFile(pathOf(name)).trimmed(); }
    [[nodiscard]] QByteArray configuredKey() const
    {
        return m_present.security.secretKey.isEmpty() ? existing(ClusterFiles::secretKey) : m_present.security.secretKey.reveal();
    }

    /// The entry of @p nodes that is this node, or nothing. The port decides only if it is configured, or between several on this machine.
    [[nodiscard]] QString ownUrl(const QStringList &nodes) const
    {
        const QList<QUrl> local = urlsOnThisMachine(nodes);
        const auto withPort =
            std::ranges::find(local, commonPortOf(nodes).value_or(m_present.server.port), [](const QUrl &url) { return url.port(); });
        if (withPort != local.end())
            return withPort->toString();
        return local.size() == 1 && !m_settings.isConfigured(u"server"_s, u"http_port"_s) ? local.first().toString() : QString();
    }

    /// The options that the node would have. They refer to files that last as long as this object.
    [[nodiscard]] Result<NodeOptions> tryOut(const ClusterFiles &cluster) const
    {
        SettingSources sources = m_sources;
        sources.configFile = m_trial.filePath(m_ini.fileName());
        if (!m_trial.isValid())
            return fail(ErrorCode::Internal, u"a temporary folder cannot be created: "_s + m_trial.errorString());
        if (!m_settings.isConfigured(u"server"_s, u"http_port"_s) && ownUrl(cluster.nodes).isEmpty() &&
            !urlsOnThisMachine(cluster.nodes).isEmpty())
            return fail(ErrorCode::InvalidInput,
                        u"several of the nodes %1 are on this machine; choose one with cfg:server.http_port=PORT"_s.arg(
                            cluster.nodes.join(u", "_s)));
        TRY(write(cluster, QFileInfo(sources.configFile)));
        const Settings settings = TRY(Settings::load(sources));
        const NodeOptions options = TRY(readNodeOptions(settings));
        return checkConfiguration(options, false).map([&](const ConfigReport &) { return options; });
    }

    /// Keeps a copy of an ini file that somebody has changed, and of each secret or CA that it replaces.
    [[nodiscard]] Result<void> install(const ClusterFiles &cluster, bool mayReplace, const AskOperator &ask) const
    {
        if (hasOwnSettings() && contentOfFile(iniPath()) != iniText(cluster, m_ini)) {
            if (!mayReplace && !ask(u"%1 has settings of your own. Replace those that the cluster needs? [y/N]"_s.arg(iniPath()))
                                    .startsWith(u'y', Qt::CaseInsensitive))
                return fail(ErrorCode::Conflict,
                            u"%1 has settings of your own; --replace replaces those that the cluster needs"_s.arg(iniPath()));
            TRY(keepCopy(iniPath(), {}));
        }
        for (auto file = cluster.files.begin(); file != cluster.files.end(); ++file)
            TRY(keepCopy(m_ini.dir().filePath(file.key()), file.value()));
        return write(cluster, m_ini);
    }

private:
    /// The package's file has only paths, which are kept.
    [[nodiscard]] bool hasOwnSettings() const
    {
        static const QRegularExpression other(uR"(^(?!\s*(?:[;#\[]|data\s*=|provisioning\s*=|$)))"_s, QRegularExpression::MultilineOption);
        return QString::fromUtf8(contentOfFile(iniPath())).contains(other);
    }

    [[nodiscard]] QByteArray iniText(const ClusterFiles &cluster, const QFileInfo &ini) const
    {
        const QByteArray written =
            cluster.iniFile(ini.absolutePath(), m_present.dataPath, m_settings.path(u"paths"_s, u"provisioning"_s), ownUrl(cluster.nodes));
        return written + otherSettingsOf(presentIni(), QString::fromUtf8(written)).toUtf8();
    }

    /// The package gives the folder to the node's group. The ini file comes last, so that it never names a missing file.
    [[nodiscard]] Result<void> write(const ClusterFiles &cluster, const QFileInfo &ini) const
    {
        const uint group = QFileInfo(ini.absolutePath()).groupId();
        for (auto file = cluster.files.begin(); file != cluster.files.end(); ++file)
            TRY(writeSetupFile(ini.dir().filePath(file.key()), file.value(), group));
        return writeSetupFile(ini.absoluteFilePath(), iniText(cluster, ini), group);
    }

    const SettingSources m_sources;
    const NodeOptions &m_present;
    const Settings &m_settings;
    const QFileInfo m_ini;
    const QTemporaryDir m_trial;
};

Result<void> askForMissing(ClusterSetupRequest &request, const AskOperator &ask)
{
    const bool isGuided = request.database.isEmpty();
    const auto list = [&](const QString &question) { return ask(question).remove(u' ').split(u',', Qt::SkipEmptyParts); };
    if (isGuided) {
        request.database = ask(u"Database, such as postgres://db.example.org"_s);
        if (!request.usesPatroni && request.databaseCa.isEmpty() && request.database.startsWith("postgres"_L1))
            request.usesPatroni =
                ask(u"Set up automatic failover with Patroni on these hosts? [y/N]"_s).startsWith(u'y', Qt::CaseInsensitive);
        if (!request.usesPatroni && request.databaseCa.isEmpty())
            request.databaseCa = ask(u"File with the certificate of the database's CA, if you have one"_s);
    }
    if (request.publicUrl.isEmpty())
        request.publicUrl = ask(u"URL of the load balancer, such as https://metrics.example.org/"_s);
    if (request.nodes.isEmpty())
        request.nodes = list(u"Addresses of all nodes, separated by commas"_s);
    if (request.database.isEmpty() || request.publicUrl.isEmpty() || request.nodes.isEmpty())
        return fail(ErrorCode::InvalidInput, u"cluster init: expected --database, --url and --nodes. See --help."_s);
    if (isGuided && request.proxies.isEmpty())
        request.proxies = list(u"IP addresses of the load balancers, separated by commas"_s);
    if (isGuided && !request.allowsBackupApi)
        request.allowsBackupApi =
            ask(u"May server administrators download backups, which hold password hashes? [y/N]"_s).startsWith(u'y', Qt::CaseInsensitive);
    return {};
}

/// Keeps each secret that this machine already has.
Result<void> addClusterSecrets(ClusterFiles &cluster, DatabaseAddress &database, const LocalNode &node, const NodeOptions &present)
{
    const auto orNew = [](const QByteArray &kept, std::size_t length) {
        return kept.isEmpty() ? QByteArray::fromStdString(randomAlphanumeric(length)) : kept;
    };
    const Secret key = TRY(existingSecretKey(Secret(node.configuredKey()), present.dataPath));
    if (database.password.isEmpty())
        database.password = QString::fromUtf8(orNew(node.existing(ClusterFiles::databasePassword), 32));
    cluster.files[ClusterFiles::secretKey] = orNew(key.reveal(), 48);
    cluster.files[ClusterFiles::adminPassword] = orNew(node.existing(ClusterFiles::adminPassword), 20);
    cluster.files[ClusterFiles::databasePassword] = database.password.toUtf8();
    return {};
}

/// Returns the files to write for Patroni, by their path. Its CA's key comes first.
Result<std::vector<std::pair<QString, QByteArray>>> addDatabaseCa(ClusterFiles &cluster, const ClusterSetupRequest &request,
                                                                  const DatabaseAddress &database, const LocalNode &node)
{
    if (request.usesPatroni && !request.databaseCa.isEmpty())
        return fail(ErrorCode::InvalidInput, u"--database-ca: expected none with --patroni, which issues its own certificates"_s);
    if (!request.databaseCa.isEmpty() &&
        !(cluster.files[ClusterFiles::databaseCa] = contentOfFile(request.databaseCa)).contains("BEGIN CERTIFICATE"))
        return fail(ErrorCode::InvalidInput,
                    u"--database-ca: expected a readable file with a PEM certificate, got \"%1\""_s.arg(request.databaseCa));
    if (!request.usesPatroni)
        return {};
    const QString path = node.pathOf(patroniAuthorityFile);
    const QByteArray kept = contentOfFile(path);
    if (kept.isEmpty() && (QFile::exists(path) || (!request.replaces && !node.existing(ClusterFiles::databaseCa).isEmpty())))
        return fail(ErrorCode::Conflict,
                    u"this node has a database CA, but cannot read its key %1. Run the command as root on the node that"
                    " has that file. If there is none, --replace makes a new CA for all machines."_s.arg(path));
    const KeyAndCertificate authority = TRY(certificateAuthorityOf(kept).map_error([&](Error error) {
        error.detail = withLabel(path, error.detail);
        return error;
    }));
    cluster.files[ClusterFiles::databaseCa] = authority.certificate;
    const auto ofHosts = TRY(patroniFilesOf(database, authority));
    std::vector<std::pair<QString, QByteArray>> files{{path, authority.key + authority.certificate}};
    files.insert(files.end(), ofHosts.keyValueBegin(), ofHosts.keyValueEnd());
    return files;
}

Result<EgressResponse> askNode(Egress &egress, const QString &url)
{
    auto pending = egress.send(
        {.url = url.toStdString(), .timeout = Millis(3'000), .tlsSkipVerify = true, .logsFailure = false, .proxy = OutboundProxy()});
    pending.waitForFinished();
    return takeResultOf(pending);
}

/// A database that refuses the connection cannot say whether it has a key, but the nodes that use it can be seen.
Result<void> checkNoNodeRuns(const ClusterFiles &cluster, const QString &publicUrl, const QString &ownUrl)
{
    QStringList urls{publicUrl.endsWith(u'/') ? publicUrl : publicUrl + u'/'};
    for (const QString &node : cluster.nodes)
        urls << u"http://%1/"_s.arg(node);
    urls.removeAll(ownUrl);
    Egress egress({});
    for (const QString &url : std::as_const(urls)) {
        if (const auto response = askNode(egress, url + u"readyz"_s); response && response->body.find("outageMode") != std::string::npos)
            return fail(ErrorCode::Conflict, u"a node runs at %1, so the database may have a secret key. To add a node, run cluster join."
                                             " To set up a new cluster, stop that node first."_s.arg(url));
    }
    return {};
}

Result<void> checkOtherNodes(const NodeOptions &options)
{
    const auto database = TRY(Database::open(options.database.forLooking()));
    const bool hasSchema = TRY(SchemaStore(*database).exists());
    if (!hasSchema)
        return {};
    const ClusterState cluster = TRY(NodesStore(*database).state());
    const QString ownId = TRY(existingNodeId(options.dataPath));
    Egress egress({});
    for (const CheckedNode &other : checkedNodesOf(cluster)) {
        if (other.id == ownId)
            continue;
        if (other.name == options.instanceName)
            return fail(ErrorCode::Conflict, u"another node is named %1; give this machine a host name of its own"_s.arg(other.name));
        if (const auto response = askNode(egress, other.url + u"livez"_s); !response)
            return fail(ErrorCode::Unavailable, u"cannot reach %1 at %2: %3"_s.arg(other.name, other.url, response.error().detail));
    }
    return {};
}

} // namespace

Result<QString> initCluster(ClusterSetupRequest request, const SettingSources &sources, const NodeOptions &present, const AskOperator &ask)
{
    TRY(askForMissing(request, ask));
    const LocalNode node(sources, present);
    DatabaseAddress database = TRY(DatabaseAddress::parse(request.database));
    ClusterFiles cluster = TRY(ClusterFiles::of(request, database));
    cluster.adopt(node.presentIni(), present.settings->keys());
    const bool mayExist = !database.password.isEmpty() || !node.existing(ClusterFiles::databasePassword).isEmpty();
    TRY(addClusterSecrets(cluster, database, node, present));
    auto files = TRY(addDatabaseCa(cluster, request, database, node));
    const NodeOptions options = TRY(node.tryOut(cluster));
    const auto connected = Database::open(options.database.forLooking());
    if (const auto checked = connected ? checkConfiguration(options, true) : ConfigReport(); !checked)
        return fail(ErrorCode::Conflict, u"%1. To add a node to an existing cluster, run cluster join."_s.arg(checked.error().detail));
    const auto changes = [&](QLatin1StringView file) {
        return !node.existing(file).isEmpty() && cluster.files.contains(file) && node.existing(file) != cluster.files[file].trimmed();
    };
    if (!connected && !request.replaces && (changes(ClusterFiles::databasePassword) || changes(ClusterFiles::databaseCa)))
        return fail(ErrorCode::Conflict, u"the new password or CA does not work, so the present one is kept; --replace replaces it: "_s +
                                             connected.error().detail);
    if (node.configuredKey().isEmpty() && !connected)
        TRY(checkNoNodeRuns(cluster, request.publicUrl, node.ownUrl(cluster.nodes)));
    const QByteArray haproxy = cluster.haproxyFile(QUrl(request.publicUrl));
    files.insert(files.end(), {{u"cluster.join"_s, cluster.joinFile()}, {u"haproxy.cfg"_s, haproxy}});
    if (!connected && !request.usesPatroni)
        files.push_back(creationScriptOf(database));
    TRY(node.install(cluster, request.replaces, ask));
    TRY(keepCopy(u"haproxy.cfg"_s, haproxy));
    for (const auto &[path, content] : files) {
        QDir().mkdir(QFileInfo(path).path(), ownerOnly | QFile::ExeOwner);
        TRY(writeSetupFile(path, content));
    }
    QStringList lines{u"Wrote %1, and its secrets beside it. Keep a copy of secret-key: a restore needs it."_s.arg(node.iniPath())};
    if (!connected && mayExist)
        lines << u"The database is not usable yet: "_s + connected.error().detail;
    if (request.usesPatroni)
        lines << u"Copy to each database server the directory with its name, run install.sh in it as root, and delete the copies."_s;
    else if (!connected)
        lines << u"Create the database: run %1 as its administrator, and allow connections from the nodes."_s.arg(files.back().first);
    if (node.ownUrl(cluster.nodes).isEmpty())
        lines << u"None of --nodes is this machine with the port %1, so haproxy.cfg does not lead to this node."_s.arg(options.server.port);
    if (!options.database.tlsMode.startsWith("verify"_L1))
        lines << u"The nodes do not verify the database's certificate. To change that, repeat this command with --database-ca."_s;
    if (QUrl(request.publicUrl).scheme() != "https"_L1)
        lines << u"haproxy.cfg serves plain HTTP, as --url asks, so passwords cross the network unencrypted."_s;
    const bool hasData = connected && SchemaStore(**connected).exists().value_or(false); // as after a migration
    if (!hasData)
        lines += notesOnUnusedData(present);
    lines << u"Install haproxy.cfg on the load balancers. On each other node, run: metrics-dashboard-server cluster join cluster.join"_s
          << u"Then start the nodes, and sign in %1. Delete the copies of cluster.join."_s.arg(
                 hasData ? "as before"_L1 : "as admin with the password in admin-password"_L1);
    return lines.join(u'\n');
}

Result<QString> joinCluster(const ClusterSetupRequest &request, const SettingSources &sources, const NodeOptions &present,
                            const AskOperator &ask)
{
    const LocalNode node(sources, present);
    const ClusterFiles cluster = TRY(ClusterFiles::fromJoinFile(contentOfFile(request.joinFile)).map_error([&](Error error) {
        error.detail = withLabel(request.joinFile, error.detail);
        return error;
    }));
    if (const QByteArray key = node.configuredKey(); !key.isEmpty() && key != cluster.files.value(ClusterFiles::secretKey))
        return fail(ErrorCode::Conflict, u"this node has another secret key; if nothing needs it any more, remove it first"_s);
    const NodeOptions options = TRY(node.tryOut(cluster));
    TRY(checkConfiguration(options, true));
    TRY(checkOtherNodes(options));
    TRY(node.install(cluster, request.replaces, ask));
    const QString unlisted = u" This machine was not among the nodes of cluster init, so add it to each backend in haproxy.cfg."_s;
    const QString done = u"Wrote %1. You can start the node %2."_s.arg(node.iniPath(), options.instanceName) +
                         (node.ownUrl(cluster.nodes).isEmpty() ? unlisted : QString());
    return (QStringList{done} + notesOnUnusedData(present)).join(u'\n');
}

} // namespace mdash

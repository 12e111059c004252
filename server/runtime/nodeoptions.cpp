#include "runtime/nodeoptions.h"

#include "base/try.h"
#include "platform/storage/databaseurl.h"
#include "platform/storage/hostaddress.h"
#include "runtime/databasecredentials.h"
#include "runtime/nodefeatures.h"
#include "runtime/successionexchange.h"

#include <QDir>
#include <QFileInfo>
#include <QHostAddress>

#include <thread>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

tl::unexpected<Error> contradiction(const QString &sentence)
{
    return fail(ErrorCode::InvalidInput, sentence);
}

int threadsOr(qint64 configured, unsigned automatic)
{
    return configured > 0 ? static_cast<int>(configured) : static_cast<int>(automatic);
}

ServerOptions readServer(const Settings &settings)
{
    const unsigned cores = std::max(1u, std::thread::hardware_concurrency());
    ServerOptions server;
    server.isHttps = QStringList{u"https"_s, u"h2"_s}.contains(settings.text(u"server"_s, u"protocol"_s));
    server.address = settings.text(u"server"_s, u"http_addr"_s);
    if (server.address.startsWith(u'[') && server.address.endsWith(u']'))
        server.address = server.address.mid(1).chopped(1);
    server.port = static_cast<quint16>(settings.integer(u"server"_s, u"http_port"_s));
    server.domain = settings.text(u"server"_s, u"domain"_s);
    server.enforceDomain = settings.boolean(u"server"_s, u"enforce_domain"_s);
    server.rootUrl = QUrl(settings.text(u"server"_s, u"root_url"_s));
    if (!server.rootUrl.path().endsWith(u'/'))
        server.rootUrl.setPath(server.rootUrl.path() + u'/');
    server.advertisedUrl = QUrl(settings.text(u"server"_s, u"advertise_url"_s));
    server.isRootUrlConfigured = settings.isConfigured(u"server"_s, u"root_url"_s) || settings.isConfigured(u"server"_s, u"domain"_s);
    if (settings.boolean(u"server"_s, u"serve_from_sub_path"_s))
        server.subPath = server.rootUrl.path().chopped(1);
    server.logsRequests =
        settings.boolean(u"server"_s, u"router_logging"_s) ||
        (settings.text(u"DEFAULT"_s, u"app_mode"_s) == "development"_L1 && !settings.isConfigured(u"server"_s, u"router_logging"_s));
    server.compresses = settings.boolean(u"server"_s, u"enable_gzip"_s);
    server.certFile = settings.path(u"server"_s, u"cert_file"_s);
    server.certKey = settings.path(u"server"_s, u"cert_key"_s);
    server.certPass = settings.secret(u"server"_s, u"cert_pass"_s);
    server.certsWatchInterval = settings.duration(u"server"_s, u"certs_watch_interval"_s);
    server.needsTls13 = settings.text(u"server"_s, u"min_tls_version"_s) == "TLS1.3"_L1;
    server.workerThreads = threadsOr(settings.integer(u"server"_s, u"worker_threads"_s), std::max(4u, 2 * cores));
    server.ioThreads = threadsOr(settings.integer(u"server"_s, u"io_threads"_s), cores);
    server.drainDelay = settings.duration(u"server"_s, u"drain_delay"_s);
    server.requestTimeout = settings.duration(u"server"_s, u"request_timeout"_s);
    server.trustedProxies = settings.list(u"server"_s, u"trusted_proxies"_s);
    server.customHeaders = settings.freeSection(u"server.custom_response_headers"_s);
    return server;
}

/// Octal, but decimal without a leading zero, as in Grafana: YAML turns 0660 into 432. "660" is too large for that, so it is octal.
Result<unsigned> readSocketMode(const QString &text)
{
    for (const int base : {0, 8}) {
        bool isNumber = false;
        if (const unsigned mode = text.toUInt(&isNumber, base); isNumber && mode <= 0777)
            return mode;
    }
    return contradiction(u"[server] socket_mode = %1: expected octal permissions such as 0660"_s.arg(text));
}

Result<UnixSocketOptions> readSocket(const Settings &settings)
{
    const unsigned mode = TRY(readSocketMode(settings.text(u"server"_s, u"socket_mode"_s)));
    const QString groupText = settings.text(u"server"_s, u"socket_gid"_s);
    bool hasGroup = false;
    const unsigned group = groupText.toUInt(&hasGroup);
    if (!hasGroup && groupText != "-1"_L1)
        return contradiction(u"[server] socket_gid = %1: expected a numeric group ID or -1"_s.arg(groupText));
    return UnixSocketOptions{settings.path(u"server"_s, u"socket"_s), mode, hasGroup ? std::optional(group) : std::nullopt};
}

QString strictTransportSecurity(const Settings &settings)
{
    if (!settings.boolean(u"security"_s, u"strict_transport_security"_s))
        return {};
    QString value = u"max-age="_s + QString::number(settings.integer(u"security"_s, u"strict_transport_security_max_age_seconds"_s));
    if (settings.boolean(u"security"_s, u"strict_transport_security_preload"_s))
        value += u"; preload"_s;
    if (settings.boolean(u"security"_s, u"strict_transport_security_subdomains"_s))
        value += u"; includeSubDomains"_s;
    return value;
}

SecurityOptions readSecurity(const Settings &settings)
{
    SecurityOptions security;
    security.secretKey = settings.secret(u"security"_s, u"secret_key"_s);
    security.allowsEmbedding = settings.boolean(u"security"_s, u"allow_embedding"_s);
    security.csrfTrustedOrigins = settings.list(u"security"_s, u"csrf_trusted_origins"_s);
    security.csrfAdditionalHeaders = settings.list(u"security"_s, u"csrf_additional_headers"_s);
    security.isCsrfStrict = settings.boolean(u"security"_s, u"csrf_strict"_s);
    security.sendsContentSecurityPolicy = settings.boolean(u"security"_s, u"content_security_policy"_s);
    security.contentSecurityPolicyTemplate = settings.text(u"security"_s, u"content_security_policy_template"_s);
    security.strictTransportSecurity = strictTransportSecurity(settings);
    security.sendsNosniff = settings.boolean(u"security"_s, u"x_content_type_options"_s);
    return security;
}

Result<DatabaseOptions> readDatabase(const Settings &settings, const QString &dataPath)
{
    const Secret url = settings.secret(u"database"_s, u"url"_s);
    DatabaseOptions database;
    if (!url.isEmpty()) {
        auto parsed = parseDatabaseUrl(QString::fromUtf8(url.reveal()));
        if (!parsed)
            return fail(parsed.error().code, u"[database] "_s + (parsed.error().detail.startsWith("url"_L1) ? QString() : u"url: "_s) + parsed.error().detail);
        database = std::move(*parsed);
    } else {
        const QString type = settings.text(u"database"_s, u"type"_s).toLower();
        database.kind = type == "postgres"_L1 ? DatabaseKind::Postgres : type == "mysql"_L1 ? DatabaseKind::Mysql : DatabaseKind::Sqlite;
        database.hosts = settings.list(u"database"_s, u"host"_s);
        if (database.kind == DatabaseKind::Postgres && !settings.isConfigured(u"database"_s, u"host"_s))
            database.hosts = {u"127.0.0.1:5432"_s};
        database.name = settings.text(u"database"_s, u"name"_s);
        database.user = settings.text(u"database"_s, u"user"_s);
        database.password = settings.secret(u"database"_s, u"password"_s);
        database.path = settings.text(u"database"_s, u"path"_s);
    }
    // What the url says itself is only added to.
    for (const auto &[path, configured] : {std::pair(&database.caCertPath, settings.path(u"database"_s, u"ca_cert_path"_s)),
                                           std::pair(&database.clientCertPath, settings.path(u"database"_s, u"client_cert_path"_s)),
                                           std::pair(&database.clientKeyPath, settings.path(u"database"_s, u"client_key_path"_s))}) {
        if (path->isEmpty())
            *path = configured;
    }
    database.allowsGalera = settings.boolean(u"database"_s, u"galera_single_writer"_s);
    database.pipelines = settings.boolean(u"database"_s, u"pipelining"_s);
    const QString poolMode = settings.text(u"database"_s, u"pool_mode"_s);
    database.isPoolModeKnown = poolMode != "auto"_L1;
    *database.isPooled = database.kind == DatabaseKind::Postgres && poolMode == "transaction"_L1;
    database.statementTimeout = settings.duration(u"database"_s, u"statement_timeout"_s);
    if (database.kind == DatabaseKind::Sqlite && database.path != ":memory:"_L1)
        database.path = QDir::cleanPath(QDir(dataPath).absoluteFilePath(database.path));
    return readDatabaseCredentials(settings, database).map([&] { return database; });
}

/// The Redis of `[live]`, else of `[remote_cache]`.
Result<std::optional<RedisOptions>> readRedis(const Settings &settings)
{
    const bool isOfLive = settings.text(u"live"_s, u"ha_engine"_s) == "redis"_L1;
    if (!isOfLive && settings.text(u"remote_cache"_s, u"type"_s) != "redis"_L1)
        return std::nullopt;
    auto redis = isOfLive ? parseRedisAddress(settings.text(u"live"_s, u"ha_engine_address"_s))
                          : parseRedisConnection(QString::fromUtf8(settings.secret(u"remote_cache"_s, u"connstr"_s).reveal()));
    if (!redis)
        return contradiction((isOfLive ? u"[live] ha_engine_address: "_s : u"[remote_cache] connstr: "_s) + redis.error().detail);
    if (const Secret password = settings.secret(u"live"_s, u"ha_engine_password"_s); isOfLive && !password.isEmpty())
        redis->password = password;
    redis->prefix = settings.text(u"live"_s, u"ha_prefix"_s);
    return *std::move(redis);
}

/// Where mail goes, as libcurl wants it; empty if host is none.
std::string smtpUrl(const HostAddress &server, const QString &greeting)
{
    constexpr int encryptedPort = 465;
    QUrl url;
    url.setScheme(server.port == encryptedPort ? u"smtps"_s : u"smtp"_s);
    url.setHost(server.host);
    url.setPort(server.port);
    url.setPath(u'/' + greeting);
    return url.isValid() && !url.host().isEmpty() ? url.toString(QUrl::FullyEncoded).toStdString() : std::string();
}

Result<void> readSmtpOAuth(const Settings &settings, SmtpOptions &smtp)
{
    const QString tokenUrl = settings.text(u"smtp"_s, u"oauth2_token_url"_s);
    smtp.tokenUrl = tokenUrl.toStdString();
    smtp.clientId = settings.text(u"smtp"_s, u"oauth2_client_id"_s).toStdString();
    smtp.clientSecret = settings.secret(u"smtp"_s, u"oauth2_client_secret"_s);
    smtp.scopes = settings.text(u"smtp"_s, u"oauth2_scopes"_s).simplified().toStdString();
    if (tokenUrl.isEmpty() && smtp.clientId.empty() && smtp.clientSecret.isEmpty())
        return {};
    if (const QUrl url(tokenUrl); url.host().isEmpty() || (url.scheme() != "https"_L1 && url.scheme() != "http"_L1))
        return contradiction(u"[smtp] oauth2_token_url = %1: expected a URL such as https://login.example.org/token"_s.arg(tokenUrl));
    if (smtp.clientId.empty() || smtp.clientSecret.isEmpty())
        return contradiction(u"[smtp] oauth2_token_url: expected oauth2_client_id and oauth2_client_secret to be set"_s);
    if (smtp.user.empty())
        smtp.user = smtp.from.address.toStdString();
    return {};
}

Result<SmtpOptions> readSmtp(const Settings &settings)
{
    using Encryption = SmtpOptions::Encryption;
    constexpr quint16 usualPort = 25;
    SmtpOptions smtp;
    if (!settings.boolean(u"smtp"_s, u"enabled"_s))
        return smtp;
    const QString host = settings.text(u"smtp"_s, u"host"_s);
    const HostAddress server = HostAddress::parse(host, usualPort);
    smtp.url = smtpUrl(server, settings.text(u"smtp"_s, u"ehlo_identity"_s));
    if (smtp.url.empty())
        return contradiction(u"[smtp] host = %1: expected a mail server such as mail.example.org:587"_s.arg(host));
    smtp.user = settings.text(u"smtp"_s, u"user"_s).toStdString();
    smtp.password = settings.secret(u"smtp"_s, u"password"_s);
    smtp.certFile = settings.path(u"smtp"_s, u"cert_file"_s).toStdString();
    smtp.keyFile = settings.path(u"smtp"_s, u"key_file"_s).toStdString();
    smtp.verifiesServer = !settings.boolean(u"smtp"_s, u"skip_verify"_s);
    smtp.from = {settings.text(u"smtp"_s, u"from_address"_s), settings.text(u"smtp"_s, u"from_name"_s)};
    if (const auto sender = mailAddressOf(smtp.from.address); !sender)
        return contradiction(u"[smtp] from_address: "_s + sender.error().detail);
    smtp.timeout = settings.duration(u"smtp"_s, u"timeout"_s);
    smtp.dataTimeout = settings.duration(u"smtp"_s, u"data_timeout"_s);
    TRY(readSmtpOAuth(settings, smtp));
    const QString policy = settings.text(u"smtp"_s, u"startTLS_policy"_s).toLower();
    const bool isThisMachine = server.host == "localhost"_L1 || QHostAddress(server.host).isLoopback();
    if (policy == "nostarttls"_L1)
        smtp.encryption = Encryption::Never;
    else if (policy == "mandatorystarttls"_L1 || (!smtp.user.empty() && !isThisMachine)) // else whoever is in between hides the offer and reads the password
        smtp.encryption = Encryption::Always;
    return smtp;
}

/// A port that is no number stays part of the name, which then has a colon as only IPv6 addresses have.
Result<void> checkDatabaseHosts(const QStringList &hosts)
{
    for (const QString &each : hosts) {
        const HostAddress address = HostAddress::parse(each, 0);
        if (!address.isSocket() && address.host.contains(u':') && QHostAddress(address.host).isNull())
            return contradiction(
                u"[database] host = %1: expected a host name or IP address with an optional port, such as db1:5432"_s.arg(each));
    }
    return {};
}

/// Files that are read when a connection is made: a wrong name should be told before.
Result<void> checkFiles(const Settings &settings, const NodeOptions &options)
{
    const bool hasServer = options.database.kind != DatabaseKind::Sqlite, sendsMail = !options.smtp.url.empty();
    for (const auto &[isUsed, section, key] : {std::tuple(hasServer, u"database"_s, u"ca_cert_path"_s),
                                               std::tuple(hasServer, u"database"_s, u"client_cert_path"_s),
                                               std::tuple(hasServer, u"database"_s, u"client_key_path"_s),
                                               std::tuple(sendsMail, u"smtp"_s, u"cert_file"_s), std::tuple(sendsMail, u"smtp"_s, u"key_file"_s)}) {
        const QString path = settings.path(section, key);
        if (isUsed && !path.isEmpty() && !QFileInfo(path).isReadable())
            return contradiction(u"[%1] %2 = %3: expected a readable file"_s.arg(section, key, path));
    }
    return {};
}

Result<void> check(const NodeOptions &options)
{
    if (options.server.isHttps && (options.server.certFile.isEmpty() || options.server.certKey.isEmpty()))
        return contradiction(u"[server] protocol = https: expected cert_file and cert_key to be set"_s);
    constexpr qsizetype shortestKey = 16;
    const Secret &key = options.security.secretKey;
    if (!key.isEmpty() && key.reveal().size() < shortestKey)
        return contradiction(u"[security] secret_key: expected at least %1 characters"_s.arg(shortestKey));
    return checkDatabaseHosts(options.database.hosts);
}

} // namespace

Result<NodeOptions> readNodeOptions(const Settings &settings)
{
    NodeOptions options;
    options.settings = std::make_shared<const Settings>(settings);
    options.instanceName = settings.text(u"DEFAULT"_s, u"instance_name"_s);
    options.dataPath = settings.path(u"paths"_s, u"data"_s);
    options.server = readServer(settings);
    if (settings.text(u"server"_s, u"protocol"_s) == "socket"_L1)
        options.server.socket = TRY(readSocket(settings));
    auto database = readDatabase(settings, options.dataPath);
    if (!database)
        return tl::unexpected(database.error());
    options.database = std::move(*database);
    if (options.database.kind == DatabaseKind::Sqlite && !settings.isConfigured(u"server"_s, u"drain_delay"_s))
        options.server.drainDelay = Millis(0); // nobody could take over
    constexpr int maxDefaultWorkers = 12; // so that three nodes and a replacement fit PostgreSQL's default of 100 connections
    if (options.database.kind != DatabaseKind::Sqlite && settings.integer(u"server"_s, u"worker_threads"_s) == 0)
        options.server.workerThreads = std::min(options.server.workerThreads, maxDefaultWorkers);
    auto redis = readRedis(settings);
    if (!redis)
        return tl::unexpected(redis.error());
    options.redis = std::move(*redis);
    options.webSocketOrigins = settings.list(u"live"_s, u"allowed_origins"_s);
    constexpr qint64 shortestPatience = 300;
    options.migrationPatience = std::chrono::seconds(std::max(shortestPatience, settings.integer(u"database"_s, u"locking_attempt_timeout_sec"_s)));
    options.security = readSecurity(settings);
    options.database.succession = makeSuccession(options);
    auto smtp = readSmtp(settings);
    if (!smtp)
        return tl::unexpected(smtp.error());
    options.smtp = *std::move(smtp);
    auto log = readLogOptions(settings);
    if (!log)
        return tl::unexpected(log.error());
    options.log = *std::move(log);
    if (auto done =
            checkFiles(settings, options).and_then([&] { return check(options); }).and_then([&] { return NodeFeatures::check(settings); });
        !done)
        return tl::unexpected(done.error());
    return options;
}

} // namespace mdash

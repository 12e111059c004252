#include "platform/storage/databaseurl.h"

#include "base/commontexts.h"
#include "platform/storage/hostaddress.h"

#include <QHash>
#include <QUrl>
#include <QUrlQuery>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

QString decoded(QStringView text)
{
    return QUrl::fromPercentEncoding(text.toUtf8());
}

/// `user:password@host1,host2/name` of a server's URL, without scheme and parameters.
void readAuthority(QStringView rest, DatabaseOptions &options)
{
    // The name holds no '@', so the last one ends the password even if that has raw special characters.
    const qsizetype at = rest.lastIndexOf(u'@');
    if (at >= 0) {
        const QStringView account = rest.left(at);
        const qsizetype colon = account.indexOf(u':');
        options.user = decoded(colon < 0 ? account : account.left(colon));
        if (colon >= 0)
            options.password = Secret(decoded(account.mid(colon + 1)).toUtf8());
    }
    const QStringView place = rest.mid(at + 1);
    const qsizetype slash = place.indexOf(u'/');
    const QStringView hosts = slash < 0 ? place : place.left(slash);
    if (slash >= 0)
        options.name = decoded(place.mid(slash + 1));
    for (const QStringView host : hosts.split(u',', Qt::SkipEmptyParts)) {
        const bool isTcp = host.startsWith("tcp("_L1) && host.endsWith(u')');
        options.hosts += decoded(isTcp ? host.mid(4, host.size() - 5) : host);
    }
}

/// Parameters of other client libraries, in the URLs that hosting services hand out: a node settles itself what they say.
bool isSettledByUs(const QString &key)
{
    static const QStringList keys = {u"application_name"_s, u"channel_binding"_s, u"charset"_s, u"client_encoding"_s, u"collation"_s,
                                     u"connect_timeout"_s, u"loc"_s, u"parseTime"_s, u"readTimeout"_s, u"target_session_attrs"_s,
                                     u"timeout"_s, u"writeTimeout"_s};
    return keys.contains(key);
}

Result<void> readParameter(const QString &key, const QString &value, DatabaseOptions &options)
{
    if (key == "sslmode"_L1 || key == "tls"_L1 || key == "ssl-mode"_L1) {
        const auto mode = parseTlsMode(value);
        if (!mode)
            return tl::unexpected(mode.error());
        options.tlsMode = *mode;
    } else if (key == "sslrootcert"_L1 || key == "ssl-ca"_L1) {
        options.caCertPath = value;
    } else if (key == "sslcert"_L1 || key == "ssl-cert"_L1) {
        options.clientCertPath = value;
    } else if (key == "sslkey"_L1 || key == "ssl-key"_L1) {
        options.clientKeyPath = value;
    } else if (key == "host"_L1 || key == "socket"_L1) {
        options.hosts += value.split(u',', Qt::SkipEmptyParts);
    } else if (key == "search_path"_L1 && options.kind == DatabaseKind::Postgres) {
        options.searchPath = value;
    } else if (key == "allowCleartextPasswords"_L1 && options.kind == DatabaseKind::Mysql) {
        options.allowsCleartextPassword = value == "1"_L1 || value.toLower() == "true"_L1;
        if (!options.allowsCleartextPassword && value != "0"_L1 && value.toLower() != "false"_L1)
            return fail(ErrorCode::InvalidInput,
                        userText("database.invalidUrlBoolean", u"url: expected true or false for %1, got \"%2\""_s, key, value));
    } else if (!isSettledByUs(key)) {
        return fail(
            ErrorCode::InvalidInput,
            withLabel(u"url"_s, userText("database.unknownUrlParameter",
                                         u"unknown parameter \"%1\", expected sslmode, sslrootcert, sslcert, sslkey or host"_s, key)));
    }
    return {};
}

Result<void> readParameters(QStringView text, DatabaseOptions &options)
{
    for (const QStringView part : text.split(u'&', Qt::SkipEmptyParts)) {
        const qsizetype equals = part.indexOf(u'=');
        const QString value = equals < 0 ? QString() : decoded(part.mid(equals + 1));
        if (const auto read = readParameter(decoded(equals < 0 ? part : part.left(equals)), value, options); !read)
            return read;
    }
    return {};
}

} // namespace

Result<DatabaseKind> parseDatabaseKind(const QString &type)
{
    if (type == "sqlite3"_L1 || type == "sqlite"_L1)
        return DatabaseKind::Sqlite;
    if (type == "postgres"_L1 || type == "postgresql"_L1)
        return DatabaseKind::Postgres;
    if (type == "mysql"_L1 || type == "mariadb"_L1)
        return DatabaseKind::Mysql;
    return fail(ErrorCode::InvalidInput,
                userText("database.unknownType", u"database type \"%1\" is unknown, expected sqlite3, postgres or mysql"_s, type));
}

Result<QString> parseTlsMode(const QString &mode)
{
    static const QStringList modes = {QString(), u"disable"_s, u"allow"_s, u"prefer"_s, u"require"_s, u"verify-ca"_s, u"verify-full"_s};
    static const QHash<QString, QString> ofMysql = {
        {u"false"_s, u"disable"_s},      {u"skip-verify"_s, u"require"_s}, {u"true"_s, u"verify-ca"_s},
        {u"DISABLED"_s, u"disable"_s},   {u"PREFERRED"_s, u"prefer"_s},    {u"REQUIRED"_s, u"require"_s},
        {u"VERIFY_CA"_s, u"verify-ca"_s}, {u"VERIFY_IDENTITY"_s, u"verify-full"_s}};
    if (modes.contains(mode))
        return mode;
    if (ofMysql.contains(mode))
        return ofMysql.value(mode);
    return fail(ErrorCode::InvalidInput,
                userText("database.unknownSslMode",
                         u"ssl_mode \"%1\" is unknown, expected disable, allow, prefer, require, verify-ca or verify-full"_s, mode));
}

Result<DatabaseOptions> parseDatabaseUrl(const QString &url)
{
    const qsizetype colon = url.indexOf("://"_L1);
    if (colon < 0)
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"url"_s, userText("database.invalidUrl", u"expected postgres://…, mysql://… or sqlite3:///path"_s)));
    const auto kind = parseDatabaseKind(url.left(colon));
    if (!kind)
        return tl::unexpected(kind.error());
    DatabaseOptions options;
    options.kind = *kind;
    QStringView rest = QStringView(url).mid(colon + 3);
    if (*kind == DatabaseKind::Sqlite) {
        options.path = decoded(rest.left(rest.indexOf(u'?') < 0 ? rest.size() : rest.indexOf(u'?')));
        if (options.path.isEmpty())
            return fail(ErrorCode::InvalidInput,
                        withLabel(u"url"_s, userText("database.sqlitePathMissing", u"expected a file path after sqlite3://"_s)));
        return options;
    }
    const qsizetype question = rest.indexOf(u'?', rest.lastIndexOf(u'@') + 1);
    if (question >= 0) {
        if (const auto read = readParameters(rest.mid(question + 1), options); !read)
            return tl::unexpected(read.error());
        rest = rest.left(question);
    }
    readAuthority(rest, options);
    if (options.name.isEmpty())
        return fail(
            ErrorCode::InvalidInput,
            withLabel(u"url"_s, userText("database.nameMissing", u"expected the database name after the host, as in …@host:port/name"_s)));
    if (options.hosts.isEmpty())
        options.hosts = {u"127.0.0.1"_s};
    return options;
}

void applyDefaultTlsMode(DatabaseOptions &options)
{
    if (options.tlsMode.isEmpty())
        options.tlsMode = options.caCertPath.isEmpty() ? u"prefer"_s : u"verify-full"_s;
}

Result<void> checkMysqlOptions(const DatabaseOptions &options)
{
    const bool isProtected = options.tlsMode == "require"_L1 || options.tlsMode.startsWith("verify"_L1) ||
                             std::ranges::all_of(options.hosts, [](const QString &host) { return HostAddress::parse(host, 0).isSocket(); });
    if (options.allowsCleartextPassword && !isProtected)
        return fail(
            ErrorCode::InvalidInput,
            userText("database.cleartextNeedsTls", u"allowCleartextPasswords requires TLS; add tls=true or tls=skip-verify to the URL"_s));
    if (options.kind == DatabaseKind::Mysql && options.allowsGalera && options.hosts.size() > 1)
        return fail(ErrorCode::InvalidInput,
                    userText("database.galeraNeedsOneHost",
                             u"galera_single_writer: expected one host, the proxy that selects the writer, got %1"_s,
                             options.hosts.join(u',')));
    return {};
}

} // namespace mdash

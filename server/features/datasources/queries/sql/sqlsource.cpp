#include "features/datasources/queries/sql/sqlsource.h"

#include "base/utf8.h"
#include "features/datasources/queries/querymodel.h"

#include <QCryptographicHash>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

tl::unexpected<Error> invalidSqlSetting(const SqlSource &source, const UserText &what)
{
    return fail(ErrorCode::InvalidInput, userText("sql.dataSourceError", u"Data source \"%1\": %2"_s, source.name, what));
}

QByteArray fingerprintOfSource(const DataSourceSettings &settings)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const std::string &part : {settings.type, settings.url, settings.user, settings.database, settings.jsonData})
        hash.addData(QByteArray::fromStdString(part + '\0'));
    for (const auto &[name, secret] : settings.secureJsonData) {
        hash.addData(QByteArray::fromStdString('\0' + name + '\0'));
        hash.addData(secret.reveal());
    }
    return hash.result();
}

Result<void> readSqlTls(SqlSource &source, const DataSourceSettings &settings, const JsonValue &json)
{
    const bool isPostgres = source.dialect == SqlDialect::Postgres;
    const bool hasCa = isSettingOn(json["tlsAuthWithCACert"]), hasOwn = isSettingOn(json["tlsAuth"]);
    if (isPostgres || hasCa)
        source.caCertificate = secretOf(settings, "tlsCACert");
    if (isPostgres || hasOwn) {
        source.clientCertificate = secretOf(settings, "tlsClientCert");
        source.clientKey = secretOf(settings, "tlsClientKey");
    }
    if (!isPostgres) {
        const char *unverified = json["sslmode"].string() == "disable" ? "disable" : "prefer";
        source.tlsMode = isSettingOn(json["tlsSkipVerify"]) ? "require" : hasCa || hasOwn ? "verify-full" : unverified;
        return {};
    }
    const char *byDefault = source.caCertificate.isEmpty() ? "prefer" : "verify-full";
    source.tlsMode = json["sslmode"].string().empty() ? byDefault : json["sslmode"].string();
    const QString modes = u"disable, allow, prefer, require, verify-ca, verify-full"_s;
    if (!modes.split(u", "_s).contains(fromUtf8(source.tlsMode)))
        return invalidSqlSetting(source, userText("sql.invalidSslMode", u"sslmode is \"%1\": expected one of %2"_s, source.tlsMode, modes));
    for (const auto &[file, text] :
         {std::pair{"sslRootCertFile", "tlsCACert"}, {"sslCertFile", "tlsClientCert"}, {"sslKeyFile", "tlsClientKey"}}) {
        if (source.tlsMode != "disable" && !json[file].string().empty() && secretOf(settings, text).isEmpty())
            return invalidSqlSetting(source, userText("sql.fileReferenceUnsupported",
                                                      u"%1 refers to a file on the server: put its content in secureJsonData.%2 instead"_s,
                                                      file, text));
    }
    return {};
}

} // namespace

Result<SqlSource> readSqlSource(const DataSourceSettings &settings, SqlDialect dialect, SqlLimits limits)
{
    const JsonDocument document = jsonOrEmpty(settings.jsonData);
    const JsonValue json = document.root();
    const QUrl url(fromUtf8(settings.url.find("://") == std::string::npos ? "sql://" + settings.url : settings.url));
    SqlSource source;
    source.dialect = dialect;
    source.id = settings.id;
    source.name = fromUtf8(settings.name);
    source.fingerprint = fingerprintOfSource(settings);
    source.host = url.host(QUrl::FullyEncoded).toStdString();
    source.port = url.port(dialect == SqlDialect::Postgres ? 5432 : 3306);
    source.user = settings.user;
    if (!url.isValid() || source.host.empty())
        return invalidSqlSetting(source,
                                 userText("sql.hostMissing", u"url has no host: expected host:port (Unix sockets are not allowed)"_s));
    if (source.user.empty())
        return invalidSqlSetting(source, userText("sql.userMissing", u"user is empty: expected a database username"_s));

    source.database = json["database"].string().empty() ? settings.database : std::string(json["database"].string());
    if (source.database.empty())
        source.database = url.fileName().toStdString();
    source.password = secretOf(settings, "password");
    source.timezone = json["timezone"].string();
    source.timeInterval = json["timeInterval"].string();
    source.allowsWrites = isSettingOn(json["allowWrites"]);
    source.allowsCleartextPassword = isSettingOn(json["allowCleartextPasswords"]);
    source.isTimescale = dialect == SqlDialect::Postgres && isSettingOn(json["timescaledb"]);
    source.limits = limits;
    if (const qint64 rows = integerSetting(json["rowLimit"]); rows > 0)
        source.limits.rows = std::min(limits.rows, static_cast<std::size_t>(rows));
    if (const qint64 seconds = integerSetting(json["timeout"]); seconds > 0)
        source.limits.timeout = std::chrono::seconds(std::min<qint64>(seconds, 300));
    if (const qint64 connections = integerSetting(json["maxOpenConns"]); connections > 0)
        source.maxConnections = static_cast<std::size_t>(std::min<qint64>(connections, 16));
    return readSqlTls(source, settings, json).map([&] { return std::move(source); });
}

} // namespace mdash

#include "commands/patronifiles.h"

#include "base/try.h"
#include "platform/crypto/digest.h"
#include "platform/storage/hostaddress.h"

#include <QHostAddress>
#include <QSet>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype longestMemberName = 63; // PostgreSQL cuts the names of standbys there

struct PatroniHost : HostAddress
{
    [[nodiscard]] QString inUrl() const { return host.contains(u':') ? u"[%1]"_s.arg(host) : host; }
    [[nodiscard]] QString name() const { return QString(host).replace(u':', u'-'); }
};

std::vector<PatroniHost> patroniHostsOf(const DatabaseAddress &database)
{
    std::vector<PatroniHost> hosts;
    for (const QString &each : database.hosts.toLower().split(u',', Qt::SkipEmptyParts))
        hosts.push_back({HostAddress::parse(each, 5432)});
    return hosts;
}

/// Each host stands in @p pattern for <name> and <host>.
QString listOfHosts(const std::vector<PatroniHost> &hosts, const QString &pattern)
{
    QStringList entries;
    for (const PatroniHost &host : hosts)
        entries.append(QString(pattern).replace("<name>"_L1, host.name()).replace("<host>"_L1, host.inUrl()));
    return entries.join(u',');
}

Result<void> checkFitsPatroni(const DatabaseAddress &database, const std::vector<PatroniHost> &hosts)
{
    const auto refuse = [](const QString &expected, const QString &given) {
        return fail(ErrorCode::InvalidInput, u"--database: with --patroni, expected %1, got \"%2\""_s.arg(expected, given));
    };
    if (database.type != "postgres"_L1)
        return refuse(u"PostgreSQL"_s, database.type);
    QSet<QString> names;
    for (const PatroniHost &host : hosts) {
        if (host.name().size() > longestMemberName)
            return refuse(u"host names of at most %1 characters"_s.arg(longestMemberName), host.host);
        names.insert(host.name());
    }
    if (names.size() < 3 || names.size() < std::ssize(hosts))
        return refuse(u"three or more different hosts, because etcd needs a majority"_s, database.hosts);
    if (QStringList{u"postgres"_s, u"replicator"_s, u"rewinder"_s}.contains(database.user))
        return refuse(u"a user that Patroni does not need itself"_s, database.user);
    if (database.name == "postgres"_L1 || database.name.startsWith("template"_L1))
        return refuse(u"the name of a new database"_s, database.name);
    if (database.sslMode == "disable"_L1)
        return refuse(u"an sslmode with TLS"_s, database.sslMode);
    return {};
}

} // namespace

Result<QMap<QString, QByteArray>> patroniFilesOf(const DatabaseAddress &database, const KeyAndCertificate &authority)
{
    const std::vector<PatroniHost> hosts = patroniHostsOf(database);
    TRY(checkFitsPatroni(database, hosts));
    QMap<QString, QString> values{{u"database"_s, database.name},
                                  {u"user"_s, database.user},
                                  {u"etcd-hosts"_s, listOfHosts(hosts, u"<host>:2379"_s)},
                                  {u"etcd-members"_s, listOfHosts(hosts, u"<name>=https://<host>:2380"_s)}};
    for (const QString &password : {u"api-password"_s, u"replication-password"_s, u"rewind-password"_s})
        values[password] = QString::fromLatin1(deriveKey(Secret(authority.key), password.toLatin1()).reveal().toHex());
    QMap<QString, QByteArray> files;
    for (const PatroniHost &host : hosts) {
        // Servers on one machine each listen at their own address, but connect from 127.0.0.1, which etcd seeks in a peer's certificate.
        const bool isLoopback = QHostAddress(host.host).isLoopback();
        values.insert({{u"name"_s, host.name()},
                       {u"host"_s, host.inUrl()},
                       {u"port"_s, QString::number(host.port)},
                       {u"listen"_s, isLoopback ? host.inUrl() : u"*"_s},
                       {u"listen-ip"_s, isLoopback ? host.inUrl() : u"0.0.0.0"_s}});
        const QString folder = host.name() + u'/';
        for (const QString &file : {u"config.yml"_s, u"etcd"_s, u"install.sh"_s}) {
            QString text = shippedFile(u"databases/patroni/"_s + file);
            for (auto value = values.cbegin(); value != values.cend(); ++value)
                text.replace(u"<%1>"_s.arg(value.key()), value.value());
            files[folder + file] = text.toUtf8();
        }
        const KeyAndCertificate own =
            TRY(issueCertificate(authority, isLoopback ? QStringList{host.host, u"127.0.0.1"_s} : QStringList{host.host}));
        files.insert({{folder + "postgresql.sql"_L1, creationScriptOf(database).second},
                      {folder + "ca.pem"_L1, authority.certificate},
                      {folder + "server.pem"_L1, own.certificate},
                      {folder + "server.key"_L1, own.key}});
    }
    return files;
}

QStringList patroniSettingsOf(const DatabaseAddress &database)
{
    const std::vector<PatroniHost> hosts = patroniHostsOf(database);
    return {u"patroni_urls = "_s + listOfHosts(hosts, u"https://<host>:8008"_s),
            u"etcd_urls = "_s + listOfHosts(hosts, u"http://<host>:2381"_s)};
}

} // namespace mdash

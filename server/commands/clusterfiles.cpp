#include "commands/clusterfiles.h"

#include "base/json.h"
#include "base/try.h"
#include "commands/patronifiles.h"

#include <QFile>
#include <QHostAddress>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr int joinFileFormat = 1, defaultNodePort = 3000;

Result<QStringList> nodeAddressesOf(const QStringList &given)
{
    static const QRegularExpression address(uR"(\A([\w.-]+|\[[\da-fA-F:]+\])(:\d{1,5})?\z)"_s);
    QStringList nodes;
    for (const QString &each : given) {
        const auto match = address.match(each);
        if (!match.hasMatch())
            return fail(ErrorCode::InvalidInput, u"--nodes: expected a host with an optional port, got \"%1\""_s.arg(each));
        nodes.append(match.hasCaptured(2) ? each : u"%1:%2"_s.arg(each).arg(defaultNodePort));
    }
    return nodes;
}

/// A name that does not resolve must not keep HAProxy from starting. Its own resolver knows no search domains, so it gets only full names.
QString haproxyLookupOf(const QString &node)
{
    const QString host = QUrl(u"http://"_s + node).host();
    if (!QHostAddress(host).isNull())
        return {};
    return host.contains(u'.') ? u" init-addr last,libc,none resolvers system resolve-prefer ipv4"_s : u" init-addr last,libc,none"_s;
}

QString withHaproxyFrontend(QString text, const QUrl &url)
{
    static const QRegularExpression redirection(uR"(    presetenv MD_LISTEN_PLAIN .*\n|frontend plain\n(.+\n)+\n)"_s),
        tls(uR"(    # one file with.*\n.*\n| ssl crt .*|(?<=X-Forwarded-Proto http)s)"_s);
    const bool isPlain = url.scheme() == "http"_L1;
    if (isPlain || url.port(443) != 443)
        text.remove(redirection);
    if (isPlain)
        text.remove(tls);
    return text.replace(" :443\n"_L1, u" :%1\n"_s.arg(url.port(isPlain ? 80 : 443)));
}

} // namespace

QString shippedFile(const QString &path)
{
    QFile file(u":/setup/"_s + path);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

std::optional<int> commonPortOf(const QStringList &nodes)
{
    const QString port = nodes.value(0).section(u':', -1);
    const bool isCommon = std::ranges::all_of(nodes, [&](const QString &node) { return node.section(u':', -1) == port; });
    return isCommon && port.toInt() != defaultNodePort && port.toInt() > 0 ? std::optional(port.toInt()) : std::nullopt;
}

Result<DatabaseAddress> DatabaseAddress::parse(const QString &text)
{
    static const QRegularExpression form(
        uR"(\A(postgres|postgresql|mysql|mariadb)://(?:([\w-]+)(?::(.*))?@)?([\w.:,\[\]-]+)(?:/([\w-]*))?(?:\?sslmode=([\w-]+))?\z)"_s);
    const auto match = form.match(text);
    if (!match.hasMatch())
        return fail(
            ErrorCode::InvalidInput,
            u"--database: expected postgres://[user[:password]@]host[:port][,host…][/name][?sslmode=MODE], or the same with mysql://"_s);
    const auto nameAt = [&](int group) { return match.captured(group).isEmpty() ? u"metrics_dashboard"_s : match.captured(group); };
    return DatabaseAddress{.type = text.startsWith(u'p') ? u"postgres"_s : u"mysql"_s,
                           .user = nameAt(2),
                           .password = QUrl::fromPercentEncoding(match.captured(3).toUtf8()),
                           .hosts = match.captured(4),
                           .name = nameAt(5),
                           .sslMode = match.captured(6)};
}

Result<ClusterFiles> ClusterFiles::of(const ClusterSetupRequest &request, const DatabaseAddress &database)
{
    const QUrl url(request.publicUrl, QUrl::StrictMode);
    if (!url.scheme().startsWith("http"_L1) || url.host().isEmpty() || url.hasQuery() || url.hasFragment() ||
        request.publicUrl.contains(u';'))
        return fail(ErrorCode::InvalidInput,
                    u"--url: expected a URL such as https://metrics.example.org/, got \"%1\""_s.arg(request.publicUrl));
    const bool hasCa = !request.databaseCa.isEmpty() || request.usesPatroni;
    QStringList lines{
        u"; Written by metrics-dashboard-server cluster init. To list all settings: metrics-dashboard-server config defaults"_s,
        u"\n[paths]\ndata = <data>\nprovisioning = <provisioning>"_s, u"\n[server]\nroot_url = "_s + url.toString(QUrl::FullyEncoded),
        u"advertise_url = <own>"_s, u"trusted_proxies = "_s + request.proxies.join(u", "_s).simplified()};
    const QStringList nodes = TRY(nodeAddressesOf(request.nodes));
    if (const auto port = commonPortOf(nodes))
        lines << u"http_port = %1"_s.arg(*port);
    if (url.path().size() > 1)
        lines << u"serve_from_sub_path = true"_s;
    lines << u"\n[database]\ntype = %1\nhost = %2\nname = %3\nuser = %4"_s.arg(database.type, database.hosts, database.name, database.user)
          << u"password = $__file{<folder>/%1}"_s.arg(databasePassword)
          << u"ssl_mode = "_s + (!database.sslMode.isEmpty() ? database.sslMode
                                 : hasCa                     ? u"verify-full"_s
                                                             : u"require"_s);
    if (hasCa)
        lines << u"ca_cert_path = <folder>/%1"_s.arg(databaseCa);
    if (request.usesPatroni)
        lines << patroniSettingsOf(database);
    if (request.allowsBackupApi)
        lines << u"backup_api_enabled = true"_s;
    lines << u"\n[security]\nsecret_key = $__file{<folder>/%1}\nadmin_password = $__file{<folder>/%2}\n"_s.arg(secretKey, adminPassword);
    return ClusterFiles{lines.join(u'\n'), nodes, {}};
}

QString otherSettingsOf(const QString &present, const QString &written, const std::function<bool(const IniEntry &)> &isWanted)
{
    const auto nameOf = [](const IniEntry &entry) { return settingName(entry.section, entry.key).toLower(); };
    QStringList taken{u"database.url"_s, u"database.path"_s, u"database.ca_cert_path"_s};
    for (const IniEntry &entry : parseIni(written).value_or(std::vector<IniEntry>())) {
        if (!entry.value.isEmpty())
            taken.append(nameOf(entry));
    }
    const QStringList lines = present.split(u'\n');
    QString others, section;
    for (const IniEntry &entry : parseIni(present).value_or(std::vector<IniEntry>())) {
        if ((entry.value.isEmpty() && !entry.isCut) || taken.contains(nameOf(entry)) || (isWanted && !isWanted(entry)))
            continue;
        if (entry.section != section)
            others += u"\n[%1]\n"_s.arg(entry.section);
        section = entry.section;
        others += lines.mid(entry.line - 1, entry.lastLine - entry.line + 1).join(u'\n') + u'\n';
    }
    return others;
}

void ClusterFiles::adopt(const QString &present, const SettingKeys &keys)
{
    settings += otherSettingsOf(present, settings, [&](const IniEntry &entry) {
        const SettingKey *key = keys.find(entry.section, entry.key);
        return !key || key->comparison != SettingKey::Comparison::PerNode;
    });
}

QByteArray ClusterFiles::joinFile() const
{
    std::string text;
    JsonWriter json(text);
    json.beginObject().member("joinFile", joinFileFormat).member("settings", settings).member("nodes", nodes.join(u','));
    for (auto file = files.begin(); file != files.end(); ++file)
        json.member(file.key().toStdString(), file.value().toBase64().toStdString());
    json.endObject();
    return QByteArray::fromStdString(text + '\n');
}

Result<ClusterFiles> ClusterFiles::fromJoinFile(const QByteArray &text)
{
    const auto document = JsonDocument::parse(text.toStdString());
    const JsonValue root = document ? document->root() : JsonValue();
    if (root["joinFile"].integer(0) != joinFileFormat)
        return fail(ErrorCode::InvalidInput, u"expected the file cluster.join that cluster init has written"_s);
    ClusterFiles read{root["settings"].text(), root["nodes"].text().split(u',', Qt::SkipEmptyParts), {}};
    for (const QLatin1StringView name : {secretKey, databasePassword, adminPassword, databaseCa}) {
        if (const JsonValue file = root[name.data()]; file.isString())
            read.files[name] = QByteArray::fromBase64(file.text().toLatin1());
    }
    return read;
}

QByteArray ClusterFiles::iniFile(const QString &folder, const QString &data, const QString &provisioning, const QString &ownUrl) const
{
    QString text = settings;
    text.replace("<folder>"_L1, folder).replace("<data>"_L1, data).replace("<provisioning>"_L1, provisioning);
    const int port = QUrl(ownUrl).port(defaultNodePort);
    const bool needsPort = port != defaultNodePort && !commonPortOf(nodes);
    return text.replace("<own>"_L1, needsPort ? u"%1\nhttp_port = %2"_s.arg(ownUrl).arg(port) : ownUrl).toUtf8();
}

QByteArray ClusterFiles::haproxyFile(const QUrl &publicUrl) const
{
    static const QRegularExpression variables(uR"((    presetenv MD_NODE_.*\n)+)"_s), servers(uR"((    server node-.*\n)+)"_s);
    QString lines;
    for (qsizetype i = 0; i < nodes.size(); ++i)
        lines += u"    server node-%1 %2%3\n"_s.arg(QString::number(i + 1), nodes[i], haproxyLookupOf(nodes[i]));
    QString text = withHaproxyFrontend(shippedFile(u"balancers/haproxy.cfg"_s), publicUrl);
    if (lines.contains("resolvers"_L1))
        text += u"\n# Follows the nodes' addresses in DNS. It does not read /etc/hosts.\nresolvers system\n    parse-resolv-conf\n"_s;
    text.replace(variables, u"    presetenv MD_USER          haproxy\n    presetenv MD_GROUP         haproxy\n"_s);
    return text.replace(servers, lines).toUtf8();
}

std::pair<QString, QByteArray> creationScriptOf(const DatabaseAddress &database)
{
    static const QRegularExpression comments(uR"(\A(--.*\n)+)"_s), names(uR"((DATABASE |ON )metrics_dashboard\b)"_s);
    const bool isPostgres = database.type == "postgres"_L1;
    const QString file = isPostgres ? u"postgresql.sql"_s : u"mariadb.sql"_s;
    QString text = shippedFile(u"databases/"_s + file).remove(comments).replace(names, u"\\1<name>"_s);
    QString password = QString(database.password).replace(u'\'', "''"_L1);
    const auto quoted = [](const QString &name, QChar quote) { return QString(quote + name + quote); };
    text.replace("metrics_dashboard"_L1, isPostgres ? quoted(database.user, u'"') : database.user);
    text.replace("<name>"_L1, quoted(database.name, isPostgres ? u'"' : u'`'));
    return {file, text.replace("change-me"_L1, isPostgres ? password : password.replace(u'\\', "\\\\"_L1)).toUtf8()};
}

} // namespace mdash

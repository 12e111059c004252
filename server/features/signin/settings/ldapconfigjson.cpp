#include "api/codec/bodyreader.h"
#include "base/commontexts.h"
#include "base/textfile.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/signin/settings/ldapconfig.h"
#include "platform/config/expander.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcessEnvironment>
#include <QRegularExpression>

#include <toml++/toml.h>

#include <sstream>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// As in Grafana, references are replaced before parsing, so they can also stand for numbers and lists.
Result<QString> expandLdapFile(QString text)
{
    static const QRegularExpression commentLine(u"^[ \\t]*#.*$"_s, QRegularExpression::MultilineOption);
    const QProcessEnvironment system = QProcessEnvironment::systemEnvironment();
    QMap<QString, QString> environment;
    for (const QString &name : system.keys())
        environment.insert(name, system.value(name));
    return expandReferences(text.remove(commentLine), environment);
}

Result<std::string> ldapTomlToJson(const QString &text)
{
    try {
        const toml::table table = toml::parse(text.toStdString());
        std::ostringstream json;
        json << toml::json_formatter(table);
        return json.str();
    } catch (const toml::parse_error &error) { // its description may quote a password
        const auto &place = error.source().begin;
        const QString cause = fromUtf8(error.description()).section(", saw"_L1, 0, 0);
        return fail(ErrorCode::InvalidInput,
                    withLabel(userText("ldap.invalidToml", u"invalid TOML in line %1, column %2"_s, place.line, place.column),
                              cause.contains(": expected "_L1) ? cause : cause.section(u'\'', 0, 0).trimmed()));
    }
}

QJsonArray ldapServersIn(std::string_view json)
{
    const auto document = JsonDocument::parse(json);
    return document ? QJsonDocument::fromJson(QByteArray::fromStdString(document->root().member("servers").json())).array() : QJsonArray();
}

std::string ldapServersToJson(const QJsonArray &servers)
{
    return QJsonDocument(QJsonObject{{u"servers"_s, servers}}).toJson(QJsonDocument::Compact).toStdString();
}

/// The values that decide who receives a server's secrets. An absent key equals an empty one.
QStringList ldapRecipientOf(const QJsonObject &server)
{
    QStringList values;
    const auto document = JsonDocument::parse(QJsonDocument(server).toJson().toStdString());
    if (!document)
        return values;
    for (const char *key : {"host", "port", "bind_dn", "use_ssl", "start_tls", "ssl_skip_verify", "root_ca_cert", "root_ca_cert_value"}) {
        const JsonValue value = document->root().member(key);
        const QString text = value.size() > 0 ? QString::fromStdString(value.json()) : asText(value).value_or(QString());
        values.append(text == "false"_L1 || (value.isNumber() && value.number() == 0) ? QString() : text);
    }
    return values;
}

} // namespace

Result<std::string> ldapConfigJson(const MethodSettings &settings)
{
    if (const QString json = settings.text("config"); !json.isEmpty())
        return json.toStdString();
    const QString path = settings.text("config_file");
    const std::string text = TRY(readCommentedFile(path, 4));
    auto json = expandLdapFile(QString::fromStdString(text)).and_then(ldapTomlToJson);
    if (!json)
        return fail(ErrorCode::InvalidInput, withLabel(path, json.error().detail));
    if (!simdjson::validate_utf8(text) && QString::fromStdString(*json).contains(QChar::ReplacementCharacter))
        return fail(ErrorCode::InvalidInput, withLabel(path, notUtf8()));
    return json;
}

std::string maskLdapSecrets(std::string_view json, std::string_view mask)
{
    QJsonArray servers = ldapServersIn(json);
    for (QJsonValueRef element : servers) {
        QJsonObject server = element.toObject();
        for (const QString &key : server.keys()) {
            const std::string name = key.toLower().toStdString();
            const bool isEmpty = server.value(key).isNull() || server.value(key) == QJsonValue(u""_s);
            if (!isEmpty && (name == "bind_password" || name == "client_key_value" || !isLdapServerKey(name)))
                server.insert(key, UserText::from(mask).english());
        }
        element = server;
    }
    return ldapServersToJson(servers);
}

Result<std::string> restoreLdapSecrets(std::string_view json, std::string_view previous, std::string_view mask)
{
    if (json.find(mask) == std::string_view::npos)
        return std::string(json);
    const QJsonArray known = ldapServersIn(previous);
    QJsonArray servers = ldapServersIn(json);
    for (qsizetype i = 0; i < servers.size(); ++i) {
        QJsonObject server = servers[i].toObject();
        const QStringList recipient = ldapRecipientOf(server);
        for (const QString &key : server.keys()) {
            if (server.value(key).toString().toStdString() != mask)
                continue;
            const auto source = std::find_if(known.begin(), known.end(), [&](const QJsonValue &old) {
                return old.toObject().contains(key) && ldapRecipientOf(old.toObject()) == recipient;
            });
            if (source == known.end())
                return fail(
                    ErrorCode::InvalidInput,
                    userText("ldap.secretNeededAgain",
                             u"servers[%1].%2: enter the value again, because the server's address, bind_dn or TLS settings have changed"_s,
                             i, key));
            server.insert(key, (*source).toObject().value(key));
        }
        servers[i] = server;
    }
    return ldapServersToJson(servers);
}

} // namespace mdash

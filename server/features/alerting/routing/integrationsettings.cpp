#include "features/alerting/routing/integrationsettings.h"

#include "base/asciitext.h"
#include "base/commontexts.h"
#include "base/urlcredentials.h"
#include "base/utf8.h"

#include <QUrl>
#include <span>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

/// A list of strings is joined with commas.
std::string settingText(const JsonValue &value)
{
    if (const auto elements = value.elements(); value.isArray() && std::ranges::all_of(elements, &JsonValue::isString)) {
        std::string text;
        for (const JsonValue &element : elements)
            text.append(text.empty() ? "" : ", ").append(element.string());
        return text;
    }
    return value.isString() || value.isNull() ? std::string(value.string()) : value.json();
}

SettingPairs pairsInLines(std::string_view text)
{
    SettingPairs pairs;
    for (const QString &line : fromUtf8(text).split(u'\n')) {
        if (!line.trimmed().isEmpty())
            pairs.emplace_back(line.section(u':', 0, 0).trimmed().toStdString(), line.section(u':', 1).trimmed().toStdString());
    }
    return pairs;
}

JsonValue settingValueIn(const JsonValue &object, std::string_view name)
{
    JsonValue found = object[name];
    for (std::size_t dot = name.find('.'); !found.exists() && dot != name.npos; dot = name.find('.', dot + 1)) {
        if (const JsonValue inner = object[name.substr(0, dot)]; inner.isObject())
            found = settingValueIn(inner, name.substr(dot + 1));
    }
    return found;
}

/// The parts of a URL that must not be shown. With @p isSecret, these include its path.
QStringList credentialsInUrl(const std::string &text, bool isSecret)
{
    const QUrl url(fromUtf8(text));
    QStringList parts{url.password()};
    if (isSecret)
        parts << url.path(QUrl::FullyEncoded) << url.query(QUrl::FullyEncoded);
    for (const QString &parameter : url.query(QUrl::FullyEncoded).split(u'&')) {
        if (const QString value = parameter.section(u'=', 1); isCredentialName(parameter.section(u'=', 0, 0).toStdString()))
            parts << value << QUrl::fromPercentEncoding(value.toUtf8());
    }
    return parts;
}

} // namespace

SettingPairs settingPairsIn(const JsonValue &value)
{
    if (value.isString()) {
        const auto json = JsonDocument::parse(value.string());
        return json && json->root().size() > 0 ? settingPairsIn(json->root()) : pairsInLines(value.string());
    }
    SettingPairs pairs;
    for (const auto &[name, member] : value.members())
        pairs.emplace_back(name, settingText(member));
    for (const JsonValue &responder : value.elements()) { // Opsgenie's format: {"type": "team", "name": "ops"}
        const std::string type(responder["type"].string()), id = settingText(responder["id"]), user = settingText(responder["username"]);
        pairs.emplace_back(id.empty() ? type : type + " id", !id.empty() ? id : !user.empty() ? user : settingText(responder["name"]));
    }
    return pairs;
}

bool hasCredentialPair(const SettingPairs &pairs)
{
    return std::ranges::any_of(pairs, [](const auto &pair) { return isCredentialName(pair.first); });
}

IntegrationSettings::IntegrationSettings(const Integration &integration)
    : m_type(&integrationTypeOf(integration.type)), m_document(JsonDocument::parse(integration.settings)), m_secrets(integration.secrets)
{}

bool IntegrationSettings::mayBeEmpty(std::string_view name) const
{
    const IntegrationOption *option = m_type->option(name);
    return option && option->mayBeEmpty;
}

JsonValue IntegrationSettings::value(std::string_view name) const
{
    const JsonValue root = m_document ? m_document->root() : JsonValue(), own = settingValueIn(root, name);
    const IntegrationOption *option = own.isObject() || settingText(own).empty() ? m_type->option(name) : nullptr;
    if (option && option->name != name)
        return value(option->name);
    for (const std::string &alias : option ? std::span(option->aliases) : std::span<const std::string>()) {
        if (const JsonValue other = settingValueIn(root, alias); !other.isNull())
            return other;
    }
    return own;
}

const Secret *IntegrationSettings::findSecret(std::string_view name) const
{
    auto found = m_secrets.find(std::string(name));
    if (const IntegrationOption *option = found == m_secrets.end() && !m_secrets.empty() ? m_type->option(name) : nullptr)
        found = std::ranges::find_if(m_secrets, [option](const auto &each) { return std::ranges::count(option->aliases, each.first) > 0; });
    return found == m_secrets.end() ? nullptr : &found->second;
}

Secret IntegrationSettings::secret(std::string_view name) const
{
    const Secret *found = findSecret(name);
    return found ? *found : Secret(QByteArray::fromStdString(settingText(value(name))));
}

Result<JsonDocument> IntegrationSettings::structure(std::string_view name) const
{
    const JsonValue stored = value(name);
    auto document = JsonDocument::parse(stored.isString() ? std::string(stored.string()) : stored.json());
    if (document && (document->root().isArray() || document->root().isObject()))
        return document;
    return fail(ErrorCode::InvalidInput, withLabel(name, userText("integrations.notStructure", u"expected a list or an object in JSON"_s)));
}

std::string IntegrationSettings::given(std::string_view name) const
{
    // Only secret options are looked up among the secrets. Otherwise a template could be hidden there and appear in the notification log.
    const IntegrationOption *option = m_type->option(name);
    return std::string(trimmed(option && option->isSecret ? secret(name).reveal().toStdString() : settingText(value(name))));
}

std::string IntegrationSettings::text(std::string_view name) const
{
    std::string set = given(name);
    const IntegrationOption *option = m_type->option(name);
    if (!option)
        return set;
    for (const std::string_view choice : option->choices) {
        if (lowered(choice) == lowered(set))
            return std::string(choice);
    }
    const bool isBlankOnPurpose = mayBeEmpty(name) && !value(name).string().empty();
    return set.empty() && !isBlankOnPurpose ? std::string(option->standard) : set;
}

bool IntegrationSettings::isOn(std::string_view name) const
{
    return lowered(text(name)) == "true";
}

qint64 IntegrationSettings::number(std::string_view name) const
{
    return fromUtf8(text(name)).toLongLong();
}

SettingPairs IntegrationSettings::pairs(std::string_view name) const
{
    const IntegrationOption *option = m_type->option(name);
    const SettingPairs set = settingPairsIn(value(name));
    SettingPairs all = pairsInLines(option ? option->standard : "");
    std::erase_if(all, [&](const auto &each) { return std::ranges::count(set, each.first, &SettingPairs::value_type::first) > 0; });
    all.insert(all.end(), set.begin(), set.end());
    return all;
}

bool IntegrationSettings::usesAlertmanagerIncidentKey() const
{
    return !m_type->option(incidentKeySetting) || text(incidentKeySetting) == "alertmanager";
}

bool IntegrationSettings::hasCredentials() const
{
    const auto holdsOne = [this](const IntegrationOption &option) {
        const std::string set = given(option.name);
        return option.isSecret ? !set.empty() : option.kind == IntegrationOption::Kind::UrlTemplate && withoutUrlCredentials(set) != set;
    };
    return !m_secrets.empty() || hasCredentialPair(pairs("headers")) || std::ranges::any_of(m_type->options, holdsOne);
}

QString IntegrationSettings::withoutSecrets(QString text, const std::string &expandedUrl) const
{
    constexpr qsizetype minimum = 4; // a shorter secret would match ordinary words
    const bool isUrlSecret = m_type->isSecret("url") || m_type->hasSecretInPath;
    QStringList parts = credentialsInUrl(expandedUrl, isUrlSecret);
    for (const IntegrationOption &option : m_type->options) {
        if (option.isSecret)
            parts << fromUtf8(given(option.name));
        if (option.isUrl())
            parts << credentialsInUrl(given(option.name), option.isSecret || (isUrlSecret && option.name == "url"));
        for (const auto &[name, content] : option.kind == IntegrationOption::Kind::Pairs ? pairs(option.name) : SettingPairs()) {
            if (isCredentialName(name))
                parts << fromUtf8(content);
        }
    }
    std::sort(parts.begin(), parts.end(), [](const QString &a, const QString &b) { return a.size() > b.size(); });
    for (const QString &part : std::as_const(parts)) {
        if (part.size() >= minimum)
            text.replace(part, fromUtf8(redacted));
    }
    return fromUtf8(withoutUrlCredentials(text.toStdString()));
}

bool hasTemplate(std::string_view text)
{
    return text.find("{{") != text.npos;
}

bool isHttpUrl(std::string_view text)
{
    const QUrl url(fromUtf8(text));
    return url.isValid() && !url.host().isEmpty() && (url.scheme() == "http"_L1 || url.scheme() == "https"_L1);
}

std::vector<std::string> commaSeparated(std::string_view text)
{
    std::vector<std::string> parts;
    for (const QByteArray &part : QByteArray(text.data(), std::ssize(text)).split(',')) {
        if (!part.trimmed().isEmpty())
            parts.push_back(part.trimmed().toStdString());
    }
    return parts;
}

} // namespace mdash

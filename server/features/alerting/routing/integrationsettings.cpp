#include "features/alerting/routing/integrationsettings.h"

#include "base/asciitext.h"
#include "base/duration.h"
#include "base/utf8.h"
#include "features/alerting/templates/templatelibrary.h"

#include <QUrl>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

std::string settingText(const JsonValue &value)
{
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

SettingPairs pairsIn(const JsonValue &value)
{
    if (value.isString()) {
        const auto json = JsonDocument::parse(value.string());
        return json && json->root().size() > 0 ? pairsIn(json->root()) : pairsInLines(value.string());
    }
    SettingPairs pairs;
    for (const auto &[name, member] : value.members())
        pairs.emplace_back(name, settingText(member));
    for (const JsonValue &responder : value.elements()) { // Opsgenie's: {"type": "team", "name": "ops"}
        const std::string type(responder["type"].string()), id = settingText(responder["id"]), user = settingText(responder["username"]);
        pairs.emplace_back(id.empty() ? type : type + " id", !id.empty() ? id : !user.empty() ? user : settingText(responder["name"]));
    }
    return pairs;
}

Result<void> checkSettingPairs(const IntegrationOption &option, const SettingPairs &pairs)
{
    constexpr std::size_t mostPairs = 100;
    if (pairs.size() > mostPairs)
        return fail(ErrorCode::InvalidInput,
                    u"%1: expected at most %2, got %3"_s.arg(fromUtf8(option.name)).arg(mostPairs).arg(pairs.size()));
    for (const auto &[name, text] : pairs) {
        const QString place = fromUtf8(option.name + '.' + name);
        if (auto good = option.kind == IntegrationOption::Kind::TemplatePairs ? checkTemplate(place, text) : Result<void>(); !good)
            return good;
        const bool isHeader = !name.empty() && std::ranges::all_of(name, [](char c) { return isWord(c) || c == '-' || c == '.'; }) &&
                              text.find_first_of("\r\n") == std::string::npos;
        if (option.name == "headers" && !isHeader)
            return fail(ErrorCode::InvalidInput, place + u": expected a name such as X-Team and a value of one line"_s);
    }
    return {};
}

/// Empty if @p text is that.
QString expectedOfSetting(const IntegrationOption &option, const std::string &text)
{
    using enum IntegrationOption::Kind;
    if (option.kind == Number && text.find_first_not_of("0123456789") != std::string::npos)
        return u"a whole number from 0"_s;
    if (option.kind == Duration && !parseDuration(text))
        return u"a duration such as 5m"_s;
    if (option.kind == Switch && lowered(text) != "true" && lowered(text) != "false")
        return u"true or false"_s;
    QStringList choices;
    std::ranges::transform(option.choices, std::back_inserter(choices), fromUtf8);
    return choices.contains(fromUtf8(text)) ? QString() : choices.join(" or "_L1);
}

} // namespace

IntegrationSettings::IntegrationSettings(const Integration &integration)
    : m_type(findIntegrationType(integration.type)), m_document(JsonDocument::parse(integration.settings)), m_secrets(integration.secrets)
{
    static const IntegrationType unknown;
    if (!m_type)
        m_type = &unknown;
}

JsonValue IntegrationSettings::value(std::string_view name) const
{
    const JsonValue root = m_document ? m_document->root() : JsonValue();
    const std::size_t dot = name.find('.');
    return root[name].exists() || dot == std::string_view::npos ? root[name] : root[name.substr(0, dot)][name.substr(dot + 1)];
}

Secret IntegrationSettings::secret(std::string_view name) const
{
    const auto found = m_secrets.find(std::string(name));
    return found != m_secrets.end() ? found->second : Secret(QByteArray::fromStdString(settingText(value(name))));
}

std::string IntegrationSettings::given(std::string_view name) const
{
    // Only secret options are looked for among the secrets: else a template could be hidden there, and appear in the ledger.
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
    return set.empty() ? std::string(option->standard) : set;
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
    const SettingPairs set = pairsIn(value(name));
    SettingPairs all = pairsInLines(option ? option->standard : "");
    std::erase_if(all, [&](const auto &each) { return std::ranges::count(set, each.first, &SettingPairs::value_type::first) > 0; });
    all.insert(all.end(), set.begin(), set.end());
    return all;
}

QString IntegrationSettings::withoutSecrets(QString text) const
{
    constexpr qsizetype shortest = 4; // less would be found in every word
    for (const auto &[name, hidden] : m_secrets) {
        const QString whole = QString::fromUtf8(hidden.reveal().trimmed());
        const QUrl address(name == "url" ? whole : QString());
        for (const QString &part : {whole, address.path(QUrl::FullyEncoded), address.query(QUrl::FullyEncoded)}) {
            if (part.size() >= shortest)
                text.replace(part, "[REDACTED]"_L1);
        }
    }
    return text;
}

Result<void> checkSettingValues(const IntegrationSettings &settings)
{
    for (const IntegrationOption &option : settings.type().options) {
        if (option.isSecret || !settings.isSet(option.name))
            continue;
        const std::string text = settings.text(option.name);
        Result<void> good;
        if (option.isTemplate())
            good = checkTemplate(fromUtf8(option.name), settings.value(option.name).string());
        else if (option.kind == IntegrationOption::Kind::Pairs || option.kind == IntegrationOption::Kind::TemplatePairs)
            good = checkSettingPairs(option, settings.pairs(option.name));
        else if (const QString expected = expectedOfSetting(option, text); !expected.isEmpty())
            good = fail(ErrorCode::InvalidInput,
                        u"%1: expected %2, got \"%3\""_s.arg(fromUtf8(option.name), expected, fromUtf8(text).left(100)));
        if (!good)
            return good;
    }
    return {};
}

bool isWebAddress(std::string_view text)
{
    const QUrl url(fromUtf8(text));
    return url.isValid() && !url.host().isEmpty() && (url.scheme() == "http"_L1 || url.scheme() == "https"_L1);
}

} // namespace mdash

#include "features/alerting/routing/integrationcheck.h"

#include "base/asciitext.h"
#include "base/duration.h"
#include "base/urlcredentials.h"
#include "base/utf8.h"
#include "features/alerting/templates/templatelibrary.h"

#include <QUrl>

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

/// Templates of which the service knows only some results. A text without template syntax must be one of them.
constexpr struct
{
    std::string_view type, name, words;
} enumeratedTemplates[] = {
    {"opsgenie", "priority", "P1 P2 P3 P4 P5"},
    {"pagerduty", "severity", "critical error warning info"},
    {"pushover", "okPriority", "-2 -1 0 1 2"},
    {"pushover", "priority", "-2 -1 0 1 2"},
    {"victorops", "messageType", "CRITICAL WARNING INFO ACKNOWLEDGEMENT RECOVERY"},
};

tl::unexpected<Error> wrongSetting(std::string_view name, const QString &expected, std::string_view got)
{
    return fail(ErrorCode::InvalidInput,
                u"%1: expected %2, got \"%3\""_s.arg(fromUtf8(name), expected, fromUtf8(withoutUrlCredentials(got)).left(100)));
}

Result<void> checkSettingWord(std::string_view name, std::string_view text, std::string_view words)
{
    const QStringList all = fromUtf8(words).split(u' ');
    if (hasTemplate(text) || all.contains(fromUtf8(text), Qt::CaseInsensitive))
        return {};
    return wrongSetting(name, all.join(" or "_L1), text);
}

bool hasTemplatedHost(std::string_view url)
{
    const std::string_view fixed = url.substr(0, url.find("{{"));
    const std::size_t scheme = fixed.find("://");
    return hasTemplate(url) && (scheme == fixed.npos || scheme == fixed.size() - 3 || fixed[scheme + 3] == '/' ||
                                fixed.find_first_of("/?#", scheme + 3) == fixed.npos);
}

Result<void> checkResponders(const SettingPairs &responders)
{
    for (const auto &[kind, name] : responders) {
        const std::string type = kind.ends_with(" id") ? kind.substr(0, kind.size() - 3) : kind;
        if (auto good = checkSettingWord("responders.type", type, "team teams user escalation schedule"); !good)
            return good;
        if (name.empty())
            return wrongSetting("responders", u"an id, a name or a username"_s, name);
    }
    return {};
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
        if ((option.name == "headers" || isProxySetting(option.name)) && !isHeader)
            return fail(ErrorCode::InvalidInput, place + u": expected a name such as X-Team and a value of one line"_s);
    }
    return option.name == "responders" ? checkResponders(pairs) : Result<void>();
}

/// Empty if @p text is that.
QString expectedOfSetting(const IntegrationOption &option, const std::string &text)
{
    using enum IntegrationOption::Kind;
    constexpr std::size_t mostDigits = 18;
    if (option.kind == Number && (text.find_first_not_of("0123456789") != std::string::npos || text.size() > mostDigits))
        return u"a whole number from 0"_s;
    if (option.kind == Duration && !parseDuration(text))
        return u"a duration such as 5m"_s;
    if (option.kind == Switch && lowered(text) != "true" && lowered(text) != "false")
        return u"true or false"_s;
    if (option.name.ends_with("proxy_url") && !isWebAddress(text) && !text.starts_with("socks5://") && !text.starts_with("socks5h://"))
        return u"a URL that begins with http://, https:// or socks5://"_s;
    if (option.name.ends_with("token_url") && !isWebAddress(text))
        return u"an address that begins with http:// or https://"_s;
    QStringList choices;
    std::ranges::transform(option.choices, std::back_inserter(choices), fromUtf8);
    return choices.contains(fromUtf8(text)) ? QString() : choices.join(" or "_L1);
}

/// Does not repeat the value, which may be a secret.
Result<void> checkJsonTypeOfSetting(const IntegrationOption &option, const JsonValue &value)
{
    using enum IntegrationOption::Kind;
    const QString name = fromUtf8(option.name);
    if (option.kind == Pairs || option.kind == TemplatePairs) {
        const bool isPairs = value.isNull() || value.isString() || value.isObject() ||
                             (value.isArray() && (option.name == "responders" || value.size() == 0));
        return isPairs ? Result<void>() : fail(ErrorCode::InvalidInput, u"%1: expected an object of names and values"_s.arg(name));
    }
    const bool takesList = (option.kind == Lines && !option.isSecret) || option.name == "mentionUsers" || option.name == "mentionGroups";
    if (value.isObject() || (value.isArray() && !(takesList && std::ranges::all_of(value.elements(), &JsonValue::isString))))
        return fail(ErrorCode::InvalidInput, u"%1: expected a single value, got an object or a list"_s.arg(name));
    return {};
}

Result<void> checkSettingValue(const IntegrationSettings &settings, const IntegrationOption &option)
{
    using enum IntegrationOption::Kind;
    const std::string text = settings.text(option.name);
    if (option.kind == AddressTemplate && hasTemplate(text))
        return checkTemplate(fromUtf8(option.name), text);
    if (option.isSecret)
        return {};
    if (option.kind == Pairs || option.kind == TemplatePairs)
        return checkSettingPairs(option, settings.pairs(option.name));
    for (const auto &each : enumeratedTemplates) {
        if (each.type == settings.type().type && each.name == option.name && !hasTemplate(text))
            return checkSettingWord(option.name, text, each.words);
    }
    if (option.isTemplate())
        return checkTemplate(fromUtf8(option.name), settings.value(option.name).string());
    const QString expected = expectedOfSetting(option, text);
    return expected.isEmpty() ? Result<void>() : wrongSetting(option.name, expected, text);
}

Result<void> checkWebhookSettings(const IntegrationSettings &settings)
{
    const std::string url = settings.text("url");
    if (url != noopUrl && !hasTemplatedHost(url) && !isWebAddress(url.substr(0, url.find("{{"))))
        return wrongSetting("url", u"an address such as https://example.org/hook"_s, url);
    return {};
}

} // namespace

Result<void> checkSettingValues(const IntegrationSettings &settings)
{
    const IntegrationType &type = settings.type();
    for (const IntegrationOption &option : type.options) {
        if (auto good = type.isDeliverable ? checkJsonTypeOfSetting(option, settings.value(option.name)) : Result<void>(); !good)
            return good;
        if (auto good = settings.isSet(option.name) ? checkSettingValue(settings, option) : Result<void>(); !good)
            return good;
    }
    return type.type == "webhook" ? checkWebhookSettings(settings) : Result<void>();
}

Result<void> checkHostIsFixed(const IntegrationSettings &settings)
{
    for (const IntegrationOption &option : settings.type().options) {
        if (option.kind == IntegrationOption::Kind::AddressTemplate && hasTemplatedHost(settings.text(option.name)) &&
            settings.hasCredentials())
            return fail(ErrorCode::InvalidInput,
                        u"%1: expected a fixed host and a / before the first template, because the integration has secrets"_s.arg(
                            fromUtf8(option.name)));
    }
    return {};
}

} // namespace mdash

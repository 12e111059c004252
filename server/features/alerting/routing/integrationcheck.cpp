#include "features/alerting/routing/integrationcheck.h"

#include "base/asciitext.h"
#include "base/commontexts.h"
#include "base/duration.h"
#include "base/try.h"
#include "base/urlcredentials.h"
#include "base/utf8.h"
#include "features/alerting/templates/templatelibrary.h"

#include <QUrl>

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

/// Template settings for which the service accepts only certain values. A text without template syntax must be one of them.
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

tl::unexpected<Error> invalidSetting(std::string_view name, const UserText &expected, std::string_view got)
{
    return fail(ErrorCode::InvalidInput, withLabel(name, userText("validation.expectedGotValue", u"expected %1, got \"%2\""_s, expected,
                                                                  fromUtf8(withoutUrlCredentials(got)).left(100))));
}

Result<void> checkSettingWord(std::string_view name, std::string_view text, std::string_view words)
{
    const QStringList all = fromUtf8(words).split(u' ');
    if (hasTemplate(text) || all.contains(fromUtf8(text), Qt::CaseInsensitive))
        return {};
    return invalidSetting(name, joinWithOr(all), text);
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
        TRY(checkSettingWord("responders.type", type, "team teams user escalation schedule"));
        if (name.empty())
            return invalidSetting("responders", userText("expected.responder", u"an id, a name or a username"_s), name);
    }
    return {};
}

Result<void> checkSettingPairs(const IntegrationOption &option, const SettingPairs &pairs)
{
    constexpr std::size_t maxPairs = 100;
    if (pairs.size() > maxPairs)
        return fail(ErrorCode::InvalidInput,
                    withLabel(option.name, userText("validation.tooMany", u"expected at most %1, got %2"_s, maxPairs, pairs.size())));
    for (const auto &[name, text] : pairs) {
        const QString place = fromUtf8(option.name + '.' + name);
        if (option.kind == IntegrationOption::Kind::TemplatePairs)
            TRY(checkTemplate(place, text));
        if (option.name == "links" || option.name == "images")
            TRY(checkSettingWord(option.name, name.substr(name.find('.') + 1), option.name == "links" ? "href text" : "src alt href"));
        const bool isHeader = !name.empty() && std::ranges::all_of(name, [](char c) { return isWord(c) || c == '-' || c == '.'; }) &&
                              text.find_first_of("\r\n") == std::string::npos;
        if ((option.name == "headers" || isProxySetting(option.name)) && !isHeader)
            return fail(
                ErrorCode::InvalidInput,
                withLabel(place, userText("routing.invalidHeader", u"expected a header name such as X-Team and a single-line value"_s)));
    }
    return option.name == "responders" ? checkResponders(pairs) : Result<void>();
}

/// Describes the expected value, or is empty if @p text is valid.
UserText expectedOfSetting(const IntegrationOption &option, const std::string &text)
{
    using enum IntegrationOption::Kind;
    constexpr std::size_t maxDigits = 18;
    if (option.kind == Number && (text.find_first_not_of("0123456789") != std::string::npos || text.size() > maxDigits))
        return userText("expected.nonNegativeInteger", u"a whole number of 0 or more"_s);
    if (option.kind == Duration && !parseDuration(text))
        return userText("expected.duration5m", u"a duration such as 5m"_s);
    if (option.kind == Switch && lowered(text) != "true" && lowered(text) != "false")
        return userText("expected.boolean", u"true or false"_s);
    if (option.name.ends_with("proxy_url") && !isHttpUrl(text) && !text.starts_with("socks5://") && !text.starts_with("socks5h://"))
        return userText("expected.proxyUrl", u"a URL that starts with http://, https:// or socks5://"_s);
    if (option.name.ends_with("token_url") && !isHttpUrl(text))
        return userText("expected.httpUrl", u"a URL that starts with http:// or https://"_s);
    QStringList choices;
    std::ranges::transform(option.choices, std::back_inserter(choices), fromUtf8);
    return choices.contains(fromUtf8(text)) ? UserText() : joinWithOr(choices);
}

/// The error does not quote the value, which may be a secret.
Result<void> checkJsonTypeOfSetting(const IntegrationOption &option, const JsonValue &value)
{
    using enum IntegrationOption::Kind;
    const QString name = fromUtf8(option.name);
    if (option.kind == Pairs || option.kind == TemplatePairs) {
        const bool isPairs = value.isNull() || value.isString() || value.isObject() ||
                             (value.isArray() && (option.name == "responders" || value.size() == 0));
        return isPairs ? Result<void>()
                       : fail(ErrorCode::InvalidInput,
                              withLabel(name, userText("validation.notKeyValueObject", u"expected an object of names and values"_s)));
    }
    const bool takesList = (option.kind == Lines && !option.isSecret) || option.name == "mentionUsers" || option.name == "mentionGroups";
    if (value.isObject() || (value.isArray() && !(takesList && std::ranges::all_of(value.elements(), &JsonValue::isString))))
        return fail(ErrorCode::InvalidInput,
                    withLabel(name, userText("validation.notScalar", u"expected a single value, got an object or a list"_s)));
    return {};
}

Result<void> checkSettingValue(const IntegrationSettings &settings, const IntegrationOption &option)
{
    using enum IntegrationOption::Kind;
    const std::string text = settings.text(option.name);
    if (option.kind == UrlTemplate && hasTemplate(text))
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
    const UserText expected = expectedOfSetting(option, text);
    return expected.isEmpty() ? Result<void>() : invalidSetting(option.name, expected, text);
}

Result<void> checkWebhookSettings(const IntegrationSettings &settings)
{
    const std::string url = settings.text("url");
    if (url != noopUrl && !isBareHostName(url) && !hasTemplatedHost(url) && !isHttpUrl(url.substr(0, url.find("{{"))))
        return invalidSetting("url", userText("expected.webhookUrl", u"a URL such as https://example.org/hook"_s), url);
    return {};
}

} // namespace

bool isBareHostName(std::string_view url)
{
    return url.find('.') != url.npos && std::ranges::all_of(url, [](char c) { return isWord(c) || c == '.' || c == '-'; });
}

Result<void> checkSettingValues(const IntegrationSettings &settings)
{
    const IntegrationType &type = settings.type();
    for (const IntegrationOption &option : type.options) {
        if (type.isDeliverable)
            TRY(checkJsonTypeOfSetting(option, settings.value(option.name)));
        if (settings.isSet(option.name))
            TRY(checkSettingValue(settings, option));
    }
    return type.type == "webhook" ? checkWebhookSettings(settings) : Result<void>();
}

Result<void> checkHostIsFixed(const IntegrationSettings &settings)
{
    for (const IntegrationOption &option : settings.type().options) {
        if (option.kind == IntegrationOption::Kind::UrlTemplate && hasTemplatedHost(settings.text(option.name)) &&
            settings.hasCredentials())
            return fail(
                ErrorCode::InvalidInput,
                withLabel(option.name,
                          userText("routing.templatedHost",
                                   u"expected a fixed host and a / before the first template, because the integration has secrets"_s)));
    }
    return {};
}

bool isTeamsConnectorUrl(std::string_view url)
{
    const QUrl parsed(fromUtf8(url));
    return parsed.host().endsWith(".office.com"_L1) || parsed.path().contains("/IncomingWebhook/"_L1);
}

} // namespace mdash

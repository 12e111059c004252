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
        if (!option.words.empty())
            TRY(checkSettingWord(option.name, name.substr(name.find('.') + 1), option.words));
        const bool isHeader = !name.empty() && std::ranges::all_of(name, [](char c) { return isWord(c) || c == '-' || c == '.'; }) &&
                              text.find_first_of("\r\n") == std::string::npos;
        if ((option.name == "headers" || isProxySetting(option.name)) && !isHeader)
            return fail(
                ErrorCode::InvalidInput,
                withLabel(place, userText("routing.invalidHeader", u"expected a header name such as X-Team and a single-line value"_s)));
    }
    return {};
}

/// Describes the expected value, or is empty if @p text is valid.
UserText expectedOfSetting(const IntegrationOption &option, const std::string &text)
{
    using enum IntegrationOption::Kind;
    constexpr std::size_t maxDigits = 18;
    if (option.kind == Number && (text.find_first_not_of("0123456789") != std::string::npos || text.size() > maxDigits))
        return userText("expected.nonNegativeInteger", u"a whole number of 0 or more"_s);
    if (option.kind == Duration && (!parseDuration(text) || text.find('M') != std::string::npos)) // 5M would be months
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
    if (option.kind == TemplateJson)
        return {};
    const bool takesList = (option.kind == Lines && !option.isSecret) || option.name == "mentionUsers" || option.name == "mentionGroups";
    if (value.isObject() || (value.isArray() && !(takesList && std::ranges::all_of(value.elements(), &JsonValue::isString))))
        return fail(ErrorCode::InvalidInput,
                    withLabel(name, userText("validation.notScalar", u"expected a single value, got an object or a list"_s)));
    return {};
}

Result<void> checkTemplatesIn(const JsonValue &value, const QString &place)
{
    for (const auto &[name, member] : value.members())
        TRY(checkTemplatesIn(member, place + u'.' + fromUtf8(name)));
    for (int index = 0; const JsonValue &element : value.elements())
        TRY(checkTemplatesIn(element, u"%1[%2]"_s.arg(place).arg(index++)));
    return checkTemplate(place, value.string());
}

UserText problemOfOption(const IntegrationSettings &settings, const IntegrationOption &option)
{
    const std::string text = settings.text(option.name);
    if (text.empty())
        return option.isRequired && !settings.isPresent(option.name) ? userText("validation.valueMissing", u"expected a value, got none"_s)
                                                                     : UserText();
    if ((option.isUrl() || option.kind == IntegrationOption::Kind::Pairs) && text.find(redacted) != text.npos)
        return userText("routing.redactedCredentials", u"replace [REDACTED] with the credentials"_s);
    if (option.name == "httpMethod" && text != "POST" && text != "PUT")
        return userText("integrations.invalidMethod", u"expected POST or PUT, got %1"_s, text);
    const bool isExpanded = option.kind == IntegrationOption::Kind::UrlTemplate && hasTemplate(text);
    if (!option.isUrl() || isExpanded || isProxySetting(option.name) || (text == option.words && !text.ends_with('/')))
        return {};
    if (option.words == "https://" && text.find("://") == text.npos && isHttpUrl("https://" + text))
        return {};
    const auto addresses = settings.type().isAlertmanager ? commaSeparated(text) : std::vector{text};
    return !addresses.empty() && std::ranges::all_of(addresses, isHttpUrl)
               ? UserText()
               : userText("integrations.invalidUrl", u"expected a URL that starts with http:// or https://"_s);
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
    if (option.kind == TemplateJson) {
        const JsonDocument structure = TRY(settings.structure(option.name));
        return checkTemplatesIn(structure.root(), fromUtf8(option.name));
    }
    if (option.isTemplate() && !option.words.empty() && !hasTemplate(text))
        return checkSettingWord(option.name, text, option.words);
    if (option.isTemplate())
        return checkTemplate(fromUtf8(option.name), settings.value(option.name).string());
    const UserText expected = expectedOfSetting(option, text);
    return expected.isEmpty() ? Result<void>() : invalidSetting(option.name, expected, text);
}

} // namespace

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

Result<void> checkSettingValues(const IntegrationSettings &settings)
{
    for (const IntegrationOption &option : settings.type().options) {
        TRY(checkJsonTypeOfSetting(option, settings.value(option.name)));
        if (settings.isSet(option.name))
            TRY(checkSettingValue(settings, option));
    }
    return {};
}

UserText settingsProblem(const IntegrationSettings &settings)
{
    for (const IntegrationOption &option : settings.type().options) {
        if (const UserText problem = problemOfOption(settings, option); !problem.isEmpty())
            return fromUtf8(option.name) + u": "_s + problem;
    }
    const auto isFixed = checkHostIsFixed(settings);
    return isFixed ? settings.ask(&IntegrationType::problem) : isFixed.error().detail;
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

} // namespace mdash

#include "features/alerting/integrationtypes/integrationtypes.h"

#include "base/urlcredentials.h"
#include "base/utf8.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

const std::vector<IntegrationOption> &deliveryOptions()
{
    using enum IntegrationOption::Kind;
    static const std::vector<IntegrationOption> options{
        {"delivery", Choice, userText("integrationOptions.delivery", u"Delivery"_s), "at_least_once",
         userText("integrationOptions.deliveryHelp", u"Whether a notification is retried when its delivery status is unknown."_s),
         "at_least_once at_most_once"},
        {"fallbackAfter", Duration, userText("integrationOptions.fallbackAfter", u"Fall back after"_s), "",
         userText("integrationOptions.fallbackAfterHelp",
                  u"For example 5m. The next integration is the fallback, and gets only notifications that are not delivered by then."_s)},
        {"fallbackTo", Text, userText("integrationOptions.fallbackTo", u"Fall back to"_s), "",
         userText("integrationOptions.fallbackToHelp", u"A contact point that is notified instead of the next integration."_s)},
    };
    return options;
}

std::vector<IntegrationOption> connectionOptions()
{
    using enum IntegrationOption::Kind;
    return {
        {"tlsConfig.insecureSkipVerify", Switch, userText("integrationOptions.skipTlsVerify", u"Skip TLS verification"_s)},
        secretOption({"tlsConfig.caCertificate", Lines, userText("integrationOptions.caCertificate", u"CA certificate"_s)}),
        secretOption({"tlsConfig.clientCertificate", Lines, userText("integrationOptions.clientCertificate", u"Client certificate"_s)}),
        secretOption({"tlsConfig.clientKey", Lines, userText("integrationOptions.clientKey", u"Client key"_s)}),
        {"http_config.proxy_url", Url, userText("integrationOptions.proxyUrl", u"Proxy URL"_s), "",
         userText("integrationOptions.proxyUrlHelp", u"Only administrators may set a proxy."_s)},
        {"http_config.no_proxy", Text, userText("integrationOptions.noProxy", u"No proxy for"_s), "",
         userText("integrationOptions.commaSeparated", u"Separated by commas."_s)},
        {"http_config.proxy_connect_header", Pairs, userText("integrationOptions.proxyHeaders", u"Proxy headers"_s), "",
         userText("integrationOptions.headersHelp", u"One name: value per line."_s)},
        {"http_config.follow_redirects", Switch, userText("integrationOptions.followRedirects", u"Follow redirects"_s), "true"},
        {"timeout", Duration, userText("integrationOptions.timeout", u"Timeout"_s), "",
         userText("integrationOptions.timeoutHelp", u"For one request, for example 30s. If empty, the server's default applies."_s)},
    };
}

std::vector<std::string_view> wordsIn(std::string_view text)
{
    std::vector<std::string_view> words;
    while (!text.empty()) {
        words.push_back(text.substr(0, text.find(' ')));
        text.remove_prefix(std::min(text.size(), words.back().size() + 1));
    }
    return words;
}

bool isAmongNames(std::string_view name, const std::vector<std::string_view> &names)
{
    return std::ranges::count(names, name) > 0;
}

ReceiverImport::Texts settingNamesIn(const std::vector<ForeignName> &pairs)
{
    ReceiverImport::Texts names;
    for (const ForeignName &pair : pairs)
        names.insert(fromUtf8(pair.theirs), fromUtf8(pair.ours));
    return names;
}

} // namespace

IntegrationOption requiredOption(IntegrationOption option)
{
    option.isRequired = true;
    return option;
}

IntegrationOption secretOption(IntegrationOption option)
{
    option.isSecret = true;
    return option;
}

IntegrationOption omissibleOption(IntegrationOption option)
{
    option.mayBeEmpty = true;
    return option;
}

IntegrationType completedType(IntegrationType descriptor)
{
    using enum IntegrationType::Transport;
    std::ranges::copy_if(connectionOptions(), std::back_inserter(descriptor.options), [&](const IntegrationOption &option) {
        return descriptor.transport == Http || (descriptor.transport == Socket && option.name.starts_with("tlsConfig."));
    });
    std::ranges::copy(deliveryOptions(), std::back_inserter(descriptor.options));
    ReceiverImport::Texts aliases = settingNamesIn(descriptor.aliases);
    if (descriptor.acceptsImportedNames)
        aliases.insert(descriptor.importedNames());
    for (IntegrationOption &option : descriptor.options) {
        if (option.kind == IntegrationOption::Kind::Choice)
            option.choices = wordsIn(option.words);
        for (const QString &alias : aliases.keys(fromUtf8(option.name)))
            option.aliases.push_back(alias.toStdString());
        std::erase(option.aliases, option.name);
    }
    return descriptor;
}

ReceiverImport::Texts IntegrationType::importedNames() const
{
    ReceiverImport::Texts names = settingNamesIn(import.settings);
    if (transport == Transport::Http)
        names.insert(settingNamesIn({{"timeout"},
                                     {"http_config.proxy_url"},
                                     {"http_config.no_proxy"},
                                     {"http_config.proxy_connect_header"},
                                     {"http_config.follow_redirects"},
                                     {"http_config.tls_config.insecure_skip_verify", "tlsConfig.insecureSkipVerify"},
                                     {"http_config.tls_config.ca", "tlsConfig.caCertificate"},
                                     {"http_config.tls_config.cert", "tlsConfig.clientCertificate"},
                                     {"http_config.tls_config.key", "tlsConfig.clientKey"}}));
    return names;
}

const IntegrationOption *IntegrationType::option(std::string_view optionName) const
{
    const auto found = std::ranges::find_if(options, [optionName](const IntegrationOption &each) {
        return each.name == optionName || std::ranges::count(each.aliases, optionName) > 0;
    });
    return found == options.end() ? nullptr : &*found;
}

bool IntegrationType::isGroup(std::string_view settingName) const
{
    const auto isInside = [prefix = std::string(settingName) + '.'](const std::string &path) { return path.starts_with(prefix); };
    return std::ranges::any_of(
        options, [&](const IntegrationOption &each) { return isInside(each.name) || std::ranges::any_of(each.aliases, isInside); });
}

bool IntegrationType::isSecret(std::string_view settingName) const
{
    const IntegrationOption *known = option(settingName);
    return known ? known->isSecret : isCredentialName(settingName.substr(settingName.rfind('.') + 1));
}

bool IntegrationType::isKnownSetting(std::string_view settingName) const
{
    return option(settingName) || isAmongNames(settingName, toleratedSettings);
}

bool isDeliverySetting(std::string_view name)
{
    return std::ranges::count(deliveryOptions(), name, &IntegrationOption::name) > 0;
}

const IntegrationType *findIntegrationType(std::string_view type)
{
    const auto found = std::ranges::find(integrationTypes(), type, &IntegrationType::type);
    return found == integrationTypes().end() ? nullptr : &*found;
}

const IntegrationType &integrationTypeOf(std::string_view type)
{
    static const IntegrationType unknown{.transport = IntegrationType::Transport::None};
    const IntegrationType *found = findIntegrationType(type);
    return found ? *found : unknown;
}

bool isProxySetting(std::string_view name)
{
    return name.starts_with("http_config.") && name.find("proxy") != name.npos;
}

} // namespace mdash

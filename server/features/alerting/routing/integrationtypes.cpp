#include "features/alerting/routing/integrationtypes.h"

#include "base/urlcredentials.h"
#include "base/usertext.h"

#include <algorithm>
#include <span>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

namespace catalogue {

using enum IntegrationOption::Kind;

struct OptionRow
{
    std::string_view name; // ! marks a required option, * a secret
    IntegrationOption::Kind kind = Text;
    UserText label;
    std::string_view standard;
    UserText description;
    std::string_view choices;
};

const OptionRow title{"title", Template, userText("integrationOptions.title", u"Title"_s), defaultTitleTemplate};
const OptionRow message{"message", LongTemplate, userText("integrationOptions.message", u"Message"_s), defaultMessageTemplate};
const OptionRow description{"description", LongTemplate, userText("integrationOptions.description", u"Description"_s),
                            defaultMessageTemplate};
const OptionRow secretHook{"url*!", UrlTemplate, userText("integrationOptions.webhookUrl", u"Webhook URL"_s)};
const OptionRow matchRe{
    "matchRe", Lines, userText("integrationOptions.matchRe", u"Matchers from match_re"_s), "",
    userText("integrationOptions.matchReHelp", u"One label=regex per line. Alertmanager formats these differently in its group keys."_s)};

const OptionRow ofAll[] = {
    {"delivery", Choice, userText("integrationOptions.delivery", u"Delivery"_s), "at_least_once",
     userText("integrationOptions.deliveryHelp", u"Whether a notification is retried when its delivery status is unknown."_s),
     "at_least_once at_most_once"},
    {"fallbackAfter", Duration, userText("integrationOptions.fallbackAfter", u"Fall back after"_s), "",
     userText("integrationOptions.fallbackAfterHelp",
              u"For example 5m. The next integration is the fallback, and gets only notifications that are not delivered by then."_s)},
    {"fallbackTo", Text, userText("integrationOptions.fallbackTo", u"Fall back to"_s), "",
     userText("integrationOptions.fallbackToHelp", u"A contact point that is notified instead of the next integration."_s)},
};
const OptionRow ofHttp[] = {
    {"tlsConfig.insecureSkipVerify", Switch, userText("integrationOptions.skipTlsVerify", u"Skip TLS verification"_s)},
    {"tlsConfig.caCertificate*", Lines, userText("integrationOptions.caCertificate", u"CA certificate"_s)},
    {"tlsConfig.clientCertificate*", Lines, userText("integrationOptions.clientCertificate", u"Client certificate"_s)},
    {"tlsConfig.clientKey*", Lines, userText("integrationOptions.clientKey", u"Client key"_s)},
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
const OptionRow alertmanager[] = {
    {"url!", Url, u"URL"_s, "", userText("integrationOptions.alertmanagerUrlHelp", u"For a cluster, separate the URLs with commas."_s)},
    {"basicAuthUser", Text, userText("integrationOptions.user", u"User"_s)},
    {"basicAuthPassword*", Text, userText("integrationOptions.password", u"Password"_s)},
};
const OptionRow discord[] = {
    secretHook,
    title,
    message,
    {"avatar_url", Template, userText("integrationOptions.avatarUrl", u"Avatar URL"_s)},
    {"use_discord_username", Switch, userText("integrationOptions.useDiscordUsername", u"Use the webhook's Discord username"_s)},
    {"use_embed_description", Switch, userText("integrationOptions.messageInEmbed", u"Put the message in the embed"_s)},
};
const OptionRow email[] = {
    {"addresses!", Lines, userText("integrationOptions.addresses", u"Addresses"_s), "",
     userText("integrationOptions.addressesHelp", u"Separated by commas, semicolons or line breaks."_s)},
    {"singleEmail", Switch, userText("integrationOptions.singleEmail", u"Send a single e-mail to all addresses"_s)},
    {"subject", Template, userText("integrationOptions.subject", u"Subject"_s), defaultTitleTemplate},
    message,
    {"html", LongTemplate, u"HTML"_s, "",
     userText("integrationOptions.htmlHelp", u"Replaces the HTML part. Inserted values are escaped."_s)},
};
const OptionRow googleChat[] = {
    secretHook, title, message, {"hide_open_button", Switch, userText("integrationOptions.hideLinkButton", u"Hide the link button"_s)}};
const OptionRow opsgenie[] = {
    {"apiKey*!", Text, userText("integrationOptions.apiKey", u"API key"_s)},
    {"apiUrl", UrlTemplate, userText("integrationOptions.apiUrl", u"API URL"_s), "https://api.opsgenie.com/v2/alerts"},
    {"message", Template, userText("integrationOptions.message", u"Message"_s), defaultTitleTemplate},
    description,
    {"autoClose", Switch, userText("integrationOptions.autoClose", u"Close the alert when it resolves"_s), "true"},
    {"priority", Template, userText("integrationOptions.priority", u"Priority"_s), "",
     userText("integrationOptions.opsgeniePriorityHelp", u"P1 to P5."_s)},
    {"overridePriority", Switch, userText("integrationOptions.overridePriority", u"Override the priority with the label og_priority"_s),
     "true"},
    {"sendTagsAs", Choice, userText("integrationOptions.sendLabelsAs", u"Send labels as"_s), "tags", {}, "tags details both"},
    {"responders", TemplatePairs, userText("integrationOptions.responders", u"Responders"_s), "",
     userText("integrationOptions.respondersHelp",
              u"One per line, such as team: ops. The types are team, user, escalation and schedule."_s)},
    matchRe,
};
const OptionRow pagerDuty[] = {
    {"integrationKey*!", Text, userText("integrationOptions.integrationKey", u"Integration key"_s)},
    {"severity", Template, userText("integrationOptions.severity", u"Severity"_s), "critical",
     userText("integrationOptions.severityHelp", u"critical, error, warning or info."_s)},
    {"summary", Template, userText("integrationOptions.summary", u"Summary"_s), defaultTitleTemplate},
    {"class", Template, userText("integrationOptions.class", u"Class"_s), "default"},
    {"component", Template, userText("integrationOptions.component", u"Component"_s), "Metrics Dashboard"},
    {"group", Template, userText("integrationOptions.group", u"Group"_s), "default"},
    {"source", Template, userText("integrationOptions.source", u"Source"_s), "{{ .ExternalURL }}"},
    {"client", Template, userText("integrationOptions.client", u"Client"_s), "Metrics Dashboard"},
    {"client_url", Template, userText("integrationOptions.clientUrl", u"Client URL"_s), "{{ .ExternalURL }}"},
    {"details", TemplatePairs, userText("integrationOptions.details", u"Details"_s),
     "firing: {{ template \"__text_alert_list\" .Alerts.Firing }}\nresolved: {{ template \"__text_alert_list\" .Alerts.Resolved }}\n"
     "num_firing: {{ len .Alerts.Firing }}\nnum_resolved: {{ len .Alerts.Resolved }}",
     userText("integrationOptions.headersHelp", u"One name: value per line."_s)},
    {"links", TemplatePairs, userText("integrationOptions.links", u"Links"_s), "",
     userText("integrationOptions.linksHelp", u"One name: value per line. The names are 1.href, 1.text, 2.href and so on."_s)},
    {"images", TemplatePairs, userText("integrationOptions.images", u"Images"_s), "",
     userText("integrationOptions.imagesHelp", u"One name: value per line. The names are 1.src, 1.alt, 1.href, 2.src and so on."_s)},
    {"url", Url, userText("integrationOptions.apiUrl", u"API URL"_s), "https://events.pagerduty.com/v2/enqueue"},
    matchRe,
};
const OptionRow pushover[] = {
    {"apiToken*!", Text, userText("integrationOptions.apiToken", u"API token"_s)},
    {"userKey*!", Text, userText("integrationOptions.userKey", u"User key"_s)},
    {"device", Template, userText("integrationOptions.devices", u"Devices"_s), "",
     userText("integrationOptions.commaSeparated", u"Separated by commas."_s)},
    {"priority", Template, userText("integrationOptions.firingPriority", u"Priority while firing"_s), "0",
     userText("integrationOptions.pushoverPriorityHelp", u"From -2 to 2. Priority 2 repeats until it is acknowledged."_s)},
    {"okPriority", Template, userText("integrationOptions.resolvedPriority", u"Priority when resolved"_s), "0"},
    {"retry", Number, userText("integrationOptions.retry", u"Retry interval (seconds)"_s), "60",
     userText("integrationOptions.retryHelp", u"For priority 2. At least 30."_s)},
    {"expire", Number, userText("integrationOptions.expire", u"Expire after (seconds)"_s), "3600",
     userText("integrationOptions.expireHelp", u"For priority 2. At most 10800."_s)},
    {"sound", Template, userText("integrationOptions.firingSound", u"Sound while firing"_s)},
    {"okSound", Template, userText("integrationOptions.resolvedSound", u"Sound when resolved"_s)},
    title,
    message,
    {"html", Choice, userText("integrationOptions.messageAsHtml", u"Show the message as HTML"_s), "", {}, "true false"},
    {"uploadImage", Switch, userText("integrationOptions.attachImage", u"Attach the image"_s), "true"},
    {"apiUrl", Url, userText("integrationOptions.apiUrl", u"API URL"_s), "https://api.pushover.net/1/messages.json"},
};
const OptionRow slack[] = {
    {"url*", Url, userText("integrationOptions.webhookUrl", u"Webhook URL"_s), "",
     userText("integrationOptions.slackUrlHelp", u"Set either this URL, or a token and a recipient."_s)},
    {"token*", Text, userText("integrationOptions.token", u"Token"_s)},
    {"recipient", Template, userText("integrationOptions.recipient", u"Recipient"_s), "",
     userText("integrationOptions.slackRecipientHelp", u"A channel or user, by name or ID."_s)},
    {"editInPlace", Switch, userText("integrationOptions.editMessage", u"Edit the message when the group changes"_s), "",
     userText("integrationOptions.needsToken", u"Requires a token."_s)},
    title,
    {"text", LongTemplate, userText("integrationOptions.text", u"Text"_s), defaultMessageTemplate},
    {"color", Template, userText("integrationOptions.colour", u"Colour"_s)},
    {"footer", Template, u"Footer"_s, R"({{ template "slack.default.footer" . }})"},
    {"username", Template, userText("integrationOptions.username", u"Username"_s), "Metrics Dashboard"},
    {"icon_emoji", Template, userText("integrationOptions.iconEmoji", u"Icon emoji"_s)},
    {"icon_url", Template, userText("integrationOptions.iconUrl", u"Icon URL"_s)},
    {"mentionUsers", Template, userText("integrationOptions.mentionUsers", u"Mention users"_s), "",
     userText("integrationOptions.idsHelp", u"IDs, separated by commas."_s)},
    {"mentionGroups", Template, userText("integrationOptions.mentionGroups", u"Mention groups"_s), "",
     userText("integrationOptions.idsHelp", u"IDs, separated by commas."_s)},
    {"mentionChannel", Choice, userText("integrationOptions.mentionChannel", u"Mention the channel"_s), "", {}, "here channel"},
    {"endpointUrl", Url, userText("integrationOptions.apiUrl", u"API URL"_s), "https://slack.com/api/chat.postMessage"},
};
const OptionRow teams[] = {
    {"url!", UrlTemplate, userText("integrationOptions.webhookUrl", u"Webhook URL"_s), "",
     userText("integrationOptions.teamsUrlHelp", u"Create it with the Workflows app in Teams."_s)},
    title,
    {"sectiontitle", Template, userText("integrationOptions.sectionTitle", u"Section title"_s)},
    {"message", LongTemplate, userText("integrationOptions.message", u"Message"_s), R"({{ template "teams.default.message" . }})"},
};
const OptionRow telegram[] = {
    {"bottoken*!", Text, userText("integrationOptions.botToken", u"Bot token"_s)},
    {"chatid!", Text, userText("integrationOptions.chatId", u"Chat ID"_s)},
    {"message_thread_id", Number, userText("integrationOptions.threadId", u"Thread ID"_s)},
    message,
    {"parse_mode", Choice, userText("integrationOptions.markup", u"Markup"_s), "HTML", {}, "HTML Markdown MarkdownV2 None"},
    {"escapeValues", Choice, userText("integrationOptions.escapeHtml", u"Escape values in HTML templates"_s), "", {}, "true false"},
    {"disable_web_page_preview", Switch, userText("integrationOptions.disableLinkPreviews", u"Disable link previews"_s)},
    {"protect_content", Switch, userText("integrationOptions.protectContent", u"Prevent forwarding and saving"_s)},
    {"disable_notifications", Switch, userText("integrationOptions.silent", u"Send silently"_s)},
    {"apiUrl", Url, userText("integrationOptions.apiUrl", u"API URL"_s), "https://api.telegram.org"},
};
const OptionRow victorOps[] = {
    {"url*!", UrlTemplate, userText("integrationOptions.restEndpointUrl", u"REST endpoint URL"_s), "",
     userText("integrationOptions.restEndpointHelp", u"Includes the API key and the routing key."_s)},
    {"messageType", Template, userText("integrationOptions.messageType", u"Message type"_s), "CRITICAL",
     userText("integrationOptions.messageTypeHelp", u"CRITICAL, WARNING or INFO."_s)},
    title,
    description,
    matchRe,
};
const OptionRow webhook[] = {
    {"url!", UrlTemplate, u"URL"_s},
    {"httpMethod", Choice, userText("integrationOptions.httpMethod", u"HTTP method"_s), "POST", {}, "POST PUT"},
    {"username", Text, userText("integrationOptions.user", u"User"_s)},
    {"password*", Text, userText("integrationOptions.password", u"Password"_s)},
    {"authorization_scheme", Text, userText("integrationOptions.authorizationScheme", u"Authorization scheme"_s), "Bearer"},
    {"authorization_credentials*", Text, userText("integrationOptions.authorizationCredentials", u"Authorization credentials"_s)},
    {"headers", Pairs, userText("integrationOptions.extraHeaders", u"Extra headers"_s), "",
     userText("integrationOptions.headersHelp", u"One name: value per line."_s)},
    {"maxAlerts", Number, userText("integrationOptions.maxAlerts", u"Max alerts"_s), "0",
     userText("integrationOptions.maxAlertsHelp", u"0 means no limit."_s)},
    title,
    message,
    {"payloadFormat", Choice, userText("integrationOptions.payloadFormat", u"Payload format"_s), "grafana", {}, "grafana alertmanager"},
    matchRe,
    {"payload.template", LongTemplate, userText("integrationOptions.customPayload", u"Custom payload"_s), "",
     userText("integrationOptions.customPayloadHelp", u"Replaces the whole body."_s)},
    {"payload.vars", Pairs, userText("integrationOptions.payloadVariables", u"Payload variables"_s), "",
     userText("integrationOptions.payloadVariablesHelp", u"One name: value per line. Use them in the template as .Vars.name."_s)},
    {"hmacConfig.secret*", Text, userText("integrationOptions.signingSecret", u"Signing secret"_s), "",
     userText("integrationOptions.signingSecretHelp", u"Signs the body with HMAC-SHA256."_s)},
    {"hmacConfig.header", Text, userText("integrationOptions.signatureHeader", u"Signature header"_s), "X-Grafana-Alerting-Signature"},
    {"hmacConfig.timestampHeader", Text, userText("integrationOptions.timestampHeader", u"Timestamp header"_s), "",
     userText("integrationOptions.timestampHeaderHelp", u"If set, a timestamp is sent in this header and included in the signature."_s)},
    {"http_config.oauth2.token_url", Url, userText("integrationOptions.oauthTokenUrl", u"OAuth2 token URL"_s)},
    {"http_config.oauth2.client_id", Text, userText("integrationOptions.oauthClientId", u"OAuth2 client ID"_s)},
    {"http_config.oauth2.client_secret*", Text, userText("integrationOptions.oauthClientSecret", u"OAuth2 client secret"_s)},
    {"http_config.oauth2.scopes", Lines, userText("integrationOptions.oauthScopes", u"OAuth2 scopes"_s), "",
     userText("integrationOptions.scopesHelp", u"Separated by spaces or line breaks."_s)},
    {"http_config.oauth2.endpoint_params", Pairs, userText("integrationOptions.oauthParameters", u"OAuth2 parameters"_s), "",
     userText("integrationOptions.headersHelp", u"One name: value per line."_s)},
    {"http_config.oauth2.tls_config.insecureSkipVerify", Switch,
     userText("integrationOptions.oauthSkipTlsVerify", u"OAuth2: skip TLS verification"_s)},
    {"http_config.oauth2.tls_config.caCertificate*", Lines, userText("integrationOptions.oauthCaCertificate", u"OAuth2 CA certificate"_s)},
    {"http_config.oauth2.tls_config.clientCertificate*", Lines,
     userText("integrationOptions.oauthClientCertificate", u"OAuth2 client certificate"_s)},
    {"http_config.oauth2.tls_config.clientKey*", Lines, userText("integrationOptions.oauthClientKey", u"OAuth2 client key"_s)},
    {"http_config.oauth2.proxy_config.proxy_url", Url, userText("integrationOptions.oauthProxyUrl", u"OAuth2 proxy URL"_s), "",
     userText("integrationOptions.proxyUrlHelp", u"Only administrators may set a proxy."_s)},
    {"http_config.oauth2.proxy_config.no_proxy", Text, userText("integrationOptions.oauthNoProxy", u"OAuth2: no proxy for"_s), "",
     userText("integrationOptions.commaSeparated", u"Separated by commas."_s)},
    {"http_config.oauth2.proxy_config.proxy_connect_header", Pairs,
     userText("integrationOptions.oauthProxyHeaders", u"OAuth2 proxy headers"_s), "",
     userText("integrationOptions.headersHelp", u"One name: value per line."_s)},
    {"http_config.oauth2.proxy_config.proxy_from_environment", Switch,
     userText("integrationOptions.oauthProxyFromEnvironment", u"OAuth2: use the node's proxy"_s)},
};

std::vector<std::string_view> wordsIn(std::string_view text)
{
    std::vector<std::string_view> words;
    while (!text.empty()) {
        words.push_back(text.substr(0, text.find(' ')));
        text.remove_prefix(std::min(text.size(), words.back().size() + 1));
    }
    return words;
}

IntegrationOption optionOf(const OptionRow &row)
{
    std::string name(row.name);
    const bool isRequired = std::erase(name, '!') > 0, isSecret = std::erase(name, '*') > 0;
    const UserText label = row.label.isEmpty() ? UserText::from(name) : row.label;
    return {std::move(name), isRequired, isSecret, row.kind, label, row.standard, row.description, wordsIn(row.choices)};
}

struct TypeRow
{
    std::string_view type, name;
    UserText description;
    std::span<const OptionRow> options;
    std::string_view titleOption, messageOption;
    bool hasKey = false;
    std::string_view storedOptions; // for a type that cannot be delivered
};

TypeRow onlyStored(std::string_view type, std::string_view name, std::string_view options)
{
    return {.type = type,
            .name = name,
            .description = userText("integrationTypes.unsupported", u"Can be stored and exported, but sends no notifications"_s),
            .storedOptions = options};
}

const TypeRow rows[] = {
    onlyStored("dingding", "DingDing", "url! msgType title message"),
    {"discord", "Discord", userText("integrationTypes.discord", u"Sends notifications to a Discord channel"_s), discord, "title",
     "message"},
    {"email", "Email", userText("integrationTypes.email", u"Sends notifications through the configured SMTP server"_s), email, "subject",
     "message", true},
    {"googlechat", "Google Chat", userText("integrationTypes.googleChat", u"Sends notifications to a Google Chat space"_s), googleChat,
     "title", "message"},
    onlyStored("incidentio", "incident.io", "url alert_source_token* max_alerts"),
    onlyStored("jira", "Jira", "api_url user* password* api_token* project issue_type summary description priority"),
    onlyStored("kafka", "Kafka REST Proxy", "kafkaRestProxy! kafkaTopic! username password* description details"),
    onlyStored("LINE", "LINE", "token*! title description"),
    onlyStored("mattermost", "Mattermost", "webhook_url* channel username text"),
    onlyStored("mqtt", "MQTT",
               "brokerUrl topic message username password* tlsConfig.caCertificate* tlsConfig.clientCertificate* tlsConfig.clientKey*"),
    onlyStored("oncall", "Grafana OnCall",
               "url httpMethod username password* authorization_scheme authorization_credentials* title message"),
    {"opsgenie", "OpsGenie", userText("integrationTypes.opsgenie", u"Creates and closes alerts in OpsGenie"_s), opsgenie, "message",
     "description", true},
    {"pagerduty", "PagerDuty", userText("integrationTypes.pagerDuty", u"Triggers and resolves incidents in PagerDuty"_s), pagerDuty,
     "summary", "", true},
    {"prometheus-alertmanager", "Alertmanager", userText("integrationTypes.alertmanager", u"Forwards alerts to an Alertmanager"_s),
     alertmanager, "", "", true},
    {"pushover", "Pushover", userText("integrationTypes.pushover", u"Sends notifications through Pushover"_s), pushover, "title",
     "message"},
    onlyStored("rocketchat", "Rocket.Chat", "api_url token* token_id* channel title text"),
    onlyStored("sensugo", "Sensu Go", "url! apikey* entity check handler namespace message"),
    {"slack", "Slack", userText("integrationTypes.slack", u"Sends notifications to a Slack channel"_s), slack, "title", "text"},
    onlyStored("sns", "AWS SNS", "api_url sigv4.region sigv4.access_key* sigv4.secret_key* topic_arn subject message"),
    {"teams", "Microsoft Teams", userText("integrationTypes.teams", u"Sends notifications to a Microsoft Teams channel"_s), teams, "title",
     "message"},
    {"telegram", "Telegram", userText("integrationTypes.telegram", u"Sends notifications to a Telegram chat"_s), telegram, "", "message"},
    onlyStored("threema", "Threema Gateway", "gateway_id! recipient_id! api_secret*! title description"),
    {"victorops", "VictorOps", userText("integrationTypes.victorOps", u"Sends alerts to VictorOps"_s), victorOps, "title", "description",
     true},
    onlyStored("webex", "Cisco Webex Teams", "bot_token*! room_id! api_url message"),
    {"webhook", "Webhook", userText("integrationTypes.webhook", u"Sends notifications to a URL as JSON"_s), webhook, "title", "message",
     true},
    onlyStored("wechat", "WeChat", "api_url api_secret* corp_id agent_id to_user message"),
    onlyStored("wecom", "WeCom", "url* secret* agent_id corp_id touser msgtype title message"),
};

IntegrationType typeOf(const TypeRow &row)
{
    IntegrationType type{row.type, row.name, row.description, {}, !row.options.empty(), !row.hasKey, row.titleOption, row.messageOption};
    for (const std::string_view name : wordsIn(row.storedOptions))
        type.options.push_back(optionOf({name}));
    std::ranges::transform(row.options, std::back_inserter(type.options), optionOf);
    if (type.isDeliverable && row.type != "email")
        std::ranges::transform(ofHttp, std::back_inserter(type.options), optionOf);
    std::ranges::transform(ofAll, std::back_inserter(type.options), optionOf);
    return type;
}

} // namespace catalogue

} // namespace

const IntegrationOption *IntegrationType::option(std::string_view optionName) const
{
    const auto found = std::ranges::find(options, optionName, &IntegrationOption::name);
    return found == options.end() ? nullptr : &*found;
}

bool IntegrationType::isGroup(std::string_view settingName) const
{
    const std::string prefix = std::string(settingName) + '.';
    return std::ranges::any_of(options, [&](const IntegrationOption &each) { return each.name.starts_with(prefix); });
}

bool IntegrationType::isSecret(std::string_view settingName) const
{
    const IntegrationOption *known = option(settingName);
    return known ? known->isSecret : !isDeliverable && isCredentialName(settingName.substr(settingName.rfind('.') + 1));
}

const std::vector<IntegrationType> &integrationTypes()
{
    static const std::vector<IntegrationType> types = [] {
        std::vector<IntegrationType> all;
        std::ranges::transform(catalogue::rows, std::back_inserter(all), catalogue::typeOf);
        return all;
    }();
    return types;
}

const IntegrationType *findIntegrationType(std::string_view type)
{
    const auto found = std::ranges::find(integrationTypes(), type, &IntegrationType::type);
    return found == integrationTypes().end() ? nullptr : &*found;
}

const IntegrationType &integrationTypeOf(std::string_view type)
{
    static const IntegrationType unknown;
    const IntegrationType *found = findIntegrationType(type);
    return found ? *found : unknown;
}

bool isProxySetting(std::string_view name)
{
    return name.starts_with("http_config.") && name.find("proxy") != name.npos;
}

} // namespace mdash

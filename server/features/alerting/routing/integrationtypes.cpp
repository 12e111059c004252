#include "features/alerting/routing/integrationtypes.h"

#include <algorithm>

namespace mdash {
namespace {

struct TypeRow
{
    std::string_view type, name, description, options; // names of options; ! is required, * is a secret
};

constexpr TypeRow typeRows[] = {
    {"dingding", "DingDing", "Sends messages to a DingDing robot", "url! msgType title message"},
    {"discord", "Discord", "Sends messages to a Discord channel", "url*! message avatar_url use_discord_username title"},
    {"email", "Email", "Sends messages by the SMTP server of the node", "addresses! singleEmail message subject"},
    {"googlechat", "Google Chat", "Sends messages to a Google Chat room", "url*! title message"},
    {"kafka", "Kafka REST Proxy", "Writes messages to a Kafka topic", "kafkaRestProxy! kafkaTopic! username password* description details"},
    {"LINE", "LINE", "Sends messages to LINE Notify", "token*! title description"},
    {"opsgenie", "OpsGenie", "Opens and closes alerts of OpsGenie",
     "apiKey*! apiUrl message description autoClose overridePriority sendTagsAs responders"},
    {"pagerduty", "PagerDuty", "Opens and resolves incidents of PagerDuty",
     "integrationKey*! severity class component group summary source client client_url details"},
    {"prometheus-alertmanager", "Alertmanager", "Hands alerts to an Alertmanager", "url! basicAuthUser basicAuthPassword*"},
    {"pushover", "Pushover", "Sends messages by Pushover",
     "apiToken*! userKey*! device priority okPriority retry expire sound okSound title message"},
    {"sensugo", "Sensu Go", "Sends events to Sensu Go", "url! apikey*! entity check handler namespace message"},
    {"slack", "Slack", "Sends messages to a Slack channel",
     "recipient token* url* endpointUrl username icon_emoji icon_url mentionUsers mentionGroups mentionChannel text title color"},
    {"teams", "Microsoft Teams", "Sends messages to a channel of Microsoft Teams", "url! message title sectiontitle"},
    {"telegram", "Telegram", "Sends messages to a Telegram chat",
     "bottoken*! chatid! message parse_mode disable_notifications message_thread_id"},
    {"threema", "Threema Gateway", "Sends messages by Threema", "gateway_id! recipient_id! api_secret*! title description"},
    {"victorops", "VictorOps", "Sends alerts to VictorOps", "url*! messageType title description"},
    {"webex", "Cisco Webex Teams", "Sends messages to a Webex room", "bot_token*! room_id! api_url message"},
    {"webhook", "Webhook", "Posts messages to an address as JSON",
     "url! httpMethod username password* authorization_scheme authorization_credentials* maxAlerts title message delivery"},
    {"wecom", "WeCom", "Sends messages to WeCom", "url* secret* agent_id corp_id touser msgtype title message"},
};

IntegrationType typeOf(const TypeRow &row)
{
    IntegrationType type{row.type, row.name, row.description, {}};
    std::string_view rest = row.options;
    while (!rest.empty()) {
        std::string word(rest.substr(0, rest.find(' ')));
        rest.remove_prefix(std::min(rest.size(), word.size() + 1));
        IntegrationOption option;
        option.isRequired = std::erase(word, '!') > 0;
        option.isSecret = std::erase(word, '*') > 0;
        option.name = std::move(word);
        type.options.push_back(std::move(option));
    }
    return type;
}

} // namespace

const std::vector<IntegrationType> &integrationTypes()
{
    static const std::vector<IntegrationType> types = [] {
        std::vector<IntegrationType> all;
        std::ranges::transform(typeRows, std::back_inserter(all), typeOf);
        return all;
    }();
    return types;
}

const IntegrationType *findIntegrationType(std::string_view type)
{
    const auto found = std::ranges::find(integrationTypes(), type, &IntegrationType::type);
    return found == integrationTypes().end() ? nullptr : &*found;
}

} // namespace mdash

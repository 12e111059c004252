#include "features/alerting/import/alertmanagerreceivers.h"

#include "api/describedjson.h"
#include "base/try.h"
#include "features/alerting/routing/integrationtree.h"
#include "features/operations/provisioning/yamlfields.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

struct ReceiverKind
{
    const char *theirs, *ours;
    const char *settings; // `theirs:ours`, or the common name; ~ abbreviates `http_config.`
    bool sendResolved = true; // the default of send_resolved
};

/// Common to all types that send by HTTP.
constexpr char receiverHttpSettings[] =
    "timeout ~proxy_url ~no_proxy ~proxy_connect_header ~follow_redirects"
    " ~tls_config.insecure_skip_verify:tlsConfig.insecureSkipVerify ~tls_config.ca:tlsConfig.caCertificate"
    " ~tls_config.cert:tlsConfig.clientCertificate ~tls_config.key:tlsConfig.clientKey";

// A global setting such as `slack_api_url` applies if a slack receiver has no `api_url`.
constexpr ReceiverKind receiverKinds[] = {
    {"discord", "discord", "webhook_url:url title message avatar_url"},
    {"email", "email", "to:addresses text:message html headers.subject:subject", false},
    {"incidentio", "incidentio", "url"},
    {"jira", "jira", "api_url"},
    {"mattermost", "mattermost", "webhook_url"},
    {"msteams", "teams", "webhook_url:url title text:message"},
    {"msteamsv2", "teams", "webhook_url:url title text:message"},
    {"opsgenie", "opsgenie", "api_key:apiKey api_url:apiUrl message description priority responders"},
    {"pagerduty", "pagerduty",
     "service_key:integrationKey routing_key:integrationKey url description:summary severity class component group source client"
     " client_url details links images"},
    {"pushover", "pushover", "token:apiToken user_key:userKey title message device sound priority retry expire html"},
    {"rocketchat", "rocketchat", "api_url token token_id", false},
    {"slack", "slack",
     "api_url:url app_url:endpointUrl app_token:token ~bearer_token:token ~authorization.credentials:token channel:recipient title text"
     " color footer username icon_emoji icon_url update_message:editInPlace",
     false},
    {"sns", "sns", "api_url"},
    {"telegram", "telegram", "bot_token:bottoken chat_id:chatid api_url:apiUrl message parse_mode disable_notifications message_thread_id"},
    {"victorops", "victorops",
     "api_url:url api_key routing_key message_type:messageType entity_display_name:title state_message:description"},
    {"webex", "webex", "api_url room_id ~authorization.credentials:bot_token ~bearer_token:bot_token"},
    {"webhook", "webhook",
     "url max_alerts:maxAlerts ~basic_auth.username:username ~basic_auth.password:password ~bearer_token:authorization_credentials"
     " ~authorization.type:authorization_scheme ~authorization.credentials:authorization_credentials"
     " ~oauth2.client_id ~oauth2.client_secret ~oauth2.token_url ~oauth2.scopes ~oauth2.endpoint_params"
     " ~oauth2.tls_config.insecure_skip_verify:~oauth2.tls_config.insecureSkipVerify ~oauth2.tls_config.ca:~oauth2.tls_config.caCertificate"
     " ~oauth2.tls_config.cert:~oauth2.tls_config.clientCertificate ~oauth2.tls_config.key:~oauth2.tls_config.clientKey"
     " ~oauth2.proxy_url:~oauth2.proxy_config.proxy_url ~oauth2.no_proxy:~oauth2.proxy_config.no_proxy"
     " ~oauth2.proxy_connect_header:~oauth2.proxy_config.proxy_connect_header"
     " ~oauth2.proxy_from_environment:~oauth2.proxy_config.proxy_from_environment"},
    {"wechat", "wechat", "api_url api_secret corp_id", false},
};

constexpr QLatin1StringView proxyFromEnvironment("http_config.proxy_from_environment"); // always the behaviour here

using ReceiverLeaves = std::map<QString, YamlValue>; // by lower-case path
using ReceiverSettings = QMap<QString, QString>;

ReceiverSettings ourSettingNames(const ReceiverKind &kind)
{
    ReceiverSettings names;
    QString pairs = QString::fromLatin1(kind.settings);
    if (integrationTypeOf(kind.ours).option("http_config.proxy_url"))
        pairs += u' ' + QString::fromLatin1(receiverHttpSettings);
    for (const QString &pair : pairs.replace(u'~', "http_config."_L1).split(u' '))
        names.insert(pair.section(u':', 0, 0), pair.section(u':', -1));
    return names;
}

void addReceiverLeaves(ReceiverLeaves &leaves, const YamlValue &yaml, const QString &prefix)
{
    static const QStringList ofPairs{u"details"_s, u"endpoint_params"_s, u"proxy_connect_header"_s, u"attributes"_s, u"fields"_s};
    for (const auto &[name, value] : yaml.members()) {
        if (value.isMapping() && !ofPairs.contains(name) && prefix.count(u'.') < 3)
            addReceiverLeaves(leaves, value, prefix + name.left(100).toLower() + u'.');
        else if (value.exists())
            leaves.insert_or_assign(prefix + name.toLower(), value);
    }
}

QString globalPathOf(const ReceiverKind &kind, const QString &path)
{
    return path.startsWith("http_config."_L1) ? path : QString::fromLatin1(kind.theirs) + u'_' + path;
}

UserText skipReasonOfSetting(const QString &path)
{
    const bool isOfMailServer =
        path.startsWith("smtp_"_L1) || path.startsWith("auth_"_L1) || u"from smarthost hello require_tls"_s.split(u' ').contains(path);
    if (isOfMailServer)
        return userText("import.smtpIgnored", u"e-mail is sent with the [smtp] settings of this server"_s);
    if (path.endsWith("_file"_L1))
        return userText("import.fileReferenceUnsupported", u"references to files are not supported: put the value itself in %1"_s,
                        path.chopped(5));
    return userText("import.unsupportedSetting", u"this setting is not supported"_s);
}

QString urlWithPath(const QString &base, const QString &path)
{
    return base + (base.endsWith(u'/') ? ""_L1 : "/"_L1) + path;
}

/// Adapts the settings whose meaning differs between Alertmanager and this server.
Result<void> adaptReceiverSettings(std::string_view type, ReceiverSettings &settings)
{
    if (type == "slack" && settings.contains(u"token"_s) && settings.value(u"url"_s).endsWith("chat.postMessage"_L1))
        settings.insert(u"endpointUrl"_s, settings.take(u"url"_s));
    if (type == "slack" && settings.contains(u"url"_s))
        settings.remove(u"token"_s);
    if (type == "opsgenie" && settings.contains(u"apiUrl"_s))
        settings.insert(u"apiUrl"_s, urlWithPath(settings.value(u"apiUrl"_s), u"v2/alerts"_s));
    if (type == "opsgenie")
        settings.insert(u"sendTagsAs"_s, u"details"_s);
    if (type == "pagerduty")
        settings.insert(u"severity"_s, settings.value(u"severity"_s, u"error"_s));
    if (type == "telegram" && settings.value(u"parse_mode"_s, u"HTML"_s).isEmpty())
        settings.insert(u"parse_mode"_s, u"None"_s);
    if (type == "telegram")
        settings.insert(u"escapeValues"_s, u"true"_s);
    if (type == "webhook")
        settings.insert(u"payloadFormat"_s, u"alertmanager"_s);
    if (type == "pushover") {
        settings.insert(u"html"_s, settings.value(u"html"_s, u"false"_s));
        settings.insert(u"okPriority"_s, settings.value(u"priority"_s, u"0"_s));
        settings.insert(u"priority"_s, settings.value(u"priority"_s, u"2"_s));
    }
    if (type == "victorops") {
        const QString key = settings.take(u"api_key"_s), routing = settings.take(u"routing_key"_s);
        if (key.isEmpty() || routing.isEmpty() || routing.contains("{{"_L1))
            return fail(ErrorCode::InvalidInput,
                        userText("import.victorOpsKeys", u"expected an api_key and a routing_key that is not a template"_s));
        const QString base = settings.value(u"url"_s, u"https://alert.victorops.com/integrations/generic/20131114/alert"_s);
        settings.insert(u"url"_s, urlWithPath(base, key + u'/' + routing));
    }
    return {};
}

/// `[{href: a}, {href: b}]` becomes `{"1.href": "a", "2.href": "b"}`.
Result<std::string> numberedPairsOf(const YamlValue &list)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject();
    for (int number = 0; const YamlValue &item : list.elements()) {
        if (!item.isMapping())
            return fail(ErrorCode::InvalidInput, userText("validation.notKeyValueObject", u"expected an object of names and values"_s));
        const std::string prefix = std::to_string(++number) + '.';
        for (const auto &[name, value] : item.members()) {
            const QString field = TRY(value.text());
            json.member(prefix + name.toStdString(), field);
        }
    }
    json.endObject();
    return text;
}

/// The settings collected so far for an integration.
struct MappedReceiver
{
    const IntegrationType &type;
    ReceiverSettings texts{};
    RawMembers others{};

    Result<void> set(const QString &name, const YamlValue &value)
    {
        const IntegrationOption *option = type.option(name.toStdString());
        const auto setJson = [&](const std::string &json) { others.emplace_back(name.toStdString(), json); };
        if (option && option->kind == IntegrationOption::Kind::Switch)
            return value.boolean(false).map(jsonOf<bool>).map(setJson);
        if (option && name == "html"_L1 && !option->isTemplate())
            return value.boolean(false).map([&](bool isOn) { texts.insert(name, isOn ? u"true"_s : u"false"_s); });
        if (option && (name == "links"_L1 || name == "images"_L1) && value.isList())
            return numberedPairsOf(value).map(setJson);
        const bool takesMany = !option || option->kind == IntegrationOption::Kind::TemplatePairs ||
                               option->kind == IntegrationOption::Kind::Pairs || name.endsWith("scopes"_L1);
        if (takesMany && (value.isMapping() || value.isList()))
            return value.textual().json().map(setJson);
        if (name == "retry"_L1 || name == "expire"_L1)
            return readYamlDuration(value, {}).map([&](Millis time) { setJson(std::to_string(time.count() / 1'000)); });
        return value.text().map([&](const QString &text) { texts.insert(name, text); });
    }

    /// Alertmanager's paths that take effect. A Slack webhook gets no token.
    [[nodiscard]] QStringList usedPaths(const ReceiverSettings &names) const
    {
        QStringList paths = names.keys() << proxyFromEnvironment;
        if (texts.contains(u"token"_s))
            paths << u"http_config.authorization.type"_s;
        else
            paths.removeIf([&](const QString &path) { return names.value(path) == "token"_L1; });
        return paths;
    }

    [[nodiscard]] std::string json() const
    {
        RawMembers all = others;
        for (auto each = texts.begin(); each != texts.end(); ++each)
            all.emplace_back(each.key().toStdString(), jsonOf(each.value()));
        std::string settings = "{}";
        for (const auto &[name, value] : all)
            settings = withSetting(type, settings, name, value);
        return settings;
    }
};

/// Adds the `match_re` of each route and its ancestors to the route's receiver.
void addMatchReLines(std::map<QString, std::set<QString>> &byReceiver, const YamlValue &route, QString receiver, std::set<QString> lines)
{
    if (const QString own = route["receiver"].text().value_or(QString()); !own.isEmpty())
        receiver = own;
    for (const auto &[label, regex] : route["match_re"].members())
        lines.insert(label + u'=' + regex.text().value_or(QString()));
    byReceiver[receiver].insert(lines.begin(), lines.end());
    for (const YamlValue &child : route["routes"].elements())
        addMatchReLines(byReceiver, child, receiver, lines);
}

} // namespace

AlertmanagerReceivers::AlertmanagerReceivers(const ImportReader &reader, const YamlValue &global) : m_reader(reader)
{
    constexpr std::size_t maxLength = 16u << 10; // each integration gets a copy
    std::set<QString> known{u"resolve_timeout"_s, proxyFromEnvironment};
    for (const ReceiverKind &kind : receiverKinds) {
        for (const QString &path : ourSettingNames(kind).keys())
            known.insert(globalPathOf(kind, path));
    }
    ReceiverLeaves leaves;
    addReceiverLeaves(leaves, global, {});
    for (const auto &[path, value] : leaves) {
        if (!known.contains(path))
            reader.skip(value, skipReasonOfSetting(path));
        else if (const auto json = value.json(); !json || json->size() > maxLength)
            reader.skip(value, userText("validation.max16KiB", u"expected at most 16 KiB"_s));
        else
            m_global.emplace(path, value);
    }
}

/// Reports, once for each type, the settings of the global `http_config` that are not among the @p used paths.
void AlertmanagerReceivers::reportUnusedGlobals(const QString &member, const QStringList &used) const
{
    for (const auto &[path, value] : m_global) {
        if (path.startsWith("http_config."_L1) && !used.contains(path) && m_reportedGlobals.insert(member + path).second)
            m_reader.skip(value, userText("import.settingUnusedByType", u"this setting has no effect on %1"_s, member));
    }
}

Result<IntegrationDraft> AlertmanagerReceivers::read(const QString &member, const YamlValue &config) const
{
    const auto kind = std::ranges::find_if(
        receiverKinds, [&](const ReceiverKind &each) { return member == QString::fromLatin1(each.theirs) + "_configs"_L1; });
    const IntegrationType *type = kind == std::end(receiverKinds) ? nullptr : findIntegrationType(kind->ours);
    if (!type)
        return fail(ErrorCode::InvalidInput, userText("import.unsupportedIntegration", u"the integration %1 is not supported"_s, member));
    if (++m_reader.all.integrations > maxImportedNames)
        return fail(ErrorCode::InvalidInput,
                    userText("import.tooManyIntegrations", u"expected at most %1 integrations"_s, maxImportedNames));
    const ReceiverSettings names = ourSettingNames(*kind);
    ReceiverLeaves leaves;
    addReceiverLeaves(leaves, config, {});
    for (const QString &path : names.keys()) {
        const bool isOwn = leaves.contains(path + "_file"_L1) || (path.startsWith("http_config."_L1) && config["http_config"].exists());
        if (const auto global = m_global.find(globalPathOf(*kind, path)); global != m_global.end() && !isOwn)
            leaves.emplace(path, global->second);
    }
    MappedReceiver mapped{*type};
    for (const auto &[path, value] : leaves) {
        if (path == "send_resolved"_L1 || path == proxyFromEnvironment ||
            (path == "http_config.authorization.type"_L1 && type->type == "slack"))
            continue;
        const bool isKept = names.contains(path) || (!type->isDeliverable && !path.endsWith("_file"_L1));
        const auto done = isKept ? mapped.set(names.value(path, path), value) : fail(ErrorCode::InvalidInput, skipReasonOfSetting(path));
        if (done)
            m_reader.recordVariables(value);
        else
            m_reader.skip(value, done.error().detail);
    }
    if (type->type == "email") // Alertmanager sends one e-mail to all addresses
        mapped.others.emplace_back("singleEmail", "true");
    TRY(adaptReceiverSettings(type->type, mapped.texts));
    if (type->option("http_config.proxy_url") && !config["http_config"].exists())
        reportUnusedGlobals(member, mapped.usedPaths(names));
    const bool sendResolved = TRY(config["send_resolved"].boolean(kind->sendResolved));
    std::string text;
    JsonWriter json(text);
    json.beginObject().member("type", type->type).member("disableResolveMessage", !sendResolved);
    json.rawMember("settings", mapped.json()).endObject();
    return readIntegrationText(text);
}

void recordMatchRe(const ImportReader &reader, const YamlValue &tree)
{
    std::map<QString, std::set<QString>> byReceiver;
    addMatchReLines(byReceiver, tree, {}, {});
    for (auto &point : reader.all.contactPoints) {
        const std::set<QString> &lines = byReceiver[point.value.name];
        for (auto &each : point.value.integrations) {
            StoredIntegration &integration = each.value.integration;
            // integrations in Grafana's format have UIDs
            if (!lines.empty() && integration.uid.isEmpty() && integrationTypeOf(integration.type).option("matchRe"))
                integration.settings =
                    withMembersOfObject(integration.settings, {{"matchRe", jsonOf(QStringList(lines.begin(), lines.end()).join(u'\n'))}});
        }
    }
}

void useRedefinedDefaults(ImportedAlerting &all)
{
    QStringList defined;
    for (const auto &each : all.templates)
        defined += namesDefinedIn(each.value);
    std::map<std::string, RawMembers> byType;
    for (const ReceiverKind &kind : receiverKinds) {
        const ReceiverSettings names = ourSettingNames(kind);
        for (const QString &path : names.keys()) {
            const QString name = QString::fromLatin1(kind.theirs) + ".default."_L1 + path.section(u'.', -1).replace("icon_"_L1, "icon"_L1);
            if (defined.contains(name))
                byType[kind.ours].emplace_back(names[path].toStdString(), jsonOf(u"{{ template \"%1\" . }}"_s.arg(name)));
        }
    }
    for (auto &point : all.contactPoints) {
        for (auto &each : point.value.integrations) {
            StoredIntegration &integration = each.value.integration;
            for (const auto &setting : byType[integration.type]) {
                // integrations in Grafana's format have UIDs
                if (integration.uid.isEmpty() && rawMember(integration.settings, setting.first).empty())
                    integration.settings = withMembersOfObject(integration.settings, {setting});
            }
        }
    }
}

} // namespace mdash

#include "features/alerting/import/alertmanagerreceivers.h"

#include "api/codec/describedjson.h"
#include "base/textfile.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/integrationtypes/integrationtree.h"
#include "features/operations/provisioning/yamlfields.h"
#include "platform/config/spelling.h"

#include <QDir>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

struct ReceiverKind
{
    QString name;
    const IntegrationType *type;
};

std::vector<ReceiverKind> receiverKinds()
{
    std::vector<ReceiverKind> kinds;
    for (const IntegrationType &type : integrationTypes()) {
        for (const std::string_view name : type.import.kinds)
            kinds.push_back({fromUtf8(name), &type});
    }
    return kinds;
}

constexpr QLatin1StringView proxyFromEnvironment("http_config.proxy_from_environment"); // always the behaviour here

using ReceiverLeaves = std::map<QString, YamlValue>; // by lower-case path
using ReceiverSettings = ReceiverImport::Texts;

void addReceiverLeaves(ReceiverLeaves &leaves, const YamlValue &yaml, const QString &prefix)
{
    static const QStringList ofPairs{u"details"_s,    u"endpoint_params"_s, u"proxy_connect_header"_s,
                                     u"attributes"_s, u"fields"_s,          u"metadata"_s};
    for (const auto &[name, value] : yaml.members()) {
        if (value.isMapping() && !ofPairs.contains(name) && prefix.count(u'.') < 3)
            addReceiverLeaves(leaves, value, prefix + name.left(100).toLower() + u'.');
        else if (value.exists())
            leaves.insert_or_assign(prefix + name.toLower(), value);
    }
}

/// Replaces each setting such as `url_file` by `url` with the file's text, if the import may read files and @p isKnown accepts that name.
void readNamedFiles(const ImportReader &reader, ReceiverLeaves &leaves, const std::function<bool(const QString &)> &isKnown)
{
    const QDir folder = QFileInfo(reader.all.report.files.at(reader.file).name).dir();
    for (const auto &[path, value] : reader.all.readsLocalFiles ? leaves : ReceiverLeaves()) {
        if (!path.endsWith("_file"_L1) || !isKnown(path.chopped(5)))
            continue;
        const auto content = readTextFile(folder.filePath(reader.text(value)), 1).and_then([](const std::string &text) {
            return YamlValue::parseSent(jsonOf(fromUtf8(text).trimmed()));
        });
        if (content)
            leaves.try_emplace(path.chopped(5), content->front());
        else
            reader.skip(value, content.error().detail);
        leaves.erase(path);
    }
}

/// A global setting such as `slack_api_url` applies if a receiver of that kind has no `api_url`.
QString globalPathOf(const ReceiverKind &kind, const QString &path)
{
    return path.startsWith("http_config."_L1) ? path : kind.name + u'_' + path;
}

UserText skipReasonOfSetting(const QString &path, const YamlValue &value, const QStringList &known)
{
    const bool isOfMailServer =
        path.startsWith("smtp_"_L1) || path.startsWith("auth_"_L1) || u"from smarthost hello require_tls"_s.split(u' ').contains(path);
    if (isOfMailServer)
        return userText("import.smtpIgnored", u"e-mail is sent with the [smtp] settings of this server"_s);
    if (path.endsWith("_file"_L1))
        return userText("import.fileNotRead", u"the file is not read: put the value itself in %1, or run import-alerts --read-files"_s,
                        path.chopped(5));
    UnreadKey key = value.asUnread({});
    key.nearest = nearestName(path, known);
    return key.withDetails(userText("import.unsupportedSetting", u"this setting is not supported"_s));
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
        if (option && option->kind == IntegrationOption::Kind::TemplatePairs && !option->words.empty() && value.isList())
            return numberedPairsOf(value).map(setJson);
        if (option && option->kind == IntegrationOption::Kind::TemplateJson)
            return value.json().map(setJson);
        const bool takesMany = !option || option->kind == IntegrationOption::Kind::TemplatePairs ||
                               option->kind == IntegrationOption::Kind::Pairs || name.endsWith("scopes"_L1);
        if (takesMany && (value.isMapping() || value.isList()))
            return value.textual().json().map(setJson);
        if (name == "retry"_L1 || name == "expire"_L1)
            return readYamlDuration(value, {}).map([&](Millis time) { setJson(std::to_string(time.count() / 1'000)); });
        const QString text = TRY(value.text());
        texts.insert(name, text.isEmpty() && option && option->mayBeEmpty ? uR"({{ "" }})"_s : text); // here, "" means the default
        return {};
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
    for (const ReceiverKind &kind : receiverKinds()) {
        for (const QString &path : kind.type->importedNames().keys())
            known.insert(globalPathOf(kind, path));
    }
    ReceiverLeaves leaves;
    addReceiverLeaves(leaves, global, {});
    readNamedFiles(reader, leaves, [&](const QString &path) { return known.contains(path); });
    for (const auto &[path, value] : leaves) {
        if (!known.contains(path))
            reader.skip(value, skipReasonOfSetting(path, value, {known.begin(), known.end()}));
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
    static const std::vector<ReceiverKind> kinds = receiverKinds();
    const auto kind = std::ranges::find_if(kinds, [&](const ReceiverKind &each) { return member == each.name + "_configs"_L1; });
    const IntegrationType *type = kind == kinds.end() ? nullptr : kind->type;
    if (!type)
        return fail(ErrorCode::InvalidInput, userText("import.unsupportedIntegration", u"the integration %1 is not supported"_s, member));
    if (++m_reader.all.integrations > maxImportedNames)
        return fail(ErrorCode::InvalidInput,
                    userText("import.tooManyIntegrations", u"expected at most %1 integrations"_s, maxImportedNames));
    const ReceiverSettings names = type->importedNames();
    ReceiverLeaves leaves;
    addReceiverLeaves(leaves, config, {});
    for (const QString &path : names.keys()) {
        const bool isOwn = leaves.contains(path + "_file"_L1) || (path.startsWith("http_config."_L1) && config["http_config"].exists());
        if (const auto global = m_global.find(globalPathOf(*kind, path)); global != m_global.end() && !isOwn)
            leaves.emplace(path, global->second);
    }
    readNamedFiles(m_reader, leaves, [&](const QString &path) { return names.contains(path) || type->option(path.toStdString()); });
    MappedReceiver mapped{*type};
    for (const auto &[path, value] : leaves) {
        if (path == "send_resolved"_L1 || path == proxyFromEnvironment ||
            (path == "http_config.authorization.type"_L1 && !names.contains(path) &&
             names.contains(u"http_config.authorization.credentials"_s)))
            continue;
        const bool isKept = names.contains(path) || (type->acceptsImportedNames && type->isKnownSetting(path.toStdString()));
        const auto done = isKept ? mapped.set(names.value(path, path), value)
                                 : fail(ErrorCode::InvalidInput, skipReasonOfSetting(path, value, names.keys() << u"send_resolved"_s));
        if (done)
            m_reader.recordVariables(value);
        else
            m_reader.skip(value, done.error().detail);
    }
    if (type->isMail()) // Alertmanager sends one e-mail to all addresses
        mapped.others.emplace_back("singleEmail", "true");
    if (type->import.adapt)
        TRY(type->import.adapt(mapped.texts));
    if (type->option("http_config.proxy_url") && !config["http_config"].exists())
        reportUnusedGlobals(member, mapped.usedPaths(names));
    const bool sendResolved = TRY(config["send_resolved"].boolean(type->import.sendResolved));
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
    for (const ReceiverKind &kind : receiverKinds()) {
        const ReceiverSettings names = kind.type->importedNames();
        for (const QString &path : names.keys()) {
            const QString name =
                kind.name + ".default."_L1 + path.section(u'.', -1).replace("icon_"_L1, "icon"_L1).replace("_link"_L1, "link"_L1);
            if (defined.contains(name))
                byType[std::string(kind.type->type)].emplace_back(names[path].toStdString(),
                                                                  jsonOf(u"{{ template \"%1\" . }}"_s.arg(name)));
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

#include "features/signin/settings/ldapconfig.h"

#include "api/codec/bodyreader.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "base/utf8.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr QStringView ldapServerKeys =
    u"host port timeout use_ssl start_tls ssl_skip_verify min_tls_version tls_ciphers root_ca_cert root_ca_cert_value client_cert "
    "client_cert_value client_key client_key_value bind_dn bind_password search_filter search_base_dns group_search_filter "
    "group_search_filter_user_attribute group_search_base_dns nested_groups attributes group_mappings";

bool isListedLdapKey(QStringView list, const QString &key)
{
    return list.toString().split(u' ').contains(key, Qt::CaseInsensitive);
}

/// Reads one table, and warns about the keys that are not in @p keys.
struct LdapTable : BodyReader
{
    LdapTable(const JsonValue &table, const QString &place, QStringView keys, UserTextList &warnings)
        : BodyReader(table, place, Types::Converted)
    {
        for (const JsonMember &field : table.members()) {
            if (!isListedLdapKey(keys, fromUtf8(field.key)))
                warnings.append(userText("ldap.unknownKey", u"%1: the unknown key \"%2\" is ignored"_s, place, field.key));
        }
    }

    [[nodiscard]] Result<void> check() const { return problem().isEmpty() ? Result<void>() : fail(ErrorCode::InvalidInput, problem()); }
    [[nodiscard]] QStringList words(std::string_view key) { return text(key).simplified().split(u' ', Qt::SkipEmptyParts); }

    /// 0 means the default.
    [[nodiscard]] qint64 positive(std::string_view key, qint64 fallback, qint64 maximum)
    {
        const qint64 number = integer(key);
        if (number >= 0 && number <= maximum)
            return number == 0 ? fallback : number;
        refuse(key, userText("ldap.expectedRange", u"an integer from 1 to %1"_s, maximum));
        return fallback;
    }

    [[nodiscard]] QString filter(std::string_view key)
    {
        QString pattern = text(key).trimmed();
        if (!pattern.startsWith(u'(') || !pattern.endsWith(u')') || pattern.count(u'(') != pattern.count(u')') || !pattern.contains(u"%s"))
            refuse(key, userText("ldap.expectedFilter", u"a filter in parentheses, such as %1"_s, u"(uid=%s)"_s));
        return pattern;
    }
};

LdapTls readLdapTls(LdapTable &table)
{
    const bool usesTls = table.boolean("use_ssl"), startsTls = table.boolean("start_tls");
    if (startsTls && !usesTls)
        table.note("start_tls", userText("ldap.startTlsAlone", u"also set use_ssl = true, or passwords would be sent unencrypted"_s));
    const LdapTls::Mode mode = startsTls ? LdapTls::Mode::StartTls : LdapTls::Mode::Ldaps;
    return {.mode = usesTls ? mode : LdapTls::Mode::Off,
            .skipsVerification = table.boolean("ssl_skip_verify"),
            .minVersion = table.text("min_tls_version"),
            .ciphers = table.texts("tls_ciphers"),
            .authorityFiles = table.words("root_ca_cert"),
            .authorityValues = table.texts("root_ca_cert_value"),
            .certificateFile = table.text("client_cert"),
            .certificateValue = table.text("client_cert_value"),
            .keyFile = table.text("client_key"),
            .keyValue = table.secret("client_key_value")};
}

void readLdapConnection(LdapTable &table, LdapServer &server)
{
    static const QRegularExpression brackets(u"^\\[|\\]$"_s), hostForm(u"^([\\w.-]+|[[:xdigit:]]*:[[:xdigit:]]*:[\\w:.%]*)$"_s);
    server.hosts = table.words("host").replaceInStrings(brackets, QString());
    if (server.hosts.isEmpty() || server.hosts.filter(hostForm) != server.hosts)
        table.refuse("host",
                     userText("ldap.expectedHosts", u"host names or IP addresses, separated by spaces and without a scheme or port"_s));
    server.tls = readLdapTls(table);
    server.port = static_cast<int>(table.positive("port", server.tls.mode == LdapTls::Mode::Ldaps ? 636 : 389, 65'535));
    server.timeout = std::chrono::seconds(table.positive("timeout", 10, 86'400));
    server.bindDn = table.text("bind_dn");
    server.bindPassword = table.secret("bind_password");
}

void readLdapSearches(LdapTable &table, LdapServer &server)
{
    server.searchFilter = table.filter("search_filter");
    server.searchBases = table.texts("search_base_dns");
    if (server.searchBases.isEmpty())
        table.refuse("search_base_dns", userText("ldap.expectedBases", u"at least one DN"_s));
    server.hasNestedGroups = table.boolean("nested_groups");
    if (table.text("group_search_filter").isEmpty())
        return;
    server.groupFilter = table.filter("group_search_filter");
    server.groupFilterAttribute = table.text("group_search_filter_user_attribute");
    server.groupBases = table.texts("group_search_base_dns");
    if (server.groupBases.isEmpty())
        server.groupBases = server.searchBases;
    if (server.hasNestedGroups && !isListedLdapKey(u"dn distinguishedName entryDN", server.groupFilterAttribute))
        table.refuse("group_search_filter_user_attribute", userText("ldap.expectedDnAttribute", u"\"dn\" together with nested_groups"_s));
}

Result<LdapAttributes> readLdapAttributes(const JsonValue &json, const QString &place, UserTextList &warnings)
{
    LdapTable table(json, place, u"username name surname email member_of", warnings);
    LdapAttributes attributes{table.text("username"), table.text("name"), table.text("surname"), table.text("email"),
                              table.text("member_of")};
    if (attributes.email.isEmpty())
        attributes.username = table.requiredText("username");
    TRY(table.check());
    return attributes;
}

Result<LdapGroupMapping> readLdapMapping(const JsonValue &json, const QString &place, UserTextList &warnings)
{
    LdapTable table(json, place, u"group_dn org_id org_role grafana_admin", warnings);
    const QString role = table.text("org_role");
    const std::optional<bool> isAdmin = table.optionalBoolean("grafana_admin");
    LdapGroupMapping mapping{table.requiredText("group_dn"), OrgId{table.positive("org_id", 1, std::numeric_limits<qint64>::max())},
                             parseRole(QString(role.left(1).toUpper() + role.mid(1).toLower())), isAdmin.value_or(false)};
    if (!mapping.role && (!role.isEmpty() || !isAdmin))
        table.refuse("org_role", joinWithOr({u"Admin"_s, u"Editor"_s, u"Viewer"_s, u"None"_s}));
    TRY(table.check());
    return mapping;
}

Result<LdapServer> readLdapServer(const JsonValue &json, const QString &place, UserTextList &warnings)
{
    LdapTable table(json, place, ldapServerKeys, warnings);
    LdapServer server;
    readLdapConnection(table, server);
    readLdapSearches(table, server);
    const std::vector<JsonValue> mappings = table.elements("group_mappings");
    TRY(table.check());
    server.attributes = TRY(readLdapAttributes(table.value("attributes"), place + u".attributes"_s, warnings));
    for (std::size_t i = 0; i < mappings.size(); ++i)
        server.mappings.emplace_back() = TRY(readLdapMapping(mappings[i], u"%1.group_mappings[%2]"_s.arg(place).arg(i), warnings));
    if (server.tls.mode != LdapTls::Mode::Off) {
        if (const auto context = server.tls.createContext(); !context)
            return fail(ErrorCode::InvalidInput, withLabel(place, context.error().detail));
    }
    return server;
}

} // namespace

bool isLdapServerKey(std::string_view key)
{
    return isListedLdapKey(ldapServerKeys, fromUtf8(key));
}

bool LdapConfig::syncsRoles() const
{
    return !skipsRoleSync && std::ranges::any_of(servers, [](const LdapServer &server) { return !server.mappings.empty(); });
}

Result<LdapConfig> parseLdapConfig(const MethodSettings &settings)
{
    const std::string json = TRY(ldapConfigJson(settings));
    const JsonDocument document = TRY(JsonDocument::parse(json));
    LdapConfig config{.allowsSignUp = settings.boolean("allow_sign_up"), .skipsRoleSync = settings.boolean("skip_org_role_sync")};
    LdapTable table(document.root(), u"config"_s, u"servers verbose_logging", config.warnings); // old files have the second key
    const std::vector<JsonValue> servers = table.elements("servers");
    if (servers.empty())
        table.refuse("servers", userText("ldap.expectedServers", u"at least one server"_s));
    TRY(table.check());
    for (std::size_t i = 0; i < servers.size(); ++i)
        config.servers.emplace_back() = TRY(readLdapServer(servers[i], u"servers[%1]"_s.arg(i), config.warnings));
    if (!settings.boolean("active_sync_enabled") || std::ranges::all_of(config.servers, &LdapServer::bindsAsUser))
        return config;
    if (const auto schedule = CronSchedule::parse(settings.text("sync_cron")))
        config.syncSchedule = *schedule;
    else
        config.warnings.append(
            userText("ldap.syncOff", u"background sync is off, because sync_cron is invalid: %1"_s, schedule.error().detail));
    return config;
}

} // namespace mdash

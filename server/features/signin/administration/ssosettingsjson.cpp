#include "features/signin/administration/ssosettingsjson.h"

#include "base/try.h"
#include "base/utf8.h"
#include "features/signin/settings/ldapconfig.h"
#include "features/signin/settings/methodchecks.h"
#include "platform/config/urlpasswords.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Grafana's keys without an effect. They are stored and returned, so that Terraform sees no change.
constexpr std::string_view inertSsoKeys[] = {"define_allowed_groups", "define_allowed_teams_ids", "federated_credential_audience",
                                             "managed_identity_client_id"};

std::string ssoFileKeyOf(std::string_view field)
{
    static const QRegularExpression wordStart(u"(?<=[a-z0-9])([A-Z])"_s);
    return fromUtf8(field).replace(wordStart, u"_\\1"_s).toLower().toStdString();
}

std::string ssoFieldOf(const QString &key)
{
    QStringList words = key.split(u'_');
    for (qsizetype i = 1; i < words.size(); ++i)
        words[i][0] = words[i][0].toUpper();
    return words.join(QString()).toStdString();
}

UserText expectationOfSsoKey(const SettingKey &key)
{
    switch (key.type) {
    case SettingKey::Type::Boolean: return userText("expected.boolean", u"true or false"_s);
    case SettingKey::Type::Integer: return userText("expected.integerInRange", u"a whole number from %1 to %2"_s, *key.least, *key.most);
    case SettingKey::Type::Url: return userText("expected.httpUrl", u"a URL that starts with http:// or https://"_s);
    case SettingKey::Type::Enum: return userText("expected.oneOf", u"one of %1"_s, key.choices.join(u' ').trimmed().replace(u' ', u", "_s));
    default: return userText("expected.string", u"a string"_s);
    }
}

Result<void> checkSsoField(const SettingKey &key, std::string_view field, const JsonValue &value)
{
    using Type = SettingKey::Type;
    const QString text = settingTextOf(value);
    const bool hasType = value.isString() || (value.isBool() && key.type == Type::Boolean) ||
                         (value.isNumber() && key.type == Type::Integer) || (value.isArray() && key.type == Type::List);
    if (!hasType || text.contains(QChar::Null) || (!text.isEmpty() && problemWith(key, text)))
        return unexpectedSignInValue(fromUtf8(field), expectationOfSsoKey(key), shownValue(Setting{&key, fromUtf8(value.json())}));
    if (key.type == Type::Url && text.contains(maskedSecret()))
        return invalidSignInSetting(fromUtf8(field), userText("signInSettings.maskedUrl", u"enter the password in this URL again"_s));
    return {};
}

/// Terraform's `custom` fields are strings, and it expects them back as strings.
void writeSsoField(JsonWriter &json, const SettingKey &key, const QString &value, const JsonValue &stored)
{
    json.key(ssoFieldOf(key.key));
    if (key.type == SettingKey::Type::Boolean && !stored.isString())
        json.value(settingBoolean(value).value_or(false));
    else if (key.type == SettingKey::Type::Integer && !stored.isString())
        json.value(value.toLongLong());
    else
        json.value(shownValue(Setting{&key, value}));
}

} // namespace

Result<SsoFields> readSsoFields(const JsonValue &settings, const std::vector<SettingKey> &keys, MethodKind kind)
{
    if (!settings.isObject())
        return fail(ErrorCode::InvalidInput, userText("signInSettings.noObject", u"settings: expected an object"_s));
    SsoFields fields;
    for (const auto &[field, value] : settings.members()) {
        const std::string name = ssoFileKeyOf(field), json = value.json();
        const auto key = std::ranges::find(keys, fromUtf8(name), &SettingKey::key);
        const bool isKnown =
            key != keys.end() || (kind == MethodKind::Ldap ? name == "config" : std::ranges::count(inertSsoKeys, name) > 0);
        if (value.isNull() || (!isKnown && (json == "false" || json == R"("")" || json == "[]" || json == "{}")))
            continue;
        if (!isKnown)
            return invalidSignInSetting(fromUtf8(field).left(100),
                                        userText("signInSettings.unknownKey", u"this provider has no such setting"_s));
        if (key != keys.end())
            TRY(checkSsoField(*key, field, value));
        fields[name] = json;
    }
    return fields;
}

Result<JsonDocument> ssoDocumentOf(const SsoFields &fields)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject();
    for (const auto &[key, value] : fields)
        json.rawMember(key, value);
    json.endObject();
    return JsonDocument::parse(text);
}

void writeSsoSettings(JsonWriter &json, const Settings &file, const QString &provider, const StoredMethods &stored)
{
    const auto row = stored.find(provider);
    const JsonValue fields = storedFieldsOf(stored, provider);
    const MethodSettings method = methodSettingsOf(file, provider, fields);
    json.beginObject().member("id", row == stored.end() ? QString() : row->second.uid).member("provider", provider);
    json.member("source", row == stored.end() ? "system" : "database").key("settings").beginObject();
    for (const SettingKey &key : signInKeysOf(file, provider)) {
        if (key.key != "config_file"_L1)
            writeSsoField(json, key, method.values.value(key.key), fields[key.key.toStdString()]);
    }
    for (const std::string_view key : inertSsoKeys) {
        if (fields[key].exists())
            json.rawMember(ssoFieldOf(fromUtf8(key)), fields[key].json());
    }
    if (method.kind == MethodKind::Ldap)
        json.rawMember("config",
                       maskLdapSecrets(ldapConfigJson(method).value_or(std::string(noLdapServers)), maskedSecret().toStdString()));
    json.endObject().endObject();
}

} // namespace mdash

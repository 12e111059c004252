#include "features/takeover/sourcesecrets.h"

#include "platform/crypto/grafanacrypto.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Noise passes for text with a chance of about 0.4 a byte: at this length, less than once in a million.
constexpr qsizetype bytesThatProveAKey = 16;

bool isTextOfASecret(const QByteArray &bytes)
{
    const auto isControl = [](unsigned char c) { return (c < ' ' && c != '\t' && c != '\n' && c != '\r') || c == 0x7f; };
    return std::ranges::none_of(bytes, isControl) && simdjson::validate_utf8(std::string_view(bytes));
}

/// The column `default` alone does not tell: it stays set when provisioning changes the configuration.
bool isAlertingAsShipped(const std::string &configuration)
{
    const auto document = JsonDocument::parse(configuration);
    if (!document)
        return false;
    const auto hasOnly = [](const JsonValue &object, std::initializer_list<std::string_view> names) {
        return std::ranges::all_of(object.members(), [&](const JsonMember &each) {
            return std::ranges::count(names, each.key) > 0 || (each.value.size() == 0 && each.value.string().empty());
        });
    };
    const auto tellsNobody = [](const JsonValue &receiver) {
        return std::ranges::all_of(receiver["grafana_managed_receiver_configs"].elements(), [](const JsonValue &integration) {
            return integration["settings"]["addresses"].string() == "<example@email.com>";
        });
    };
    const JsonValue config = document->root()["alertmanager_config"];
    return hasOnly(document->root(), {"alertmanager_config"}) && hasOnly(config, {"route", "receivers"}) &&
           hasOnly(config["route"], {"receiver", "group_by"}) && std::ranges::all_of(config["receivers"].elements(), tellsNobody);
}

} // namespace

bool SourceSecrets::Key::isProven() const
{
    return hasOpenedLongText || (!hasOpenedNoise && textBytes >= bytesThatProveAKey);
}

/// A secret that begins with `#base64 of a name#` is under that data key, which is under secret_key.
void SourceSecrets::learn(std::string_view encoded)
{
    QByteArray payload = QByteArray::fromBase64(QByteArrayView(encoded).toByteArray());
    Opened &opened = m_opened[std::string(encoded)];
    if (const qsizetype end = payload.indexOf('#', 1); payload.startsWith('#') && end > 0) {
        opened.keyName = QByteArray::fromBase64(payload.mid(1, end - 1));
        payload.remove(0, end + 1);
    }
    const auto found = m_keys.find(opened.keyName);
    if (payload.isEmpty())
        opened.text = Secret();
    if (payload.isEmpty() || found == m_keys.end() || !found->second.provider.isEmpty())
        return;
    Key &key = found->second;
    const auto text = key.secret ? decryptGrafanaPayload(payload, *key.secret) : std::nullopt;
    if (!text || !isTextOfASecret(text->reveal())) {
        key.hasOpenedNoise = true;
        return;
    }
    opened.text = text;
    key.textBytes += text->reveal().size();
    key.hasOpenedLongText = key.hasOpenedLongText || text->reveal().size() >= bytesThatProveAKey + 4; // one of many may be lucky
}

void SourceSecrets::learnMembers(const JsonValue &object)
{
    for (const JsonMember &each : object.members())
        learn(each.value.string());
}

Result<void> SourceSecrets::learnAll(ForeignDatabase &source)
{
    const auto ofSource = [&](const ForeignRow &row) {
        if (const auto secure = JsonDocument::parse(row.utf8("secure_json_data")))
            learnMembers(secure->root());
        return Result<void>();
    };
    const auto ofStore = [&](const ForeignRow &row) {
        learn(row.utf8("value"));
        return Result<void>();
    };
    return source.forEach({"data_source"}, ofSource)
        .and_then([&] {
            return source.forEach({"secrets", {{"type", u"datasource"_s}}}, ofStore);
        })
        .and_then([&] { return alertConfigurationsIn(source); })
        .map([&](const std::map<qint64, std::string> &configurations) {
            for (const auto &each : configurations) {
                const auto config = JsonDocument::parse(each.second);
                for (const JsonValue &receiver : (config ? config->root() : JsonValue())["alertmanager_config"]["receivers"].elements()) {
                    for (const JsonValue &integration : receiver["grafana_managed_receiver_configs"].elements())
                        learnMembers(integration["secureSettings"]);
                }
            }
        });
}

Result<void> SourceSecrets::read(ForeignDatabase &source)
{
    if (!m_key)
        return {};
    m_keys[{}].secret = m_key;
    const auto dataKey = [&, secretKey = *m_key](const ForeignRow &row) {
        Key &key = m_keys[row.bytes("name")];
        if (row.text("provider").startsWith("secretKey"_L1))
            key.secret = decryptGrafanaPayload(row.bytes("encrypted_data"), secretKey);
        else
            key.provider = row.text("provider");
        return Result<void>();
    };
    if (auto done = source.forEach({"data_keys", {}, "name"}, dataKey).and_then([&] { return learnAll(source); }); !done)
        return done;
    m_isKeyProven = std::ranges::any_of(m_keys, [](const auto &each) { return each.second.isProven(); });
    if (m_isKeyProven || std::ranges::none_of(m_keys, [](const auto &each) { return each.second.hasOpenedNoise; }))
        return {};
    return fail(ErrorCode::InvalidInput, u"the secret key does not open the secrets of this database: expected --secret-key-file with the"
                                         " value of Grafana's [security] secret_key, or --without-secrets. Nothing is changed."_s);
}

Result<Secret> SourceSecrets::open(std::string_view encoded) const
{
    const auto because = [](const QString &reason) { return fail(ErrorCode::InvalidInput, reason); };
    const auto opened = m_opened.find(encoded);
    if (opened == m_opened.end())
        return because(m_key ? u"it was changed during the import"_s : u"--without-secrets was given"_s);
    const auto key = m_keys.find(opened->second.keyName);
    if (key == m_keys.end())
        return because(u"its data key is gone"_s);
    if (!key->second.provider.isEmpty())
        return because(u"its key is held by %1"_s.arg(key->second.provider));
    const std::optional<Secret> &text = opened->second.text;
    if (!text)
        return because(u"it is under another secret key than the others"_s);
    const bool mayBeLuck = key->second.hasOpenedNoise && text->reveal().size() < bytesThatProveAKey / 2;
    const bool isEmptyList = text->reveal() == "{}" || text->reveal() == "null"; // too short to hold a secret, under any key
    if (text->isEmpty() || isEmptyList || (m_isKeyProven && !mayBeLuck))
        return *text;
    return because(u"it is too short to tell whether the secret key is the right one for it"_s);
}

Result<std::map<qint64, std::string>> alertConfigurationsIn(ForeignDatabase &source)
{
    std::map<qint64, std::string> newest;
    const auto keep = [&](const ForeignRow &row) {
        const std::string configuration = row.utf8("alertmanager_configuration");
        newest[row.integer("org_id")] = row.truth("default") && isAlertingAsShipped(configuration) ? std::string() : configuration;
        return Result<void>();
    };
    return source.forEach({.table = "alert_configuration", .pageSize = 10}, keep).map([&] { return std::move(newest); });
}

} // namespace mdash

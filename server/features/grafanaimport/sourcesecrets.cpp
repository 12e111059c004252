#include "features/grafanaimport/sourcesecrets.h"

#include "base/try.h"
#include "platform/crypto/grafanacrypto.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// A random byte looks like text with a probability of about 0.4. At this length, a false match occurs less than once in a million.
constexpr qsizetype minBytesToVerifyKey = 16;

bool isTextOfASecret(const QByteArray &bytes)
{
    const auto isControl = [](unsigned char c) { return (c < ' ' && c != '\t' && c != '\n' && c != '\r') || c == 0x7f; };
    return std::ranges::none_of(bytes, isControl) && simdjson::validate_utf8(std::string_view(bytes));
}

/// The column `default` is not enough, because it stays set when provisioning changes the configuration.
bool isDefaultAlertingConfig(const std::string &configuration)
{
    const auto document = JsonDocument::parse(configuration);
    if (!document)
        return false;
    const auto hasOnly = [](const JsonValue &object, std::initializer_list<std::string_view> names) {
        return std::ranges::all_of(object.members(), [&](const JsonMember &each) {
            return std::ranges::count(names, each.key) > 0 || (each.value.size() == 0 && each.value.string().empty());
        });
    };
    const auto notifiesNobody = [](const JsonValue &receiver) {
        return std::ranges::all_of(receiver["grafana_managed_receiver_configs"].elements(), [](const JsonValue &integration) {
            return integration["settings"]["addresses"].string() == "<example@email.com>";
        });
    };
    const JsonValue config = document->root()["alertmanager_config"];
    return hasOnly(document->root(), {"alertmanager_config"}) && hasOnly(config, {"route", "receivers"}) &&
           hasOnly(config["route"], {"receiver", "group_by"}) && std::ranges::all_of(config["receivers"].elements(), notifiesNobody);
}

} // namespace

bool SourceSecrets::Key::isVerified() const
{
    return hasDecryptedLongText || (!hasDecryptedGarbage && textBytes >= minBytesToVerifyKey);
}

/// A secret with the prefix `#<base64 of a name>#` is encrypted with that data key. The data key is encrypted with secret_key.
void SourceSecrets::learn(std::string_view encoded)
{
    QByteArray payload = QByteArray::fromBase64(QByteArrayView(encoded).toByteArray());
    Decrypted &decrypted = m_decrypted[std::string(encoded)];
    if (const qsizetype end = payload.indexOf('#', 1); payload.startsWith('#') && end > 0) {
        decrypted.keyName = QByteArray::fromBase64(payload.mid(1, end - 1));
        payload.remove(0, end + 1);
    }
    const auto found = m_keys.find(decrypted.keyName);
    if (payload.isEmpty())
        decrypted.text = Secret();
    if (payload.isEmpty() || found == m_keys.end() || !found->second.provider.isEmpty())
        return;
    Key &key = found->second;
    const auto text = key.secret ? decryptGrafanaPayload(payload, *key.secret) : std::nullopt;
    if (!text || !isTextOfASecret(text->reveal())) {
        key.hasDecryptedGarbage = true;
        return;
    }
    decrypted.text = text;
    key.textBytes += text->reveal().size();
    // a margin: one of many secrets may match by chance
    key.hasDecryptedLongText = key.hasDecryptedLongText || text->reveal().size() >= minBytesToVerifyKey + 4;
}

void SourceSecrets::collectSecretFields(const JsonValue &object)
{
    for (const JsonMember &each : object.members())
        learn(each.value.string());
}

Result<void> SourceSecrets::collectAllSecrets(ForeignDatabase &source)
{
    const auto ofSource = [&](const ForeignRow &row) {
        if (const auto secure = JsonDocument::parse(row.utf8("secure_json_data")))
            collectSecretFields(secure->root());
        return Result<void>();
    };
    const auto ofStore = [&](const ForeignRow &row) {
        learn(row.utf8("value"));
        return Result<void>();
    };
    TRY(source.forEach({"data_source"}, ofSource));
    TRY(source.forEach({"secrets", {{"type", u"datasource"_s}}}, ofStore));
    return alertConfigurationsIn(source).map([&](const std::map<qint64, std::string> &configurations) {
        for (const auto &each : configurations) {
            const auto config = JsonDocument::parse(each.second);
            for (const JsonValue &receiver : (config ? config->root() : JsonValue())["alertmanager_config"]["receivers"].elements()) {
                for (const JsonValue &integration : receiver["grafana_managed_receiver_configs"].elements())
                    collectSecretFields(integration["secureSettings"]);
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
    TRY(source.forEach({"data_keys", {}, "name"}, dataKey));
    TRY(collectAllSecrets(source));
    m_isKeyVerified = std::ranges::any_of(m_keys, [](const auto &each) { return each.second.isVerified(); });
    if (m_isKeyVerified || std::ranges::none_of(m_keys, [](const auto &each) { return each.second.hasDecryptedGarbage; }))
        return {};
    return fail(ErrorCode::InvalidInput, u"the secret key cannot decrypt the secrets in this database: pass Grafana's [security] "
                                         "secret_key with --secret-key-file, or use --without-secrets. Nothing was changed."_s);
}

Result<Secret> SourceSecrets::decrypt(std::string_view encoded) const
{
    const auto because = [](const QString &reason) { return fail(ErrorCode::InvalidInput, reason); };
    const auto decrypted = m_decrypted.find(encoded);
    if (decrypted == m_decrypted.end())
        return because(m_key ? u"it was changed during the import"_s : u"--without-secrets was given"_s);
    const auto key = m_keys.find(decrypted->second.keyName);
    if (key == m_keys.end())
        return because(u"its data key is missing"_s);
    if (!key->second.provider.isEmpty())
        return because(u"its key is managed by %1"_s.arg(key->second.provider));
    const std::optional<Secret> &text = decrypted->second.text;
    if (!text)
        return because(u"it is encrypted with a different secret key than the others"_s);
    const bool mayBeCoincidence = key->second.hasDecryptedGarbage && text->reveal().size() < minBytesToVerifyKey / 2;
    const bool isEmptyList = text->reveal() == "{}" || text->reveal() == "null"; // too short to hold a secret, whatever the key
    if (text->isEmpty() || isEmptyList || (m_isKeyVerified && !mayBeCoincidence))
        return *text;
    return because(u"it is too short to verify that the secret key is correct"_s);
}

Result<std::map<qint64, std::string>> alertConfigurationsIn(ForeignDatabase &source)
{
    std::map<qint64, std::string> newest;
    const auto keep = [&](const ForeignRow &row) {
        const std::string configuration = row.utf8("alertmanager_configuration");
        newest[row.integer("org_id")] = row.boolean("default") && isDefaultAlertingConfig(configuration) ? std::string() : configuration;
        return Result<void>();
    };
    return source.forEach({.table = "alert_configuration", .pageSize = 10}, keep).map([&] { return std::move(newest); });
}

} // namespace mdash

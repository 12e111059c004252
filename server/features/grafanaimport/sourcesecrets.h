#pragma once

#include "base/json.h"
#include "platform/storage/foreigndatabase.h"

#include <map>

namespace mdash {

/// The secrets of Grafana's data sources and contact points. The cipher cannot detect a wrong key. All secrets are therefore decrypted
/// first, and a key is accepted if enough of the output is text.
class SourceSecrets
{
public:
    /// Without @p key, no secret is decrypted.
    explicit SourceSecrets(std::optional<Secret> key) : m_key(std::move(key)) {}

    /// Fails with InvalidInput if the key is wrong.
    Result<void> read(ForeignDatabase &source);
    /// @p encoded is the base64 of a secret that read() found. Fails with the reason why it cannot be decrypted.
    [[nodiscard]] Result<Secret> decrypt(std::string_view encoded) const;

private:
    struct Key
    {
        std::optional<Secret> secret{};
        QString provider{}; // the key management service that holds the key, if any
        bool hasDecryptedLongText = false, hasDecryptedGarbage = false;
        qsizetype textBytes = 0;
        [[nodiscard]] bool isVerified() const;
    };
    struct Decrypted
    {
        QByteArray keyName; // empty: secret_key itself
        std::optional<Secret> text{};
    };
    void learn(std::string_view encoded);
    void collectSecretFields(const JsonValue &object);
    Result<void> collectAllSecrets(ForeignDatabase &source);

    std::optional<Secret> m_key;
    std::map<QByteArray, Key> m_keys;
    std::map<std::string, Decrypted, std::less<>> m_decrypted;
    bool m_isKeyVerified = false;
};

/// The latest alert_configuration of each organisation. Empty if it is still the default.
[[nodiscard]] Result<std::map<qint64, std::string>> alertConfigurationsIn(ForeignDatabase &source);

} // namespace mdash

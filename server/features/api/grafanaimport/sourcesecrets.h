#pragma once

#include "base/json.h"
#include "platform/storage/foreigndatabase.h"

#include <map>

namespace mdash {

/// The secrets of Grafana's data sources and contact points. Their cipher does not tell a wrong key, so all are opened first, and a key
/// counts as right when enough of what it opens is text.
class SourceSecrets
{
public:
    /// Without @p key none is opened.
    explicit SourceSecrets(std::optional<Secret> key) : m_key(std::move(key)) {}

    /// Fails with InvalidInput if the key is wrong.
    Result<void> read(ForeignDatabase &source);
    /// @p encoded is the base64 of a secret that read() has met. Fails with the reason why it cannot be had.
    [[nodiscard]] Result<Secret> open(std::string_view encoded) const;

private:
    struct Key
    {
        std::optional<Secret> secret{};
        QString provider{}; // that holds it, if that is a key management service
        bool hasOpenedLongText = false, hasOpenedNoise = false;
        qsizetype textBytes = 0;
        [[nodiscard]] bool isProven() const;
    };
    struct Opened
    {
        QByteArray keyName; // empty: secret_key itself
        std::optional<Secret> text{};
    };
    void learn(std::string_view encoded);
    void learnMembers(const JsonValue &object);
    Result<void> learnAll(ForeignDatabase &source);

    std::optional<Secret> m_key;
    std::map<QByteArray, Key> m_keys;
    std::map<std::string, Opened, std::less<>> m_opened;
    bool m_isKeyProven = false;
};

/// The newest alert_configuration of each organisation; empty where nobody has changed the default.
[[nodiscard]] Result<std::map<qint64, std::string>> alertConfigurationsIn(ForeignDatabase &source);

} // namespace mdash

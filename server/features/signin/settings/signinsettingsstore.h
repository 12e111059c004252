#pragma once

#include "base/json.h"
#include "platform/crypto/secretbox.h"
#include "platform/storage/database.h"
#include <map>

namespace mdash {

/// The event that makes every node read its sign-in settings again.
inline const QString signInSettingsTopic = QStringLiteral("sign-in-settings");

struct StoredMethod
{
    QString uid;
    /// An object with the keys of the configuration file. Null if it cannot be decrypted.
    std::optional<JsonDocument> settings;
};
using StoredMethods = std::map<QString, StoredMethod>; // by provider

/// Rows of sign_in_setting. Each write publishes signInSettingsTopic.
class SignInSettingsStore
{
public:
    SignInSettingsStore(Database &database, SecretBox &secrets) : m_database(database), m_secrets(secrets) {}

    [[nodiscard]] Result<StoredMethods> all();
    Result<void> save(const QString &provider, const QString &uid, const std::string &json);
    /// False if nothing was stored.
    Result<bool> remove(const QString &provider);

private:
    Database &m_database;
    SecretBox &m_secrets;
};

} // namespace mdash

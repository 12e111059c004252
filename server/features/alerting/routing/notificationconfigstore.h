#pragma once

#include "features/alerting/routing/notificationconfig.h"
#include "features/alerting/routing/notificationdocument.h"
#include "platform/crypto/secretbox.h"
#include "platform/storage/database.h"

#include <functional>

namespace mdash {

/// Converts @p stored to the form that flush decisions need, without secrets.
[[nodiscard]] NotificationConfig configOf(OrgId orgId, const NotificationDocument &stored);

/// The schema release from whose contract phase on private settings are encrypted.
inline constexpr int firstSealingRelease = 5;

/// How a change handles an unreadable stored document. A reset must always work, so it edits salvagedNotifications().
enum class OnCorruption { Fail, Salvage };

/// Rows of alert_config. One per thread.
class NotificationConfigStore
{
public:
    NotificationConfigStore(Database &database, SecretBox &secrets) : m_database(database), m_secrets(secrets) {}

    /// The current version, or 0 if none was saved. Cheap enough to call within transactions.
    [[nodiscard]] Result<qint64> version(OrgId orgId);
    /// The latest configuration with decrypted secrets, or the default one.
    [[nodiscard]] Result<NotificationConfigPtr> find(OrgId orgId);

    /// The latest document as users defined it, or the default one.
    [[nodiscard]] Result<NotificationDocument> document(OrgId orgId);
    /// Applies @p edit to the latest document and stores the result as the next version, excluding other writers. Nothing is stored if @p
    /// edit fails or changes nothing. @p edit may run more than once, so it must have no side effects.
    Result<void> change(OrgId orgId, const QString &by, const std::function<Result<void>(NotificationDocument &)> &edit,
                        OnCorruption onCorruption = OnCorruption::Fail);
    /// Encrypts a value for StoredIntegration::secrets. Call it before change(), because it may create the organisation's first data key.
    [[nodiscard]] Result<QByteArray> encrypt(OrgId orgId, const QString &integrationUid, std::string_view setting, const Secret &secret);
    [[nodiscard]] Result<Secret> open(OrgId orgId, const QString &integrationUid, std::string_view setting, const QByteArray &encrypted);
    /// Decrypts the settings in a stored @p document. Those whose key is lost stay sealed, so that they can be entered again.
    Result<void> unseal(OrgId orgId, NotificationDocument &document);
    /// Encrypts the settings that have private parts, unless nodes that could not send with them may still run.
    Result<void> seal(OrgId orgId, NotificationDocument &document) { return seal(orgId, document, {}); }
    /// The latest document of each organisation that has saved one. Its settings stay sealed.
    [[nodiscard]] static Result<std::map<OrgId, NotificationDocument>> allDocuments(Database &database);
    /// The organisations that have saved a configuration.
    [[nodiscard]] Result<std::vector<OrgId>> organisations();

private:
    using StoredText = std::optional<std::pair<qint64, std::string>>; // with its version
    [[nodiscard]] Result<StoredText> newest(OrgId orgId);
    using SealedSettings = std::map<std::pair<QString, std::string>, QByteArray>; // by the integration's UID and its plain settings
    Result<void> seal(OrgId orgId, NotificationDocument &document, const SealedSettings &known);
    Result<SealedSettings> unsealed(OrgId orgId, NotificationDocument &document);

    Database &m_database;
    SecretBox &m_secrets;
};

} // namespace mdash

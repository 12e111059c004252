#pragma once

#include "features/alerting/routing/notificationconfig.h"
#include "features/alerting/routing/notificationdocument.h"
#include "features/compatibility/compatibilitystore.h"
#include "platform/crypto/secretbox.h"
#include "platform/storage/database.h"

#include <functional>

namespace mdash {

/// @p stored as decisions need it, without its secrets.
[[nodiscard]] NotificationConfig configOf(OrgId orgId, const NotificationDocument &stored);

/// What a change does with a stored document that cannot be read. A reset must work, so it edits salvagedNotifications().
enum class IfDamaged { Fail, Salvage };

/// Rows of alert_config. One per thread that needs it.
class NotificationConfigStore
{
public:
    NotificationConfigStore(Database &database, SecretBox &secrets) : m_database(database), m_secrets(secrets) {}

    /// Version that counts now; 0 if nobody has saved one. Cheap: asked within transactions.
    [[nodiscard]] Result<qint64> version(OrgId orgId);
    /// The newest configuration with opened secrets, or the default one.
    [[nodiscard]] Result<NotificationConfigPtr> find(OrgId orgId);

    /// What people defined, newest version, or the default.
    [[nodiscard]] Result<NotificationDocument> document(OrgId orgId);
    /// Stores what @p edit makes of the newest document as the next version; nobody else writes meanwhile. Nothing is stored if @p edit
    /// fails or changes nothing. It may run more than once, so it has no effects of its own.
    Result<void> change(OrgId orgId, const QString &by, const std::function<Result<void>(NotificationDocument &)> &edit,
                        IfDamaged ifDamaged = IfDamaged::Fail);
    /// For StoredIntegration::secrets. Call it before change(): it may make the organisation's first data key.
    [[nodiscard]] Result<QByteArray> seal(OrgId orgId, const QString &integrationUid, std::string_view setting, const Secret &secret);
    [[nodiscard]] Result<Secret> open(OrgId orgId, const QString &integrationUid, std::string_view setting, const QByteArray &sealed);
    /// Those that have saved something.
    [[nodiscard]] Result<std::vector<OrgId>> organisations();
    /// The compatibility switch, on which the default of `singleEmail` depends.
    [[nodiscard]] Result<Behaviour> behaviour() { return CompatibilityStore(m_database).behaviour(); }

private:
    using StoredText = std::optional<std::pair<qint64, std::string>>; // with its version
    [[nodiscard]] Result<StoredText> newest(OrgId orgId);

    Database &m_database;
    SecretBox &m_secrets;
};

} // namespace mdash

#pragma once

#include "api/accesslists.h"
#include "client/clusterclient.h"

namespace mdash::console {

/// The organisations and permissions of the signed-in user. Pins the client's organisation at sign-in, so that a switch made elsewhere,
/// such as in a browser, does not affect this client. A switch made here does not affect the browser either.
class UserAccount final : public QObject
{
    Q_OBJECT

public:
    explicit UserAccount(ClusterClient &client, QObject *parent = nullptr);

    void refresh();
    void switchTo(qint64 orgId);

    [[nodiscard]] const std::vector<MembershipReport> &memberships() const { return m_memberships; }
    /// The last known name of the client's organisation, or an empty string.
    [[nodiscard]] QString organisationName() const { return m_names.value(m_client.organisation()); }
    /// Whether the user was removed from the client's organisation, or the organisation was deleted.
    [[nodiscard]] bool hasLostAccess() const;

Q_SIGNALS:
    void changed();
    void permissionsChanged(const QStringList &permissions);
    /// The organisation has changed, so previously loaded data is invalid.
    void switched();

private:
    void onSignedIn();
    void loadMemberships();

    ClusterClient &m_client;
    QTimer m_next;
    QString m_user;
    qint64 m_shownOrgId = 0;
    std::optional<QStringList> m_permissions;
    std::vector<MembershipReport> m_memberships;
    QHash<qint64, QString> m_names;
    bool m_hasMemberships = false;
};

} // namespace mdash::console

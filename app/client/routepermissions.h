#pragma once

#include <QHash>
#include <QObject>

namespace mdash::console {

class ClusterClient;

/// The permissions that the cluster's GET routes declare.
class RoutePermissions final : public QObject
{
    Q_OBJECT

public:
    explicit RoutePermissions(ClusterClient &client);

    /// The permissions, separated by `|`, of which one allows a request to one of @p paths. Empty if none is needed, or that is unknown.
    [[nodiscard]] QString forAnyOf(const QStringList &paths) const;

Q_SIGNALS:
    void loaded();

private:
    void load();

    ClusterClient &m_client;
    QHash<QString, QString> m_byPath;
};

} // namespace mdash::console

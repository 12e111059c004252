#pragma once

#include "base/error.h"
#include "platform/config/inifile.h"
#include "platform/config/settingkeys.h"

#include <QMap>
#include <QStringList>
#include <QUrl>

namespace mdash {

/// What the operator has given to `cluster init` and `cluster join`.
struct ClusterSetupRequest
{
    QString database, databaseCa, publicUrl, joinFile;
    QStringList nodes, proxies;
    bool allowsBackupApi = false, replaces = false, usesPatroni = false;
};

struct DatabaseAddress
{
    QString type, user, password, hosts, name, sslMode;

    /// Unlike a URL, @p text may list several hosts. An error never quotes it, because it can hold a password.
    [[nodiscard]] static Result<DatabaseAddress> parse(const QString &text);
};

/// What all nodes of a cluster have in common. It holds secrets.
struct ClusterFiles
{
    static constexpr QLatin1StringView secretKey{"secret-key"}, databasePassword{"database-password"}, adminPassword{"admin-password"},
        databaseCa{"database-ca.pem"};

    QString settings; // with placeholders for the node's own values
    QStringList nodes; // as host:port
    QMap<QString, QByteArray> files; // by one of the names above

    [[nodiscard]] static Result<ClusterFiles> of(const ClusterSetupRequest &request, const DatabaseAddress &database);
    [[nodiscard]] static Result<ClusterFiles> fromJoinFile(const QByteArray &text);
    [[nodiscard]] QByteArray joinFile() const;
    /// Adds the settings of the ini file @p present that are not per node, unless the cluster has its own values for them.
    void adopt(const QString &present, const SettingKeys &keys);
    /// The ini file of a node that keeps the files in @p folder. @p ownUrl may be empty.
    [[nodiscard]] QByteArray iniFile(const QString &folder, const QString &data, const QString &provisioning, const QString &ownUrl) const;
    [[nodiscard]] QByteArray haproxyFile(const QUrl &publicUrl) const;
};

/// The text of @p path in the directory `resources`.
[[nodiscard]] QString shippedFile(const QString &path);

/// The lines of the ini file @p present for the keys that @p written does not set, under their sections. Omits the database's address.
[[nodiscard]] QString otherSettingsOf(const QString &present, const QString &written,
                                      const std::function<bool(const IniEntry &)> &isWanted = {});

/// The name and the content of the script that creates @p database and its user.
[[nodiscard]] std::pair<QString, QByteArray> creationScriptOf(const DatabaseAddress &database);

/// The port that all @p nodes have, unless it is the default.
[[nodiscard]] std::optional<int> commonPortOf(const QStringList &nodes);

} // namespace mdash

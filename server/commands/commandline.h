#pragma once

#include "base/error.h"
#include "commands/clusterfiles.h"
#include "commands/planprovisioning.h"
#include "platform/config/settings.h"

namespace mdash {

/// What the operator asked for.
struct Command
{
    enum class Kind {
        Serve,
        CheckConfig,
        CheckCluster,
        ClusterInit,
        ClusterJoin,
        ConfigShow,
        ConfigDefaults,
        ConfigDocs,
        Migrate,
        Move,
        ImportAlerts,
        ImportDatabase,
        PlanProvisioning,
        Backup,
        ConfirmBackup,
        Restore,
        ResetPassword,
        SignInCode,
        ChangeSecretKey,
        AuthoriseOutageReads,
        EndOutageReads,
        AcceptDatabaseServer,
        Version,
        Help
    };

    Kind kind = Kind::Serve;
    SettingSources sources;
    bool isDryRun = false; // migrate, move, import-alerts and admin accept-database-server
    bool acceptsChanges = false; // migrate
    bool isStrict = false, connects = false; // check-config
    bool printsJson = false; // check-config, import-database and plan-provisioning
    Secret moveTo; // an URL, or "-"
    QString operand; // the file of backup, restore and cluster join, or the checksum or host of an admin command
    int backupsToKeep = 0; // backup: if set, the operand is a directory
    QStringList files; // import-alerts, as the next five
    QString dataSource, folder, routes;
    QStringList replicas;
    bool readsFiles = false;
    qint64 orgId = 1;
    QString login; // admin reset-password, sign-in-code and plan-provisioning; empty: the first server administrator
    struct
    {
        QString from, keyFile;
        bool applies = false, activatesRules = false, leavesSecrets = false;
        bool startsShadow = false, isOnlyOnce = false, silencesExisting = false, updates = false;
    } takeover; // import-database
    ClusterSetupRequest cluster; // cluster init and join
    PlanArguments plan;
    QString helpText;
};

/// Reads the arguments of the program, without its name. Fails with InvalidInput that names the argument and what was
/// expected. @p environment becomes part of the sources.
[[nodiscard]] Result<Command> parseCommandLine(const QStringList &arguments, const QMap<QString, QString> &environment);

} // namespace mdash

#include "runtime/backupcommands.h"

#include "base/try.h"
#include "features/operations/dbmigration/dbmigrationrequest.h"
#include "features/operations/dbmigration/restore.h"
#include "platform/cluster/mustmatch.h"
#include "runtime/administration.h"
#include "runtime/commandlock.h"
#include "runtime/databaserights.h"
#include "runtime/migrateddatabase.h"
#include "runtime/secretkey.h"

#include <QDeadlineTimer>
#include <QLoggingCategory>
#include <QTextStream>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Counts rows, and prints the count once a second.
struct RowProgress
{
    QString format;
    qint64 rows = 0;
    QDeadlineTimer nextLine{0};

    Result<void> operator()(qint64 more)
    {
        rows += more;
        if (nextLine.hasExpired()) {
            QTextStream(stdout) << format.arg(rows) << '\n';
            nextLine.setRemainingTime(std::chrono::seconds(1));
        }
        return {};
    }
};

Result<void> requireKeyOfBackup(const NodeOptions &options, const BackupHeader &header)
{
    const Secret key = TRY(existingSecretKey(options.security.secretKey, options.dataPath));
    if (header.keyCheck.isEmpty() || (!key.isEmpty() && Fingerprints(key).keyCheck(header.schema.clusterId) == header.keyCheck))
        return {};
    return fail(ErrorCode::PreconditionFailed,
                u"[security] secret_key %1; set it to the secret key that the cluster had at the time of the backup"_s.arg(
                    key.isEmpty() ? u"is not set"_s : u"does not match the backup"_s));
}

} // namespace

Result<void> backUpDatabase(const NodeOptions &options, const QString &path)
{
    const auto database = TRY(openServedDatabase(options));
    TRY(requireServable(*database, options));
    RowProgress progress{u"copying: %1 rows"_s};
    TRY(writeBackup(*database, path, std::ref(progress)));
    const QString key = options.security.secretKey.isEmpty() ? options.dataPath + "/secret_key"_L1 : u"[security] secret_key"_s;
    QTextStream(stdout) << "backed up " << progress.rows << " rows of " << databaseName(options.database) << " to " << path << '\n'
                        << "a restore also needs " << key << ", which is not in the backup\n";
    return {};
}

Result<void> restoreDatabase(const NodeOptions &options, const QString &path)
{
    QLoggingCategory::setFilterRules(u"mdash.migration.info=false"_s);
    BackupReader file(path);
    const BackupHeader header = TRY(file.begin());
    TRY(requireKnownSchema(header, path));
    TRY(requireKeyOfBackup(options, header));
    QTextStream(stdout) << "verifying " << path << '\n';
    const qint64 rows = TRY(file.verify(header));
    TRY(withCommandLock(options, [&]() -> Result<void> {
        const auto target = TRY(openForDbMigration(options.database, Millis(0)));
        const RowProgress progress{u"copying: %1 of "_s + QString::number(rows) + u" rows"_s};
        return restoreBackup(file, *target, progress).map_error([&](const Error &error) { return explainRefusal(error, *target); });
    }));
    QTextStream(stdout) << "restored " << rows << " rows to " << databaseName(options.database) << ": the checksums of "
                        << header.tables.size() << " tables match\n";
    return {};
}

} // namespace mdash

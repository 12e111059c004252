#include "runtime/knowndatabase.h"

#include <QDebug>
#include <QFile>
#include <QSaveFile>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr auto knownDatabaseFile = "/known-database"_L1;

QByteArrayList knownDatabaseAddresses(const QString &dataDirectory)
{
    QFile file(dataDirectory + knownDatabaseFile);
    return file.open(QIODevice::ReadOnly) ? file.readAll().split('\n') : QByteArrayList();
}

} // namespace

QByteArrayList databaseAddresses(const DatabaseOptions &database)
{
    QByteArrayList addresses;
    for (const QString &host : database.hosts)
        addresses.append(u"%1/%2"_s.arg(host, database.name).toUtf8());
    return addresses;
}

bool isKnownDatabase(const QString &dataDirectory, const DatabaseOptions &database)
{
    const QByteArrayList known = knownDatabaseAddresses(dataDirectory);
    return std::ranges::any_of(databaseAddresses(database), [&](const QByteArray &address) { return known.contains(address); });
}

void rememberDatabase(const QString &dataDirectory, const DatabaseOptions &database)
{
    const QByteArrayList addresses = databaseAddresses(database);
    if (database.kind == DatabaseKind::Sqlite || addresses == knownDatabaseAddresses(dataDirectory))
        return;
    QSaveFile file(dataDirectory + knownDatabaseFile);
    if (!file.open(QIODevice::WriteOnly) || file.write(addresses.join('\n')) < 0 || !file.commit())
        qWarning().noquote() << file.fileName() << "cannot be written, so a restart will not wait for the database:" << file.errorString();
}

} // namespace mdash

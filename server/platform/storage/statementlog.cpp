#include "platform/storage/statementlog.h"

#include <QFile>
#include <QSet>

#include <mutex>

namespace mdash {

void recordStatement(const DatabaseOptions &database, const QString &sql)
{
    static const QString path = qEnvironmentVariable("MD_RECORD_SQL");
    if (path.isEmpty() || database.isAuxiliary)
        return;
    const char *kind = database.kind == DatabaseKind::Postgres ? "postgres" : database.kind == DatabaseKind::Mysql ? "mysql" : "sqlite";
    const QByteArray line = QByteArray(kind) + '\t' + sql.simplified().toUtf8() + '\n';
    static std::mutex mutex;
    static QSet<QByteArray> recorded;
    const std::lock_guard lock(mutex);
    if (!QFile::exists(path))
        recorded.clear();
    if (recorded.contains(line))
        return;
    if (QFile file(path); file.open(QIODevice::Append | QIODevice::Unbuffered) && file.write(line) == line.size())
        recorded.insert(line);
}

} // namespace mdash

#include "platform/storage/drivers/driver.h"

#include <QSqlError>
#include <QSqlQuery>
#include <QSqlRecord>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

SqlFailure judgeByCode(DatabaseKind kind, const QSqlError &error)
{
    const SqlFailure failure = classify(kind, error);
    return failure == SqlFailure::Mistake ? SqlFailure::ConnectionLost : failure;
}

tl::expected<std::vector<QStringList>, ConnectFailure> ask(QSqlDatabase &connection, DatabaseKind kind, const QString &sql)
{
    QSqlQuery query(connection);
    if (!query.exec(sql))
        return tl::unexpected(ConnectFailure{classify(kind, query.lastError()), driverText(query.lastError())});
    std::vector<QStringList> rows;
    const int columns = query.record().count();
    while (query.next()) {
        QStringList row;
        for (int column = 0; column < columns; ++column)
            row += query.value(column).toString();
        rows.push_back(row);
    }
    return rows;
}

tl::unexpected<ConnectFailure> refused(UserText sentence)
{
    return tl::unexpected(ConnectFailure{SqlFailure::Refused, std::move(sentence)});
}

std::chrono::seconds responseTimeoutOf(const DatabaseOptions &options)
{
    return std::chrono::seconds(options.statementTimeout.count() > 0 ? wholeSeconds(options.statementTimeout) + 5 : 0);
}

int wholeSeconds(std::chrono::milliseconds duration)
{
    return static_cast<int>(std::chrono::ceil<std::chrono::seconds>(duration).count());
}

} // namespace mdash

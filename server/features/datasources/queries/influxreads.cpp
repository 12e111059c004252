#include "features/datasources/queries/influxreads.h"

#include "base/asciitext.h"
#include "base/utf8.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

bool isInfluxRead(const Request &request)
{
    static const QRegularExpression fluxWrite(uR"(\b(to|wideTo|post|publish)\s*\()"_s);
    static const QRegularExpression influxQlWrite(uR"((^|;)\s*+(?!SELECT\b|SHOW\b|EXPLAIN\b|;|$)|\bINTO\b)"_s,
                                                  QRegularExpression::CaseInsensitiveOption);
    if (request.path.ends_with("/api/v2/query")) {
        const auto body = request.json();
        return !(body ? body->root().member("query").text() : fromUtf8(request.body)).contains(fluxWrite);
    }
    const bool isForm = lowered(request.header("content-type")).starts_with("application/x-www-form-urlencoded");
    const QStringList inBody = isForm ? Request{.rawQuery = request.body}.queryAll("q") : QStringList{fromUtf8(request.body)};
    return !(request.queryAll("q") + inBody).join(u';').contains(influxQlWrite);
}

} // namespace mdash

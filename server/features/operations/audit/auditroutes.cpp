#include "features/audit/auditroutes.h"

#include "api/describedjson.h"
#include "base/badrequest.h"
#include "base/utf8.h"
#include "features/audit/auditexport.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 usualAuditPage = 100, largestAuditPage = 1'000, mostAuditWords = 20;

/// A filter that was ignored would show more than was asked, and look like the answer.
Result<void> readAuditNumber(const Request &request, std::string_view name, qint64 &number)
{
    const QString text = request.query(name).value_or(QString());
    bool isNumber = text.isEmpty();
    if (!isNumber)
        number = text.toLongLong(&isNumber);
    if (!isNumber || number < 0)
        return badRequestData(u"%1: expected a whole number from 0, got \"%2\""_s.arg(fromUtf8(name), text.left(80)));
    return {};
}

Result<AuditFilter> auditFilterOf(const Request &request)
{
    const auto text = [&](std::string_view name) { return request.query(name).value_or(QString()); };
    AuditFilter filter{text("actor"), text("kind"), text("object"), text("result")};
    if (!QStringList{{}, u"ok"_s, u"failed"_s, u"unknown"_s}.contains(filter.result))
        return badRequestData(u"result: expected ok, failed or unknown, got \"%1\""_s.arg(filter.result.left(80)));
    filter.words = text("query").replace(QChar::Null, u' ').simplified().split(u' ', Qt::SkipEmptyParts);
    if (filter.words.size() > mostAuditWords)
        return badRequestData(u"query: expected at most %1 words, got %2"_s.arg(mostAuditWords).arg(filter.words.size()));
    return readAuditNumber(request, "from", filter.from)
        .and_then([&] { return readAuditNumber(request, "to", filter.to); })
        .and_then([&] { return readAuditNumber(request, "next", filter.below); })
        .map([&] { return filter; });
}

} // namespace

void AuditRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/audit", Access::serverAdmin(), 0, handler(this, &AuditRoutes::list)});
    router.add({Method::Get, "/api/audit/export", Access::serverAdmin(), 0, handler(this, &AuditRoutes::download)});
}

Result<Response> AuditRoutes::list(const Request &request, const Principal &)
{
    qint64 limit = 0;
    return readAuditNumber(request, "limit", limit)
        .and_then([&] { return auditFilterOf(request); })
        .and_then(
            [&](const AuditFilter &filter) { return m_store.page(filter, limit > 0 ? std::min(limit, largestAuditPage) : usualAuditPage); })
        .map([](const AuditPage &page) { return Response::json(jsonOf(page)); });
}

Result<Response> AuditRoutes::download(const Request &request, const Principal &)
{
    const QString format = request.query("format").value_or(u"json"_s);
    if (format != "csv"_L1 && format != "json"_L1)
        return badRequestData(u"format: expected csv or json, got \"%1\""_s.arg(format.left(80)));
    return auditFilterOf(request).and_then([&](const AuditFilter &filter) {
        return auditExport(m_store, m_worker, filter, format == "csv"_L1 ? AuditFormat::Csv : AuditFormat::Json);
    });
}

} // namespace mdash

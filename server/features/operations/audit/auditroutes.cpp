#include "features/operations/audit/auditroutes.h"

#include "api/codec/describedjson.h"
#include "base/badrequest.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/operations/audit/auditexport.h"
#include "features/operations/audit/auditwording.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 defaultAuditPage = 100, maxAuditPageSize = 1'000, maxAuditWords = 20;

/// Rejects an invalid number. Ignoring the filter would return too many events and still look correct.
Result<void> readAuditNumber(const Request &request, std::string_view name, qint64 &number)
{
    const QString text = request.query(name).value_or(QString());
    bool isNumber = text.isEmpty();
    if (!isNumber)
        number = text.toLongLong(&isNumber);
    if (!isNumber || number < 0)
        return badRequestData(
            withLabel(name, userText("audit.invalidNumber", u"expected a whole number of 0 or more, got \"%1\""_s, text.left(80))));
    return {};
}

Result<AuditFilter> auditFilterOf(const Request &request)
{
    const auto text = [&](std::string_view name) { return request.query(name).value_or(QString()); };
    AuditFilter filter{text("actor"), text("kind"), text("object"), text("result")};
    if (!QStringList{{}, u"ok"_s, u"failed"_s, u"unknown"_s}.contains(filter.result))
        return badRequestData(withLabel(
            u"result"_s, userText("audit.invalidResult", u"expected ok, failed or unknown, got \"%1\""_s, filter.result.left(80))));
    filter.words = text("query").replace(QChar::Null, u' ').simplified().split(u' ', Qt::SkipEmptyParts);
    if (filter.words.size() > maxAuditWords)
        return badRequestData(withLabel(
            u"query"_s, userText("audit.tooManyWords", u"expected at most %1 words, got %2"_s, maxAuditWords, filter.words.size())));
    TRY(readAuditNumber(request, "from", filter.from));
    TRY(readAuditNumber(request, "to", filter.to));
    return readAuditNumber(request, "next", filter.below).map([&] { return filter; });
}

} // namespace

void AuditRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/audit", Access::serverAdmin(), 0, std::bind_front(&AuditRoutes::list, this, std::cref(router))},
               OnCopy::Never);
    router.add({Method::Get, "/api/audit/export", Access::serverAdmin(), 0, handler(this, &AuditRoutes::download)}, OnCopy::Never);
}

Result<Response> AuditRoutes::list(const Router &router, const Request &request, const Principal &)
{
    qint64 limit = 0;
    TRY(readAuditNumber(request, "limit", limit));
    const AuditFilter filter = TRY(auditFilterOf(request));
    AuditPage page = TRY(m_store.page(filter, limit > 0 ? std::min(limit, maxAuditPageSize) : defaultAuditPage));
    for (AuditEvent &event : page.events)
        event.wording = wordingOf(event, router);
    return Response::json(jsonOf(page));
}

Result<Response> AuditRoutes::download(const Request &request, const Principal &)
{
    const QString format = request.query("format").value_or(u"json"_s);
    if (format != "csv"_L1 && format != "json"_L1)
        return badRequestData(
            withLabel(u"format"_s, userText("audit.invalidFormat", u"expected csv or json, got \"%1\""_s, format.left(80))));
    const AuditFilter filter = TRY(auditFilterOf(request));
    return auditExport(m_store, m_worker, filter, format == "csv"_L1 ? AuditFormat::Csv : AuditFormat::Json,
                       std::make_unique<Download>(request, m_dataDirectory));
}

} // namespace mdash

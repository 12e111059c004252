#include "features/operations/audit/auditexport.h"

#include "api/describedjson.h"
#include "base/csvtext.h"
#include "base/timeformat.h"
#include "base/try.h"
#include "platform/work/bodystream.h"
#include "platform/work/workers.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 auditExportPage = 500;
constexpr std::string_view auditCsvHead =
    "\xEF\xBB\xBFid,time,actor,actorKind,userId,orgId,node,address,action,kind,object,result,status,message,reason,traceId,before,after,"
    "objectName,relatedName,affected\r\n";

std::string auditCsvLine(const AuditEvent &event)
{
    const auto state = [](const std::optional<RawJson> &json) { return json ? QString::fromStdString(json->text) : QString(); };
    QStringList cells{QString::number(event.id),
                      QString::fromStdString(formatIsoTime(TimePoint(Millis(event.time)))),
                      event.actor,
                      event.actorKind,
                      QString::number(event.userId),
                      QString::number(event.orgId),
                      event.node,
                      event.address,
                      event.action,
                      event.kind,
                      event.object,
                      event.result,
                      QString::number(event.status),
                      event.message,
                      event.reason,
                      event.traceId,
                      state(event.before),
                      state(event.after),
                      event.objectName,
                      event.relatedName,
                      event.affected.empty() ? QString() : QString::fromStdString(jsonOf(event.affected))};
    return csvRowText(std::move(cells)).toStdString();
}

/// Lives as long as the stream that calls it. Used on the worker's thread.
struct AuditFile
{
    Result<void> writePage(BodyStream &stream)
    {
        return store.page(filter, auditExportPage).map([&](const AuditPage &page) {
            const bool isCsv = format == AuditFormat::Csv;
            bool isFirst = filter.below == 0;
            std::string text(!isFirst ? "" : (isCsv ? auditCsvHead : "["));
            for (const AuditEvent &event : page.events)
                text += isCsv ? auditCsvLine(event) : (std::exchange(isFirst, false) ? "\n" : ",\n") + jsonOf(event);
            filter.below = page.next;
            isComplete = page.next == 0;
            stream.write(isComplete && !isCsv ? text + "\n]\n" : text);
            if (isComplete)
                stream.finish();
        });
    }

    AuditStore &store;
    AuditFilter filter;
    AuditFormat format;
    bool isComplete = false;
};

} // namespace

Result<Response> auditExport(AuditStore &store, Worker &worker, const AuditFilter &filter, AuditFormat format)
{
    const auto file = std::make_shared<AuditFile>(AuditFile{store, filter, format});
    const auto stream = std::make_shared<BodyStream>();
    file->filter.below = 0;
    file->filter.listsAllAffected = true;
    TRY(file->writePage(*stream));
    stream->onDrained([&worker, file, weak = std::weak_ptr(stream)] {
        worker.post([file, weak] {
            if (const auto open = weak.lock(); open && !file->isComplete && !file->writePage(*open))
                open->breakOff();
        });
    });
    const bool isCsv = format == AuditFormat::Csv;
    Response response = Response::stream(stream, isCsv ? "text/csv; charset=utf-8" : "application/json");
    response.header("Content-Disposition", isCsv ? R"(attachment; filename="audit.csv")" : R"(attachment; filename="audit.json")");
    return response;
}

} // namespace mdash

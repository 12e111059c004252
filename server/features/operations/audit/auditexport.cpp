#include "features/operations/audit/auditexport.h"

#include "api/codec/describedjson.h"
#include "base/csvtext.h"
#include "base/timeformat.h"
#include "base/try.h"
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

/// Used on the worker's thread. Lives as long as its next step, or the stream that asks for that.
struct AuditFile
{
    Result<void> writePage()
    {
        const AuditPage page = TRY(store.page(filter, auditExportPage));
        const bool isCsv = format == AuditFormat::Csv;
        bool isFirst = filter.below == 0;
        std::string text(!isFirst ? "" : (isCsv ? auditCsvHead : "["));
        for (const AuditEvent &event : page.events)
            text += isCsv ? auditCsvLine(event) : (std::exchange(isFirst, false) ? "\n" : ",\n") + jsonOf(event);
        filter.below = page.next;
        return download->append(page.next == 0 && !isCsv ? text + "\n]\n" : text);
    }

    /// Returns false once the download has ended.
    bool forward()
    {
        const auto isSent = download->forward();
        if (!isSent)
            download->abort(isSent.error());
        else if (*isSent)
            download->finish();
        return !isSent.value_or(true);
    }

    AuditStore &store;
    Worker &worker;
    AuditFilter filter;
    AuditFormat format;
    std::unique_ptr<Download> download;
};

/// One page per job, so that the worker's other jobs go on.
void writeAuditPages(const std::shared_ptr<AuditFile> &file)
{
    if (const auto written = file->writePage(); !written)
        return file->download->abort(written.error());
    const bool isComplete = file->filter.below == 0;
    if (isComplete) {
        file->download->stream().onDrained([file] { file->worker.post([file] { file->forward(); }); });
        file->download->complete();
    }
    if (file->forward() && !isComplete)
        file->worker.post([file] { writeAuditPages(file); });
}

} // namespace

Response auditExport(AuditStore &store, Worker &worker, const AuditFilter &filter, AuditFormat format, std::unique_ptr<Download> download)
{
    const auto file = std::make_shared<AuditFile>(AuditFile{store, worker, filter, format, std::move(download)});
    file->filter.below = 0;
    file->filter.listsAllAffected = true;
    writeAuditPages(file);
    return format == AuditFormat::Csv ? file->download->response("text/csv; charset=utf-8", "audit.csv")
                                      : file->download->response("application/json", "audit.json");
}

} // namespace mdash

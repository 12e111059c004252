#include "features/reports/reportrunsstore.h"

#include "base/try.h"
#include "platform/crypto/digest.h"
#include "platform/crypto/random.h"
#include "platform/storage/columns.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString reportRunState(const QString &state, bool hasError, bool isIncomplete)
{
    if (state == "sent"_L1 && isIncomplete)
        return u"incomplete"_s;
    if (state == "sent"_L1)
        return hasError ? u"partial"_s : u"sent"_s;
    if (state == "queued"_L1)
        return hasError ? u"retrying"_s : u"pending"_s;
    return state == "claimed"_L1 || state == "sending"_L1 ? u"sending"_s : u"failed"_s;
}

constexpr Columns
    reportRunColumns({"o.nkey",
                      "o.seq",
                      "o.decided_by",
                      "o.payload",
                      "o.state",
                      "o.last_error",
                      "o.fence",
                      "o.amb",
                      "o.incomplete",
                      {"node", "(SELECT n.name FROM cluster_node n WHERE n.node_id = SUBSTR(o.owner, 1, %1))"},
                      "o.finished_at",
                      "o.available_at",
                      {"reason", "(SELECT MAX(a.reason) FROM report_attempt a WHERE a.nkey = o.nkey AND a.fence = o.fence)"}});

ReportRun readReportRun(const Row &row)
{
    const QString state = reportRunState(row.text(reportRunColumns["state"]), !row.text(reportRunColumns["last_error"]).isEmpty(),
                                         row.truth(reportRunColumns["incomplete"]));
    return {.id = row.text(reportRunColumns["nkey"]),
            .scheduledAt = row.integer(reportRunColumns["seq"]),
            .requestedBy = row.text(reportRunColumns["decided_by"]),
            .recipients = row.text(reportRunColumns["payload"]),
            .state = state,
            .attempts = static_cast<int>(row.integer(reportRunColumns["fence"])),
            .mayBeDuplicate = row.truth(reportRunColumns["amb"]),
            .node = row.text(reportRunColumns["node"]),
            .finishedAt = row.optionalInteger(reportRunColumns["finished_at"]).value_or(0),
            .retryAt = state == "retrying"_L1 ? row.integer(reportRunColumns["available_at"]) : 0,
            .error = row.text(reportRunColumns["last_error"]),
            .reason = row.text(reportRunColumns["reason"])};
}

} // namespace

Result<QString> ReportRunsStore::queue(const StoredReport &report, const NewReportRun &run)
{
    constexpr qsizetype keyLength = 52;
    const QString origin = u"report/%1/%2/%3/"_s.arg(report.id).arg(report.createdAt).arg(run.scheduledAt);
    const QString id = QString::fromLatin1(sha256Hex((run.requestedBy.isEmpty() ? origin : origin + randomUid()).toUtf8()).left(keyLength));
    const ColumnValues row{
        {"nkey", id},
        {"org_id", report.orgId},
        {"integration_uid", QString::number(report.id)},
        {"seq", run.scheduledAt},
        {"payload", run.recipients},
        {"state", u"queued"_s},
        {"available_at", run.scheduledAt},
        {"decided_at", run.queuedAt},
        {"decided_by", run.requestedBy},
        {"last_error", QString()},
    };
    TRY(m_database.insertIfAbsent(u"report_outbox"_s, row.names(), row.values()));
    return removeOld(report.id).map([&] { return id; });
}

Result<void> ReportRunsStore::removeOld(qint64 reportId)
{
    const QString report = QString::number(reportId);
    const auto last = TRY(
        m_database.selectOne(u"SELECT decided_at FROM report_outbox WHERE integration_uid = ? ORDER BY decided_at DESC LIMIT 1 OFFSET ?"_s,
                             {report, keptRuns}, [](const Row &row) { return row.integer(0); }));
    if (!last)
        return {};
    const QString old = u"FROM report_outbox WHERE integration_uid = ? AND decided_at <= ? AND finished_at IS NOT NULL"_s;
    TRY(m_database.execute(u"DELETE FROM report_attempt WHERE nkey IN (SELECT nkey %1)"_s.arg(old), {report, *last}));
    TRY(m_database.execute(u"DELETE "_s + old, {report, *last}));
    return {};
}

Result<qint64> ReportRunsStore::countRequested(qint64 reportId)
{
    return m_database
        .selectOne(u"SELECT COUNT(*) FROM report_outbox WHERE integration_uid = ? AND decided_by <> '' AND finished_at IS NULL"_s,
                   {QString::number(reportId)}, [](const Row &row) { return row.integer(0); })
        .map([](std::optional<qint64> count) { return count.value_or(0); });
}

Result<bool> ReportRunsStore::isScheduled(const std::string &runId)
{
    return m_database
        .selectOne(u"SELECT decided_by FROM report_outbox WHERE nkey = ?"_s, {SqlValue::text(runId)},
                   [](const Row &row) { return row.text(0).isEmpty(); })
        .map([](std::optional<bool> found) { return found.value_or(false); });
}

Result<std::vector<ReportRun>> ReportRunsStore::list(qint64 reportId, int limit)
{
    constexpr int nodeIdLength = 36; // an owner is "node id/incarnation"
    return m_database.select(
        reportRunColumns.select(u"FROM report_outbox o WHERE o.integration_uid = ? ORDER BY o.decided_at DESC LIMIT ?"_s).arg(nodeIdLength),
        {QString::number(reportId), limit}, readReportRun);
}

Result<QStringList> ReportRunsStore::reached(const std::string &runId)
{
    return m_database
        .selectOne(u"SELECT receipt FROM report_outbox WHERE nkey = ?"_s, {SqlValue::text(runId)},
                   [](const Row &row) { return row.text(0); })
        .map([](const std::optional<QString> &receipt) { return receipt.value_or(QString()).split(u' ', Qt::SkipEmptyParts); });
}

Result<void> ReportRunsStore::setReached(const std::string &runId, const QStringList &addresses)
{
    TRY(m_database.execute(u"UPDATE report_outbox SET receipt = ? WHERE nkey = ?"_s, {addresses.join(u' '), SqlValue::text(runId)}));
    return {};
}

Result<void> ReportRunsStore::setIncomplete(const std::string &runId, int fence, bool isIncomplete)
{
    const QString update = u"UPDATE report_outbox SET incomplete = ? WHERE nkey = ? AND fence = ?"_s;
    TRY(m_database.execute(isIncomplete ? update : update + u" AND receipt IS NULL AND amb = 0"_s,
                           {isIncomplete, SqlValue::text(runId), fence}));
    return {};
}

} // namespace mdash

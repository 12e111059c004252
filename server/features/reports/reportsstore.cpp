#include "features/reports/reportsstore.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "platform/storage/columns.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables reportTables{{.name = u"report"_s, .audited = {{"report"_L1, "id"_L1, "definition"_L1, true}}}};

namespace {

constexpr Columns reportColumns({"id", "org_id", "user_id", "definition", "state", "version", "next_run_at", "created_at", "updated_at"});

Result<StoredReport> readStoredReport(const Row &row)
{
    auto definition = readResponse<ReportDefinition>(row.utf8(reportColumns["definition"]));
    if (!definition || definition->dashboards.empty())
        return fail(ErrorCode::Internal, u"report %1 cannot be read"_s.arg(row.integer(reportColumns["id"])));
    definition->state = row.text(reportColumns["state"]);
    definition->version = row.integer(reportColumns["version"]);
    return StoredReport{.id = row.integer(reportColumns["id"]),
                        .orgId = row.id<OrgId>(reportColumns["org_id"]),
                        .ownerId = row.id<UserId>(reportColumns["user_id"]),
                        .definition = *std::move(definition),
                        .nextRunAt = row.optionalInteger(reportColumns["next_run_at"]),
                        .createdAt = row.integer(reportColumns["created_at"]),
                        .updatedAt = row.integer(reportColumns["updated_at"])};
}

SqlValue definitionColumn(ReportDefinition definition)
{
    definition.state.clear();
    definition.version = 0;
    return SqlValue::text(jsonOf(definition));
}

qint64 reportNumber(const Row &row)
{
    return row.integer(0);
}

qint64 numberOrZero(std::optional<qint64> number)
{
    return number.value_or(0);
}

} // namespace

Result<qint64> ReportsStore::now()
{
    return m_database.selectOne(u"SELECT DBNOW"_s, {}, reportNumber).map(numberOrZero);
}

Result<std::vector<StoredReport>> ReportsStore::find(const QString &where, const SqlValues &values)
{
    const QString columns = reportColumns.select(u"FROM report"_s);
    auto rows = TRY(m_database.select(columns + u" WHERE "_s + where, values, readStoredReport));
    std::vector<StoredReport> reports;
    for (Result<StoredReport> &row : rows) {
        StoredReport report = TRY(std::move(row));
        reports.push_back(std::move(report));
    }
    return reports;
}

Result<std::vector<StoredReport>> ReportsStore::list(OrgId orgId)
{
    return find(u"org_id = ? ORDER BY id"_s, {orgId});
}

Result<std::vector<StoredReport>> ReportsStore::ownedByOrOrphaned(OrgId orgId, UserId owner)
{
    return find(u"org_id = ? AND user_id NOT IN (SELECT u.id FROM user_account u WHERE u.id <> ?) ORDER BY id"_s, {orgId, owner});
}

Result<qint64> ReportsStore::count(OrgId orgId)
{
    return m_database.selectOne(u"SELECT COUNT(*) FROM report WHERE org_id = ?"_s, {orgId}, reportNumber).map(numberOrZero);
}

Result<StoredReport> ReportsStore::get(OrgId orgId, qint64 id)
{
    const auto found = TRY(find(u"org_id = ? AND id = ?"_s, {orgId, id}));
    if (found.empty())
        return fail(ErrorCode::NotFound, userText("reports.notFound", u"Report not found"_s), u"report.notFound"_s);
    return found.front();
}

Result<std::vector<StoredReport>> ReportsStore::findDue()
{
    return find(u"next_run_at <= SCANNOW ORDER BY next_run_at LIMIT %1"_s.arg(maxDue), {});
}

Result<std::optional<ReportOwner>> ReportsStore::ownerOf(const StoredReport &report)
{
    static constexpr Columns columns({"u.login", "u.name", "u.email", "u.is_admin", "u.is_disabled", "u.is_service_account", "m.role"});
    return m_database.selectOne(
        columns.select(u"FROM user_account u LEFT JOIN org_user m ON m.user_id = u.id AND m.org_id = ? WHERE u.id = ?"_s),
        {report.orgId, report.ownerId}, [&](const Row &row) {
            return ReportOwner{{.kind = row.truth(columns["is_service_account"]) ? Principal::Kind::ServiceAccount : Principal::Kind::User,
                                .userId = report.ownerId,
                                .orgId = report.orgId,
                                .role = parseRole(row.text(columns["role"])).value_or(OrgRole::None),
                                .isServerAdmin = row.truth(columns["is_admin"]),
                                .login = row.text(columns["login"]),
                                .name = row.text(columns["name"]),
                                .email = row.text(columns["email"])},
                               row.truth(columns["is_disabled"]),
                               !row.isNull(columns["role"])};
        });
}

Result<bool> ReportsStore::hasOrganisation(OrgId orgId)
{
    return m_database.selectOne(u"SELECT id FROM org WHERE id = ?"_s, {orgId}, reportNumber).map(numberOrZero).map(anyRow);
}

Result<qint64> ReportsStore::lastSavedAt(const StoredReport &report)
{
    const auto ofDashboard = TRY(m_database.selectOne(u"SELECT updated_at FROM dashboard WHERE org_id = ? AND uid = ?"_s,
                                                      {report.orgId, report.shown().dashboard.uid}, reportNumber));
    return std::max(report.updatedAt, ofDashboard.value_or(0));
}

Result<bool> ReportsStore::mentionsUserVariable(const StoredReport &report)
{
    if (jsonOf(report.definition).find("__user") != std::string::npos)
        return true;
    const QString sql = u"SELECT d.id FROM dashboard d JOIN dashboard_version v ON v.dashboard_id = d.id AND v.version = d.version"
                        " LEFT JOIN library_connection c ON c.dashboard_id = d.id AND c.dashboard_version = d.version"
                        " LEFT JOIN library_element e ON e.org_id = d.org_id AND e.uid = c.element_uid"
                        " WHERE d.org_id = ? AND d.uid = ? AND (v.data LIKE ? ESCAPE '!' OR e.model LIKE ? ESCAPE '!')"_s;
    const QString pattern = u"%!_!_user%"_s;
    return m_database.selectOne(sql, {report.orgId, report.shown().dashboard.uid, pattern, pattern}, reportNumber)
        .map(numberOrZero)
        .map(anyRow);
}

Result<qint64> ReportsStore::insert(const StoredReport &report)
{
    const ColumnValues row{
        {"org_id", report.orgId},
        {"user_id", report.ownerId},
        {"definition", definitionColumn(report.definition)},
        {"state", report.definition.state},
        {"next_run_at", report.nextRunAt},
        {"version", 1},
        {"created_at", SqlExpression("DBNOW")},
        {"updated_at", SqlExpression("DBNOW")},
    };
    return m_database.insert(row.insertInto(u"report"_s), row.values());
}

Result<bool> ReportsStore::update(const StoredReport &report)
{
    return m_database
        .execute(u"UPDATE report SET user_id = ?, definition = ?, state = ?, next_run_at = ?, version = version + 1, updated_at = DBNOW"
                 " WHERE id = ? AND version = ?"_s,
                 {report.ownerId, definitionColumn(report.definition), report.definition.state, report.nextRunAt, report.id,
                  report.definition.version})
        .map(anyRow);
}

Result<bool> ReportsStore::advance(const StoredReport &report, std::optional<qint64> next)
{
    return m_database
        .execute(u"UPDATE report SET next_run_at = ? WHERE id = ? AND version = ? AND next_run_at = ?"_s,
                 {next, report.id, report.definition.version, report.nextRunAt})
        .map(anyRow);
}

Result<void> ReportsStore::changeWaitingRecipients(qint64 id, const std::function<QString(const QString &)> &edit)
{
    const auto runs = TRY(m_database.select(u"SELECT nkey, payload FROM report_outbox WHERE integration_uid = ? AND finished_at IS NULL"_s,
                                            {QString::number(id)}, [](const Row &row) { return std::pair(row.text(0), row.text(1)); }));
    for (const auto &[key, recipients] : runs) {
        if (const QString remaining = edit(recipients); !remaining.isEmpty()) {
            TRY(m_database.execute(u"UPDATE report_outbox SET payload = ? WHERE nkey = ?"_s, {remaining, key}));
        } else {
            TRY(m_database.execute(u"DELETE FROM report_attempt WHERE nkey = ?"_s, {key}));
            TRY(m_database.execute(u"DELETE FROM report_outbox WHERE nkey = ?"_s, {key}));
        }
    }
    return {};
}

Result<void> ReportsStore::remove(qint64 id)
{
    const SqlValues runs{QString::number(id)};
    return m_database.transact([&](Transaction &) -> Result<void> {
        TRY(m_database.execute(u"DELETE FROM report WHERE id = ?"_s, {id}));
        TRY(m_database.execute(u"DELETE FROM report_attempt WHERE nkey IN (SELECT nkey FROM report_outbox WHERE integration_uid = ?)"_s,
                               runs));
        TRY(m_database.execute(u"DELETE FROM report_outbox WHERE integration_uid = ?"_s, runs));
        return {};
    });
}

} // namespace mdash

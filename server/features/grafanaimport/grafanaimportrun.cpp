#include "features/grafanaimport/grafanaimportrun.h"

#include "base/try.h"
#include "features/dashboards/content/slug.h"
#include "features/dashboards/folders/folderrules.h"
#include "features/operations/provisioning/provisionedkind.h"
#include "platform/crypto/digest.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Principal ImportedOrganisation::caller() const
{
    Principal principal = provisioner(id);
    principal.login = u"import-database"_s;
    return principal;
}

const ImportedOrganisation *GrafanaImportRun::organisation(qint64 sourceId) const
{
    const auto found = organisations.find(sourceId);
    return found == organisations.end() ? nullptr : &found->second;
}

Result<const ImportedFolder *> GrafanaImportRun::usableFolder(const ImportedOrganisation &org, const QString &uid) const
{
    if (uid.isEmpty())
        return nullptr;
    const auto found = folders.find({org.sourceId, uid});
    if (found == folders.end())
        return skippedBecause(u"its folder %1 does not exist"_s.arg(uid));
    if (!found->second.problem.isEmpty())
        return skippedBecause(found->second.problem);
    return &found->second;
}

QString GrafanaImportRun::folderUidOfRow(const ForeignRow &row) const
{
    const qint64 id = row.integer("folder_id");
    if (const auto found = folderUids.find(id); found != folderUids.end())
        return found->second;
    const QString uid = folderUidOf(row.text("folder_uid"));
    return uid.isEmpty() && id > 0 ? u"#%1"_s.arg(id) : uid;
}

std::optional<ImportedDashboard> GrafanaImportRun::dashboardOf(const ForeignRow &row, const char *uidColumn, const char *idColumn) const
{
    const auto ofId = dashboardUids.find(row.integer(idColumn));
    const bool usesId = row.text(uidColumn).isEmpty() && ofId != dashboardUids.end();
    const auto found = dashboards.find(usesId ? ofId->second : std::pair(row.integer("org_id"), row.text(uidColumn)));
    return found == dashboards.end() ? std::nullopt : std::optional(found->second);
}

Result<void> GrafanaImportRun::forEachDeleted(const char *table, const QString &kind, const CompareDeleted &compare)
{
    if (!source.has(table))
        return {};
    for (const auto &[sourceId, org] : organisations) {
        for (const ImportRecord &record : history.deletedInGrafana(org.id, kind))
            TRY(compare(org, record));
    }
    return {};
}

QString keyOfSourceRow(const char *table, const ForeignRow &row)
{
    return u"%1 %2 %3"_s.arg(QLatin1StringView(table), row.text("id"), row.text("created").left(40));
}

Result<void> GrafanaImportRun::recordOutcome(const GrafanaImportSubject &subject, const Result<ImportOutcome> &outcome)
{
    if (!outcome && isDatabaseFailure(outcome.error()))
        return fail(outcome.error().code, u"%1 \"%2\": %3"_s.arg(subject.kind, subject.name, outcome.error().detail));
    GrafanaImportCount &count = report.countOf(subject.kind);
    QStringList reasons;
    if (!outcome) {
        ++count.skipped;
        reasons.append(outcome.error().detail);
    } else if (*outcome == ImportOutcome::Added) {
        ++count.added;
        reasons = subject.changes;
    } else {
        ++count.present;
    }
    for (const QString &reason : reasons)
        report.notes.push_back({subject.organisation, subject.kind, subject.name, !outcome, reason});
    return {};
}

Result<void> GrafanaImportRun::importEach(const ForeignRows &rows, const QString &kind, const ImportRow &take)
{
    return source.forEach(rows, [&](const ForeignRow &row) -> Result<void> {
        const ImportedOrganisation *org = organisation(row.integer("org_id"));
        if (!org)
            return {};
        GrafanaImportSubject subject{org->name, kind, row.text("name")};
        const auto outcome = take(row, *org, subject);
        return recordOutcome(subject, outcome);
    });
}

tl::unexpected<Error> skippedBecause(const QString &reason)
{
    return fail(ErrorCode::InvalidInput, reason);
}

QString GrafanaImportRun::stableUidOf(const ForeignRow &row, const QString &table) const
{
    if (const QString uid = row.text("uid"); !uid.isEmpty() && !problemWithUid(uid))
        return uid;
    const QString created = derivesUidsWithoutTime ? QString() : row.text("created");
    return u'g' + QString::fromLatin1(sha256Hex(QStringList{table, row.text("id"), created}.join(u' ').toUtf8()).first(20));
}

QString renamedForImport(GrafanaImportSubject &subject, const QString &uid)
{
    constexpr qsizetype maxLength = 140; // with a uid appended, this fits every name column
    const QString name = u"%1 (%2)"_s.arg(subject.name.trimmed().left(maxLength), uid);
    subject.changes.append(u"renamed to \"%1\", because its name is already in use"_s.arg(name));
    return name;
}

} // namespace mdash

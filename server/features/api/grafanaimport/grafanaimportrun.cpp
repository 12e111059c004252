#include "features/takeover/takeoverrun.h"

#include "features/content/slug.h"
#include "features/folders/folderrules.h"
#include "features/provisioning/provisionedkind.h"
#include "platform/crypto/digest.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Principal TakenOrganisation::caller() const
{
    Principal principal = provisioner(id);
    principal.login = u"import-database"_s;
    return principal;
}

const TakenOrganisation *TakeoverRun::organisation(qint64 theirId) const
{
    const auto found = organisations.find(theirId);
    return found == organisations.end() ? nullptr : &found->second;
}

Result<const TakenFolder *> TakeoverRun::usableFolder(const TakenOrganisation &org, const QString &uid) const
{
    if (uid.isEmpty())
        return nullptr;
    const auto found = folders.find({org.theirId, uid});
    if (found == folders.end())
        return leftOutBecause(u"its folder %1 does not exist"_s.arg(uid));
    if (!found->second.problem.isEmpty())
        return leftOutBecause(found->second.problem);
    return &found->second;
}

QString TakeoverRun::folderUidOfRow(const ForeignRow &row) const
{
    const qint64 id = row.integer("folder_id");
    if (const auto found = folderUids.find(id); found != folderUids.end())
        return found->second;
    const QString uid = folderUidOf(row.text("folder_uid"));
    return uid.isEmpty() && id > 0 ? u"#%1"_s.arg(id) : uid;
}

TakeoverCount &TakeoverRun::countOf(const QString &kind)
{
    const auto found = std::ranges::find(report.counts, kind, &TakeoverCount::kind);
    return found == report.counts.end() ? report.counts.emplace_back(TakeoverCount{kind}) : *found;
}

Result<void> TakeoverRun::settle(const TakeoverSubject &subject, const Result<Taken> &outcome)
{
    if (!outcome && (outcome.error().code == ErrorCode::Unavailable || outcome.error().code == ErrorCode::Internal))
        return fail(outcome.error().code, u"%1 \"%2\": %3"_s.arg(subject.kind, subject.name, outcome.error().detail));
    TakeoverCount &count = countOf(subject.kind);
    ++(!outcome ? count.leftOut : *outcome == Taken::Added ? count.added : count.present);
    const QStringList reasons = !outcome ? QStringList(outcome.error().detail) : *outcome == Taken::Added ? subject.changes : QStringList();
    for (const QString &reason : reasons)
        report.notes.push_back({subject.organisation, subject.kind, subject.name, !outcome, reason});
    return {};
}

Result<void> TakeoverRun::takeEach(const ForeignRows &rows, const QString &kind, const TakeRow &take)
{
    return source.forEach(rows, [&](const ForeignRow &row) -> Result<void> {
        const TakenOrganisation *org = organisation(row.integer("org_id"));
        if (!org)
            return {};
        TakeoverSubject subject{org->name, kind, row.text("name")};
        const auto outcome = take(row, *org, subject);
        return settle(subject, outcome);
    });
}

tl::unexpected<Error> leftOutBecause(const QString &reason)
{
    return fail(ErrorCode::InvalidInput, reason);
}

QString TakeoverRun::lastingUidOf(const ForeignRow &row, const QString &table) const
{
    if (const QString uid = row.text("uid"); !uid.isEmpty() && !problemWithUid(uid))
        return uid;
    const QString created = derivesUidsWithoutTime ? QString() : row.text("created");
    return u'g' + QString::fromLatin1(sha256Hex(QStringList{table, row.text("id"), created}.join(u' ').toUtf8()).first(20));
}

QString renamedForTakeover(TakeoverSubject &subject, const QString &uid)
{
    constexpr qsizetype longest = 140; // with a uid it fits every column of names
    const QString name = u"%1 (%2)"_s.arg(subject.name.trimmed().left(longest), uid);
    subject.changes.append(u"is called \"%1\" here, since its name is taken"_s.arg(name));
    return name;
}

} // namespace mdash

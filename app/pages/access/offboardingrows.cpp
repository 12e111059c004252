#include "pages/access/offboardingrows.h"

#include "languages/servertexts.h"
#include "pages/access/accesstexts.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QString offboardingKey(const OffboardingEntry &entry)
{
    return u"%1/%2/%3"_s.arg(QString::number(entry.orgId), entry.kind, entry.item.id);
}

AccessChange offboardingChange(const OffboardingEntry &entry, const QString &action, QJsonObject body, const QString &what,
                               const QString &impact)
{
    body.insert(u"orgId"_s, entry.orgId);
    body.insert(u"kind"_s, entry.kind);
    body.insert(u"id"_s, entry.item.id);
    const QString doubt = entry.item.isCreatorUnknown ? AccessTexts::tr("No creator is recorded, so it may be someone else’s.") : QString();
    return {offboardingKey(entry),
            entry.item.name,
            what,
            {stepOf(removalRequest("POST", u"/api/users/%1/offboarding/%2"_s.arg(entry.userId).arg(action), body))},
            (doubt + u' ' + impact).trimmed()};
}

} // namespace

std::vector<Column> offboardingColumns()
{
    return {{u"name"_s, AccessTexts::tr("Name")},
            {u"kind"_s, AccessTexts::tr("Kind")},
            {u"organisation"_s, AccessTexts::tr("Organisation")},
            {u"owner"_s, AccessTexts::tr("User")},
            {u"detail"_s, AccessTexts::tr("Details")}};
}

std::vector<Row> offboardingRows(const Offboarding &offboarding, qint64 userId)
{
    const Cell own{offboarding.login, 0}, unknown{AccessTexts::tr("No creator recorded"), 1, State::Unknown};
    std::vector<Row> rows;
    for (const OffboardingGroup &group : offboarding.groups) {
        for (const OffboardingItem &item : group.items) {
            const OffboardingEntry entry{userId, group.orgId, group.kind, serverText(group.revocation), item};
            const QString detail = serverText(item.detail);
            rows.push_back({offboardingKey(entry),
                            {{item.name, {}},
                             {serverText(group.label), {}},
                             {group.orgName, {}},
                             item.isCreatorUnknown ? unknown : own,
                             {detail, {}, State::None, detail}},
                            {},
                            QVariant::fromValue(entry)});
        }
    }
    return rows;
}

MaybeChange offboardingRevocation(const OffboardingEntry &entry)
{
    if (!entry.item.canRevoke)
        return {};
    AccessChange change = offboardingChange(entry, u"revoke"_s, {}, AccessTexts::tr("Revoke"), entry.revocation);
    change.destroys = true;
    return change;
}

MaybeChange offboardingTransfer(const OffboardingEntry &entry, const UserRow &successor)
{
    if (!entry.item.canTransfer)
        return {};
    const auto transfer = [entry, successor](bool widensAccess, const QString &impact) {
        const QString what = widensAccess ? AccessTexts::tr("Transfer to %1 with wider access") : AccessTexts::tr("Transfer to %1");
        return offboardingChange(entry, u"transfer"_s, {{u"toUserId"_s, successor.id}, {u"confirmWiderAccess"_s, widensAccess}},
                                 what.arg(successor.login), impact);
    };
    AccessChange change = transfer(false, {});
    change.confirmedAfter = [transfer](const Error &error) {
        return error.messageId == "offboarding.widensAccess"_L1 ? transfer(true, error.detail) : MaybeChange();
    };
    return change;
}

} // namespace mdash::console

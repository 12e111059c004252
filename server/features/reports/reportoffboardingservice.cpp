#include "features/reports/reportoffboardingservice.h"

#include "base/try.h"
#include "platform/net/mailmessage.h"

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

OffboardingItem offboardingItemOf(const StoredReport &report, bool revokingPauses)
{
    const bool isScheduled = report.definition.state == "scheduled"_L1;
    return {.id = QString::number(report.id),
            .name = report.definition.name,
            .detail = isScheduled ? UserText() : userText("offboarding.reportPaused", u"The report is not scheduled."_s),
            .canRevoke = isScheduled || !revokingPauses};
}

void pauseStoredReport(StoredReport &report)
{
    report.definition.state = u"paused"_s;
    report.nextRunAt.reset();
}

} // namespace

Result<OwnedKind::Items> ReportOffboardingService::ownedBy(const Leaver &user)
{
    const auto reports = TRY(m_reports.ownedByOrOrphaned(user.orgId, user.userId));
    OwnedKind::Items items;
    for (const StoredReport &report : reports) {
        items.push_back(offboardingItemOf(report, true));
        if (report.ownerId != user.userId)
            markCreatorUnknown(items.back(), report.ownerId);
    }
    return items;
}

Result<OwnedKind::Items> ReportOffboardingService::sentTo(const Leaver &user)
{
    const auto reports = TRY(m_reports.list(user.orgId));
    OwnedKind::Items items;
    for (const StoredReport &report : reports) {
        const QStringList addresses = addressesInList(report.definition.recipients);
        if (const auto own = std::ranges::count_if(addresses, std::bind_front(isAddressOf, user)); own > 0)
            items.push_back(offboardingItemOf(report, own == addresses.size()));
    }
    return items;
}

Result<UserText> ReportOffboardingService::widening(const StoredReport &report, const Principal &successor)
{
    const auto owner = m_service.viewerOf(report);
    if (!owner && owner.error().code != ErrorCode::PreconditionFailed)
        return tl::unexpected(owner.error());
    if (!owner)
        return userText("offboarding.reportResumes",
                        u"The report cannot run at present. With the permissions of %1, it can be sent again to %2."_s, successor.login,
                        report.definition.recipients);
    // Only an Admin is known to see all annotations, alerts and dashboards that another member sees.
    const bool seesEverything = owner->role == OrgRole::Admin && (owner->isServerAdmin || !successor.isServerAdmin);
    const bool dependsOnUser = TRY(m_reports.mentionsUserVariable(report));
    if (seesEverything && !dependsOnUser)
        return UserText();
    return userText("offboarding.reportWidens", u"The report will show what %1 sees, which may be more than %2 sees. It is sent to %3."_s,
                    successor.login, owner->login, report.definition.recipients);
}

Result<void> ReportOffboardingService::changeOwner(const OffboardingChange &change)
{
    StoredReport report = TRY(m_reports.get(change.leaver.orgId, change.id.toLongLong()));
    if (!change.successor) {
        pauseStoredReport(report);
        return m_service.store(report);
    }
    if (change.successor->isServerAdmin && !change.caller.isServerAdmin)
        return fail(ErrorCode::Forbidden, userText("offboarding.toServerAdmin",
                                                   u"Only a server administrator can transfer a report to a server administrator."_s));
    const UserText reason = TRY(widening(report, *change.successor));
    report.ownerId = change.successor->userId;
    TRY(m_service.viewerOf(report));
    if (!reason.isEmpty())
        TRY(change.requireConfirmation(reason));
    return m_service.store(report);
}

Result<void> ReportOffboardingService::changeRecipient(const OffboardingChange &change)
{
    StoredReport report = TRY(m_reports.get(change.leaver.orgId, change.id.toLongLong()));
    if (change.successor)
        TRY(m_service.requireMayAddRecipients(change.caller, report));
    const QStringList addresses = TRY(change.appliedTo(addressesInList(report.definition.recipients)));
    if (addresses.isEmpty())
        pauseStoredReport(report);
    else
        report.definition.recipients = addresses.join(u", "_s);
    return m_database.transact([&](Transaction &) -> Result<void> {
        TRY(m_service.store(report));
        return m_reports.changeWaitingRecipients(report.id, [&](const QString &list) {
            QStringList waiting = addressesInList(list);
            waiting.removeIf(std::bind_front(isAddressOf, change.leaver));
            return waiting.join(u", "_s);
        });
    });
}

} // namespace mdash

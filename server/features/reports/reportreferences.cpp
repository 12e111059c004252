#include "base/try.h"
#include "features/identity/references/references.h"
#include "features/reports/reportoffboardingservice.h"
#include "features/reports/reportsfeature.h"
#include "platform/net/mailmessage.h"

#include <set>

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

Result<std::vector<StoredReport>> reportsReferringTo(Database &database, Referent type, const ReferenceTargets &targets)
{
    std::vector<StoredReport> reports = TRY(ReportsStore(database).list(targets.orgId));
    if (type == Referent::Organisation)
        return reports;
    std::set<QString> uids;
    for (const auto &[id, dashboard] : targets.of(type))
        uids.insert(dashboard.uid);
    std::erase_if(reports, [&](const StoredReport &report) { return !uids.contains(report.shown().dashboard.uid); });
    return reports;
}

Result<QStringList> reportNamesOf(Database &database, Referent type, const ReferenceTargets &targets)
{
    const auto reports = TRY(reportsReferringTo(database, type, targets));
    QStringList names;
    for (const StoredReport &report : reports)
        names.append(report.definition.name);
    return names;
}

Result<void> findReportShares(Database &database, const Principal &caller, const ReferenceTargets &targets, DashboardShares &shares)
{
    const auto reports = TRY(reportsReferringTo(database, Referent::Dashboard, targets));
    if (!reports.empty() && caller.role != OrgRole::Admin) {
        shares.notes.append(userText("audience.recipientsHidden",
                                     u"It is also sent in reports. Only an Admin of the organisation can list their recipients."_s));
        return {};
    }
    for (const StoredReport &report : reports) {
        const QString &name = report.definition.name;
        const UserText reason = report.nextRunAt ? userText("audience.report", u"Receives the report \"%1\""_s, name)
                                                 : userText("audience.unscheduledReport",
                                                            u"Receives the report \"%1\", which is currently sent only on request"_s, name);
        for (const QString &address : addressesInList(report.definition.recipients))
            shares.entries.emplace_back(AudienceMember{.kind = u"reportRecipient"_s, .id = report.id, .name = address}, reason);
    }
    return {};
}

} // namespace

void ReportsWorker::declareReferences(References &references)
{
    references.addColumns(References::Handling::Reported, {"report.user_id", "report.definition"});
    references.addColumns(References::Handling::History, {"report_outbox.decided_by"});
    const DependantKind reports{u"reports"_s, userText("references.reports", u"Scheduled reports"_s)};
    for (const Referent type : {Referent::Organisation, Referent::DashboardData})
        references.addDependants(reports, type, std::bind_front(reportNamesOf, std::ref(m_database), type));
    references.addShares(std::bind_front(findReportShares, std::ref(m_database)));

    const auto offboarding = std::make_shared<ReportOffboardingService>(m_database, m_service);
    references.addOwned({reports.kind, "report", reports.label, userText("offboarding.revokeReport", u"The report is paused."_s),
                         std::bind_front(&ReportOffboardingService::ownedBy, offboarding),
                         std::bind_front(&ReportOffboardingService::changeOwner, offboarding)});
    references.addOwned(
        {u"reportRecipients"_s, "report", userText("references.reportRecipients", u"Reports that are sent to the user"_s),
         userText("offboarding.revokeRecipient", u"The address is removed. A report without other recipients is paused instead."_s),
         std::bind_front(&ReportOffboardingService::sentTo, offboarding),
         std::bind_front(&ReportOffboardingService::changeRecipient, offboarding)});
}

} // namespace mdash

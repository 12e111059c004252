#include "features/alerting/files/filecheck.h"

#include "base/try.h"
#include "features/alerting/files/alertrulefiles.h"
#include "features/alerting/files/clusterreceiverfiles.h"
#include "features/alerting/files/notificationfiles.h"
#include "features/alerting/rules/routingwarnings.h"
#include "features/operations/provisioning/provisioningfiles.h"

namespace mdash {

Result<UserTextList> checkAlertingFiles(const QString &folder, const QMap<QString, QString> &environment, UnreadItems &unread,
                                        Database *database)
{
    const QStringList sections = notificationSections() + AlertRuleFiles::sections() << QString::fromLatin1(ClusterReceiverFiles::section);
    const auto files = readProvisioningFiles(folder, sections, environment, unread);
    ClusterReceiverFiles::read(files, unread);
    std::map<OrgId, NotificationDocument> documents;
    if (database) {
        documents = TRY(NotificationConfigStore::allDocuments(*database));
    }
    NotificationFiles::check(files, unread, documents);
    auto ofFiles = AlertRuleFiles::check(files, unread);
    for (const auto &[orgId, rules] : ofFiles)
        documents.try_emplace(orgId, defaultNotifications());
    UserTextList texts;
    for (const auto &[id, document] : documents) {
        const OrgId orgId = id;
        std::set<QString> provided;
        std::ranges::transform(ofFiles[orgId], std::inserter(provided, provided.end()), &AlertRule::uid);
        const RulePages rules = [&](const AlertRulesStore::Filter &filter, const AlertRulesStore::PageReader &read) -> Result<void> {
            TRY(read(ofFiles[orgId]));
            const auto readOthers = [&](std::vector<AlertRule> page) {
                std::erase_if(page, [&](const AlertRule &rule) { return provided.contains(rule.uid); });
                return read(std::move(page));
            };
            return database ? AlertRulesStore(*database).forEachPage(orgId, filter, readOthers) : Result<void>();
        };
        const RoutingWarnings found = TRY(findRoutingWarnings(document, rules, orgId));
        for (const Finding &warning : found.all) {
            if (!warning.text.isEmpty())
                texts.append(warning.text);
        }
    }
    return texts;
}

} // namespace mdash

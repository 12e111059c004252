#include "features/alerting/rules/routingwarnings.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "features/alerting/routing/integrationview.h"
#include "features/alerting/routing/notificationcheck.h"
#include "features/alerting/routing/policytrees.h"
#include "features/alerting/routing/waits.h"
#include "features/alerting/rules/placeholderuse.h"
#include "features/alerting/rules/rulesettings.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Collects the routes whose alerts do not reach their receiver.
class BrokenRoutes
{
public:
    explicit BrokenRoutes(const NotificationDocument &document) : m_trees(treeNamesIn(document.policies))
    {
        for (const StoredContactPoint &point : document.contactPoints) {
            const UserText reason = m_reasons[point.name] = whyNobodyIsNotified(point);
            if (!reason.isEmpty() && usesContactPoint(document.policies, point.name))
                add(userText("routing.policyReachesNobody", u"A policy leads to \"%1\", which notifies nobody: %2."_s, point.name, reason));
        }
    }

    void check(const AlertRule &rule)
    {
        const RuleSettings settings = settingsOf(rule).value_or(RuleSettings());
        if (rule.isPaused || settings.recording)
            return;
        if (const QString tree = chosenTreeOf(rule); !tree.isEmpty() && !m_trees.contains(tree))
            add(userText("routing.ruleLacksTree", u"The rule \"%1\" uses the default tree, because there is no policy tree \"%2\"."_s,
                         rule.title, tree));
        for (const NotificationPolicy &route : settings.routes.value_or(std::vector<NotificationPolicy>())) {
            if (const auto known = m_reasons.find(route.receiver); known != m_reasons.end() && !known->second.isEmpty())
                add(userText("routing.ruleReachesNobody", u"The rule \"%1\" leads to \"%2\", which notifies nobody: %3."_s, rule.title,
                             route.receiver, known->second));
        }
    }

    [[nodiscard]] UserText text(OrgId orgId) const
    {
        return m_found.isEmpty() ? UserText()
                                 : userText("routing.inOrganisation", u"Organisation %1: %2"_s, orgId.value, joinTexts(m_found, u" "_s));
    }

private:
    void add(const UserText &problem)
    {
        if (constexpr qsizetype mostNamed = 5; m_found.size() <= mostNamed)
            m_found.append(m_found.size() < mostNamed ? problem : UserText(u"…"_s));
    }

    const QStringList m_trees;
    std::map<QString, UserText> m_reasons; // by contact point
    UserTextList m_found;
};

} // namespace

Result<RoutingWarnings> findRoutingWarnings(NotificationConfigStore &configs, AlertRulesStore &rules, OrgId orgId)
{
    const NotificationDocument document = TRY(configs.document(orgId));
    const PlaceholderUse placeholder = TRY(findPlaceholderUse(document, rules, orgId));
    RoutingWarnings found{{placeholder.warning}, placeholder.rulesRead};
    BrokenRoutes broken(document);
    TRY(rules.forEachPage(orgId, {.mayHaveOwnRoutes = true}, [&](const std::vector<AlertRule> &page) {
        found.rulesRead += std::ssize(page);
        for (const AlertRule &rule : page)
            broken.check(rule);
        return Result<void>();
    }));
    found.all.push_back({.kind = u"alert-route-broken"_s,
                         .key = placeholder.warning.key,
                         .text = broken.text(orgId),
                         .advice = userText("routing.brokenRouteAdvice", u"Complete the contact point or the tree, or choose another."_s)});
    const UserText months = userText("cluster.policyWaitsMonths", u"A policy of organisation %1 waits for months."_s, orgId.value);
    found.all.push_back(waitInMonthsWarning(placeholder.warning.key, hasWaitInMonths(document.policies) ? months : UserText()));
    return found;
}

} // namespace mdash

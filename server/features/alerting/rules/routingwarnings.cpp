#include "features/alerting/rules/routingwarnings.h"

#include "api/alerting/policytreelabel.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "features/alerting/routing/integrationview.h"
#include "features/alerting/routing/policytrees.h"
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
        for (const StoredContactPoint &point : document.contactPoints)
            m_reasons[point.name] = whyNobodyIsNotified(point);
        std::set<QString> checked;
        check(document.policies, checked);
    }

    void check(const AlertRule &rule)
    {
        const RuleSettings settings = settingsOf(rule).value_or(RuleSettings());
        if (rule.isPaused || settings.recording)
            return;
        const auto label = rule.labels.find(namedTreeLabel);
        const QString tree = label == rule.labels.end() ? QString() : QString::fromStdString(label->second);
        if (!tree.isEmpty() && !tree.contains(u"{{"_s) && !m_trees.contains(tree))
            add(userText("routing.ruleLacksTree", u"The rule \"%1\" uses the default tree, because there is no policy tree \"%2\"."_s,
                         rule.title, tree));
        for (const NotificationPolicy &route : settings.routes.value_or(std::vector<NotificationPolicy>())) {
            if (const UserText reason = reasonOf(route.receiver); !reason.isEmpty())
                add(userText("routing.ruleReachesNobody", u"The rule \"%1\" leads to \"%2\", which notifies nobody: %3."_s, rule.title,
                             route.receiver, reason));
        }
    }

    [[nodiscard]] UserText text(OrgId orgId) const
    {
        return m_found.isEmpty() ? UserText()
                                 : userText("routing.inOrganisation", u"Organisation %1: %2"_s, orgId.value, joinTexts(m_found, u" "_s));
    }

private:
    [[nodiscard]] UserText reasonOf(const QString &receiver) const
    {
        if (const auto known = m_reasons.find(receiver); known != m_reasons.end())
            return known->second;
        const bool isMeant = receiver.isEmpty() || receiver == emptyContactPoint;
        return isMeant ? UserText() : userText("routing.pointMissing", u"there is no such contact point"_s);
    }

    void check(const NotificationPolicy &policy, std::set<QString> &checked)
    {
        if (const UserText reason = reasonOf(policy.receiver); !reason.isEmpty() && checked.insert(policy.receiver).second)
            add(userText("routing.policyReachesNobody", u"A policy leads to \"%1\", which notifies nobody: %2."_s, policy.receiver,
                         reason));
        for (const NotificationPolicy &child : policy.routes)
            check(child, checked);
    }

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

Result<RoutingWarnings> findRoutingWarnings(const NotificationDocument &document, const RulePages &rules, OrgId orgId)
{
    const PlaceholderUse placeholder = TRY(findPlaceholderUse(document, rules, orgId));
    RoutingWarnings found{{placeholder.warning}, placeholder.rulesRead};
    BrokenRoutes broken(document);
    TRY(rules({.mayHaveOwnRoutes = true}, [&](const std::vector<AlertRule> &page) {
        found.rulesRead += std::ssize(page);
        for (const AlertRule &rule : page)
            broken.check(rule);
        return Result<void>();
    }));
    found.all.push_back({.kind = u"alert-route-broken"_s,
                         .key = placeholder.warning.key,
                         .text = broken.text(orgId),
                         .advice = userText("routing.brokenRouteAdvice", u"Complete the contact point or the tree, or choose another."_s)});
    return found;
}

} // namespace mdash

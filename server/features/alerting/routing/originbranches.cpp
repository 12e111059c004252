#include "features/alerting/routing/originbranches.h"

#include "features/alerting/routing/notificationcheck.h"
#include "features/alerting/routing/policytrees.h"

#include <algorithm>

namespace mdash {

bool hasOrigin(const Labels &labels, const QString &origin)
{
    const auto found = labels.find(originLabel);
    return found != labels.end() && found->second == origin.toStdString();
}

QString originOfBranch(const NotificationPolicy &policy)
{
    for (const LabelMatcher &each : policy.matchers) {
        if (each.label == originLabel && each.op == LabelMatcher::Operator::Equal)
            return QString::fromStdString(each.value);
    }
    return {};
}

NotificationPolicy withBranchesOf(const NotificationPolicy &present, NotificationPolicy tree)
{
    std::ptrdiff_t place = 0;
    for (const NotificationPolicy &each : present.routes) {
        const QString origin = originOfBranch(each);
        if (!origin.isEmpty() && std::ranges::count(tree.routes, origin, originOfBranch) == 0)
            tree.routes.insert(tree.routes.begin() + place++, each);
    }
    return withNamedTreesOf(present, std::move(tree));
}

NotificationPolicy withShadowOf(const NotificationDocument &present, NotificationPolicy tree)
{
    NotificationPolicy inShadowMode;
    std::ranges::copy_if(present.policies.routes, std::back_inserter(inShadowMode.routes),
                         [&](const NotificationPolicy &branch) { return isShadowBranch(present, branch); });
    return withBranchesOf(inShadowMode, std::move(tree));
}

bool isShadowBranch(const NotificationDocument &present, const NotificationPolicy &branch)
{
    return !originOfBranch(branch).isEmpty() && std::ranges::any_of(present.contactPoints, [&](const StoredContactPoint &point) {
        return std::ranges::any_of(point.integrations, &StoredIntegration::isShadowed) && usesContactPoint(branch, point.name);
    });
}

NotificationPolicy asSeparateTree(LabelMatcher matcher, NotificationPolicy tree)
{
    const NotificationRoute standard;
    tree.matchers = {std::move(matcher)};
    tree.groupWait = tree.groupWait.value_or(standard.groupWait);
    tree.groupInterval = tree.groupInterval.value_or(standard.groupInterval);
    tree.repeatInterval = tree.repeatInterval.value_or(standard.repeatInterval);
    return tree;
}

} // namespace mdash

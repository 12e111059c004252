#include "features/alerting/routing/policytrees.h"

#include "base/commontexts.h"
#include "features/alerting/routing/originbranches.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

bool isDefaultTreeName(const QString &name)
{
    return name.isEmpty() || name == defaultTreeName || name == "default"_L1;
}

Result<void> checkTreeName(const QString &name)
{
    static const QRegularExpression subdomain(uR"(\A[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?\z)"_s);
    if (subdomain.match(name).hasMatch() && !isDefaultTreeName(name))
        return {};
    return fail(
        ErrorCode::InvalidInput,
        userText("routing.invalidTreeName",
                 u"name of a policy tree: expected lower-case letters, digits and inner - or ., other than \"default\", got \"%1\""_s,
                 name.left(100)));
}

QString treeNameOf(const NotificationPolicy &child)
{
    const bool isTree = child.matchers.size() == 1 && child.matchers.front().label == namedTreeLabel &&
                        child.matchers.front().op == LabelMatcher::Operator::Equal;
    return isTree ? QString::fromStdString(child.matchers.front().value) : QString();
}

const NotificationPolicy *findNamedTree(const NotificationPolicy &root, const QString &name)
{
    const auto found = std::ranges::find(root.routes, name, treeNameOf);
    return found == root.routes.end() || name.isEmpty() ? nullptr : &*found;
}

QStringList treeNamesIn(const NotificationPolicy &root)
{
    QStringList names;
    for (const NotificationPolicy &child : root.routes)
        names += originOfBranch(child).isEmpty() ? QStringList{treeNameOf(child)} : treeNamesIn(child);
    names.removeAll(QString());
    return names;
}

NotificationPolicy defaultTreeOf(NotificationPolicy root)
{
    std::erase_if(root.routes, [](const NotificationPolicy &child) { return !treeNameOf(child).isEmpty(); });
    return root;
}

NotificationPolicy withNamedTreesOf(const NotificationPolicy &present, NotificationPolicy tree)
{
    for (std::ptrdiff_t place = 0; const NotificationPolicy &child : present.routes) {
        if (const QString name = treeNameOf(child); !name.isEmpty() && !findNamedTree(tree, name))
            tree.routes.insert(tree.routes.begin() + place++, child);
    }
    return tree;
}

NotificationPolicy asNamedTree(const QString &name, NotificationPolicy tree)
{
    return asSeparateTree({namedTreeLabel, LabelMatcher::Operator::Equal, name.toStdString()}, std::move(tree));
}

void putNamedTree(NotificationPolicy &root, NotificationPolicy tree)
{
    const auto known = std::ranges::find(root.routes, treeNameOf(tree), treeNameOf);
    root.routes.insert(known == root.routes.end() ? root.routes.begin() : root.routes.erase(known), std::move(tree));
}

void arrangeNamedTrees(NotificationDocument &document)
{
    std::vector<NotificationPolicy> &children = document.policies.routes;
    const auto isNamed = [](const NotificationPolicy &child) { return !treeNameOf(child).isEmpty(); };
    std::erase_if(document.treeProvenances,
                  [&](const auto &each) { return each.second.isEmpty() || !findNamedTree(document.policies, each.first); });
    if (std::ranges::none_of(children, isNamed))
        return;
    const auto first = std::stable_partition(children.begin(), children.end(), [&](const NotificationPolicy &child) {
        return !document.isShadowed && isShadowBranch(document, child);
    });
    const auto last = std::stable_partition(first, children.end(), isNamed);
    std::transform(first, last, first, [](const NotificationPolicy &tree) { return asNamedTree(treeNameOf(tree), tree); });
}

void setDefaultTree(NotificationDocument &document, NotificationPolicy tree, const QString &provenance)
{
    document.policies = withShadowOf(document, withNamedTreesOf(document.policies, std::move(tree)));
    document.policiesProvenance = provenance;
}

void resetDefaultTree(NotificationDocument &document)
{
    NotificationDocument standard = defaultNotifications();
    if (!document.contactPoint(defaultContactPoint))
        document.contactPoints.push_back(std::move(standard.contactPoints.front()));
    setDefaultTree(document, std::move(standard.policies), {});
}

} // namespace mdash

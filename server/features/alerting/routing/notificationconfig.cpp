#include "features/alerting/routing/notificationconfig.h"

#include "platform/crypto/digest.h"

#include <algorithm>
#include <tuple>

namespace mdash {
namespace {

/// Joins texts so that no two lists give the same bytes.
class HashedText
{
public:
    void add(std::string_view part)
    {
        m_text += std::to_string(part.size());
        m_text += ':';
        m_text += part;
    }
    [[nodiscard]] std::string hex(std::size_t digits) const
    {
        return sha256Hex(QByteArrayView(m_text.data(), static_cast<qsizetype>(m_text.size())))
            .first(static_cast<qsizetype>(digits))
            .toStdString();
    }
    [[nodiscard]] const std::string &text() const { return m_text; }

private:
    std::string m_text;
};

std::string canonicalText(std::vector<LabelMatcher> matchers)
{
    for (LabelMatcher &matcher : matchers)
        matcher.value = identityOfValue(matcher);
    std::ranges::sort(matchers, {}, [](const LabelMatcher &each) { return std::tie(each.label, each.op, each.value); });
    HashedText text;
    for (const LabelMatcher &matcher : matchers) {
        text.add(matcher.label);
        text.add(std::to_string(static_cast<int>(matcher.op)));
        text.add(matcher.value);
    }
    return text.text();
}

void nameRoutesBelow(NotificationRoute &parent)
{
    std::map<std::string, int> equalOnes;
    for (NotificationRoute &route : parent.routes) {
        const std::string matchers = canonicalText(route.matchers);
        HashedText text;
        text.add(parent.uid);
        text.add(matchers);
        text.add(std::to_string(equalOnes[matchers]++));
        route.uid = text.hex(16);
        nameRoutesBelow(route);
    }
}

/// Adds @p point to @p points after the contact points that it falls back to. A circle is cut where it closes.
void addFallbacksFirst(const NotificationConfig &config, const ContactPoint *point, std::vector<const ContactPoint *> &visited,
                       std::vector<const ContactPoint *> &points)
{
    if (!point || std::ranges::count(visited, point) > 0)
        return;
    visited.push_back(point);
    for (auto each = point->integrations.rbegin(); each != point->integrations.rend(); ++each) {
        if (each->fallbackAfter)
            addFallbacksFirst(config, config.find(each->fallbackTo), visited, points);
    }
    points.push_back(point);
}

Labels groupLabels(const NotificationRoute &route, const Labels &labels, std::string_view ruleUid)
{
    if (std::ranges::find(route.groupBy, "...") != route.groupBy.end())
        return labels;
    Labels group;
    for (const std::string &name : route.groupBy) {
        if (const auto label = labels.find(name); label != labels.end())
            group.insert(*label);
        else if (name == ruleUidLabel && !ruleUid.empty())
            group.emplace(name, ruleUid);
    }
    return group;
}

/// Adds the deepest matching routes below @p route, or @p route itself if none matches.
void addRoutes(std::vector<const NotificationRoute *> &found, const NotificationRoute &route, const Labels &labels,
               std::string_view ruleUid)
{
    bool isTaken = false;
    auto label = labels.end(); // siblings mostly compare the same one, which is then looked up once
    for (const NotificationRoute &child : route.routes) {
        if (!child.matchers.empty() && child.matchers.front().op == LabelMatcher::Operator::Equal) {
            const LabelMatcher &first = child.matchers.front();
            if (label == labels.end() || label->first != first.label)
                label = labels.find(first.label);
            if (label != labels.end() && label->second != first.value)
                continue;
        }
        const MatchOutcome outcome = matchOutcome(child.matchers, labels, ruleUid);
        if (outcome == MatchOutcome::No)
            continue;
        addRoutes(found, child, labels, ruleUid);
        isTaken = isTaken || outcome == MatchOutcome::Yes;
        if (outcome == MatchOutcome::Yes && !child.continues)
            break;
    }
    if (!isTaken)
        found.push_back(&route);
}

} // namespace

void nameRoutes(NotificationRoute &root)
{
    root.uid = HashedText().hex(16);
    nameRoutesBelow(root);
}

std::pair<const ContactPoint *, const Integration *> findIntegration(const NotificationConfig &config, const QString &uid)
{
    for (const ContactPoint &point : config.contactPoints) {
        const auto found = std::ranges::find(point.integrations, uid, &Integration::uid);
        if (found != point.integrations.end())
            return {&point, &*found};
    }
    return {};
}

std::vector<Recipient> recipientsOf(const NotificationConfig &config, const QString &receiver)
{
    std::vector<const ContactPoint *> visited, points;
    addFallbacksFirst(config, config.find(receiver), visited, points);
    std::vector<Recipient> all;
    for (auto point = points.rbegin(); point != points.rend(); ++point) {
        std::vector<std::size_t> ofPoint;
        for (std::size_t i = 0; i < all.size(); ++i) {
            if (all[i].integration.fallbackAfter && all[i].integration.fallbackTo == (*point)->name)
                ofPoint.push_back(i);
        }
        bool followsOne = false;
        for (const Integration &integration : (*point)->integrations) {
            all.push_back({**point, integration, followsOne ? std::vector{all.size() - 1} : ofPoint});
            followsOne = integration.fallbackAfter && integration.fallbackTo.isEmpty();
        }
    }
    return all;
}

AlertGroupKey groupOf(OrgId orgId, const NotificationRoute &route, const Labels &labels, std::string_view ruleUid)
{
    AlertGroupKey key{.groupId = {}, .route = &route, .labels = groupLabels(route, labels, ruleUid)};
    HashedText text;
    text.add(std::to_string(orgId.value));
    text.add(route.uid);
    for (const auto &[name, value] : key.labels) {
        text.add(name);
        text.add(value);
    }
    key.groupId = text.hex(32);
    return key;
}

std::vector<AlertGroupKey> groupsOf(const NotificationConfig &config, const Labels &labels, std::string_view ruleUid)
{
    std::vector<const NotificationRoute *> routes;
    addRoutes(routes, config.root, labels, ruleUid);
    std::vector<AlertGroupKey> groups;
    for (const NotificationRoute *route : routes)
        groups.push_back(groupOf(config.orgId, *route, labels, ruleUid));
    return groups;
}

} // namespace mdash

#include "features/alerting/routing/notificationcheck.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/routing/policytrees.h"

#include <algorithm>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

tl::unexpected<Error> badNotifications(const UserText &problem)
{
    return fail(ErrorCode::InvalidInput, userText("routing.invalidObject", u"invalid object specification: %1"_s, problem));
}

Result<void> checkPolicy(const NotificationDocument &document, const NotificationPolicy &policy, const QString &place)
{
    const bool isKnown =
        std::ranges::any_of(document.contactPoints, [&](const StoredContactPoint &each) { return each.name == policy.receiver; });
    if (!policy.receiver.isEmpty() && !isKnown && policy.receiver != emptyContactPoint)
        return badNotifications(withLabel(
            u"%1receiver"_s.arg(place), userText("routing.contactPointNotFound", u"there is no contact point \"%1\""_s, policy.receiver)));
    std::set<std::string> labels;
    for (const std::string &label : policy.groupBy) {
        if (label.empty() || !labels.insert(label).second)
            return badNotifications(withLabel(u"%1group_by"_s.arg(place), userText("routing.duplicateGroupLabel",
                                                                                   u"the label \"%1\" is empty or listed twice"_s, label)));
    }
    if (labels.contains("...") && labels.size() > 1)
        return badNotifications(
            withLabel(u"%1group_by"_s.arg(place),
                      userText("routing.groupByAllNotAlone", u"\"...\" means all labels and cannot be combined with others"_s)));
    for (const std::vector<std::string> *muteTimings : {&policy.muteTimings, &policy.activeTimings}) {
        for (const std::string &name : *muteTimings) {
            if (!std::ranges::any_of(document.muteTimings, [&](const MuteTiming &each) { return each.name == fromUtf8(name); }))
                return badNotifications(userText("routing.muteTimingNotFound", u"%1there is no mute timing \"%2\""_s, place, name));
        }
    }
    for (std::size_t i = 0; i < policy.routes.size(); ++i)
        TRY(checkPolicy(document, policy.routes[i], u"%1routes[%2]."_s.arg(place).arg(i)));
    return {};
}

Result<void> checkFallbackReceivers(const NotificationDocument &document)
{
    for (const StoredContactPoint &point : document.contactPoints) {
        for (const StoredIntegration &each : point.integrations) {
            const auto settings = JsonDocument::parse(each.settings);
            const QString name = settings ? settings->root()["fallbackTo"].text() : QString();
            if (!name.isEmpty() && (name == point.name || std::ranges::count(document.contactPoints, name, &StoredContactPoint::name) == 0))
                return badNotifications(userText("routing.invalidFallback",
                                                 uR"(contact point "%1" has fallbackTo "%2": expected another existing contact point)"_s,
                                                 point.name, name));
        }
    }
    return {};
}

template<class Named>
Result<void> checkNames(const std::vector<Named> &all, const UserText &what)
{
    constexpr qsizetype maxLength = 190;
    std::set<QString> names;
    for (const Named &each : all) {
        if (each.name.isEmpty() || each.name.size() > maxLength)
            return badNotifications(userText("routing.invalidNameLength", u"name of a %1: expected 1 to %2 characters, got %3"_s, what,
                                             maxLength, each.name.size()));
        if (!names.insert(each.name).second)
            return badNotifications(userText("routing.nameExists", u"a %1 with this name already exists: \"%2\""_s, what, each.name));
    }
    return {};
}

} // namespace

Result<void> checkNotifications(const NotificationDocument &document)
{
    constexpr std::size_t maxIntegrations = 5'000;
    std::set<QString> uids;
    for (const StoredContactPoint &point : document.contactPoints) {
        for (const StoredIntegration &each : point.integrations) {
            if (!uids.insert(each.uid).second)
                return fail(ErrorCode::Conflict,
                            userText("routing.contactPointUidExists", u"a contact point with uid \"%1\" already exists"_s, each.uid));
        }
    }
    if (uids.size() > maxIntegrations)
        return badNotifications(
            userText("routing.tooManyIntegrations", u"there are %1 integrations: at most %2 are accepted"_s, uids.size(), maxIntegrations));
    if (document.policies.receiver.isEmpty())
        return badNotifications(
            withLabel(u"receiver"_s, userText("routing.defaultPolicyNeedsContactPoint", u"the default policy needs a contact point"_s)));
    if (!document.policies.matchers.empty())
        return badNotifications(
            withLabel(u"object_matchers"_s,
                      userText("routing.defaultPolicyHasMatchers", u"the default policy matches all alerts and cannot have matchers"_s)));
    TRY(checkNames(document.contactPoints, userText("import.contactPoint", u"contact point"_s)));
    TRY(checkNames(document.muteTimings, userText("routing.muteTiming", u"mute timing"_s)));
    TRY(checkNames(document.templates, u"template"_s));
    for (const NotificationPolicy &child : document.policies.routes) {
        if (child.matchers.size() == 1 && child.matchers.front().label == namedTreeLabel && child.matchers.front().value.empty() &&
            child.matchers.front().op == LabelMatcher::Operator::Equal)
            return checkTreeName({}); // it would take every alert
        if (const NotificationPolicy *first = findNamedTree(document.policies, treeNameOf(child)); first && first != &child)
            return badNotifications(userText("routing.treeExists", u"the policy tree \"%1\" already exists"_s, treeNameOf(child)));
    }
    TRY(checkFallbackReceivers(document));
    return checkPolicy(document, document.policies, {});
}

bool usesContactPoint(const NotificationPolicy &policy, const QString &name)
{
    return policy.receiver == name ||
           std::ranges::any_of(policy.routes, [&](const NotificationPolicy &each) { return usesContactPoint(each, name); });
}

bool usesMuteTiming(const NotificationPolicy &policy, const QString &name)
{
    const std::string muteTiming = name.toStdString();
    return std::ranges::find(policy.muteTimings, muteTiming) != policy.muteTimings.end() ||
           std::ranges::find(policy.activeTimings, muteTiming) != policy.activeTimings.end() ||
           std::ranges::any_of(policy.routes, [&](const NotificationPolicy &each) { return usesMuteTiming(each, name); });
}

} // namespace mdash

#include "features/alerting/routing/notificationcheck.h"

#include "base/utf8.h"

#include <algorithm>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

tl::unexpected<Error> badNotifications(const QString &problem)
{
    return fail(ErrorCode::InvalidInput, u"invalid object specification: "_s + problem);
}

Result<void> checkPolicy(const NotificationDocument &document, const NotificationPolicy &policy, const QString &place)
{
    const bool isKnown =
        std::ranges::any_of(document.contactPoints, [&](const StoredContactPoint &each) { return each.name == policy.receiver; });
    if (!policy.receiver.isEmpty() && !isKnown)
        return badNotifications(u"%1receiver: there is no contact point \"%2\""_s.arg(place, policy.receiver));
    std::set<std::string> labels;
    for (const std::string &label : policy.groupBy) {
        if (label.empty() || !labels.insert(label).second)
            return badNotifications(u"%1group_by: expected each label once, got \"%2\" again or empty"_s.arg(place, fromUtf8(label)));
    }
    if (labels.contains("...") && labels.size() > 1)
        return badNotifications(u"%1group_by: \"...\" means all labels and stands alone"_s.arg(place));
    for (const std::vector<std::string> *timings : {&policy.muteTimings, &policy.activeTimings}) {
        for (const std::string &name : *timings) {
            if (!std::ranges::any_of(document.muteTimings, [&](const MuteTiming &each) { return each.name == fromUtf8(name); }))
                return badNotifications(u"%1there is no mute timing \"%2\""_s.arg(place, fromUtf8(name)));
        }
    }
    for (std::size_t i = 0; i < policy.routes.size(); ++i) {
        if (auto good = checkPolicy(document, policy.routes[i], u"%1routes[%2]."_s.arg(place).arg(i)); !good)
            return good;
    }
    return {};
}

Result<void> checkFallbackReceivers(const NotificationDocument &document)
{
    for (const StoredContactPoint &point : document.contactPoints) {
        for (const StoredIntegration &each : point.integrations) {
            const auto settings = JsonDocument::parse(each.settings);
            const QString name = settings ? settings->root()["fallbackTo"].text() : QString();
            if (!name.isEmpty() && (name == point.name || std::ranges::count(document.contactPoints, name, &StoredContactPoint::name) == 0))
                return badNotifications(
                    u"contact point \"%1\" has fallbackTo \"%2\": expected another one that exists"_s.arg(point.name, name));
        }
    }
    return {};
}

template<class Named>
Result<void> checkNames(const std::vector<Named> &all, const QString &what)
{
    constexpr qsizetype longest = 190;
    std::set<QString> names;
    for (const Named &each : all) {
        if (each.name.isEmpty() || each.name.size() > longest)
            return badNotifications(u"name of a %1: expected 1 to %2 characters, got %3"_s.arg(what).arg(longest).arg(each.name.size()));
        if (!names.insert(each.name).second)
            return badNotifications(u"a %1 with this name already exists: \"%2\""_s.arg(what, each.name));
    }
    return {};
}

} // namespace

Result<void> checkNotifications(const NotificationDocument &document)
{
    constexpr std::size_t mostIntegrations = 5'000;
    std::set<QString> uids;
    for (const StoredContactPoint &point : document.contactPoints) {
        for (const StoredIntegration &each : point.integrations) {
            if (!uids.insert(each.uid).second)
                return fail(ErrorCode::Conflict, u"a contact point with uid \"%1\" exists already"_s.arg(each.uid));
        }
    }
    if (uids.size() > mostIntegrations)
        return badNotifications(u"there are %1 integrations: at most %2 are accepted"_s.arg(uids.size()).arg(mostIntegrations));
    if (document.policies.receiver.isEmpty())
        return badNotifications(u"receiver: the root policy needs a contact point"_s);
    if (!document.policies.matchers.empty())
        return badNotifications(u"object_matchers: the root policy takes every alert and has no matchers"_s);
    return checkNames(document.contactPoints, u"contact point"_s)
        .and_then([&] { return checkNames(document.muteTimings, u"mute timing"_s); })
        .and_then([&] { return checkNames(document.templates, u"template"_s); })
        .and_then([&] { return checkFallbackReceivers(document); })
        .and_then([&] { return checkPolicy(document, document.policies, {}); });
}

bool usesContactPoint(const NotificationPolicy &policy, const QString &name)
{
    return policy.receiver == name ||
           std::ranges::any_of(policy.routes, [&](const NotificationPolicy &each) { return usesContactPoint(each, name); });
}

bool usesTiming(const NotificationPolicy &policy, const QString &name)
{
    const std::string timing = name.toStdString();
    return std::ranges::find(policy.muteTimings, timing) != policy.muteTimings.end() ||
           std::ranges::find(policy.activeTimings, timing) != policy.activeTimings.end() ||
           std::ranges::any_of(policy.routes, [&](const NotificationPolicy &each) { return usesTiming(each, name); });
}

} // namespace mdash

#include "features/alerting/routing/renaming.h"

#include "base/json.h"

#include <QSet>

#include <functional>

namespace mdash {

namespace {

void editPolicies(NotificationPolicy &policy, const std::function<void(NotificationPolicy &)> &edit)
{
    edit(policy);
    for (NotificationPolicy &child : policy.routes)
        editPolicies(child, edit);
}

void renameFallbacks(NotificationDocument &document, const QString &previous, const QString &name)
{
    std::string quoted;
    JsonWriter(quoted).value(name);
    for (StoredContactPoint &point : document.contactPoints) {
        for (StoredIntegration &each : point.integrations) {
            if (const auto settings = JsonDocument::parse(each.settings); settings && settings->root()["fallbackTo"].text() == previous)
                each.settings = withMembersOfObject(each.settings, {{"fallbackTo", quoted}});
        }
    }
}

} // namespace

void renameContactPoint(NotificationDocument &document, StoredContactPoint &point, const QString &name)
{
    const QString previous = std::exchange(point.name, name);
    editPolicies(document.policies,
                 [&](NotificationPolicy &policy) { policy.receiver = policy.receiver == previous ? name : policy.receiver; });
    renameFallbacks(document, previous, name);
}

void renameOrMergeContactPoint(NotificationDocument &document, StoredContactPoint &point, const QString &name)
{
    StoredContactPoint *other = document.contactPoint(name);
    renameContactPoint(document, point, name);
    if (!other || other == &point)
        return;
    std::ranges::move(point.integrations, std::back_inserter(other->integrations));
    document.contactPoints.erase(document.contactPoints.begin() + (&point - document.contactPoints.data()));
}

QMap<QString, QString> newContactPointNames(const NotificationDocument &before, const QHash<QString, QString> &places)
{
    QMap<QString, QString> names;
    QSet<QString> kept;
    for (const StoredContactPoint &point : before.contactPoints) {
        QString name;
        for (const StoredIntegration &each : point.integrations)
            name = name == point.name ? name : places.value(each.uid, name);
        if (!name.isEmpty() && name != point.name)
            names.insert(point.name, name);
        else if (!point.integrations.empty())
            kept.insert(point.name);
    }
    names.removeIf([&](QMap<QString, QString>::iterator each) { return kept.contains(each.value()) && !places.key(each.key()).isEmpty(); });
    return names;
}

void renameMuteTiming(NotificationDocument &document, MuteTiming &muteTiming, const QString &name)
{
    const std::string previous = std::exchange(muteTiming.name, name).toStdString();
    editPolicies(document.policies, [&](NotificationPolicy &policy) {
        std::ranges::replace(policy.muteTimings, previous, name.toStdString());
        std::ranges::replace(policy.activeTimings, previous, name.toStdString());
    });
}

} // namespace mdash

#include "features/alerting/routing/affectedrouting.h"

#include "base/json.h"
#include "base/try.h"
#include "platform/storage/affectedobjects.h"

namespace mdash {

RoutingObjects routingObjectsIn(std::string_view text)
{
    const auto document = JsonDocument::parse(text);
    const JsonValue root = document ? document->root() : JsonValue();
    RoutingObjects objects;
    objects[{"policies", {}}].json = root["policies"].json();
    for (const JsonValue &point : root["contactPoints"].elements()) {
        const QString name = point["name"].text();
        if (point["integrations"].size() == 0)
            objects[{"contact-point", name}].name = name;
        for (const JsonValue &integration : point["integrations"].elements())
            objects[{"contact-point", integration["uid"].text()}] = {name, integration.json()};
    }
    for (const auto &[kind, field] : {std::pair("mute-timing", "muteTimings"), {"template", "templates"}}) {
        for (const JsonValue &each : root[field].elements())
            objects[{kind, each["name"].text()}] = {each["name"].text(), each.json()};
    }
    return objects;
}

Result<void> noteAffectedRouting(Database &database, std::string_view before, std::string_view after)
{
    if (!AuditScope::isOpen())
        return {};
    RoutingObjects previous = routingObjectsIn(before);
    for (const auto &[id, object] : routingObjectsIn(after)) {
        const auto old = previous.extract(id);
        if (!old || old.mapped().name != object.name || old.mapped().json != object.json)
            TRY(noteAffectedObject(database, id.first.c_str(), old ? ObjectChange::Changed : ObjectChange::Created, id.second,
                                   object.name));
    }
    for (const auto &[id, object] : previous)
        TRY(noteAffectedObject(database, id.first.c_str(), ObjectChange::Deleted, id.second, object.name));
    return {};
}

} // namespace mdash

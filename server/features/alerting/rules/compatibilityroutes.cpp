#include "features/alerting/rules/compatibilityroutes.h"

#include "api/bodyreader.h"
#include "features/alerting/routing/alertchange.h"
#include "features/compatibility/compatibilitystore.h"
#include "platform/cluster/nodemembership.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Live nodes that have only the legacy behaviour.
Result<QStringList> nodesWithoutSwitch(Database &database)
{
    constexpr int firstReleaseWithSwitch = 3;
    return olderNodes(database, firstReleaseWithSwitch, {});
}

Result<void> changeBehaviour(Database &database, Behaviour wanted)
{
    const auto older = wanted == Behaviour::Current ? nodesWithoutSwitch(database) : Result<QStringList>();
    if (!older)
        return tl::unexpected(older.error());
    if (!older->isEmpty())
        return fail(ErrorCode::Conflict, u"legacyAlerting: upgrade or stop these nodes first: %1"_s.arg(older->join(", "_L1)),
                    u"compatibility.olderNodes"_s);
    return database.transact([&](Transaction &) {
        return raiseAlertChange(database, AlertChange::Config)
            .and_then([&](qint64) { return raiseAlertChange(database, AlertChange::Rules); })
            .and_then([&](qint64) { return CompatibilityStore(database).setBehaviour(wanted); });
    });
}

} // namespace

void CompatibilityRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/admin/compatibility", Access::serverAdmin(), 1_KiB, handler(this, &CompatibilityRoutes::get)});
    router.add({Method::Put, "/api/admin/compatibility", Access::serverAdmin(), 16_KiB, handler(this, &CompatibilityRoutes::set)});
}

Result<Response> CompatibilityRoutes::get(const Request &, const Principal &)
{
    const auto behaviour = CompatibilityStore(m_database).behaviour();
    return behaviour.and_then([&](Behaviour) { return nodesWithoutSwitch(m_database); }).map([&](const QStringList &older) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().member("legacyAlerting", *behaviour == Behaviour::Legacy).key("olderNodes").beginArray();
            for (const QString &node : older)
                json.value(node);
            json.endArray().endObject();
        }));
    });
}

Result<Response> CompatibilityRoutes::set(const Request &request, const Principal &caller)
{
    const auto document = request.json();
    if (!document)
        return tl::unexpected(document.error());
    BodyReader body(document->root());
    const std::optional<bool> isLegacy = body.optionalBoolean("legacyAlerting");
    if (!isLegacy)
        body.refuse("legacyAlerting", u"true or false"_s);
    return body.done()
        .and_then([&] { return changeBehaviour(m_database, isLegacy == true ? Behaviour::Legacy : Behaviour::Current); })
        .and_then([&] { return get(request, caller); });
}

} // namespace mdash

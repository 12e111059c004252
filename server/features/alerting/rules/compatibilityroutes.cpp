#include "features/alerting/rules/compatibilityroutes.h"

#include "api/bodyreader.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "features/alerting/routing/alertchange.h"
#include "features/operations/compatibility/compatibilitystore.h"
#include "platform/cluster/nodemembership.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Live nodes that support only the legacy behaviour.
Result<QStringList> nodesWithoutSwitch(Database &database)
{
    constexpr int firstReleaseWithSwitch = 3;
    return olderNodes(database, firstReleaseWithSwitch, {});
}

Result<void> changeBehaviour(Database &database, Behaviour wanted)
{
    const auto older = TRY(wanted == Behaviour::Current ? nodesWithoutSwitch(database) : Result<QStringList>());
    if (!older.isEmpty())
        return fail(ErrorCode::Conflict,
                    withLabel(u"legacyAlerting"_s,
                              userText("cluster.upgradeNodesFirst", u"upgrade or stop these nodes first: %1"_s, older.join(", "_L1))),
                    u"compatibility.olderNodes"_s);
    return database.transact([&](Transaction &) -> Result<void> {
        TRY(incrementAlertChange(database, AlertChange::Config));
        TRY(incrementAlertChange(database, AlertChange::Rules));
        return CompatibilityStore(database).setBehaviour(wanted);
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
    const auto behaviour = TRY(CompatibilityStore(m_database).behaviour());
    return nodesWithoutSwitch(m_database).map([&](const QStringList &older) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().member("legacyAlerting", behaviour == Behaviour::Legacy).key("olderNodes").beginArray();
            for (const QString &node : older)
                json.value(node);
            json.endArray().endObject();
        }));
    });
}

Result<Response> CompatibilityRoutes::set(const Request &request, const Principal &caller)
{
    const auto document = TRY(request.json());
    BodyReader body(document.root());
    const std::optional<bool> isLegacy = body.optionalBoolean("legacyAlerting");
    if (!isLegacy)
        body.refuse("legacyAlerting", userText("expected.boolean", u"true or false"_s));
    TRY(body.done());
    TRY(changeBehaviour(m_database, isLegacy == true ? Behaviour::Legacy : Behaviour::Current));
    return get(request, caller);
}

} // namespace mdash

#include "features/alerting/rules/compatibilityroutes.h"

#include "api/codec/bodyreader.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "features/alerting/routing/alertchange.h"
#include "features/operations/compatibility/compatibilitystore.h"
#include "features/operations/compatibility/compatibilityswitches.h"
#include "platform/cluster/nodemembership.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr int firstReleaseWithSwitch = 3, firstReleaseWithPendingSwitch = 4;

/// Nodes before @p release behave as if the switch @p name were on.
Result<void> checkSwitchCanBeOff(Database &database, const char *name, int release)
{
    const auto older = TRY(olderNodes(database, release, {}));
    if (older.isEmpty())
        return {};
    return fail(ErrorCode::Conflict,
                withLabel(name, userText("cluster.upgradeNodesFirst", u"upgrade or stop these nodes first: %1"_s, older.join(", "_L1))),
                u"compatibility.olderNodes"_s);
}

Result<void> changeSwitches(Database &database, std::optional<bool> isLegacy, std::optional<bool> ignoresPending)
{
    if (isLegacy == false)
        TRY(checkSwitchCanBeOff(database, legacyAlertingSwitch, firstReleaseWithSwitch));
    if (ignoresPending == false)
        TRY(checkSwitchCanBeOff(database, ignorePendingSwitch, firstReleaseWithPendingSwitch));
    return database.transact([&](Transaction &) -> Result<void> {
        TRY(incrementAlertChange(database, AlertChange::Config));
        TRY(incrementAlertChange(database, AlertChange::Rules));
        CompatibilityStore store(database);
        if (isLegacy)
            TRY(store.setBehaviour(*isLegacy ? Behaviour::Legacy : Behaviour::Current));
        return ignoresPending ? store.setIgnoresPending(*ignoresPending) : Result<void>();
    });
}

} // namespace

void CompatibilityRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/admin/compatibility", Access::serverAdmin(), 1_KiB, handler(this, &CompatibilityRoutes::get)});
    router.add({Method::Put, "/api/admin/compatibility", Access::serverAdmin(),
                Effect::writes({"alerting", {}, "/api/admin/compatibility"}).wideningAccess(), 16_KiB,
                handler(this, &CompatibilityRoutes::set)});
}

Result<Response> CompatibilityRoutes::get(const Request &, const Principal &)
{
    const auto switches = TRY(compatibilitySwitches(m_database, m_settings));
    return olderNodes(m_database, firstReleaseWithSwitch, {}).map([&](const QStringList &older) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().rawMember("switches", jsonOf(switches));
            for (const char *name : {legacyAlertingSwitch, ignorePendingSwitch})
                json.member(name, std::ranges::find(switches, QString::fromLatin1(name), &CompatibilitySwitch::name)->isOn);
            json.key("olderNodes").beginArray();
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
    const std::optional<bool> isLegacy = body.optionalBoolean(legacyAlertingSwitch),
                              ignoresPending = body.optionalBoolean(ignorePendingSwitch);
    if (!isLegacy && !ignoresPending)
        body.refuse(legacyAlertingSwitch, userText("expected.boolean", u"true or false"_s));
    TRY(body.done());
    TRY(changeSwitches(m_database, isLegacy, ignoresPending));
    return get(request, caller);
}

} // namespace mdash

#include "features/operations/crashes/crashesfeature.h"

#include "api/codec/describedjson.h"
#include "api/crashes.h"
#include "base/epochtime.h"
#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<WorkLabel> workWithNames(CrashesStore &store, WorkLabel work)
{
    using Named = CrashesStore::Named;
    if (work.kind == WorkKind::Panel)
        TRY(store.replaceByName(Named::Dashboard, work.orgId, work.object));
    if (work.kind == WorkKind::Rule || work.kind == WorkKind::Image)
        TRY(store.replaceByName(Named::Rule, work.orgId, work.object));
    if (work.caller.starts_with("user:"))
        TRY(store.replaceByName(Named::User, work.orgId, work.caller));
    return work;
}

} // namespace

void CrashesWorker::declare(Router &router)
{
    router.add({Method::Get, "/api/cluster/crashes", Access::to("cluster:read"), 0, handler(this, &CrashesWorker::list)});
    const Effect lifts =
        Effect::command("other", "id").worded(userText("auditAction.liftedRefusal", u"{actor} lifted a refusal after a crash"_s));
    router.add(
        {Method::Delete, "/api/cluster/refusals/:id", Access::to("cluster:write"), lifts, 1_KiB, handler(this, &CrashesWorker::lift)});
}

Result<Response> CrashesWorker::list(const Request &, const Principal &)
{
    TRY(readStored());
    const auto timeOf = [offset = m_node.clockOffset()](TimePoint own) { return epochMillisOf(own + offset); };
    CrashList list;
    for (Crash crash : m_known.all()) {
        if (crash.work)
            crash.work = TRY(workWithNames(m_store, *crash.work));
        list.crashes.push_back({crash.id, timeOf(crash.at), crash.node, crash.version, crash.signal, crash.cause(), crash.text});
    }
    std::ranges::reverse(list.crashes);
    for (const Refusal &refusal : m_known.refusals()) {
        const WorkLabel work = TRY(workWithNames(m_store, refusal.work));
        list.refusals.push_back({refusal.crashIds.back(), work.description(), refusal.crashIds.size(), timeOf(refusal.until)});
    }
    return Response::json(jsonOf(list));
}

Result<Response> CrashesWorker::lift(const Request &request, const Principal &caller)
{
    TRY(readStored());
    const QString id = request.param("id");
    const auto refusals = m_known.refusals();
    const auto refusal = std::ranges::find_if(refusals, [&](const Refusal &each) { return each.crashIds.contains(id); });
    if (refusal == refusals.end())
        return fail(ErrorCode::NotFound, userText("crashes.refusalNotFound", u"Refusal \"%1\" not found: it may have ended"_s, id));
    TRY(m_store.lift(refusal->crashIds, caller.login));
    TRY(readStored());
    return Response::message("Refusal lifted");
}

} // namespace mdash

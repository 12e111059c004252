#include "features/move/moveroutes.h"

#include "api/describedjson.h"
#include "features/move/usagestore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void MoveRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/admin/database", Access::serverAdmin(), 0, handler(this, &MoveRoutes::show)});
    router.add({Method::Post, "/api/admin/database/move", Access::serverAdmin(), 4_KiB, handler(this, &MoveRoutes::begin)});
    router.add({Method::Delete, "/api/admin/database/move", Access::serverAdmin(), 4_KiB, handler(this, &MoveRoutes::cancel)});
}

bool MoveRoutes::allowsMove() const
{
    return m_node.settings->boolean(u"database"_s, u"move_by_api"_s);
}

Result<Response> MoveRoutes::show(const Request &, const Principal &)
{
    return MoveStore(m_database).find().map([this](const StoredMove &move) {
        const auto report = move.state == StoredMove::State::None ? std::nullopt : std::optional(move.report);
        DatabaseInUse answer{databaseName(m_node.database), allowsMove(), report};
        if (const auto usage = readDatabaseUsage(m_database))
            answer.usage = *usage;
        return Response::json(jsonOf(answer));
    });
}

Result<Response> MoveRoutes::begin(const Request &request, const Principal &caller)
{
    if (!allowsMove())
        return fail(ErrorCode::Forbidden, u"[database] move_by_api is false; run metrics-dashboard-server move on a node's machine"_s);
    const auto wanted = request.json().and_then([](const JsonDocument &document) { return readBody<MoveRequest>(document.root()); });
    if (!wanted)
        return tl::unexpected(wanted.error());
    const MoveOrder order{m_node.database, wanted->url, m_node.secretKey, caller.login};
    if (wanted->dryRun)
        return checkMove(m_database, order).map([](const MoveReport &report) { return Response::json(jsonOf(report)); });
    return beginMove(m_database, order).map([&](const StoredMove &move) {
        m_run(order, move);
        Response response = Response::json(jsonOf(move.report));
        response.status = 202;
        return response;
    });
}

Result<Response> MoveRoutes::cancel(const Request &, const Principal &caller)
{
    MoveStore store(m_database);
    const auto isRunning = [](const StoredMove &move) { return move.state == StoredMove::State::Copying; };
    const auto before = store.find();
    if (before && !isRunning(*before))
        return fail(ErrorCode::NotFound, u"No move is under way"_s);
    return before.and_then([&](const StoredMove &move) { return store.abandon(move, u"%1 cancelled it"_s.arg(caller.login)); })
        .and_then([&] { return store.find(); })
        .and_then([](const StoredMove &move) -> Result<Response> {
            if (move.state == StoredMove::State::Left)
                return fail(ErrorCode::Conflict, u"The move has just ended"_s);
            return Response::message("The move is cancelled");
        });
}

} // namespace mdash

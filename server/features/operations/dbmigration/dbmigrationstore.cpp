#include "features/move/movestore.h"

#include "api/describedjson.h"
#include "features/move/changelog.h"
#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::array moveStateNames{""_L1, "copying"_L1, "failed"_L1, "left"_L1, "arriving"_L1, "arrived"_L1};

QString nameOf(StoredMove::State state)
{
    return moveStateNames.at(static_cast<std::size_t>(state));
}

StoredMove moveIn(const Row &row)
{
    const auto place = std::ranges::find(moveStateNames, row.text(1)) - moveStateNames.begin();
    return {row.text(0), static_cast<StoredMove::State>(place % std::ssize(moveStateNames)), row.bytes(2),
            readAnswer<MoveReport>(row.utf8(3)).value_or(MoveReport()), row.integer(4) > 60'000};
}

} // namespace

Result<StoredMove> MoveStore::find()
{
    const auto hasTable = m_database.selectOne(m_database.dialect().tableExists(), {u"database_move"_s}, [](const Row &) { return true; });
    if (!hasTable || !*hasTable)
        return hasTable.map([](const auto &) { return StoredMove(); });
    return m_database
        .selectOne(u"SELECT move_id, state, sealed_url, report, DBNOW - updated_at FROM database_move WHERE one = 1"_s, {}, moveIn)
        .map([](const std::optional<StoredMove> &move) { return move.value_or(StoredMove()); });
}

Result<bool> MoveStore::replace(const StoredMove &before, const StoredMove &move)
{
    return m_database
        .execute(u"UPDATE database_move SET move_id = ?, state = ?, sealed_url = ?, report = ?, updated_at = DBNOW"
                 " WHERE one = 1 AND move_id = ? AND state = ?"_s,
                 {move.id, nameOf(move.state), move.sealedUrl, SqlValue::text(jsonOf(move.report)), before.id, nameOf(before.state)})
        .map(anyRow);
}

Result<bool> MoveStore::announce(const StoredMove &before, const StoredMove &move)
{
    return m_database.transact([&](Transaction &transaction) {
        auto isDone = replace(before, move);
        if (isDone.value_or(false))
            transaction.publish(moveTopic, move.id);
        return isDone;
    });
}

Result<void> MoveStore::abandon(StoredMove move, const QString &why)
{
    const StoredMove copying{.id = move.id, .state = StoredMove::State::Copying};
    move.state = StoredMove::State::Failed;
    move.sealedUrl.clear();
    move.report.state = u"failed"_s;
    move.report.error = why;
    const auto now = m_database.transact([&](Transaction &) { return replace(copying, move); }).and_then([this](bool) { return find(); });
    if (!now || now->state == StoredMove::State::Left)
        return now.map([](const StoredMove &) {});
    return ChangeLog(m_database, move.id)
        .end()
        .and_then([this] {
            return m_database.execute(u"DELETE FROM move_change WHERE EXISTS (SELECT 1 FROM database_move WHERE state = 'failed')"_s);
        })
        .map([](qint64) {});
}

} // namespace mdash

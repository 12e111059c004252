#include "platform/storage/eventstore.h"

#include "platform/storage/batchwrite.h"
#include "platform/storage/database.h"
#include "platform/storage/dialect.h"
#include "platform/storage/pruning.h"
#include "platform/storage/tabledeclaration.h"

#include <QRandomGenerator>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables eventTables{
    {u"cluster_event"_s, Copied::Empty},
    {u"cluster_event_seq"_s, Copied::Empty},
};

namespace {

constexpr qsizetype maxTopic = 40;     // characters, column cluster_event.topic
constexpr qsizetype maxPayload = 4096; // bytes of UTF-8
constexpr qint64 keptForMs = 3'600'000, keptRows = 100'000;

Result<void> checkLengths(const std::vector<ClusterEvent> &events)
{
    for (const ClusterEvent &event : events) {
        if (event.topic.isEmpty() || event.topic.size() > maxTopic)
            return fail(ErrorCode::Internal, u"event topic \"%1\" must have 1 to 40 characters"_s.arg(event.topic));
        if (event.payload.toUtf8().size() > maxPayload)
            return fail(ErrorCode::Internal, u"payload of event \"%1\" is longer than 4 KiB"_s.arg(event.topic));
    }
    return {};
}

/// 16 hexadecimal digits: tells an event from another one that got the same id after the database lost its last commits.
QString newNonce()
{
    return u"%1"_s.arg(QRandomGenerator::system()->generate64(), 16, 16, QChar(u'0'));
}

} // namespace

Result<qint64> writeEvents(Database &database, const std::vector<ClusterEvent> &events, const QString &origin)
{
    if (const auto lengths = checkLengths(events); !lengths)
        return tl::unexpected(lengths.error());
    auto later = static_cast<qint64>(events.size());
    TRY(database.defer(u"UPDATE cluster_event_seq SET last_id = last_id + ? WHERE one = 1"_s, {later}));
    std::vector<ColumnValues> rows;
    rows.reserve(events.size());
    for (const ClusterEvent &event : events) {
        rows.push_back({
            {"id", SqlExpression("(SELECT last_id - ? FROM cluster_event_seq WHERE one = 1)"), --later},
            {"nonce", newNonce()},
            {"topic", event.topic},
            {"payload", event.payload},
            {"origin", origin},
            {"created_at", SqlExpression("DBNOW")},
        });
    }
    TRY(insertRows(database, u"cluster_event"_s, rows));
    const QString last = database.dialect().hasNotify()
                             ? u"SELECT last_id, pg_notify('md', CAST(last_id AS TEXT)) FROM cluster_event_seq WHERE one = 1"_s
                             : u"SELECT last_id FROM cluster_event_seq WHERE one = 1"_s;
    qint64 id = 0;
    return database.forEach(last, {}, [&](const Row &row) { id = row.integer(0); }).map([&] { return id; });
}

Result<qint64> newestEventId(Database &database)
{
    return database
        .selectShared(u"SELECT last_id FROM cluster_event_seq WHERE one = 1"_s, {}, [](const Row &row) { return row.integer(0); })
        .map([](const std::optional<qint64> &last) { return last.value_or(0); });
}

Result<qint64> removeOldEvents(Database &database, qint64 most)
{
    return deleteSelected(database, u"cluster_event"_s, {u"id"_s},
                          u"SELECT e.id FROM cluster_event e, (SELECT MAX(id) AS id FROM cluster_event) newest WHERE e.id < newest.id"
                          " AND (e.created_at < SCANNOW - ? OR e.id <= newest.id - ?) ORDER BY e.id LIMIT ?"_s,
                          {keptForMs, keptRows, most});
}

} // namespace mdash

#include "features/alerting/outbox/toldstore.h"

#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<std::vector<ToldIntegration>> ToldStore::of(const std::string &groupId)
{
    return m_database.select(
        u"SELECT t.integration_uid, t.seq, t.told, t.told_at, o.nkey, o.state, o.fence, o.amb, o.config_version, o.decided_at, o.tells,"
        " o.waiting_since FROM alert_told t LEFT JOIN alert_outbox o ON o.nkey = t.open_nkey"
        " WHERE t.group_id = ? ORDER BY t.integration_uid"_s,
        {SqlValue::text(groupId)}, [](const Row &row) {
            ToldIntegration told{row.text(0), row.integer(1), ToldSet::fromBytes(row.bytes(2)), row.integer(3), std::nullopt};
            if (!row.isNull(4))
                told.last = LastMessage{row.utf8(4),
                                        messageStateOf(row.text(5)),
                                        static_cast<int>(row.integer(6)),
                                        static_cast<int>(row.integer(7)),
                                        row.integer(8),
                                        row.integer(9),
                                        ToldSet::fromBytes(row.bytes(10)),
                                        row.integer(11) > 0 ? row.integer(11) : row.integer(9)};
            return told;
        });
}

Result<void> ToldStore::write(const std::string &groupId, const QString &integrationUid, qint64 seq, const ToldSet &told, qint64 toldAt,
                              const std::string &nkey)
{
    return m_database
        .execute(m_database.dialect().upsert(u"alert_told"_s, {u"group_id"_s, u"integration_uid"_s},
                                             {u"seq"_s, u"told"_s, u"told_at"_s, u"open_nkey"_s}),
                 {SqlValue::text(groupId), integrationUid, seq, told.bytes(), toldAt,
                  nkey.empty() ? SqlValue(std::nullopt) : SqlValue::text(nkey)})
        .map([](qint64) {});
}

Result<void> ToldStore::move(const std::string &from, const std::string &to, const std::vector<quint64> &instances,
                             const QStringList &leftOut)
{
    const auto before = of(from);
    const auto present = before ? of(to) : before;
    const auto gridFrom = present ? m_database.selectOne(u"SELECT grid_from FROM alert_group WHERE group_id = ?"_s, {SqlValue::text(to)},
                                                         [](const Row &row) { return row.integer(0); })
                                  : tl::unexpected(present.error());
    if (!gridFrom)
        return tl::unexpected(gridFrom.error());
    for (const ToldIntegration &known : *before) {
        if (leftOut.contains(known.integrationUid))
            continue;
        const auto there = std::ranges::find(*present, known.integrationUid, &ToldIntegration::integrationUid);
        const bool isNew = there == present->end();
        if (!isNew && there->last && !there->isTold())
            continue; // a message is on its way that does not speak of them
        ToldSet told = isNew ? ToldSet() : there->held();
        const ToldSet held = known.held(), former = told;
        for (const quint64 instance : instances) {
            if (held.has(instance))
                told.add(instance, held.isSure(instance));
        }
        // The new group waits for a message that is on its way, as the old one would have.
        const std::string underWay = isNew && known.isBusy() ? known.last->nkey : std::string();
        if (told == former && underWay.empty())
            continue;
        const qint64 toldAt = std::max(known.lastToldAt(), isNew ? 0 : there->lastToldAt());
        if (const auto done = write(to, known.integrationUid, isNew ? gridFrom->value_or(0) : there->seq, told, toldAt, underWay); !done)
            return done;
    }
    return {};
}

} // namespace mdash

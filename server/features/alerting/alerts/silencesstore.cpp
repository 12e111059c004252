#include "features/alerting/alerts/silencesstore.h"

#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString selectSilence =
    u"SELECT id, matchers, starts_at, ends_at, updated_at, created_by, comment FROM alert_silence WHERE org_id = ?"_s;

Silence readSilence(const Row &row)
{
    Silence silence{row.text(0), {}, row.integer(2), row.integer(3), row.integer(4), row.text(5), row.text(6)};
    const auto document = JsonDocument::parse(row.utf8(1));
    if (auto matchers = document.and_then([](const JsonDocument &json) { return readMatchers(json.root()); }))
        silence.matchers = *std::move(matchers);
    return silence;
}

} // namespace

Result<qint64> SilencesStore::now()
{
    return m_database.selectOne(u"SELECT DBNOW"_s, {}, [](const Row &row) { return row.integer(0); })
        .map([](const std::optional<qint64> &time) { return time.value_or(0); });
}

Result<std::vector<Silence>> SilencesStore::list(OrgId orgId, qint64 endingAfter)
{
    return m_database.select(selectSilence + u" AND ends_at > ? ORDER BY ends_at DESC, id"_s, {orgId, endingAfter}, readSilence);
}

Result<std::optional<Silence>> SilencesStore::find(OrgId orgId, const QString &id)
{
    return m_database.selectOne(selectSilence + u" AND id = ?"_s, {orgId, id}, readSilence);
}

Result<void> SilencesStore::put(OrgId orgId, const Silence &silence)
{
    const SqlValues values{SqlValue::text(matchersJson(silence.matchers)),
                           silence.startsAt,
                           silence.endsAt,
                           silence.createdBy,
                           silence.comment,
                           silence.id,
                           orgId};
    const auto updated =
        m_database.execute(u"UPDATE alert_silence SET matchers = ?, starts_at = ?, ends_at = ?, created_by = ?, comment = ?,"
                           " updated_at = DBNOW WHERE id = ? AND org_id = ?"_s,
                           values);
    if (!updated || *updated > 0)
        return updated.map([](qint64) {});
    return m_database
        .execute(u"INSERT INTO alert_silence (matchers, starts_at, ends_at, created_by, comment, id, org_id, updated_at)"
                 " VALUES (?, ?, ?, ?, ?, ?, ?, DBNOW)"_s,
                 values)
        .map([](qint64) {});
}

Result<void> SilencesStore::removeOld(OrgId orgId, qint64 endedBefore)
{
    return m_database.execute(u"DELETE FROM alert_silence WHERE org_id = ? AND ends_at < ?"_s, {orgId, endedBefore}).map([](qint64) {});
}

} // namespace mdash

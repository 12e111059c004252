#include "features/alerting/alerts/silencesstore.h"

#include "api/describedjson.h"
#include "features/alerting/states/alertvalues.h"
#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
template<>
inline constexpr auto members<Acknowledgement> =
    std::tuple{member("ruleUid", &Acknowledgement::ruleUid),     member("labelsHash", &Acknowledgement::labelsHash),
               member("refId", &Acknowledgement::refId),         member("lowest", &Acknowledgement::lowest),
               member("highest", &Acknowledgement::highest),     member("idleMs", &Acknowledgement::idleMs),
               member("worsened", &Acknowledgement::hasWorsened)};

namespace {

const QString selectSilence =
    u"SELECT id, matchers, starts_at, ends_at, updated_at, created_by, comment, acknowledgement FROM alert_silence WHERE org_id = ?"_s;

Silence readSilence(const Row &row)
{
    Silence silence{row.text(0), {}, row.integer(2), row.integer(3), row.integer(4), row.text(5), row.text(6)};
    const auto document = JsonDocument::parse(row.utf8(1));
    if (auto matchers = document.and_then([](const JsonDocument &json) { return readMatchers(json.root(), ReadFrom::Storage); }))
        silence.matchers = *std::move(matchers);
    if (!row.isNull(7))
        silence.acknowledgement = readAnswer<Acknowledgement>(row.utf8(7)).value_or(Acknowledgement());
    return silence;
}

bool isWorseThanAcknowledged(const Acknowledgement &acknowledged, const AlertInstance &instance)
{
    const auto values = readAlertValues(instance.value);
    const auto value = values.find(acknowledged.refId);
    return value != values.end() &&
           (value->second < acknowledged.lowest.value_or(value->second) || value->second > acknowledged.highest.value_or(value->second));
}

/// True if that changes @p silence.
bool followInstance(Silence &silence, Acknowledgement &acknowledged, const AlertInstance &instance, qint64 now, bool isMissingWell)
{
    const qint64 before = silence.endsAt;
    if (instance.isFiring()) {
        acknowledged.hasWorsened = isWorseThanAcknowledged(acknowledged, instance);
        silence.endsAt = acknowledged.hasWorsened ? now : silence.startsAt + Acknowledgement::longest;
    } else {
        const bool isGone = instance.state == AlertState::Pending || instance.reason == "Paused" || instance.reason == "Error" ||
                            (instance.reason == "MissingSeries" && !isMissingWell);
        silence.endsAt = std::min(before, now + (isGone ? acknowledged.idleMs : 0));
    }
    return silence.endsAt != before;
}

} // namespace

Result<qint64> SilencesStore::now()
{
    return m_database.selectOne(u"SELECT DBNOW"_s, {}, [](const Row &row) { return row.integer(0); })
        .map([](const std::optional<qint64> &time) { return time.value_or(0); });
}

Result<std::vector<Silence>> SilencesStore::list(OrgId orgId, qint64 endingAfter)
{
    return select(u" AND ends_at > ? ORDER BY ends_at DESC, id"_s, {orgId, endingAfter});
}

Result<std::vector<Silence>> SilencesStore::select(const QString &conditions, const SqlValues &values)
{
    return m_database.select(selectSilence + conditions, values, readSilence);
}

Result<std::vector<Silence>> SilencesStore::forFlush(OrgId orgId, qint64 now)
{
    constexpr qint64 week = 7 * 86'400'000LL;
    return select(u" AND ends_at > ? AND starts_at <= ? AND (ends_at > ? OR acknowledged_rule <> '') ORDER BY starts_at, id"_s,
                  {orgId, now - week, now, now});
}

Result<void> SilencesStore::followAcknowledged(OrgId orgId, const QString &ruleUid, const std::vector<const AlertInstance *> &changed,
                                               bool isMissingWell)
{
    if (changed.empty())
        return {};
    auto silences = select(u" AND ends_at > SCANNOW AND acknowledged_rule = ? {forupdate}"_s, {orgId, ruleUid});
    if (!silences || silences->empty())
        return silences.map([](const auto &) {});
    const auto time = now();
    if (!time)
        return tl::unexpected(time.error());
    for (Silence &silence : *silences) {
        const auto instance = std::ranges::find_if(changed, [&](const AlertInstance *each) { return silence.covers(*each); });
        if (instance == changed.end() || !silence.acknowledgement ||
            !followInstance(silence, *silence.acknowledgement, **instance, *time, isMissingWell))
            continue;
        if (auto stored = put(orgId, silence); !stored)
            return stored;
    }
    return {};
}

Result<std::optional<Silence>> SilencesStore::find(OrgId orgId, const QString &id)
{
    return m_database.selectOne(selectSilence + u" AND id = ?"_s, {orgId, id}, readSilence);
}

Result<void> SilencesStore::put(OrgId orgId, const Silence &silence)
{
    const SqlValues values{SqlValue::text(matchersJson(storedMatchers(silence.matchers))),
                           silence.startsAt,
                           silence.endsAt,
                           silence.createdBy,
                           silence.comment,
                           silence.acknowledgement ? silence.acknowledgement->ruleUid : QString(),
                           silence.acknowledgement ? SqlValue::text(jsonOf(*silence.acknowledgement)) : SqlValue(std::nullopt),
                           silence.id,
                           orgId};
    const auto updated =
        m_database.execute(u"UPDATE alert_silence SET matchers = ?, starts_at = ?, ends_at = ?, created_by = ?, comment = ?,"
                           " acknowledged_rule = ?, acknowledgement = ?, updated_at = DBNOW WHERE id = ? AND org_id = ?"_s,
                           values);
    if (!updated || *updated > 0)
        return updated.map([](qint64) {});
    return m_database
        .execute(u"INSERT INTO alert_silence (matchers, starts_at, ends_at, created_by, comment, acknowledged_rule, acknowledgement,"
                 " id, org_id, updated_at) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, DBNOW)"_s,
                 values)
        .map([](qint64) {});
}

Result<void> SilencesStore::removeOld(OrgId orgId, qint64 endedBefore)
{
    return m_database.execute(u"DELETE FROM alert_silence WHERE org_id = ? AND ends_at < ?"_s, {orgId, endedBefore}).map([](qint64) {});
}

} // namespace mdash

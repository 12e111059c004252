#include "features/alerting/alerts/silencesstore.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/alerting/alerts/silenceindex.h"
#include "frames/alertvalues.h"
#include "platform/storage/affectedobjects.h"
#include "platform/storage/columns.h"
#include "platform/storage/dialect.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

// The key is qualified because it is not a number.
const DeclaredTables silenceTables{{.name = u"alert_silence"_s,
                                    .copied = Copied::Writable,
                                    .alerting = AlertingUse::Reads,
                                    .audited = {{"silence"_L1, "alert_silence.id"_L1, "comment"_L1}},
                                    .isAmendedByRules = true}};

template<>
inline constexpr auto members<Acknowledgement> =
    MemberList{member("ruleUid", &Acknowledgement::ruleUid),     member("labelsHash", &Acknowledgement::labelsHash),
               member("refId", &Acknowledgement::refId),         member("lowest", &Acknowledgement::lowest),
               member("highest", &Acknowledgement::highest),     member("idleMs", &Acknowledgement::idleMs),
               member("worsened", &Acknowledgement::hasWorsened)};

namespace {

constexpr Columns silenceColumns({"id", "matchers", "starts_at", "ends_at", "updated_at", "created_by", "comment", "acknowledgement",
                                  "creator_id"});
const QString selectSilence = silenceColumns.select(u"FROM alert_silence WHERE org_id = ?"_s);

Silence readSilence(const Row &row)
{
    Silence silence{.id = row.text(silenceColumns["id"]),
                    .startsAt = fromEpochMillis(row.integer(silenceColumns["starts_at"])),
                    .endsAt = fromEpochMillis(row.integer(silenceColumns["ends_at"])),
                    .updatedAt = fromEpochMillis(row.integer(silenceColumns["updated_at"])),
                    .createdBy = row.text(silenceColumns["created_by"]),
                    .comment = row.text(silenceColumns["comment"])};
    const auto document = JsonDocument::parse(row.utf8(silenceColumns["matchers"]));
    if (auto matchers = document.and_then([](const JsonDocument &json) { return readMatchers(json.root(), ReadFrom::Storage); }))
        silence.matchers = *std::move(matchers);
    if (!row.isNull(silenceColumns["acknowledgement"]))
        silence.acknowledgement = readResponse<Acknowledgement>(row.utf8(silenceColumns["acknowledgement"])).value_or(Acknowledgement());
    return silence;
}

bool isWorseThanAcknowledged(const Acknowledgement &acknowledged, const AlertInstance &instance)
{
    const auto values = readAlertValues(instance.value);
    const auto value = values.find(acknowledged.refId);
    return value != values.end() &&
           (value->second < acknowledged.lowest.value_or(value->second) || value->second > acknowledged.highest.value_or(value->second));
}

/// Returns true if @p silence was changed.
bool updateForInstance(Silence &silence, Acknowledgement &acknowledged, const AlertInstance &instance, TimePoint now, bool isMissingNormal)
{
    const TimePoint before = silence.endsAt;
    if (instance.isFiring()) {
        acknowledged.hasWorsened = isWorseThanAcknowledged(acknowledged, instance);
        silence.endsAt = acknowledged.hasWorsened ? now : silence.startsAt + Acknowledgement::maxDuration;
    } else {
        const bool isGone =
            instance.state == AlertState::Pending || instance.reason == "Error" || (instance.reason == "MissingSeries" && !isMissingNormal);
        silence.endsAt = std::min(before, now + Millis(isGone ? acknowledged.idleMs : 0));
    }
    return silence.endsAt != before;
}

} // namespace

Result<TimePoint> SilencesStore::now()
{
    return m_database.selectOne(u"SELECT DBNOW"_s, {}, [](const Row &row) { return row.integer(0); })
        .map([](const std::optional<qint64> &time) { return fromEpochMillis(time.value_or(0)); });
}

Result<std::vector<Silence>> SilencesStore::list(OrgId orgId, TimePoint endingAfter)
{
    return select(u" AND ends_at > ? ORDER BY ends_at DESC, id"_s, {orgId, epochMillisOf(endingAfter)});
}

Result<std::vector<Silence>> SilencesStore::select(const QString &conditions, const SqlValues &values)
{
    return m_database.select(selectSilence + conditions, values, readSilence);
}

/// Every release changes one of the summed columns when it edits a silence. Unlike a counter, the totals also reveal lost commits, a
/// restore, and silences that have started or ended.
Result<std::shared_ptr<SilenceIndex>> SilencesStore::current(OrgId orgId, TimePoint now)
{
    constexpr std::chrono::weeks week{1};
    const QString isCurrent = u" AND ends_at > ? AND starts_at <= ? AND (ends_at > ? OR acknowledged_rule <> '')"_s;
    const SqlValues values{orgId, epochMillisOf(now - week), epochMillisOf(now), epochMillisOf(now)};
    const auto stored = TRY(m_database.selectOne(
        u"SELECT COUNT(*), COALESCE(SUM(starts_at), 0), COALESCE(SUM(ends_at), 0), COALESCE(SUM(updated_at), 0),"
        " COALESCE(SUM(creator_id), 0) FROM alert_silence WHERE org_id = ?"_s +
            isCurrent,
        values, [](const Row &row) { return std::array{row.integer(0), row.integer(1), row.integer(2), row.integer(3), row.integer(4)}; }));
    Cached &cached = m_current[orgId];
    if (cached.index && stored == cached.totals)
        return cached.index;
    decltype(cached.totals) totals{}; // of the rows that are read, which may have changed again
    auto silences = TRY(m_database.select(selectSilence + isCurrent + u" ORDER BY starts_at, id"_s, values, [&](const Row &row) {
        const std::array<qint64, 5> own{1, row.integer(silenceColumns["starts_at"]), row.integer(silenceColumns["ends_at"]),
                                        row.integer(silenceColumns["updated_at"]), row.integer(silenceColumns["creator_id"])};
        std::ranges::transform(totals, own, totals.begin(), std::plus());
        return readSilence(row);
    }));
    cached = {totals, std::make_shared<SilenceIndex>(std::move(silences))};
    return cached.index;
}

Result<void> SilencesStore::updateAcknowledged(OrgId orgId, const QString &ruleUid, const std::vector<const AlertInstance *> &changed,
                                               bool isMissingNormal)
{
    if (changed.empty())
        return {};
    const QString ofRule = u" AND ends_at > SCANNOW AND acknowledged_rule = ?"_s;
    auto silences = TRY(select(ofRule, {orgId, ruleUid})); // without a lock, so that a locked table does not stop all rules
    if (!silences.empty())
        silences = TRY(select(ofRule + u" {forupdate}"_s, {orgId, ruleUid}));
    if (silences.empty())
        return {};
    const auto time = TRY(now());
    for (Silence &silence : silences) {
        const auto instance = std::ranges::find_if(changed, [&](const AlertInstance *each) { return silence.covers(*each); });
        if (instance == changed.end() || !silence.acknowledgement ||
            !updateForInstance(silence, *silence.acknowledgement, **instance, time, isMissingNormal))
            continue;
        TRY(put(orgId, silence));
    }
    return {};
}

Result<std::optional<Silence>> SilencesStore::find(OrgId orgId, const QString &id)
{
    return m_database.selectOne(selectSilence + u" AND id = ?"_s, {orgId, id}, readSilence);
}

Result<void> SilencesStore::put(OrgId orgId, const Silence &silence)
{
    const ColumnValues changes{
        {"matchers", SqlValue::text(matchersJson(silence.matchers))},
        {"starts_at", silence.startsAt},
        {"ends_at", silence.endsAt},
        {"created_by", silence.createdBy},
        {"comment", silence.comment},
        {"acknowledged_rule", silence.acknowledgement ? silence.acknowledgement->ruleUid : QString()},
        {"acknowledgement", silence.acknowledgement ? SqlValue::text(jsonOf(*silence.acknowledgement)) : SqlValue(std::nullopt)},
        {"updated_at", SqlExpression("DBNOW")},
    };
    const qint64 updated =
        TRY(m_database.execute(changes.update(u"alert_silence"_s, u"id = ? AND org_id = ?"_s), changes.values({silence.id, orgId})));
    TRY(noteAffectedObject(m_database, "silence", updated > 0 ? ObjectChange::Changed : ObjectChange::Created, silence.id,
                           silence.comment));
    if (updated > 0)
        return {};
    const ColumnValues row = changes.with({{"id", silence.id}, {"org_id", orgId}});
    TRY(m_database.execute(row.insertInto(u"alert_silence"_s), row.values()));
    return {};
}

Result<void> SilencesStore::setCreator(const QString &id, UserId creator, const QString &author)
{
    TRY(m_database.execute(u"UPDATE alert_silence SET creator_id = ?, created_by = ? WHERE id = ?"_s, {creator, author, id}));
    return {};
}

Result<std::vector<std::pair<Silence, UserId>>> SilencesStore::possiblyCreatedBy(OrgId orgId, UserId user)
{
    const QString conditions = u" AND ends_at > SCANNOW AND creator_id NOT IN (SELECT u.id FROM user_account u WHERE u.id <> ?"
                               " AND u.is_service_account = 0) ORDER BY ends_at, id"_s;
    return m_database.select(selectSilence + conditions, {orgId, user},
                             [](const Row &row) { return std::pair(readSilence(row), row.id<UserId>(silenceColumns["creator_id"])); });
}

Result<void> SilencesStore::removeOld(OrgId orgId, TimePoint endedBefore)
{
    TRY(m_database.execute(u"DELETE FROM alert_silence WHERE org_id = ? AND ends_at < ?"_s, {orgId, epochMillisOf(endedBefore)}));
    return {};
}

} // namespace mdash

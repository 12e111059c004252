#include "features/alerting/states/alertstatesstore.h"

#include "base/json.h"
#include "base/try.h"
#include "features/alerting/states/evaluationprogress.h"
#include "features/alerting/states/uidcondition.h"
#include "platform/storage/columns.h"
#include "platform/storage/pruning.h"
#include "platform/storage/tabledeclaration.h"

#include <QSet>

#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables alertStateTables{
    {.name = u"alert_instance"_s,
     .copied = Copied::Writable,
     .alerting = AlertingUse::Updates,
     .unhashed = {u"labels"_s, u"annotations"_s, u"value"_s, u"witnesses"_s, u"ruled_out_hash"_s}},
    {.name = u"alert_rule_state"_s,
     .copied = Copied::Writable,
     .alerting = AlertingUse::Updates,
     .unhashed = {u"normal"_s, u"last_error"_s, u"error_reason"_s}},
    {u"alert_transition"_s, Copied::Empty, AlertingUse::Inserts},
};

namespace {

constexpr std::size_t maxNormalBytes = 1u << 20; // as text

constexpr Columns alertInstanceColumns({"org_id", "rule_uid", "labels_hash", "labels", "annotations", "state", "reason", "value",
                                        "starts_at", "since", "resolved_at", "last_tick", "witnesses"});
constexpr Columns ruleStateColumns({"org_id",
                                    "rule_uid",
                                    "version",
                                    "epoch",
                                    "last_tick",
                                    "rule_version",
                                    "config_version",
                                    "health",
                                    "last_error",
                                    "normal",
                                    {"error_reason", errorReasonColumn.data()}});

AlertRuleState readRuleState(const Row &row)
{
    AlertRuleState state;
    state.orgId = row.id<OrgId>(ruleStateColumns["org_id"]);
    state.ruleUid = row.text(ruleStateColumns["rule_uid"]);
    state.version = row.integer(ruleStateColumns["version"]);
    state.epoch = row.integer(ruleStateColumns["epoch"]);
    state.lastTick = fromEpochMillis(row.integer(ruleStateColumns["last_tick"]));
    state.ruleVersion = static_cast<int>(row.integer(ruleStateColumns["rule_version"]));
    state.configVersion = row.integer(ruleStateColumns["config_version"]);
    state.health = row.utf8(ruleStateColumns["health"]);
    state.lastError = row.utf8(ruleStateColumns["last_error"]);
    state.normal = unpackNormal(row.bytes(ruleStateColumns["normal"]));
    state.errorReason = row.text(ruleStateColumns["error_reason"]);
    return state;
}

} // namespace

QString instanceColumns(const QString &table)
{
    return alertInstanceColumns.list(table);
}

AlertInstance readInstance(const Row &row, int first)
{
    AlertInstance instance;
    instance.orgId = row.id<OrgId>(first + alertInstanceColumns["org_id"]);
    instance.ruleUid = row.text(first + alertInstanceColumns["rule_uid"]);
    instance.labelsHash = row.utf8(first + alertInstanceColumns["labels_hash"]);
    instance.labels = readLabels(row.utf8(first + alertInstanceColumns["labels"]));
    instance.annotations = readLabels(row.utf8(first + alertInstanceColumns["annotations"]));
    instance.state = alertStateOf(row.text(first + alertInstanceColumns["state"]));
    instance.reason = row.utf8(first + alertInstanceColumns["reason"]);
    instance.value = row.utf8(first + alertInstanceColumns["value"]);
    instance.startsAt = fromEpochMillis(row.integer(first + alertInstanceColumns["starts_at"]));
    instance.since = fromEpochMillis(row.integer(first + alertInstanceColumns["since"]));
    if (const auto resolvedAt = row.optionalInteger(first + alertInstanceColumns["resolved_at"]))
        instance.resolvedAt = fromEpochMillis(*resolvedAt);
    instance.lastTick = fromEpochMillis(row.integer(first + alertInstanceColumns["last_tick"]));
    for (const QString &word : row.text(first + alertInstanceColumns["witnesses"]).split(u' ', Qt::SkipEmptyParts))
        instance.witnesses.push_back({word.sliced(1).toUInt(nullptr, 16), word.startsWith(u'+')});
    return instance;
}

QString witnessesText(const AlertInstance &instance)
{
    QStringList words;
    for (const AlertWitness &each : instance.witnesses)
        words.append((each.isTrue ? u'+' : u'-') + QString::number(each.server, 16));
    return words.join(u' ');
}

QByteArray packNormal(const NormalInstances &normal)
{
    std::string text = "[";
    for (const Labels &labels : normal.labels) {
        text += text.size() > 1 ? "," : "";
        text += writeLabels(labels);
        if (text.size() > maxNormalBytes)
            break;
    }
    text = text.size() > maxNormalBytes || normal.count != static_cast<qint64>(normal.labels.size()) ? std::to_string(normal.count)
                                                                                                     : text + ']';
    return qCompress(QByteArray::fromStdString(text));
}

NormalInstances unpackNormal(const QByteArray &packed)
{
    NormalInstances normal;
    const auto document =
        packed.isEmpty() ? Result<JsonDocument>(fail(ErrorCode::InvalidInput, {})) : JsonDocument::parse(qUncompress(packed).toStdString());
    if (!document)
        return normal;
    const JsonValue root = document->root();
    for (const JsonValue &one : root.elements()) {
        Labels &labels = normal.labels.emplace_back();
        for (const auto &[name, value] : one.members())
            labels.emplace(name, value.string());
    }
    normal.count = root.isArray() ? static_cast<qint64>(normal.labels.size()) : root.integer();
    return normal;
}

Result<std::vector<AlertRuleState>> AlertStatesStore::read(const QString &where, const SqlValues &values, const QStringList &onlyUids)
{
    const QSet<QString> wanted(onlyUids.begin(), onlyUids.end());
    const QString sql = ruleStateColumns.select(u"FROM alert_rule_state%1 ORDER BY org_id, rule_uid"_s).arg(where);
    std::vector<AlertRuleState> states;
    TRY(m_database.forEach(sql, values, [&](const Row &row) {
        if (wanted.isEmpty() || wanted.contains(row.text(ruleStateColumns["rule_uid"])))
            states.push_back(readRuleState(row));
    }));
    std::map<std::pair<OrgId, QString>, AlertRuleState *> byRule;
    for (AlertRuleState &state : states)
        byRule.emplace(std::pair(state.orgId, state.ruleUid), &state);
    TRY(m_database.forEach(
        u"SELECT %1 FROM alert_instance%2 ORDER BY org_id, rule_uid, labels_hash"_s.arg(instanceColumns(u"alert_instance"_s), where),
        values, [&](const Row &row) {
            AlertInstance instance = readInstance(row);
            if (const auto state = byRule.find({instance.orgId, instance.ruleUid}); state != byRule.end())
                state->second->instances.push_back(std::move(instance));
        }));
    return states;
}

Result<std::vector<AlertRuleState>> AlertStatesStore::all()
{
    return read({}, {});
}

Result<std::vector<AlertRuleState>> AlertStatesStore::of(OrgId orgId, const QStringList &ruleUids)
{
    SqlValues values{orgId};
    const QString narrowed = ruleUids.isEmpty() ? QString() : narrowToUids(u"rule_uid"_s, ruleUids, values);
    return read(u" WHERE org_id = ?"_s + narrowed, values, ruleUids);
}

Result<std::optional<AlertRuleState>> AlertStatesStore::find(OrgId orgId, const QString &ruleUid)
{
    return read(u" WHERE org_id = ? AND rule_uid = ?"_s, {orgId, ruleUid}).map([](std::vector<AlertRuleState> states) {
        return states.empty() ? std::nullopt : std::optional(std::move(states.front()));
    });
}

Result<std::optional<AlertInstance>> AlertStatesStore::instance(OrgId orgId, const QString &ruleUid, const std::string &labelsHash)
{
    return m_database.selectOne(
        u"SELECT %1 FROM alert_instance i WHERE org_id = ? AND rule_uid = ? AND labels_hash = ?"_s.arg(instanceColumns(u"i"_s)),
        {orgId, ruleUid, SqlValue::text(labelsHash)}, [](const Row &row) { return readInstance(row); });
}

Result<std::map<std::pair<OrgId, QString>, qint64>> AlertStatesStore::versions()
{
    std::map<std::pair<OrgId, QString>, qint64> all;
    TRY(m_database.forEach(u"SELECT org_id, rule_uid, version FROM alert_rule_state"_s, {},
                           [&](const Row &row) { all.emplace(std::pair(row.id<OrgId>(0), row.text(1)), row.integer(2)); }));
    return all;
}

Result<std::vector<AlertInstance>> AlertStatesStore::firing(OrgId orgId)
{
    return m_database.select(u"SELECT %1 FROM alert_instance i WHERE org_id = ? AND state NOT IN ('Normal', 'Pending')"
                             " ORDER BY rule_uid, labels_hash"_s.arg(instanceColumns(u"i"_s)),
                             {orgId}, [](const Row &row) { return readInstance(row); });
}

Result<std::string> AlertStatesStore::ownRoutes(OrgId orgId, const QString &ruleUid)
{
    std::string routes;
    TRY(m_database.forEach(u"SELECT DISTINCT g.own_route FROM alert_group_member m JOIN alert_group g ON g.group_id = m.group_id"
                           " WHERE m.org_id = ? AND m.rule_uid = ? AND g.own_route <> ''"_s,
                           {orgId, ruleUid}, [&](const Row &row) { routes += (routes.empty() ? '[' : ',') + row.utf8(0); }));
    return routes.empty() ? routes : routes + ']';
}

Result<std::vector<AlertStatesStore::Change>> AlertStatesStore::changes(TimePoint after, TimePoint to, qint64 limit)
{
    return m_database.select(
        u"SELECT org_id, rule_uid, labels_hash, tick, to_state FROM alert_transition WHERE tick > ? AND tick <= ? LIMIT ?"_s,
        {epochMillisOf(after), epochMillisOf(to), limit}, [](const Row &row) {
            return Change{row.id<OrgId>(0), row.text(1), row.utf8(2), fromEpochMillis(row.integer(3)), alertStateOf(row.text(4))};
        });
}

Result<std::vector<AlertRuleState>> AlertStatesStore::withoutRule()
{
    const auto deleted = TRY(
        m_database.select(u"SELECT org_id, rule_uid FROM alert_rule_state WHERE NOT EXISTS"
                          " (SELECT 1 FROM alert_rule WHERE alert_rule.org_id = alert_rule_state.org_id AND alert_rule.uid = rule_uid)"_s,
                          {}, [](const Row &row) { return std::pair(row.id<OrgId>(0), row.text(1)); }));
    std::vector<AlertRuleState> states;
    for (const auto &[orgId, ruleUid] : deleted) {
        auto state = TRY(find(orgId, ruleUid));
        if (state)
            states.push_back(std::move(*state));
    }
    return states;
}

Result<void> AlertStatesStore::remove(OrgId orgId, const QString &ruleUid, qint64 version)
{
    const QString row = u"FROM alert_rule_state WHERE org_id = ? AND rule_uid = ? AND version = ?"_s;
    return m_database.transact([&](Transaction &) -> Result<void> {
        const auto unlocked = TRY(m_database.selectOne(u"SELECT 1 %1 {forupdate} {skiplocked}"_s.arg(row), {orgId, ruleUid, version},
                                                       [](const Row &) { return true; }));
        if (unlocked)
            TRY(m_database.execute("DELETE "_L1 + row, {orgId, ruleUid, version}));
        return {};
    });
}

Result<qint64> AlertStatesStore::removeOld(qint64 limit)
{
    constexpr qint64 historyRetention = Millis(std::chrono::days(30)).count(), endedRetention = Millis(std::chrono::minutes(15)).count();
    const QStringList ofAlert{u"org_id"_s, u"rule_uid"_s, u"labels_hash"_s};
    const auto history = TRY(deleteSelected(
        m_database, u"alert_transition"_s, ofAlert + QStringList{u"tick"_s},
        u"SELECT org_id, rule_uid, labels_hash, tick FROM alert_transition t WHERE tick < SCANNOW - ?"
        " AND (to_state = 'Normal' OR EXISTS (SELECT 1 FROM alert_transition n WHERE n.org_id = t.org_id AND n.rule_uid = t.rule_uid"
        " AND n.labels_hash = t.labels_hash AND n.tick > t.tick AND n.tick < SCANNOW - ?)) ORDER BY tick LIMIT ?"_s,
        {historyRetention, historyRetention, limit}));
    const QString hasEnded = u"state = 'Normal' AND last_tick < SCANNOW - ? AND NOT EXISTS (SELECT 1 FROM alert_group_member m"
                             " WHERE m.org_id = alert_instance.org_id AND m.rule_uid = alert_instance.rule_uid"
                             " AND m.labels_hash = alert_instance.labels_hash)"_s;
    const auto instances = TRY(pruneRows(m_database, {u"alert_instance"_s, hasEnded, {endedRetention}, ofAlert}, limit));
    return std::max(instances, history);
}

Result<EvaluationProgress> AlertStatesStore::progress()
{
    return EvaluationProgress::read(m_database);
}

} // namespace mdash

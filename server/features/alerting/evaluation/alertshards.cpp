#include "features/alerting/evaluation/alertshards.h"

#include "platform/cluster/nodemembership.h"
#include "platform/crypto/digest.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 othersAfter = 2'000; // ms that a free shard waits for the node that should have it
constexpr int firstRelease = 2; // of programs that evaluate

QStringView nodeOf(const QString &owner)
{
    return QStringView(owner).left(owner.indexOf(u'/'));
}

/// Rendezvous hashing: each node gets its share, and one that comes or goes moves only its own.
QString wantedHolder(int shard, const std::vector<QString> &evaluators, EvaluationMode mode, const QString &except)
{
    QString best;
    QByteArray highest;
    for (const QString &one : evaluators) {
        const QByteArray score = sha256(u"%1 %2"_s.arg(mode == EvaluationMode::Single ? 0 : shard).arg(nodeOf(one)).toUtf8());
        if (nodeOf(one) != nodeOf(except) && score > highest) {
            highest = score;
            best = one;
        }
    }
    return best;
}

/// The evaluators without those that cannot reach a source of @p shard which another of them reaches.
std::vector<QString> fitHolders(int shard, const AlertClusterLook &look, EvaluationMode mode,
                                const AlertShards::ShardsOfSources &shardsOfSources)
{
    std::vector<QString> fit = look.evaluators;
    for (const auto &[source, shards] : shardsOfSources) {
        const auto reach = look.sources.find(source);
        if (reach == look.sources.end() || (mode != EvaluationMode::Single && !shards.contains(shard)))
            continue;
        if (std::ranges::any_of(fit, [&](const QString &node) { return reach->second.answered.contains(node); }))
            std::erase_if(fit, [&](const QString &node) { return reach->second.failing.contains(node); });
    }
    return fit;
}

/// @p row has "owner source" as its text.
void readReach(AlertClusterLook &look, const Row &row)
{
    const QString owner = row.text(2).section(u' ', 0, 0);
    SourceReach &reach = look.sources[{row.id<OrgId>(1), row.text(2).section(u' ', 1).toStdString()}];
    if (row.integer(3) > 0)
        reach.failing[owner] = row.integer(3);
    else
        reach.answered.insert(owner);
}

SqlValues withShards(SqlValues values, const std::vector<int> &shards)
{
    values.insert(values.end(), shards.begin(), shards.end());
    return values;
}

QString shardMarks(const std::vector<int> &shards)
{
    return QStringList(static_cast<qsizetype>(shards.size()), u"?"_s).join(u", "_s);
}

} // namespace

Result<AlertClusterLook> lookAtAlertCluster(Database &database)
{
    AlertClusterLook look;
    return database
        .forEach(u"SELECT 0, shard, owner, epoch, lease_until, evaluated_to, DBNOW FROM alert_shard"
                 " UNION ALL SELECT 1, incarnation, node_id, 0, 0, 0, 0 FROM cluster_node"
                 " WHERE state = 'ready' AND heartbeat_at >= SCANNOW - ? AND release_no >= ? AND detail NOT LIKE '%\"evaluates\":false%'"
                 " UNION ALL SELECT 2, last_no, kind, 0, 0, 0, 0 FROM alert_change"
                 " UNION ALL SELECT 3, org_id, owner || ' ' || source_uid, failing_since, 0, 0, 0 FROM alert_source_reach"_s,
                 {static_cast<qint64>(NodeMembership::goneAfter.count()), firstRelease},
                 [&](const Row &row) {
                     if (row.integer(0) == 0) {
                         look.shards.at(static_cast<std::size_t>(row.integer(1))) = {row.text(2), row.integer(3), row.integer(4),
                                                                                     row.integer(5)};
                         look.now = row.integer(6);
                     } else if (row.integer(0) == 1) {
                         look.evaluators.push_back(u"%1/%2"_s.arg(row.text(2)).arg(row.integer(1)));
                     } else if (row.integer(0) == 3) {
                         readReach(look, row);
                     } else {
                         (row.text(2) == "rules"_L1 ? look.rulesChange : look.configChange) = row.integer(1);
                     }
                 })
        .map([&] {
            std::ranges::sort(look.evaluators);
            const auto isGone = [&](const QString &node) { return !std::ranges::binary_search(look.evaluators, node); };
            for (auto &[source, reach] : look.sources) {
                std::erase_if(reach.answered, isGone);
                std::erase_if(reach.failing, [&](const auto &each) { return isGone(each.first); });
            }
            return std::move(look);
        });
}

AlertShards::AlertShards(QString owner, EvaluationMode mode, const BootClock &clock)
    : m_owner(std::move(owner)), m_mode(mode), m_clock(clock), m_changedAt(clock.now()), m_movedAt(clock.now()), m_renewedAt(clock.now())
{}

/// Who let a lease run out, or gave a shard away, is not the one who should have it now.
ShardPlan AlertShards::plan(const AlertClusterLook &look, const QString &owner, EvaluationMode mode, bool isSettled, bool takesOver,
                            const ShardsOfSources &shardsOfSources)
{
    ShardPlan plan;
    for (int number = 0; number < AlertGrid::shards; ++number) {
        const AlertClusterLook::Shard &shard = look.shards[static_cast<std::size_t>(number)];
        const bool isFree = shard.leaseUntil < look.now;
        const bool isOwnOlder = shard.owner != owner && nodeOf(shard.owner) == nodeOf(owner); // that process is dead, since this one lives
        const std::vector<QString> fit = fitHolders(number, look, mode, shardsOfSources);
        const bool isBlind = fit.size() < look.evaluators.size() && !std::ranges::binary_search(fit, owner);
        if (isOwnOlder && !isFree) { // where others evaluate too, they know the results that it has missed
            const bool othersKnow = mode == EvaluationMode::All && !wantedHolder(number, look.evaluators, mode, owner).isEmpty();
            (othersKnow ? plan.give : plan.take).push_back(number);
        } else if (isBlind) {
            if (shard.owner == owner && !isFree)
                plan.give.push_back(number);
        } else if (isFree) {
            const bool isLate = look.now - shard.leaseUntil >= othersAfter;
            if (takesOver && (isLate || wantedHolder(number, fit, mode, shard.owner) == owner))
                plan.take.push_back(number);
        } else if (shard.owner == owner && isSettled && mode != EvaluationMode::Single && plan.give.size() < mostMoves) {
            const QString wanted = wantedHolder(number, fit, mode, {});
            if (!wanted.isEmpty() && wanted != owner)
                plan.give.push_back(number);
        }
    }
    return plan;
}

void AlertShards::note(const AlertClusterLook &look)
{
    for (std::size_t i = 0; i < look.shards.size(); ++i)
        m_epochs[i] = look.shards[i].owner == m_owner && look.shards[i].leaseUntil >= look.now ? look.shards[i].epoch : 0;
}

/// Not for a while after the database's clock has jumped: leases that seem to be over are not.
bool AlertShards::takesOver(const AlertClusterLook &look)
{
    const Millis lead = Millis(look.now) - m_clock.now();
    if (m_databaseLead && std::chrono::abs(lead - *m_databaseLead) > clockJump)
        m_suspendedTo = m_clock.now() + suspension;
    m_databaseLead = lead;
    return m_clock.now() >= m_suspendedTo;
}

Result<AlertClusterLook> AlertShards::run(Database &database, bool mayHold)
{
    auto look = lookAtAlertCluster(database);
    if (!look)
        return look;
    if (std::exchange(m_evaluators, look->evaluators) != look->evaluators)
        m_changedAt = m_clock.now();
    note(*look);
    if (!mayHold)
        return heldCount() == 0 ? look : giveBack(database).and_then([&] { return Result<AlertClusterLook>(std::move(look)); });
    const bool mayMove = m_clock.now() - m_changedAt >= settled && m_clock.now() - m_movedAt >= renewEvery;
    const ShardPlan planned = plan(*look, m_owner, m_mode, mayMove, takesOver(*look), m_shardsOfSources);
    if (!planned.give.empty()) {
        m_movedAt = m_clock.now();
        if (const auto done = give(database, planned.give); !done)
            return tl::unexpected(done.error());
    }
    if (planned.take.empty())
        return look;
    const auto taken = database.execute(
        u"UPDATE alert_shard SET epoch = epoch + 1, owner = ?, lease_until = DBNOW + ?"
        " WHERE (lease_until < DBNOW OR (owner <> ? AND owner LIKE ?)) AND shard IN (%1)"_s.arg(shardMarks(planned.take)),
        withShards({m_owner, static_cast<qint64>(leaseTime.count()), m_owner, nodeOf(m_owner).toString() + u"/%"_s}, planned.take));
    if (!taken)
        return tl::unexpected(taken.error());
    look = lookAtAlertCluster(database); // tells the epochs
    if (look)
        note(*look);
    return look;
}

Result<void> AlertShards::renewDue(Database &database, qint64 recordedTo)
{
    if (heldCount() == 0 || m_clock.now() - m_renewedAt < renewEvery)
        return {};
    m_renewedAt = m_clock.now();
    return database
        .execute(u"UPDATE alert_shard SET lease_until = DBNOW + ?, evaluated_to = CASE WHEN evaluated_to < ? THEN ? ELSE evaluated_to END"
                 " WHERE owner = ? AND lease_until >= DBNOW"_s,
                 {static_cast<qint64>(leaseTime.count()), recordedTo, recordedTo, m_owner})
        .map([](qint64) {});
}

Result<void> AlertShards::give(Database &database, const std::vector<int> &shards)
{
    for (const int shard : shards)
        m_epochs[static_cast<std::size_t>(shard)] = 0;
    return database.transact([&](Transaction &transaction) {
        transaction.publish(u"node"_s, nodeOf(m_owner).toString());
        return database
            .execute(u"UPDATE alert_shard SET lease_until = DBNOW - 1 WHERE owner LIKE ? AND lease_until >= DBNOW AND shard IN (%1)"_s.arg(
                         shardMarks(shards)),
                     withShards({nodeOf(m_owner).toString() + u"/%"_s}, shards))
            .map([](qint64) {});
    });
}

Result<void> AlertShards::giveBack(Database &database)
{
    std::vector<int> held;
    for (int shard = 0; shard < AlertGrid::shards; ++shard) {
        if (epochOf(shard) > 0)
            held.push_back(shard);
    }
    return held.empty() ? Result<void>() : give(database, held);
}

Result<void> AlertShards::raise(Database &database, int shard, qint64 epoch)
{
    const qint64 present = epochOf(shard);
    const auto raised = database.execute(u"UPDATE alert_shard SET epoch = ? WHERE shard = ? AND owner = ? AND epoch = ?"_s,
                                         {epoch, shard, m_owner, present});
    if (raised && *raised > 0)
        m_epochs[static_cast<std::size_t>(shard)] = epoch;
    return raised.map([](qint64) {});
}

qint64 AlertShards::highestEpoch() const
{
    return std::ranges::max_element(m_epochs, {}, [](const auto &epoch) { return epoch.load(); })->load();
}

int AlertShards::heldCount() const
{
    return static_cast<int>(std::ranges::count_if(m_epochs, [](const auto &epoch) { return epoch > 0; }));
}

} // namespace mdash

#include "features/alerting/evaluation/alertgrouping.h"

#include "features/alerting/evaluation/severalrows.h"
#include "features/alerting/outbox/toldstore.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void AlertGrouping::note(const std::vector<AlertGroupKey> &keys)
{
    for (const AlertGroupKey &key : keys)
        m_groups.try_emplace(key.groupId, Group{key.route->uid, key.labels, key.route->groupWait, key.route->own});
}

void AlertGrouping::add(const AlertInstance &instance)
{
    const auto keys = groupsOf(m_config, instance.labels, m_routes, instance.ruleUid);
    note(keys);
    if (!instance.isFiring())
        return;
    for (const AlertGroupKey &key : keys)
        m_joining.insert({key.groupId, instance.orgId, instance.ruleUid, instance.labelsHash});
}

/// A group takes back what it knows to be told to an integration that it does not have: not if another group goes on with that one.
void AlertGrouping::move(const Member &member, const std::vector<AlertGroupKey> &keys)
{
    m_leaving.insert(member);
    QStringList all;
    for (const AlertGroupKey &key : keys) {
        for (const Recipient &each : recipientsOf(m_config, key.route->receiver))
            all.append(each.integration.uid);
    }
    for (const AlertGroupKey &key : keys) {
        QStringList others = all;
        for (const Recipient &each : recipientsOf(m_config, key.route->receiver))
            others.removeAll(each.integration.uid);
        m_moves[{member.groupId, key.groupId, others}].push_back(toldHashOf(member.ruleUid, member.labelsHash));
    }
}

Result<void> AlertGrouping::regroup(OrgId orgId, const QString &ruleUid)
{
    struct Grouped
    {
        Labels labels;
        std::map<std::string, Group> groups; // by id
    };
    std::map<std::string, Grouped> instances; // by hash
    const auto read = m_database.forEach(
        u"SELECT i.labels_hash, i.labels, g.group_id, g.route_uid, g.group_labels, g.own_route FROM alert_instance i"
        " LEFT JOIN alert_group_member m ON i.org_id = m.org_id AND i.rule_uid = m.rule_uid AND i.labels_hash = m.labels_hash"
        " LEFT JOIN alert_group g ON g.group_id = m.group_id"
        " WHERE i.org_id = ? AND i.rule_uid = ? AND (g.group_id IS NOT NULL OR i.state NOT IN ('Normal', 'Pending'))"_s,
        {orgId, ruleUid}, [&](const Row &row) {
            Grouped &instance = instances[row.utf8(0)];
            instance.labels = readLabels(row.utf8(1));
            if (!row.isNull(2))
                instance.groups[row.utf8(2)] = {row.utf8(3), readLabels(row.utf8(4)), {}, row.utf8(5)};
        });
    for (auto &[hash, instance] : instances) {
        const auto keys = groupsOf(m_config, instance.labels, m_routes, ruleUid);
        for (const AlertGroupKey &key : keys) {
            if (const auto known = instance.groups.extract(key.groupId); !known || known.mapped().ownRoute != key.route->own) {
                note({key});
                m_joining.insert({key.groupId, orgId, ruleUid, hash});
            }
        }
        for (const auto &[old, group] : instance.groups) {
            note(keys);
            m_groups.try_emplace(old, group);
            move({old, orgId, ruleUid, hash}, keys);
        }
    }
    return read;
}

Result<void> AlertGrouping::wake(const std::string &groupId, const Group &group, qint64 tick)
{
    const qint64 first = tick + group.wait.count();
    const SqlValue id = SqlValue::text(groupId);
    const auto update = [&] { // grid_from first: MySQL assigns from left to right
        return m_database.execute(
            u"UPDATE alert_group SET grid_from = CASE WHEN next_flush_at = ? THEN ? ELSE grid_from END,"
            " next_flush_at = CASE WHEN next_flush_at = ? THEN ? ELSE next_flush_at END, own_route = ? WHERE group_id = ?"_s,
            {idle, first, idle, first, SqlValue::text(group.ownRoute), id});
    };
    const auto found = update();
    if (!found || *found > 0)
        return found.map([](qint64) {});
    const auto made =
        m_database.insertIfAbsent(u"alert_group"_s,
                                  {u"group_id"_s, u"org_id"_s, u"route_uid"_s, u"group_labels"_s, u"grid_from"_s, u"next_flush_at"_s,
                                   u"flushes"_s, u"last_why"_s, u"own_route"_s},
                                  {id, m_config.orgId, SqlValue::text(group.routeUid), SqlValue::text(writeLabels(group.labels)), first,
                                   first, 0, QString(), SqlValue::text(group.ownRoute)});
    if (!made || *made)
        return made.map([](bool) {});
    return update().map([](qint64) {}); // somebody else made it meanwhile
}

Result<void> AlertGrouping::touch(qint64 tick)
{
    for (const auto &[groupId, group] : m_groups) {
        if (const auto done = wake(groupId, group, tick); !done)
            return done;
    }
    return {};
}

Result<void> AlertGrouping::join()
{
    for (const auto &[groups, instances] : m_moves) {
        const auto &[from, to, leftOut] = groups;
        if (const auto moved = ToldStore(m_database).move(from, to, instances, leftOut); !moved)
            return moved;
    }
    for (const Member &member : m_leaving) {
        const auto left =
            m_database.execute(u"DELETE FROM alert_group_member WHERE group_id = ? AND org_id = ? AND rule_uid = ? AND labels_hash = ?"_s,
                               {SqlValue::text(member.groupId), member.orgId, member.ruleUid, SqlValue::text(member.labelsHash)});
        if (!left)
            return tl::unexpected(left.error());
    }
    std::vector<SqlValues> rows;
    for (const Member &member : m_joining)
        rows.push_back({SqlValue::text(member.groupId), member.orgId, member.ruleUid, SqlValue::text(member.labelsHash)});
    return writeRows(m_database, rows, [](const Dialect &dialect, qsizetype count) {
        return dialect.insertIfAbsent(u"alert_group_member"_s, {u"group_id"_s, u"org_id"_s, u"rule_uid"_s, u"labels_hash"_s}, {}, count);
    });
}

} // namespace mdash

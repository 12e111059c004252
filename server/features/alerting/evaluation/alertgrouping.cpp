#include "features/alerting/evaluation/alertgrouping.h"

#include "features/alerting/delivery/toldstore.h"
#include "features/alerting/evaluation/severalrows.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void AlertGrouping::note(const std::vector<AlertGroupKey> &keys)
{
    for (const AlertGroupKey &key : keys)
        m_groups.try_emplace(key.groupId, Group{key.route->uid, key.labels, key.route->groupWait});
}

void AlertGrouping::add(const AlertInstance &instance)
{
    const auto keys = groupsOf(m_config, instance.labels);
    note(keys);
    if (!instance.isFiring())
        return;
    for (const AlertGroupKey &key : keys)
        m_joining.insert({key.groupId, instance.orgId, instance.ruleUid, instance.labelsHash});
}

Result<void> AlertGrouping::regroup(OrgId orgId, const QString &ruleUid)
{
    return m_database.forEach(u"SELECT m.group_id, i.labels_hash, i.labels, g.route_uid, g.group_labels FROM alert_group_member m"
                              " JOIN alert_instance i ON i.org_id = m.org_id AND i.rule_uid = m.rule_uid AND i.labels_hash = m.labels_hash"
                              " JOIN alert_group g ON g.group_id = m.group_id WHERE m.org_id = ? AND m.rule_uid = ?"_s,
                              {orgId, ruleUid}, [&](const Row &row) {
                                  const std::string old = row.utf8(0);
                                  const auto keys = groupsOf(m_config, readLabels(row.utf8(2)));
                                  if (std::ranges::find(keys, old, &AlertGroupKey::groupId) != keys.end())
                                      return;
                                  note(keys);
                                  m_groups.try_emplace(old, Group{row.utf8(3), readLabels(row.utf8(4)), {}});
                                  m_leaving.insert({old, orgId, ruleUid, row.utf8(1)});
                                  for (const AlertGroupKey &key : keys) {
                                      m_joining.insert({key.groupId, orgId, ruleUid, row.utf8(1)});
                                      m_moves[{old, key.groupId}].push_back(toldHashOf(ruleUid, row.utf8(1)));
                                  }
                              });
}

Result<void> AlertGrouping::wake(const std::string &groupId, const Group &group, qint64 tick)
{
    const qint64 first = tick + group.wait.count();
    const SqlValue id = SqlValue::text(groupId);
    const auto update = [&] { // grid_from first: MySQL assigns from left to right
        return m_database.execute(u"UPDATE alert_group SET grid_from = CASE WHEN next_flush_at = ? THEN ? ELSE grid_from END,"
                                  " next_flush_at = CASE WHEN next_flush_at = ? THEN ? ELSE next_flush_at END WHERE group_id = ?"_s,
                                  {idle, first, idle, first, id});
    };
    const auto found = update();
    if (!found || *found > 0)
        return found.map([](qint64) {});
    const auto made = m_database.insertIfAbsent(
        u"alert_group"_s,
        {u"group_id"_s, u"org_id"_s, u"route_uid"_s, u"group_labels"_s, u"grid_from"_s, u"next_flush_at"_s, u"flushes"_s, u"last_why"_s},
        {id, m_config.orgId, SqlValue::text(group.routeUid), SqlValue::text(writeLabels(group.labels)), first, first, 0, QString()});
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
        if (const auto moved = ToldStore(m_database).move(groups.first, groups.second, instances); !moved)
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

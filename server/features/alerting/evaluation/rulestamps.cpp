#include "features/alerting/evaluation/rulestamps.h"

#include "base/epochtime.h"
#include "base/try.h"
#include "features/alerting/routing/provenance.h"
#include "platform/crypto/digest.h"
#include "platform/storage/dialect.h"

#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using StampedFolderKey = std::pair<OrgId, QString>;

/// The title of each folder, followed by those of the folders above it.
Result<std::map<StampedFolderKey, QStringList>> readFolderTitleChains(Database &database)
{
    constexpr qsizetype maxDepth = 64; // ends a cycle in damaged data
    struct Folder
    {
        QString parentUid, title;
    };
    std::map<StampedFolderKey, Folder> folders;
    TRY(database.forEach(u"SELECT org_id, uid, parent_uid, title FROM folder"_s, {},
                         [&](const Row &row) { folders[{row.id<OrgId>(0), row.text(1)}] = {row.text(2), row.text(3)}; }));
    std::map<StampedFolderKey, QStringList> chains;
    for (const auto &[key, folder] : folders) {
        QStringList &titles = chains[key];
        for (auto at = folders.find(key); at != folders.end() && titles.size() < maxDepth;
             at = folders.find({key.first, at->second.parentUid}))
            titles.append(at->second.title);
    }
    return chains;
}

} // namespace

QString ruleHashSql(const Dialect &dialect)
{
    return dialect.hashOf(u"org_id uid folder_uid rule_group interval_s title is_paused version provenance definition"_s.split(u' '));
}

Result<RuleStamps> readRuleStamps(Database &database, ShardSet shards, bool isOnlyForPanels)
{
    auto chains = TRY(readFolderTitleChains(database));
    RuleStamps stamps;
    AlertRule group; // of the previous row
    bool isWanted = false;
    QByteArray versions;
    const auto read = [&](const Row &row) {
        const OrgId orgId = row.id<OrgId>(0);
        if (const std::tuple key(orgId, row.text(4), row.text(5)); key != std::tie(group.orgId, group.folderUid, group.group)) {
            std::tie(group.orgId, group.folderUid, group.group) = key;
            isWanted = shards[static_cast<std::size_t>(EvaluationSchedule::of(group).shard)];
        }
        versions.append(QByteArray::number(orgId.value)).append(' ').append(QByteArrayView(row.utf8(1))).append(' ');
        versions.append(QByteArray::number(row.integer(6))).append('\n');
        if (isWanted && (!isOnlyForPanels || row.text(7) == dashboardProvenance))
            stamps.ofShards.push_back(
                {orgId, row.text(1), row.integer(2), fromEpochMillis(row.integer(3)), chains[{orgId, group.folderUid}]});
    };
    TRY(database.forEach(u"SELECT org_id, uid, change_no, updated_at, folder_uid, rule_group, version, provenance FROM alert_rule"
                         " ORDER BY org_id, folder_uid, rule_group, group_index, id"_s,
                         {}, read));
    stamps.hash = crc32(versions);
    return stamps;
}

} // namespace mdash

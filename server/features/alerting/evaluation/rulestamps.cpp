#include "features/alerting/evaluation/rulestamps.h"

#include "base/epochtime.h"
#include "base/try.h"
#include "features/operations/compatibility/compatibilitystore.h"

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

Result<std::vector<RuleStamp>> readRuleStamps(Database &database)
{
    const Behaviour behaviour = TRY(CompatibilityStore(database).behaviour());
    const bool ignoresPending = TRY(CompatibilityStore(database).ignoresPending());
    auto chains = TRY(readFolderTitleChains(database));
    const auto read = [&](const Row &row) {
        const OrgId orgId = row.id<OrgId>(0);
        return RuleStamp{orgId,     row.text(1),   row.integer(2), fromEpochMillis(row.integer(3)), chains[{orgId, row.text(4)}],
                         behaviour, ignoresPending};
    };
    return database.select(u"SELECT org_id, uid, change_no, updated_at, folder_uid FROM alert_rule"
                           " ORDER BY org_id, folder_uid, rule_group, group_index, id"_s,
                           {}, read);
}

} // namespace mdash

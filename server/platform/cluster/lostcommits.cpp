#include "platform/cluster/lostcommits.h"

#include "base/timestamp.h"
#include "base/try.h"
#include "platform/storage/dialect.h"
#include "platform/storage/tabledeclaration.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables timelineTables{{u"database_timeline"_s, Copied::Writable, AlertingUse::Reads}};

Q_LOGGING_CATEGORY(lcLostCommits, "mdash.cluster")

Result<void> recordLostCommits(Database &database, const QString &missing)
{
    TRY(database.execute(u"UPDATE database_timeline SET commits_lost_at = DBNOW WHERE one = 1"_s));
    qCCritical(lcLostCommits).noquote() << "the database has lost commits, in a failover or a restore:" << missing << "is missing";
    return {};
}

Result<void> startNewTimeline(Database &database)
{
    const auto table = TRY(database.selectOne(database.dialect().tableExists(), {u"database_timeline"_s}, [](const Row &) { return 1; }));
    if (table)
        TRY(database.execute(u"UPDATE database_timeline SET started_at = DBNOW, commits_lost_at = 0 WHERE one = 1"_s));
    return {};
}

Finding lostCommitsWarning(TimePoint noticedAt)
{
    return {
        .kind = u"database-lost-commits"_s,
        .text = userText("cluster.missingCommits", u"The database lost commits before %1, in a failover or a restore."_s,
                         formatTimestamp(noticedAt)),
        .advice = userText(
            "cluster.missingCommitsAdvice",
            u"Check the latest changes to dashboards, rules, silences and permissions. If a failover has lost them, use synchronous replication."_s)};
}

} // namespace mdash

#include "commands/acceptserver.h"

#include "base/timestamp.h"
#include "base/try.h"
#include "platform/cluster/lostcommits.h"
#include "platform/storage/hostaddress.h"
#include "platform/storage/serverchoice.h"
#include "runtime/administration.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<SurveyedHost> findSupersededHost(const std::vector<SurveyedHost> &hosts, const DatabaseOptions &database, const QString &name)
{
    const quint16 port = database.kind == DatabaseKind::Postgres ? 5432 : 3306;
    const auto found = std::ranges::find(hosts, HostAddress::parse(name, port).toString(),
                                         [&](const SurveyedHost &host) { return HostAddress::parse(host.server.host, port).toString(); });
    if (found == hosts.end())
        return fail(ErrorCode::InvalidInput, u"HOST: expected one of %1, got \"%2\""_s.arg(database.hosts.join(u", "_s), name));
    if (found->failure)
        return fail(ErrorCode::Unavailable, found->failure->sentence);
    if (found->standing != Standing::Superseded && !found->isHeldBack)
        return fail(ErrorCode::PreconditionFailed,
                    u"%1 is not known to be superseded, so nothing was changed. If a node refuses it, run this on that node, with its "
                    "configuration"_s.arg(name));
    if (!found->server.isWritable)
        return fail(ErrorCode::PreconditionFailed, u"%1 is read-only; make it writable first"_s.arg(name));
    return *found;
}

QString describeLoss(const SurveyedHost &host, const SuccessionEntry &successor)
{
    const auto timeOf = [](qint64 millis) { return QString::fromStdString(formatTimestamp(millis)); };
    return u"%1 has the cluster's data until about %2. The cluster has written to %3 since %4.\n"
           "Lost: all changes after the first of these times, to dashboards, rules, silences, users, passwords and permissions. Users and "
           "tokens that were disabled or deleted since then work again. The nodes restore only their recent notifications."_s.arg(
               host.server.host, timeOf(std::max(host.members.newestHeartbeat, host.server.entry().value_or(SuccessionEntry()).since)),
               successor.host == host.server.host ? u"another server at that address"_s : successor.host, timeOf(successor.since));
}

} // namespace

Result<QString> acceptDatabaseServer(const NodeOptions &options, const QString &host, bool isDryRun)
{
    if (!options.database.succession)
        return fail(ErrorCode::InvalidInput, u"[database] type: expected postgres or mysql, got sqlite3"_s);
    QLoggingCategory::setFilterRules(u"default.info=false\nmdash.cluster=false"_s); // the result says it
    const std::vector<SurveyedHost> hosts = surveyHosts(options.database);
    const SurveyedHost accepted = TRY(findSupersededHost(hosts, options.database, host));
    QStringList lines{describeLoss(accepted, *options.database.succession->newest(accepted.server.clusterId))};
    for (const SurveyedHost &other : hosts) {
        if (other.standing == Standing::Current)
            lines << u"%1 still responds, and has those changes."_s.arg(other.server.host);
        if (other.failure && other.failure->failure == SqlFailure::Crowded)
            lines << u"%1 is running, and has only run out of connections."_s.arg(other.server.host);
    }
    if (isDryRun)
        return lines.join(u'\n') + u"\nNothing was changed."_s;
    const QString stalled = u"If its commits wait for a synchronous standby, nothing can be saved until it has one."_s;
    if (const auto done = acceptServer(options.database, accepted); !done)
        return fail(ErrorCode::Unavailable, u"%1\nThe nodes may turn to %2 all the same. %3"_s.arg(done.error().sentence, host, stalled));
    const auto recorded = openServedDatabase(options).and_then(
        [](const auto &database) { return recordLostCommits(*database, u"what was written to the superseded server"_s); });
    if (!recorded)
        return fail(ErrorCode::Unavailable,
                    lines.join(u'\n') + u"\n%1 is accepted, and all nodes now use it, but it has not confirmed a change: %2\n%3"_s.arg(
                                            host, recorded.error().detail, stalled));
    lines << u"All nodes now use %1. The other server is superseded; make it a standby before you start it again."_s.arg(host);
    return lines.join(u'\n');
}

} // namespace mdash

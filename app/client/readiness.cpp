#include "client/readiness.h"

#include "api/codec/describedjson.h"
#include "base/json.h"
#include "client/nodeerror.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct ReadinessTexts
{
    Q_DECLARE_TR_FUNCTIONS(ReadinessTexts)
};

QString databaseFaultText(const QString &category)
{
    if (category == "database-unreachable"_L1)
        return ReadinessTexts::tr("The database is unreachable.");
    if (category == "database-certificate"_L1)
        return ReadinessTexts::tr("The database's certificate has expired or is not trusted.");
    if (category == "database-read-only"_L1)
        return ReadinessTexts::tr("The database is read-only.");
    if (category == "database-superseded"_L1)
        return ReadinessTexts::tr("Only a former primary of the database responds. It lacks the changes since the failover.");
    if (category == "database-stalled"_L1)
        return ReadinessTexts::tr("The database does not confirm commits.");
    if (category == "database-full"_L1)
        return ReadinessTexts::tr("The database disk is full.");
    if (category == "database-emptied"_L1)
        return ReadinessTexts::tr("The database does not hold this cluster. Run the command restore or migrate on a node.");
    return ReadinessTexts::tr("The database is unavailable.");
}

} // namespace

std::optional<Readiness> readinessIn(const NodeOutcome &outcome)
{
    if (outcome.kind != NodeOutcome::Kind::Responded || (outcome.status != 200 && outcome.status != 503))
        return std::nullopt;
    const auto document = JsonDocument::parse(outcome.body.toStdString());
    if (isBalancerError(outcome) || (!document && outcome.nodeName.isEmpty()))
        return std::nullopt;
    const JsonValue body = document ? document->root() : JsonValue();
    const QString state = body["state"].text();
    Readiness readiness;
    readiness.isDatabaseFailing = body["database"].string() == "failing";
    readiness.isReady = outcome.status == 200 && !readiness.isDatabaseFailing;
    readiness.outage = readBody<OutageStatus>(body).value_or(OutageStatus()).outage;
    if (state == "starting"_L1 && !readiness.outage)
        readiness.reason = ReadinessTexts::tr("The node is starting.");
    else if (readiness.isDatabaseFailing)
        readiness.reason = readiness.databaseFault = databaseFaultText(body["reason"].text());
    else if (state == "draining"_L1)
        readiness.reason = ReadinessTexts::tr("The node is draining.");
    return readiness;
}

QString readinessProblemIn(const NodeOutcome &outcome)
{
    if (outcome.kind != NodeOutcome::Kind::Responded)
        return outcome.problem;
    if (isBalancerError(outcome))
        return errorIn(outcome).detail;
    if (outcome.status >= 300 && outcome.status < 400)
        return ReadinessTexts::tr("%1 redirects to another URL. Use its public URL.").arg(outcome.address);
    return ReadinessTexts::tr("The server at %1 is not a Metrics Dashboard node.").arg(outcome.address);
}

} // namespace mdash::console

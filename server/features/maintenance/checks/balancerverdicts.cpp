#include "features/maintenance/checks/verdicts.h"

#include <QDateTime>
#include <QUrl>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

namespace {

constexpr Millis certificateRenewalTime = std::chrono::days(14);
constexpr Millis balancerDiscoveryTime = 30s; // until a new node has been seen through it

/// What the probes of all nodes found together.
struct BalancerView
{
    QString url;
    UserText error;
    QStringList responding;
    bool hasStranger = false, hasWrongCertificate = false;
    qint64 expiresAt = 0; // the earliest, since each instance of a load balancer has its own certificate
};

BalancerView balancerViewOf(const SurvivalFacts &facts)
{
    BalancerView view;
    for (const CheckedNode &node : facts.nodes) {
        if (node.publicUrl.isEmpty() || !node.network)
            continue;
        if (view.error.isEmpty()) {
            view.url = node.publicUrl;
            view.error = node.network->publicUrlError;
        }
        view.hasStranger |= node.network->hasStranger;
        view.hasWrongCertificate |= node.network->hasWrongCertificate;
        view.responding += node.network->behindPublicUrl;
        if (const qint64 time = node.network->certificateExpiresAt; time > 0 && (view.expiresAt == 0 || time < view.expiresAt))
            view.expiresAt = time;
    }
    return view;
}

CheckVerdict noPublicUrl()
{
    return {CheckState::Unknown, userText("checks.noPublicUrl", u"No node checks a load balancer."_s),
            userText("checks.noPublicUrlAdvice", u"Set [server] root_url to the URL of the load balancer, and leave probe_root_url on."_s),
            true};
}

} // namespace

CheckVerdict publicUrlFailure(const QString &url, const UserText &error)
{
    return {CheckState::Bad, userText("checks.publicUrlFails", u"The public URL %1 leads to no node: %2"_s, url, error),
            userText("checks.publicUrlFailsAdvice",
                     u"Check the load balancer. If only the nodes cannot reach it, mark the check as handled elsewhere."_s)};
}

CheckVerdict strangerAtPublicUrl(const QString &url)
{
    return {CheckState::Bad, userText("checks.stranger", u"Some requests to %1 reach a server that is not a node of this cluster."_s, url),
            userText("checks.strangerAdvice", u"Remove it from the load balancer, or correct its database and secret key."_s)};
}

CheckVerdict installationSharesUrl(const QString &url)
{
    return {
        CheckState::Bad,
        userText("checks.urlShared", u"Requests to %1 also reach another installation, which has other users, sessions and data."_s, url),
        userText("checks.urlSharedAdvice",
                 u"SQLite supports only one node. Stop the other, or move all nodes to one PostgreSQL or MySQL database."_s)};
}

CheckVerdict drainIgnored(const QString &node)
{
    return {CheckState::Bad, userText("checks.drainIgnored", u"The load balancer still sent requests to %1 after it was drained."_s, node),
            userText("checks.drainIgnoredAdvice",
                     u"Make it check /readyz?allow=outage instead of /api/health, and notice a failure within [server] drain_delay."_s)};
}

CheckVerdict judgePublicUrl(const SurvivalFacts &facts)
{
    const BalancerView view = balancerViewOf(facts);
    if (view.url.isEmpty())
        return noPublicUrl();
    if (!view.error.isEmpty())
        return publicUrlFailure(view.url, view.error);
    if (view.hasStranger)
        return strangerAtPublicUrl(view.url);
    const auto responds = [&](const CheckedNode &node) { return node.isReady && view.responding.contains(node.id); };
    const auto isMissing = [&](const CheckedNode &node) { return node.isReady && !responds(node); };
    const QString seen = nodeNamesWhere(facts, responds), missing = nodeNamesWhere(facts, isMissing);
    if (seen.isEmpty())
        return notProbedYet();
    const UserText evidence = userText("checks.publicUrlWorks", u"%1 leads to %2."_s, view.url, seen);
    if (missing.isEmpty())
        return {CheckState::Good, evidence};
    const bool isCertain = std::ranges::any_of(facts.nodes, [&](const CheckedNode &node) {
        return isMissing(node) && node.network && Millis(facts.cluster.now - node.startedAt) > balancerDiscoveryTime;
    });
    return {isCertain ? CheckState::Bad : CheckState::Unknown,
            evidence + u' ' + userText("checks.nodesNotBalanced", u"No response came from %1."_s, missing),
            userText("checks.nodesNotBalancedAdvice",
                     u"Add all nodes to the load balancer. If it keeps each client on one node, mark the check as handled elsewhere."_s)};
}

CheckVerdict judgeCertificate(const SurvivalFacts &facts)
{
    const BalancerView view = balancerViewOf(facts);
    if (view.url.isEmpty())
        return noPublicUrl();
    if (!view.url.startsWith("https:"_L1))
        return {CheckState::Good, userText("checks.noCertificate", u"The public URL uses plain HTTP, so no certificate can expire."_s)};
    if (view.expiresAt == 0)
        return view.error.isEmpty() ? notProbedYet()
                                    : CheckVerdict{CheckState::Unknown, view.error, publicUrlFailure(view.url, view.error).advice};
    if (view.hasWrongCertificate)
        return {
            CheckState::Bad,
            userText("checks.certificateName", u"The certificate is not for %1, or not valid yet, so clients refuse it."_s,
                     QUrl(view.url).host()),
            userText("checks.certificateNameAdvice", u"Install a current certificate that has this host among its alternative names."_s)};
    return judgeExpiry(view.expiresAt, facts.cluster.now,
                       userText("checks.certificateAdvice", u"Renew the certificate of the load balancer."_s));
}

CheckVerdict judgeExpiry(qint64 expiresAt, qint64 now, const UserText &advice)
{
    const Millis left(expiresAt - now);
    const QString date = QDateTime::fromMSecsSinceEpoch(expiresAt).toUTC().date().toString(Qt::ISODate);
    const UserText evidence = left > 0ms ? userText("checks.certificateExpires", u"The certificate expires on %1."_s, date)
                                         : userText("checks.certificateExpired", u"The certificate expired on %1."_s, date);
    return left > certificateRenewalTime ? CheckVerdict{CheckState::Good, evidence} : CheckVerdict{CheckState::Bad, evidence, advice};
}

} // namespace mdash

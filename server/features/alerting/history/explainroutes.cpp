#include "api/codec/describedjson.h"
#include "base/commontexts.h"
#include "base/timestamp.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/delivery/notificationhistoryroutes.h"
#include "features/alerting/history/alertexplainer.h"
#include "features/alerting/history/alerthistoryfeature.h"
#include "features/alerting/history/notificationwaits.h"
#include "features/alerting/routing/matchertext.h"
#include "features/alerting/routing/policyjson.h"
#include "features/alerting/states/fingerprint.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr std::size_t maxExplained = 1'000, maxExported = 100'000;

SilenceAsOf silenceAsOf(const Silence &silence)
{
    SilenceAsOf shown{silence.id, {}, silence.createdBy, silence.comment, epochMillisOf(silence.startsAt), epochMillisOf(silence.endsAt)};
    for (const LabelMatcher &each : silence.matchers)
        shown.matchers.push_back(each.label + std::string(textOf(each.op)) + jsonOf(each.value));
    return shown;
}

/// A silence that the caller may not read still explains why their alert is silenced, but without its id, author and comment.
void anonymiseOtherSilences(std::vector<Silence> &silences, const std::vector<Silence> &allowed)
{
    std::set<QString> ids;
    for (const Silence &each : allowed)
        ids.insert(each.id);
    for (Silence &each : silences) {
        if (!ids.contains(each.id))
            std::tie(each.id, each.createdBy, each.comment) = std::tuple(QString(), u"?"_s, QString());
    }
}

Result<void> addMessagesOfTheDay(AlertingAsOf &result, NotificationHistory history, const Principal &caller, AlertStatesService &states,
                                 std::size_t limit)
{
    constexpr qint64 page = 500;
    NotificationHistory::Filter filter{.from = fromEpochMillis(result.at) - std::chrono::days(1), .to = fromEpochMillis(result.at)};
    for (std::size_t read = 0; read < limit; read += page) {
        auto found = TRY(history.list(caller.orgId, filter, page));
        auto rules = TRY(history.rulesOf(found));
        const auto readable = TRY(states.readableAmong(caller, ruleUidsOf(rules)));
        for (NotificationEntry &entry : found) {
            filter.beforeTime = fromEpochMillis(entry.decidedAt);
            filter.beforeKey = entry.idempotencyKey;
            if (entry.finishedAt > result.at) {
                entry.state = nameOf(NotificationState::Queued);
                entry.finishedAt.reset();
            }
            entry.problem.clear(); // it describes the present, not the requested time
            if (isReadableNotification(rules[entry.idempotencyKey], readable))
                result.notifications.push_back(std::move(entry));
        }
        if (std::ssize(found) < page)
            return {};
    }
    result.isTruncated = true;
    return {};
}

} // namespace

Result<PastAlerting> AlertHistoryWorker::pastOf(const Request &request, const Principal &caller, const QString &ruleUid)
{
    const auto now = TRY(m_alerting.silencesStore.now());
    const auto at = TRY(alertInstantOf("at", request.query("at").value_or(QString()), now, now));
    if (at < now - AlertHistoryStore::retention)
        return fail(ErrorCode::InvalidInput,
                    userText("history.invalidTime", u"at is %1, expected a time within the last 30 days"_s, formatTimestamp(at)));
    PastAlerting past = TRY(m_store.asOf(caller.orgId, std::min(at, now), ruleUid));
    return m_alerting.access.allowed(caller, past.silences, Right::View).map([&](const std::vector<Silence> &allowed) {
        anonymiseOtherSilences(past.silences, allowed);
        return std::move(past);
    });
}

Result<ReadableAlerts> AlertHistoryWorker::visibleAlerts(const Principal &caller, const QStringList &ruleUids)
{
    const auto rights = TRY(m_permissions.service.rightsOf(caller));
    if (rights.uniform().value_or(Right::None) >= Right::View)
        return ReadableAlerts{.hasCluster = caller.isServerAdmin};
    return m_alerting.states.readableAmong(caller, ruleUids);
}

Result<void> AlertHistoryWorker::addWaits(const Principal &caller, NotificationDetails &details)
{
    NotificationPast past = TRY(NotificationPastStore(m_database, caller.orgId).read(details));
    const auto allowed = TRY(m_alerting.access.allowed(caller, past.silences, Right::View));
    anonymiseOtherSilences(past.silences, allowed);
    QStringList sourceUids;
    for (const NotificationPast::Source &source : past.sources)
        sourceUids.append(source.instance.ruleUid);
    const auto visible = TRY(visibleAlerts(caller, sourceUids));
    for (NotificationPast::Source &source : past.sources)
        source.isReadable = visible.has(source.instance);
    details.waits = waitsOf(details, past);
    details.waitTotals = totalsByCause(details.waits);
    if (past.change)
        details.waitingAlert = notifiedLabelsOf(past.change->instance);
    return {};
}

Result<Response> AlertHistoryWorker::explain(const Request &request, const Principal &caller)
{
    const QString ruleUid = request.query("rule").value_or(QString()), receiver = request.query("receiver").value_or(QString());
    const std::string fingerprint = request.query("fingerprint").value_or(QString()).toStdString();
    if (ruleUid.isEmpty())
        return fail(
            ErrorCode::InvalidInput,
            withLabel(u"rule"_s, userText("history.ruleUidMissing", u"expected the uid of an alert rule, or \"(received)\", got none"_s)));
    const auto readable = TRY(m_alerting.states.readable(caller, ruleUid));
    auto past = TRY(pastOf(request, caller, ruleUid));
    std::ranges::stable_partition(past.instances, [](const PastInstance &each) { return each.instance.state != AlertState::Normal; });
    std::map<QString, bool> nameable;
    const AlertExplainer explainer(caller.orgId, past, [&](const QString &uid) {
        if (!nameable.contains(uid))
            nameable[uid] = readable.has(uid) || m_alerting.rules.find(caller, uid);
        return nameable[uid];
    });
    AlertExplanation result{epochMillisOf(past.at)};
    for (const PastInstance &each : past.instances) {
        if (each.instance.ruleUid != ruleUid || !readable.has(each.instance) ||
            (!fingerprint.empty() && each.instance.labelsHash != fingerprint && fingerprintOf(each.instance) != fingerprint))
            continue;
        result.isTruncated = result.alerts.size() == maxExplained;
        if (result.isTruncated)
            break;
        result.alerts.push_back(explainer.explain(each, readable.routesOf(ruleUid, each.routes, past.at), receiver));
    }
    return Response::json(jsonOf(result));
}

Result<Response> AlertHistoryWorker::asOf(const Request &request, const Principal &caller)
{
    const auto past = TRY(pastOf(request, caller, {}));
    QStringList ruleUids;
    for (const PastInstance &each : past.instances) {
        if (each.instance.state != AlertState::Normal)
            ruleUids.append(each.instance.ruleUid);
    }
    const auto readable = TRY(m_alerting.states.readableAmong(caller, std::move(ruleUids)));
    const bool isFile = request.queryBoolean("download");
    const std::size_t limit = isFile ? maxExported : maxExplained;
    const AlertExplainer explainer(caller.orgId, past, [&](const QString &uid) { return readable.has(uid); });
    const std::string policies = jsonBody([&](JsonWriter &json) { writePolicy(json, past.document.policies); });
    AlertingAsOf result{epochMillisOf(past.at),
                        {past.document.version, epochMillisOf(past.documentUpdatedAt), past.documentUpdatedBy, {policies}}};
    for (const PastInstance &each : past.instances) {
        if (each.instance.state == AlertState::Normal || !readable.has(each.instance))
            continue;
        result.isTruncated = result.alerts.size() == limit;
        if (result.isTruncated)
            break;
        result.alerts.push_back(explainer.explain(each, readable.routesOf(each.instance.ruleUid, each.routes, past.at)));
    }
    for (const Silence &silence : past.silences) {
        if (silence.isActiveAt(past.at) && !silence.id.isEmpty())
            result.silences.push_back(silenceAsOf(silence));
    }
    return addMessagesOfTheDay(result, NotificationHistory(m_database), caller, m_alerting.states, limit).map([&] {
        Response response = Response::json(jsonOf(result));
        std::string stamp = formatTimestamp(result.at);
        std::erase(stamp, ':');
        if (isFile)
            response.header("Content-Disposition", "attachment; filename=\"alerting-" + stamp + ".json\"");
        return response;
    });
}

} // namespace mdash

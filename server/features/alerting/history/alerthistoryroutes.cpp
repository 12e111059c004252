#include "api/alerting/alerthistory.h"
#include "api/codec/describedjson.h"
#include "base/timerange.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/history/alerthistoryfeature.h"
#include "frames/alertvalues.h"

#include <QUrlQuery>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

QString stateWithReason(const StateChange &change)
{
    return change.reason.empty() ? change.to : u"%1 (%2)"_s.arg(change.to, fromUtf8(change.reason));
}

/// Formats a change like the column `line` of Grafana's state history.
std::string historyLine(const StateChange &change)
{
    return jsonBody([&](JsonWriter &json) {
        json.beginObject().member("schemaVersion", 1).member("previous", change.from);
        json.member("current", stateWithReason(change));
        json.member("ruleUID", change.ruleUid).member("ruleTitle", alertNameOf(change.labels)).member("fingerprint", change.fingerprint);
        json.member("panelID", change.panelId).rawMember("labels", writeLabels(change.labels));
        json.rawMember("values", jsonOf(readAlertValues(change.value))).endObject();
    });
}

/// `labels_team=db`
std::vector<LabelMatcher> requestedLabels(const Request &request)
{
    std::vector<LabelMatcher> matchers;
    for (const auto &[name, value] : QUrlQuery(fromUtf8(request.rawQuery)).queryItems(QUrl::FullyDecoded)) {
        if (name.startsWith(u"labels_"))
            matchers.push_back({name.section(u'_', 1).toStdString(), LabelMatcher::Operator::Equal,
                                request.query(name.toStdString()).value_or(value).toStdString()});
    }
    return matchers;
}

/// Appends those of @p found that the caller may read and that match the filters of @p request. As in Grafana, a state is a prefix.
Result<void> appendRequestedChanges(StateChangeList &list, const std::vector<PastInstance> &found, const Request &request,
                                    const Principal &caller, AlertStatesService &states)
{
    const auto labels = requestedLabels(request);
    const QString previous = request.query("previous").value_or(QString()), current = request.query("current").value_or(QString());
    const qint64 panelId = request.queryInteger("panelID", 0);
    QStringList uids;
    for (const PastInstance &each : found)
        uids.append(each.instance.ruleUid);
    const auto readable = TRY(states.readableAmong(caller, uids));
    for (const auto &[one, before, routes] : found) {
        const auto rule = readable.rules.find(one.ruleUid);
        StateChange change{one.ruleUid,
                           one.labelsHash,
                           withoutInternal(one.labels),
                           epochMillisOf(one.since),
                           nameOf(before),
                           nameOf(one.state),
                           one.reason,
                           one.value,
                           rule == readable.rules.end() ? 0 : rule->second.panelId};
        if (readable.has(one) && matchesAll(labels, one.labels) && change.from.startsWith(previous) &&
            stateWithReason(change).startsWith(current) && (panelId == 0 || panelId == change.panelId))
            list.transitions.push_back(std::move(change));
    }
    return {};
}

/// The rules whose state changes the caller may read. Empty for all rules, and for more than a statement can name.
Result<QStringList> readableRuleUids(const Principal &caller, AlertStatesService &states)
{
    constexpr std::size_t maxParameters = 30'000;
    if (caller.role == OrgRole::Admin)
        return QStringList();
    const ReadableAlerts readable = TRY(states.readableOnDashboard(caller, {})); // without a dashboard, all rules
    const auto uids = readable.uids.value_or(std::set<QString>());
    return uids.size() > maxParameters ? QStringList() : QStringList(uids.begin(), uids.end());
}

} // namespace

Result<TimePoint> alertInstantOf(std::string_view name, const QString &text, TimePoint now, TimePoint otherwise)
{
    if (text.isEmpty())
        return otherwise;
    const auto time = parseTime(text.toStdString(), now, QTimeZone::utc(), RoundTo::Start);
    if (!time)
        return fail(ErrorCode::InvalidInput, fromUtf8(name) + u": "_s + time.error().detail);
    return *time;
}

AlertHistoryWorker::AlertHistoryWorker(WorkerBase &worker, Dependencies deps)
    : m_database(worker.database), m_alerting(deps.get<AlertingWorker>()), m_permissions(deps.get<PermissionsWorker>()),
      m_notifications(worker.database, worker.node.clock, std::bind_front(&AlertHistoryWorker::visibleAlerts, this),
                      std::bind_front(&AlertHistoryWorker::addWaits, this))
{}

void AlertHistoryWorker::declare(Router &router)
{
    m_notifications.declare(router);
    const auto read = Access::to("alert.rules:read");
    router.add({Method::Get, "/api/alerting/history", read, 0, handler(this, &AlertHistoryWorker::history)}, OnCopy::Never);
    router.add({Method::Get, "/api/v1/rules/history", read, 0, handler(this, &AlertHistoryWorker::historyFrame)}, OnCopy::Never);
    router.add({Method::Get, "/api/alerting/explain", read, 0, handler(this, &AlertHistoryWorker::explain)}, OnCopy::Never);
    router.add({Method::Get, "/api/alerting/as-of", read, 0, handler(this, &AlertHistoryWorker::asOf)}, OnCopy::Never);
    router.add({Method::Post, "/api/alerting/acknowledge", Access::to("alert.instances:write|alert.rules:write"),
                Effect::command("silence").worded(userText("auditAction.acknowledgedAlert", u"{actor} acknowledged an alert"_s)), 16_KiB,
                handler(this, &AlertHistoryWorker::acknowledge)},
               OnCopy::Silences);
}

/// In the Grafana-compatible variant, parameters have Grafana's names and times are in seconds.
Result<StateChangeList> AlertHistoryWorker::changes(const Request &request, const Principal &caller, bool isOfField)
{
    constexpr qint64 defaultValue = 1'000, maximum = 10'000, firstPageSize = 100, pageSize = 4'000, maxSearched = 200'000;
    const QString ruleUid = request.query(isOfField ? "ruleUID" : "rule").value_or(QString());
    const QString dashboardUid = request.query(isOfField ? "dashboardUID" : "dashboardUid").value_or(QString());
    ReadableAlerts readable;
    if (!ruleUid.isEmpty())
        readable = TRY(m_alerting.states.readable(caller, ruleUid));
    else if (!dashboardUid.isEmpty())
        readable = TRY(m_alerting.states.readableOnDashboard(caller, dashboardUid));
    const auto now = TRY(m_alerting.silencesStore.now());
    const auto timeOf = [&](std::string_view name, TimePoint otherwise) {
        const QString text = request.query(name).value_or(QString());
        return alertInstantOf(name, isOfField && text.toLongLong() > 0 ? text + u"000"_s : text, now, otherwise);
    };
    const auto from = TRY(timeOf("from", TimePoint()));
    const auto to = TRY(timeOf("to", now));
    QStringList uids = ruleUid.isEmpty() ? QStringList() : QStringList{ruleUid};
    if (!dashboardUid.isEmpty()) {
        for (const auto &[uid, rule] : readable.rules)
            uids.append(uid);
        if (uids.isEmpty())
            return StateChangeList();
    }
    const qint64 requested = request.queryInteger("limit", 0), limit = requested > 0 ? std::min(requested, maximum) : defaultValue;
    StateChangeList list;
    std::optional<AlertInstance> previous;
    for (qint64 searched = 0, size = std::min(limit, firstPageSize); std::ssize(list.transitions) < limit;) {
        if (searched >= maxSearched)
            return fail(ErrorCode::TooLarge,
                        userText("history.tooManyToSearch",
                                 u"More than %1 state changes would have to be searched: choose a rule or a shorter time range"_s,
                                 maxSearched));
        const auto found = TRY(m_store.transitions(caller.orgId, uids, from - Millis(1), to, size, previous ? &*previous : nullptr));
        TRY(appendRequestedChanges(list, found, request, caller, m_alerting.states));
        if (std::ssize(found) < size)
            break;
        // Naming the rules makes the database sort all their changes, so it pays only if most others must be skipped.
        if (!previous && uids.isEmpty() && std::ssize(list.transitions) < size / 4)
            uids = TRY(readableRuleUids(caller, m_alerting.states));
        previous = found.back().instance;
        searched += size;
        size = std::ssize(list.transitions) == searched ? std::min(limit - searched, pageSize) : pageSize;
    }
    list.transitions.resize(std::min(list.transitions.size(), static_cast<std::size_t>(limit)));
    return list;
}

Result<Response> AlertHistoryWorker::history(const Request &request, const Principal &caller)
{
    return changes(request, caller, false).map([](const StateChangeList &list) { return Response::json(jsonOf(list)); });
}

Result<Response> AlertHistoryWorker::historyFrame(const Request &request, const Principal &caller)
{
    return changes(request, caller, true).map([](StateChangeList list) {
        std::ranges::reverse(list.transitions);
        std::vector<qint64> times;
        std::vector<RawJson> lines, labels;
        for (const StateChange &change : list.transitions) {
            times.push_back(change.at);
            lines.push_back({historyLine(change)});
            labels.push_back({R"({"from":"state-history"})"});
        }
        return Response::json(R"({"schema":{"name":"states","fields":[{"name":"time","type":"time","typeInfo":{"frame":"time.Time"}},)"
                              R"({"name":"line","type":"other","typeInfo":{"frame":"json.RawMessage"}},)"
                              R"({"name":"labels","type":"other","typeInfo":{"frame":"json.RawMessage"}}]},"data":{"values":[)" +
                              jsonOf(times) + ',' + jsonOf(lines) + ',' + jsonOf(labels) + "]}}");
    });
}

} // namespace mdash

#include "features/alerting/delivery/notificationhistoryroutes.h"

#include "api/alerting/deliverystatus.h"
#include "api/codec/describedjson.h"
#include "base/timerange.h"
#include "base/try.h"
#include "features/alerting/alerts/alertstatesservice.h"
#include "features/alerting/delivery/notificationexplanation.h"
#include "platform/http/copybackend.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 defaultPage = 100, maxPageSize = 500;
constexpr qsizetype maxSearchWords = 20, maxSearchLength = 500;
constexpr int maxPages = 20; // pages read per requested page, because the caller may not see every row

} // namespace

bool isReadableNotification(const NotificationHistory::Rules &rules, const ReadableAlerts &readable)
{
    return std::ranges::all_of(rules.uids,
                               [&](const QString &uid) { return readable.hasNotification(uid, rules.groupStartedAt, rules.decidedAt); });
}

QStringList ruleUidsOf(const std::map<QString, NotificationHistory::Rules> &byNotification)
{
    QStringList uids;
    for (const auto &[key, rules] : byNotification)
        uids += rules.uids;
    return uids;
}

void NotificationHistoryRoutes::declare(Router &router)
{
    const Access reads = Access::to("alert.rules:read"), writes = Access::to("alert.notifications:write");
    const Effect changes = Effect::command("notification", "nkey");
    router.add({Method::Get, "/api/alerting/notifications", reads, 0, handler(this, &NotificationHistoryRoutes::list)});
    router.add({Method::Get, "/api/alerting/notifications/:nkey", reads, 0, handler(this, &NotificationHistoryRoutes::read)});
    router.add({Method::Post, "/api/alerting/notifications/:nkey/resolve", writes,
                changes.worded(userText("auditAction.resolvedNotificationManually", u"{actor} resolved a notification manually"_s)), 1_KiB,
                handler(this, &NotificationHistoryRoutes::resolve)});
    router.add({Method::Post, "/api/alerting/notifications/:nkey/retry", writes,
                changes.worded(userText("auditAction.retriedFailedNotification", u"{actor} retried a failed notification"_s)), 1_KiB,
                handler(this, &NotificationHistoryRoutes::retry)});
    router.add({Method::Post, "/api/alerting/notifications/:nkey/dismiss", writes,
                changes.worded(userText("auditAction.dismissedFailedNotification", u"{actor} dismissed a failed notification"_s)), 1_KiB,
                handler(this, &NotificationHistoryRoutes::dismiss)});
    router.add({Method::Post, "/api/alerting/notifications/dismiss", writes,
                changes.worded(userText("auditAction.dismissedFailedNotifications", u"{actor} dismissed the failed notifications"_s)),
                1_KiB, handler(this, &NotificationHistoryRoutes::dismissAll)});
    router.add({Method::Get, "/api/alerting/groups", reads, 0, handler(this, &NotificationHistoryRoutes::groups)}, OnCopy::Never);
}

Result<NotificationHistory::Filter> NotificationHistoryRoutes::filterOf(const Request &request) const
{
    NotificationHistory::Filter filter;
    filter.rule = request.query("rule").value_or(QString());
    filter.group = request.query("group").value_or(QString());
    filter.integration = request.query("integration").value_or(QString());
    filter.receiver = request.query("receiver").value_or(QString());
    filter.state = request.query("state").value_or(QString());
    const QString search = request.query("query").value_or(QString()).simplified();
    filter.words = search.split(u' ', Qt::SkipEmptyParts);
    if (filter.words.size() > maxSearchWords || search.size() > maxSearchLength)
        return fail(ErrorCode::InvalidInput,
                    userText("notifications.searchTooLong", u"query is too long, expected at most %1 words and %2 characters"_s,
                             maxSearchWords, maxSearchLength));
    const std::tuple<std::string_view, RoundTo, TimePoint &> ends[] = {{"from", RoundTo::Start, filter.from},
                                                                       {"to", RoundTo::End, filter.to}};
    for (const auto &[name, round, end] : ends) {
        const std::string text = request.query(name).value_or(QString()).toStdString();
        if (text.empty())
            continue;
        end = TRY(parseTime(text, m_clock.now(), QTimeZone::utc(), round));
    }
    const QString cursor = request.query("cursor").value_or(QString());
    filter.beforeTime = fromEpochMillis(cursor.section(u'.', 0, 0).toLongLong());
    filter.beforeKey = cursor.section(u'.', 1);
    if (!cursor.isEmpty() && (filter.beforeTime <= TimePoint() || filter.beforeKey.isEmpty()))
        return fail(ErrorCode::InvalidInput,
                    userText("notifications.invalidCursor", uR"(cursor is "%1", expected the value of "next" from the previous page)"_s,
                             cursor.left(100)));
    return filter;
}

Result<Response> NotificationHistoryRoutes::list(const Request &request, const Principal &caller)
{
    auto filter = TRY(filterOf(request));
    filter.isOnCopy = caller.staleFor.has_value();
    if (filter.isOnCopy && request.query("allow") != u"outage"_s) // the caller would take the list for complete
        return tl::unexpected(notPossibleInOutage());
    auto visible = TRY(m_visibleRules(caller, {}));
    const auto limit = static_cast<std::size_t>(std::clamp<qint64>(request.queryInteger("limit", defaultPage), 1, maxPageSize));
    filter.showsReasons = caller.isServerAdmin;
    NotificationList page;
    page.query = filter.words.join(u' ');
    // The cursor of a search must not point to a hidden notification, because that would reveal which words it contains.
    const bool mustFillPage = !visible.hasAll() && !filter.words.isEmpty();
    const qint64 batch = mustFillPage ? maxPageSize : static_cast<qint64>(limit);
    for (int i = 0; mustFillPage || i < maxPages; ++i) {
        const auto found = TRY(m_history.list(caller.orgId, filter, batch));
        std::map<QString, NotificationHistory::Rules> rules;
        if (!visible.hasAll()) {
            rules = TRY(m_history.rulesOf(found));
            visible = TRY(m_visibleRules(caller, ruleUidsOf(rules)));
        }
        page.next.reset();
        for (const NotificationEntry &entry : found) {
            // The copy lacks the rules of notifications from before the outage, so it cannot tell who may read them.
            const bool lacksRules = filter.isOnCopy && !visible.hasAll() && rules[entry.idempotencyKey].uids.isEmpty();
            if (!lacksRules && isReadableNotification(rules[entry.idempotencyKey], visible))
                page.notifications.push_back(entry);
            filter.beforeTime = fromEpochMillis(entry.decidedAt);
            filter.beforeKey = entry.idempotencyKey;
            if (page.notifications.size() == limit)
                break;
        }
        if (!found.empty() && (std::ssize(found) == batch || page.notifications.size() == limit))
            page.next = u"%1.%2"_s.arg(epochMillisOf(filter.beforeTime)).arg(filter.beforeKey);
        if (!page.next || page.notifications.size() == limit)
            break;
    }
    return Response::json(jsonOf(page));
}

Result<NotificationHistory::Found> NotificationHistoryRoutes::found(const Request &request, const Principal &caller, QStringList *rules)
{
    const auto missing = caller.staleFor ? tl::unexpected(notPossibleInOutage())
                                         : fail(ErrorCode::NotFound, userText("notifications.notFound", u"notification not found"_s));
    auto message = TRY(m_history.find(caller.orgId, request.param("nkey"), caller.isServerAdmin));
    if (!message)
        return missing;
    const auto named = TRY(m_history.rulesOf({message->entry}));
    const auto visible = TRY(m_visibleRules(caller, ruleUidsOf(named)));
    const NotificationHistory::Rules listed = named.empty() ? NotificationHistory::Rules() : named.begin()->second;
    // The copy has neither the rules nor the attempts of an earlier notification, but the journal has the last attempts.
    const bool isIncomplete = caller.staleFor && listed.uids.isEmpty() && (!visible.hasAll() || message->entry.attempts == 0);
    if (isIncomplete || !isReadableNotification(listed, visible))
        return missing;
    if (rules)
        *rules = listed.uids;
    return *std::move(message);
}

Result<Response> NotificationHistoryRoutes::read(const Request &request, const Principal &caller)
{
    QStringList rules;
    const auto message = TRY(found(request, caller, &rules));
    const auto attempts = TRY(m_history.attempts(message.entry.idempotencyKey, caller.isServerAdmin));
    const NotificationEntry &entry = message.entry;
    const bool hasFailed = entry.state == "dead"_L1 || entry.state == "unknown"_L1;
    const auto rejection = TRY(hasFailed ? m_failed.retryRejection(caller.orgId, entry) : Result<UserText>());
    NotificationDetails details{.notification = entry,
                                .rules = rules,
                                .attempts = attempts,
                                .explanation = explain(message, attempts),
                                .payload = {message.payload},
                                .alerts = alertsInPayload(message.payload),
                                .retryRejection = rejection};
    if (!caller.staleFor) // the copy has no history
        TRY(m_addWaits(caller, details));
    return Response::json(jsonOf(details));
}

Result<Response> NotificationHistoryRoutes::resolve(const Request &request, const Principal &caller)
{
    const JsonDocument body = TRY(request.json());
    const auto resolution = TRY(readBody<NotificationResolution>(body.root()));
    const auto message = TRY(found(request, caller));
    if (message.entry.state != "unknown"_L1)
        return fail(ErrorCode::Conflict, userText("notifications.stateNotUnknown",
                                                  uR"(the notification is in state "%1", expected "unknown")"_s, message.entry.state));
    if (resolution.as != "sent"_L1)
        return retry(request, caller);
    TRY(m_failed.markDelivered(caller.orgId, message.entry, caller.login));
    return Response::message("Notification marked as delivered");
}

Result<Response> NotificationHistoryRoutes::retry(const Request &request, const Principal &caller)
{
    const NotificationHistory::Found message = TRY(found(request, caller));
    return m_failed.retry(caller.orgId, message.entry, caller.login).map([] { return Response::message("Notification queued for retry"); });
}

Result<Response> NotificationHistoryRoutes::dismiss(const Request &request, const Principal &caller)
{
    const auto message = TRY(found(request, caller));
    const auto dismissed = TRY(m_failed.dismiss(caller.orgId, {message.entry.idempotencyKey}, caller.login));
    if (dismissed == 0 && message.entry.state != "dead"_L1 && message.entry.state != "unknown"_L1)
        return fail(ErrorCode::Conflict,
                    userText("notifications.dismissNeedsFailure",
                             u"only a failed notification can be dismissed, and this one is in state \"%1\""_s, message.entry.state));
    return Response::message("Notification dismissed");
}

Result<Response> NotificationHistoryRoutes::dismissAll(const Request &request, const Principal &caller)
{
    const JsonDocument body = TRY(request.json());
    const auto dismissal = TRY(readBody<NotificationDismissal>(body.root()));
    NotificationHistory::Filter filter{.state = u"failed"_s, .receiver = dismissal.receiver};
    qint64 count = 0;
    for (bool hasMore = true; hasMore;) {
        const auto page = TRY(m_history.list(caller.orgId, filter, maxPageSize));
        auto rules = TRY(m_history.rulesOf(page));
        const auto visible = TRY(m_visibleRules(caller, ruleUidsOf(rules)));
        QStringList idempotencyKeys;
        for (const NotificationEntry &entry : page) {
            if (entry.finishedAt <= dismissal.until && isReadableNotification(rules[entry.idempotencyKey], visible))
                idempotencyKeys.append(entry.idempotencyKey);
            filter.beforeTime = fromEpochMillis(entry.decidedAt);
            filter.beforeKey = entry.idempotencyKey;
        }
        const auto dismissed = TRY(m_failed.dismiss(caller.orgId, idempotencyKeys, caller.login));
        count += dismissed;
        hasMore = std::ssize(page) == maxPageSize;
    }
    return Response::json(jsonBody(
        [&](JsonWriter &json) { json.beginObject().member("message", "Notifications dismissed").member("dismissed", count).endObject(); }));
}

Result<Response> NotificationHistoryRoutes::groups(const Request &, const Principal &caller)
{
    auto groups = TRY(m_history.groups(caller.orgId));
    QStringList ruleUids;
    for (const NotificationHistory::Group &group : groups)
        ruleUids += group.rules.uids;
    const auto visible = TRY(m_visibleRules(caller, ruleUids));
    NotificationGroupList list;
    for (NotificationHistory::Group &group : groups) {
        // A group without alerts is still hidden from restricted callers, because its labels come from rules.
        const auto name = group.group.labels.find(u"alertname"_s);
        const bool isOfCluster = name != group.group.labels.end() && name->second.toStdString() == clusterAlertName;
        if (isReadableNotification(group.rules, visible) &&
            (!group.rules.uids.isEmpty() || (isOfCluster ? visible.hasAll() : !visible.uids)))
            list.groups.push_back(std::move(group.group));
    }
    return Response::json(jsonOf(list));
}

} // namespace mdash

#include "features/alerting/delivery/messageledgerroutes.h"

#include "api/deliverystatus.h"
#include "api/describedjson.h"
#include "base/timerange.h"
#include "features/alerting/alerts/alertstatesservice.h"
#include "features/alerting/delivery/messageexplanation.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 usualPage = 100, largestPage = 500;
constexpr int mostPages = 20; // read for one that is asked for, since the caller may not see all

} // namespace

bool isReadableNotification(const MessageLedger::Rules &rules, const ReadableAlerts &readable)
{
    return std::ranges::all_of(rules.uids,
                               [&](const QString &uid) { return readable.hasNotification(uid, rules.groupStartedAt, rules.decidedAt); });
}

void MessageLedgerRoutes::declare(Router &router)
{
    const Access reads = Access::to("alert.rules:read"), writes = Access::to("alert.notifications:write");
    router.add({Method::Get, "/api/alerting/notifications", reads, 0, handler(this, &MessageLedgerRoutes::list)});
    router.add({Method::Get, "/api/alerting/notifications/:nkey", reads, 0, handler(this, &MessageLedgerRoutes::read)});
    router.add({Method::Post, "/api/alerting/notifications/:nkey/settle", writes, 1_KiB, handler(this, &MessageLedgerRoutes::settle)});
    router.add({Method::Post, "/api/alerting/notifications/:nkey/retry", writes, 1_KiB, handler(this, &MessageLedgerRoutes::retry)});
    router.add({Method::Post, "/api/alerting/notifications/:nkey/dismiss", writes, 1_KiB, handler(this, &MessageLedgerRoutes::dismiss)});
    router.add({Method::Post, "/api/alerting/notifications/dismiss", writes, 1_KiB, handler(this, &MessageLedgerRoutes::dismissAll)});
    router.add({Method::Get, "/api/alerting/groups", reads, 0, handler(this, &MessageLedgerRoutes::groups)});
}

Result<MessageLedger::Filter> MessageLedgerRoutes::filterOf(const Request &request) const
{
    MessageLedger::Filter filter;
    filter.rule = request.query("rule").value_or(QString());
    filter.group = request.query("group").value_or(QString());
    filter.integration = request.query("integration").value_or(QString());
    filter.receiver = request.query("receiver").value_or(QString());
    filter.state = request.query("state").value_or(QString());
    const std::tuple<std::string_view, RoundTo, qint64 &> ends[] = {{"from", RoundTo::Start, filter.from}, {"to", RoundTo::End, filter.to}};
    for (const auto &[name, round, end] : ends) {
        const std::string text = request.query(name).value_or(QString()).toStdString();
        if (text.empty())
            continue;
        const auto time = parseTime(text, m_clock.now(), QTimeZone::utc(), round);
        if (!time)
            return tl::unexpected(time.error());
        end = time->time_since_epoch().count();
    }
    const QString cursor = request.query("cursor").value_or(QString());
    filter.beforeTime = cursor.section(u'.', 0, 0).toLongLong();
    filter.beforeKey = cursor.section(u'.', 1);
    if (!cursor.isEmpty() && (filter.beforeTime <= 0 || filter.beforeKey.isEmpty()))
        return fail(ErrorCode::InvalidInput, u"cursor is \"%1\", expected what a page before called \"next\""_s.arg(cursor.left(100)));
    return filter;
}

Result<Response> MessageLedgerRoutes::list(const Request &request, const Principal &caller)
{
    auto filter = filterOf(request);
    const auto visible = filter ? m_visibleRules(caller) : tl::unexpected(filter.error());
    if (!visible)
        return tl::unexpected(visible.error());
    const auto limit = static_cast<std::size_t>(std::clamp<qint64>(request.queryInteger("limit", usualPage), 1, largestPage));
    filter->showsReasons = caller.isServerAdmin;
    NotificationList page;
    for (int i = 0; i < mostPages; ++i) {
        const auto found = m_ledger.list(caller.orgId, *filter, static_cast<qint64>(limit));
        auto rules = found && visible->uids ? m_ledger.rulesOf(*found) : Result<std::map<QString, MessageLedger::Rules>>();
        if (!found || !rules)
            return tl::unexpected(found ? rules.error() : found.error());
        page.next.reset();
        for (const NotificationEntry &entry : *found) {
            if (isReadableNotification((*rules)[entry.nkey], *visible))
                page.notifications.push_back(entry);
            filter->beforeTime = entry.decidedAt;
            filter->beforeKey = entry.nkey;
            if (page.notifications.size() == limit)
                break;
        }
        if (!found->empty() && (found->size() == limit || page.notifications.size() == limit))
            page.next = u"%1.%2"_s.arg(filter->beforeTime).arg(filter->beforeKey);
        if (!page.next || page.notifications.size() == limit)
            break;
    }
    return Response::json(jsonOf(page));
}

Result<MessageLedger::Found> MessageLedgerRoutes::found(const Request &request, const Principal &caller, QStringList *rules)
{
    const auto missing = fail(ErrorCode::NotFound, u"notification not found"_s);
    auto message = m_ledger.find(caller.orgId, request.param("nkey"), caller.isServerAdmin);
    if (!message)
        return tl::unexpected(message.error());
    if (!*message)
        return missing;
    const auto named = m_ledger.rulesOf({(*message)->entry});
    const auto visible = named ? m_visibleRules(caller) : tl::unexpected(named.error());
    if (!visible)
        return tl::unexpected(visible.error());
    const MessageLedger::Rules listed = named->empty() ? MessageLedger::Rules() : named->begin()->second;
    if (!isReadableNotification(listed, *visible))
        return missing;
    if (rules)
        *rules = listed.uids;
    return **std::move(message);
}

Result<Response> MessageLedgerRoutes::read(const Request &request, const Principal &caller)
{
    QStringList rules;
    const auto message = found(request, caller, &rules);
    const auto attempts = message ? m_ledger.attempts(message->entry.nkey, caller.isServerAdmin) : tl::unexpected(message.error());
    if (!attempts)
        return tl::unexpected(attempts.error());
    const NotificationEntry &entry = message->entry;
    const bool hasFailed = entry.state == "dead"_L1 || entry.state == "unknown"_L1;
    const auto refusal = hasFailed ? m_failed.retryRefusal(caller.orgId, entry) : Result<QString>();
    if (!refusal)
        return tl::unexpected(refusal.error());
    return Response::json(jsonOf(NotificationDetails{.notification = entry,
                                                     .rules = rules,
                                                     .attempts = *attempts,
                                                     .explanation = explain(*message, *attempts),
                                                     .payload = {message->payload},
                                                     .alerts = alertsInPayload(message->payload),
                                                     .retryRefusal = *refusal}));
}

Result<Response> MessageLedgerRoutes::settle(const Request &request, const Principal &caller)
{
    const auto settlement = request.json().and_then([](const JsonDocument &body) { return readBody<NotificationSettlement>(body.root()); });
    const auto message = settlement ? found(request, caller) : tl::unexpected(settlement.error());
    if (!message)
        return tl::unexpected(message.error());
    if (message->entry.state != "unknown"_L1)
        return fail(ErrorCode::Conflict, u"the notification is in state \"%1\", expected \"unknown\""_s.arg(message->entry.state));
    if (settlement->as != "sent"_L1)
        return retry(request, caller);
    return m_failed.markDelivered(caller.orgId, message->entry, caller.login).map([] {
        return Response::message("Notification marked as delivered");
    });
}

Result<Response> MessageLedgerRoutes::retry(const Request &request, const Principal &caller)
{
    return found(request, caller)
        .and_then([&](const MessageLedger::Found &message) { return m_failed.retry(caller.orgId, message.entry, caller.login); })
        .map([] { return Response::message("Notification queued for retry"); });
}

Result<Response> MessageLedgerRoutes::dismiss(const Request &request, const Principal &caller)
{
    const auto message = found(request, caller);
    const auto dismissed = message ? m_failed.dismiss(caller.orgId, {message->entry.nkey}, caller.login) : tl::unexpected(message.error());
    if (!dismissed)
        return tl::unexpected(dismissed.error());
    if (*dismissed == 0 && message->entry.state != "dead"_L1 && message->entry.state != "unknown"_L1)
        return fail(ErrorCode::Conflict,
                    u"only a failed notification can be dismissed, and this one is in state \"%1\""_s.arg(message->entry.state));
    return Response::message("Notification dismissed");
}

Result<Response> MessageLedgerRoutes::dismissAll(const Request &request, const Principal &caller)
{
    const auto dismissal = request.json().and_then([](const JsonDocument &body) { return readBody<NotificationDismissal>(body.root()); });
    const auto visible = dismissal ? m_visibleRules(caller) : tl::unexpected(dismissal.error());
    if (!visible)
        return tl::unexpected(visible.error());
    MessageLedger::Filter filter{.state = u"failed"_s, .receiver = dismissal->receiver};
    qint64 count = 0;
    for (bool hasMore = true; hasMore;) {
        const auto page = m_ledger.list(caller.orgId, filter, largestPage);
        auto rules = page ? m_ledger.rulesOf(*page) : tl::unexpected(page.error());
        if (!rules)
            return tl::unexpected(rules.error());
        QStringList nkeys;
        for (const NotificationEntry &entry : *page) {
            if (entry.finishedAt <= dismissal->until && isReadableNotification((*rules)[entry.nkey], *visible))
                nkeys.append(entry.nkey);
            filter.beforeTime = entry.decidedAt;
            filter.beforeKey = entry.nkey;
        }
        const auto dismissed = m_failed.dismiss(caller.orgId, nkeys, caller.login);
        if (!dismissed)
            return tl::unexpected(dismissed.error());
        count += *dismissed;
        hasMore = std::ssize(*page) == largestPage;
    }
    return Response::json(jsonBody(
        [&](JsonWriter &json) { json.beginObject().member("message", "Notifications dismissed").member("dismissed", count).endObject(); }));
}

Result<Response> MessageLedgerRoutes::groups(const Request &, const Principal &caller)
{
    auto groups = m_ledger.groups(caller.orgId);
    const auto visible = groups ? m_visibleRules(caller) : tl::unexpected(groups.error());
    if (!visible)
        return tl::unexpected(visible.error());
    NotificationGroupList list;
    for (MessageLedger::Group &group : *groups) {
        // A group without alerts tells nothing of anybody's rules but its labels.
        if (isReadableNotification(group.rules, *visible) && (!group.rules.uids.isEmpty() || !visible->uids))
            list.groups.push_back(std::move(group.group));
    }
    return Response::json(jsonOf(list));
}

} // namespace mdash

#include "models/orders.h"

#include "client/writeguard.h"
#include "models/offthread.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// One order under way.
struct Giving
{
    ClusterClient &client;
    QObject *context;
    Order order;
    std::function<void(const Result<void> &)> done;
    int doubts = 0; // times that it was sent with an unknown outcome
};

constexpr int mostDoubts = 4;

/// A balancer answers 502 or 504 for a node that died, and a node 503 when the database went during a commit.
bool leavesDoubt(const Error &error)
{
    const bool isOfNode = !error.messageId.isEmpty();
    return error.code == ErrorCode::Unavailable || (!isOfNode && (error.code == ErrorCode::Timeout || error.code == ErrorCode::Internal));
}

void askProof(const std::shared_ptr<Giving> &giving, const OrderProof &proof, std::function<void(const Result<bool> &)> heard)
{
    giving->client.send({.path = proof.path}, giving->context,
                        [context = giving->context, isThere = proof.isThere, heard = std::move(heard)](const Result<ApiAnswer> &answer) {
                            if (!answer)
                                return heard(answer.error().code == ErrorCode::NotFound ? Result<bool>(false)
                                                                                        : tl::unexpected(answer.error()));
                            offThread(
                                context, [isThere, stored = *answer] { return isThere(stored); }, heard);
                        });
}

void sendGiving(const std::shared_ptr<Giving> &giving);

void sendGivingAgain(const std::shared_ptr<Giving> &giving)
{
    if (auto &ticket = giving->order.call.ticket) // the first try may have been carried out, so this one cannot be cancelled
        ticket = std::make_shared<ChangeTicket>(ChangeTicket{ticket->title});
    QTimer::singleShot(std::chrono::seconds(giving->doubts - 1), giving->context, [giving] { sendGiving(giving); });
}

void onGivingFailed(const std::shared_ptr<Giving> &giving, const Error &error)
{
    const Order &order = giving->order;
    if (giving->doubts > 0 && order.twice == Order::Twice::FindsNothing && error.code == ErrorCode::NotFound)
        return giving->done({});
    const bool goesOn = leavesDoubt(error) && ++giving->doubts < mostDoubts;
    if (order.proof && giving->doubts > 0) { // also after a refusal: a node that was only slow may have been first
        return askProof(giving, *order.proof, [giving, goesOn, error](const Result<bool> &isThere) {
            if (isThere && *isThere)
                giving->done({});
            else if (isThere && goesOn)
                sendGivingAgain(giving);
            else
                giving->done(tl::unexpected(error));
        });
    }
    if (goesOn && order.twice != Order::Twice::Unknown)
        return sendGivingAgain(giving);
    giving->done(tl::unexpected(error));
}

void sendGiving(const std::shared_ptr<Giving> &giving)
{
    giving->client.send(giving->order.call, giving->context, [giving](const Result<ApiAnswer> &answer) {
        if (!answer)
            return onGivingFailed(giving, answer.error());
        giving->done(giving->order.take ? giving->order.take(*answer) : Result<void>());
    });
}

/// One act under way; lives as long as an answer may come.
struct Act
{
    ClusterClient &client;
    Jobs &jobs;
    QPointer<QObject> context;
    QString title;
    std::vector<Order> orders;
    std::function<void(const OrderResults &)> done;
    Jobs::Number job = 0;
    OrderResults results = {};
    bool isCancelled = false;
};

bool isLeftOut(const Act &act, std::size_t order)
{
    return order > 0 && act.orders[order].needsTheOneBefore && !act.results[order - 1];
}

/// Whether it may be sent at any later time. A question is of no use once whoever waited for it has heard that it failed.
bool mayBeRetried(const Act &act, const Order &order)
{
    return order.call.isRepeatable ? !act.done : order.twice != Order::Twice::Unknown;
}

/// Gives the orders that were not done; nothing unless each of them may be retried.
std::function<void()> retryOf(const Act &act)
{
    const auto isDone = [&act](std::size_t order) { return order < act.results.size() && act.results[order]; };
    std::vector<Order> rest;
    for (std::size_t i = 0; i < act.orders.size(); ++i) {
        if (isDone(i))
            continue;
        if (!mayBeRetried(act, act.orders[i]))
            return {};
        rest.push_back(act.orders[i]);
        rest.back().needsTheOneBefore = act.orders[i].needsTheOneBefore && i > 0 && !isDone(i - 1);
    }
    return [&client = act.client, &jobs = act.jobs, title = act.title, rest] { runOrders(client, jobs, &jobs, title, rest, {}); };
}

void finish(const Act &act)
{
    std::optional<Error> all; // with the request of the first
    for (std::size_t i = 0; i < act.results.size(); ++i) {
        if (act.results[i] || isLeftOut(act, i))
            continue;
        const QString before = all ? all->detail + u' ' : QString();
        all = all.value_or(act.results[i].error());
        all->detail = before + u"%1: %2"_s.arg(act.orders[i].about, act.results[i].error().detail);
    }
    if (all)
        act.jobs.fail(act.job, *all, retryOf(act));
    else
        act.jobs.finish(act.job);
    if (act.context && act.done)
        act.done(act.results);
}

void goOn(const std::shared_ptr<Act> &act)
{
    if (act->results.size() == act->orders.size() || act->isCancelled)
        return finish(*act);
    if (isLeftOut(*act, act->results.size())) {
        act->results.push_back(act->results.back());
        return goOn(act);
    }
    // The client is the context: what was ordered is reported even when its page is gone.
    giveOnce(act->client, &act->client, act->orders[act->results.size()], [act](const Result<void> &result) {
        if (!result && result.error().messageId == WriteGuard::refusal)
            act->isCancelled = true; // one no is for the whole act
        act->results.push_back(result);
        const auto count = act->isCancelled ? std::ranges::count(act->results, true, [](const auto &each) { return each.has_value(); })
                                            : std::ssize(act->results);
        act->jobs.report(act->job, static_cast<int>(count), static_cast<int>(act->orders.size()));
        goOn(act);
    });
}

} // namespace

void giveOnce(ClusterClient &client, QObject *context, Order order, std::function<void(const Result<void> &)> done)
{
    const auto giving = std::make_shared<Giving>(Giving{client, context, std::move(order), std::move(done)});
    const std::optional<OrderProof> &proof = giving->order.proof;
    if (!proof || proof->before == OrderProof::Before::Impossible)
        return sendGiving(giving);
    askProof(giving, *proof, [giving, isWelcome = proof->before == OrderProof::Before::Welcome](const Result<bool> &isThere) {
        if (!isThere && leavesDoubt(isThere.error()))
            return giving->done(tl::unexpected(isThere.error()));
        if (isThere && *isThere && isWelcome)
            return giving->done({});
        if (!isThere || *isThere)
            giving->order.proof.reset(); // it would prove nothing
        sendGiving(giving);
    });
}

void runOrders(ClusterClient &client, Jobs &jobs, QObject *context, const QString &title, std::vector<Order> orders,
               std::function<void(const OrderResults &)> done)
{
    const auto ticket = std::make_shared<ChangeTicket>(ChangeTicket{title});
    for (Order &order : orders) {
        order.call.ticket = ticket;
        order.call.orgId = order.call.orgId ? order.call.orgId : client.organisation(); // also for a retry after a switch
    }
    const auto act = std::make_shared<Act>(
        Act{.client = client, .jobs = jobs, .context = context, .title = title, .orders = std::move(orders), .done = std::move(done)});
    const auto cancel = [weak = std::weak_ptr(act), ticket] {
        if (const auto running = weak.lock()) {
            running->isCancelled = true;
            running->client.cancel(*ticket);
        }
    };
    act->job = jobs.start(title, cancel);
    goOn(act);
}

} // namespace mdash::console

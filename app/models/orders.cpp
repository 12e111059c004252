#include "models/orders.h"

#include "client/writeguard.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// One act under way; lives as long as an answer may come.
struct Act
{
    ClusterClient &client;
    Jobs &jobs;
    QPointer<QObject> context;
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

void finish(const Act &act)
{
    QStringList failures;
    for (std::size_t i = 0; i < act.results.size(); ++i) {
        if (!act.results[i] && !isLeftOut(act, i))
            failures.append(u"%1: %2"_s.arg(act.orders[i].about, act.results[i].error().detail));
    }
    if (failures.isEmpty())
        act.jobs.finish(act.job);
    else
        act.jobs.fail(act.job, {ErrorCode::Unprocessable, failures.join(u' '), {}, {}});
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
    act->client.send(act->orders[act->results.size()].call, &act->client, [act](const Result<ApiAnswer> &answer) {
        const Order &order = act->orders[act->results.size()];
        if (!answer && answer.error().messageId == WriteGuard::refusal)
            act->isCancelled = true; // one no is for the whole act
        if (!answer)
            act->results.push_back(tl::unexpected(answer.error()));
        else
            act->results.push_back(order.take ? order.take(*answer) : Result<void>());
        act->jobs.report(act->job, static_cast<int>(act->results.size()), static_cast<int>(act->orders.size()));
        goOn(act);
    });
}

} // namespace

void runOrders(ClusterClient &client, Jobs &jobs, QObject *context, const QString &title, std::vector<Order> orders,
               std::function<void(const OrderResults &)> done)
{
    const auto act = std::make_shared<Act>(
        Act{.client = client, .jobs = jobs, .context = context, .orders = std::move(orders), .done = std::move(done)});
    const auto cancel = [weak = std::weak_ptr(act)] {
        if (const auto running = weak.lock())
            running->isCancelled = true;
    };
    act->job = jobs.start(title, act->orders.size() > 1 ? std::function<void()>(cancel) : std::function<void()>());
    goOn(act);
}

} // namespace mdash::console

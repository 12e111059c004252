#pragma once

#include "client/clusterclient.h"
#include "models/jobs.h"

namespace mdash::console {

/// A question whose answer tells whether what an order makes is there. An answer 404 says that it is not.
struct OrderProof
{
    QString path;
    std::function<bool(const ApiAnswer &)> isThere; // called on another thread
    /// What it means to be there before the order: the node will refuse, nothing need be sent, or nobody need ask.
    enum class Before { Refused, Welcome, Impossible } before = Before::Refused;
};

/// One of several orders or questions that belong to one act, such as "disable" for each of the selected users.
struct Order
{
    QString about; // whose or which, for the report of what failed
    ApiCall call;
    std::function<Result<void>(const ApiAnswer &)> take = {}; // does something with the answer, and may find it unusable
    bool needsTheOneBefore = false; // left out if that failed
    /// What a second time does; Unknown is never sent again, unless there is a proof.
    enum class Twice { Unknown, Harmless, FindsNothing } twice = Twice::Unknown;
    std::optional<OrderProof> proof = {};
};

/// Gives @p order so that it takes effect once. If nobody knows what became of it, it goes on at the node that answers next, as far as
/// `twice` or `proof` allow; `take` is not called where the proof stands for a lost answer. Calls @p done unless @p context is gone.
void giveOnce(ClusterClient &client, QObject *context, Order order, std::function<void(const Result<void> &)> done);

/// What became of each order, in their order; shorter if the act was cancelled.
using OrderResults = std::vector<Result<void>>;

/// Gives @p orders one after the other and shows them as one job, whose Cancel holds back all that no node has yet. One that fails does
/// not stop the others; the job names all that failed. Calls @p done unless @p context is gone.
/// A person may retry what failed, without @p done, if those are orders whose `twice` is known, or questions of an act that has no @p done.
void runOrders(ClusterClient &client, Jobs &jobs, QObject *context, const QString &title, std::vector<Order> orders,
               std::function<void(const OrderResults &)> done);

} // namespace mdash::console

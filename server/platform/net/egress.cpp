#include "platform/net/egress.h"

#include "platform/net/awsidentity.h"
#include "platform/net/namelookups.h"
#include "platform/net/transferqueue.h"

#include <algorithm>
#include <map>
#include <mutex>
#include <thread>

#include <pthread.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool isAbandoned(const Transfer &transfer)
{
    return transfer.isCancelled() || transfer.hasTimedOut();
}

void finishAbandoned(Transfer &transfer)
{
    if (transfer.isCancelled())
        transfer.finish({ErrorCode::Unavailable, userText("net.requestCancelled", u"The request was cancelled"_s), {}, {}});
    else
        transfer.finish(CURLE_OPERATION_TIMEDOUT);
}

} // namespace

/// The egress thread: takes what was sent, drives curl, answers. Only `incoming`, `delayed` and `isStopping` are shared.
struct Egress::Private
{
    explicit Private(EgressOptions egressOptions) : options(std::move(egressOptions)), policy(options) {}

    void run();
    void enqueue(std::chrono::milliseconds delay, EgressRequest request, QPromise<Result<EgressResponse>> promise);
    std::chrono::milliseconds releaseDelayed(std::chrono::steady_clock::time_point now);
    void startIncoming();
    void prepare(std::unique_ptr<Transfer> transfer);
    void queueChecked();
    void startQueued();
    void sweepQueue();
    void finishDone();
    bool continueDialogues();
    void dropCancelled();
    void dropAll();
    void remove(std::size_t index);

    const EgressOptions options;
    const AddressPolicy policy;
    CURLM *multi = nullptr;
    std::vector<std::unique_ptr<Transfer>> active;
    std::vector<std::unique_ptr<Transfer>> prepared; // those with a proxy wait here for the lookup of their target
    NameLookups lookups;
    SmallResponses smallResponses;
    TransferQueue queue{options.maxConnectionsPerHost};
    std::chrono::steady_clock::time_point nextSweep;

    std::mutex mutex;
    std::vector<std::unique_ptr<Transfer>> incoming;
    std::multimap<std::chrono::steady_clock::time_point, std::pair<EgressRequest, QPromise<Result<EgressResponse>>>> delayed;
    bool isStopping = false;
    std::thread thread;
};

void Egress::Private::run()
{
    constexpr int lookupMs = 5;
    constexpr int sweepMs = 250;
    constexpr int idleMs = 60'000;
    pthread_setname_np(pthread_self(), "egress");
    for (;;) {
        {
            const std::lock_guard lock(mutex);
            if (isStopping)
                break;
        }
        const auto untilDelayed = releaseDelayed(std::chrono::steady_clock::now());
        startIncoming();
        queueChecked();
        startQueued();
        for (const auto &transfer : active)
            transfer->resumeIfPossible();
        int running = 0;
        curl_multi_perform(multi, &running);
        finishDone();
        const bool hasDialogues = continueDialogues();
        dropCancelled();
        sweepQueue();
        startQueued();
        const int pollMs = !prepared.empty() || hasDialogues ? lookupMs : active.empty() ? idleMs : sweepMs;
        curl_multi_poll(multi, nullptr, 0, static_cast<int>(std::min<qint64>(pollMs, untilDelayed.count())), nullptr);
    }
    dropAll();
}

/// Moves the requests that are due to `incoming`. Returns the time until the next one is due.
std::chrono::milliseconds Egress::Private::releaseDelayed(std::chrono::steady_clock::time_point now)
{
    using std::chrono::milliseconds;
    const std::lock_guard lock(mutex);
    for (; !delayed.empty() && delayed.begin()->first <= now; delayed.erase(delayed.begin())) {
        auto &[request, promise] = delayed.begin()->second;
        incoming.push_back(std::make_unique<Transfer>(std::move(request), std::move(promise), policy, options));
    }
    return delayed.empty() ? milliseconds::max() : std::chrono::ceil<milliseconds>(delayed.begin()->first - now);
}

void Egress::Private::startIncoming()
{
    std::vector<std::unique_ptr<Transfer>> taken;
    {
        const std::lock_guard lock(mutex);
        taken.swap(incoming);
    }
    for (auto &transfer : taken)
        prepare(std::move(transfer));
}

void Egress::Private::prepare(std::unique_ptr<Transfer> transfer)
{
    if (const auto ready = transfer->prepare())
        prepared.push_back(std::move(transfer));
    else
        transfer->finish(ready.error());
}

void Egress::Private::queueChecked()
{
    for (auto &transfer : std::exchange(prepared, {})) {
        if (const auto isChecked = transfer->checkTarget(lookups); !isChecked) {
            transfer->finish(isChecked.error());
        } else if (!*isChecked) {
            prepared.push_back(std::move(transfer));
        } else {
            transfer->beginWait();
            queue.add(std::move(transfer));
        }
    }
}

void Egress::Private::startQueued()
{
    for (auto startable = queue.takeStartable(); !startable.empty(); startable = queue.takeStartable()) {
        for (auto &transfer : startable) {
            transfer->applyTimeout();
            transfer->chooseEncoding(smallResponses);
            if (isAbandoned(*transfer)) {
                finishAbandoned(*transfer);
            } else if (curl_multi_add_handle(multi, transfer->handle()) != CURLM_OK) {
                transfer->finish(
                    {ErrorCode::Unavailable, userText("net.requestNotStarted", u"The request could not be started"_s), {}, {}});
            } else {
                active.push_back(std::move(transfer));
                continue;
            }
            queue.release(*transfer);
        }
    }
}

void Egress::Private::sweepQueue()
{
    const auto now = std::chrono::steady_clock::now();
    if (now < nextSweep)
        return;
    nextSweep = now + std::chrono::milliseconds(200);
    for (const auto &transfer : queue.takeIf(isAbandoned))
        finishAbandoned(*transfer);
}

void Egress::Private::finishDone()
{
    int left = 0;
    while (const CURLMsg *message = curl_multi_info_read(multi, &left)) {
        if (message->msg != CURLMSG_DONE)
            continue;
        const CURL *easy = message->easy_handle;
        const CURLcode code = message->data.result;
        const auto found = std::find_if(active.begin(), active.end(),
                                        [easy](const auto &transfer) { return transfer->handle() == easy; });
        if (found == active.end() || (code == CURLE_OK && (*found)->beginDialogue()))
            continue;
        (*found)->recordSize(smallResponses, code);
        auto next = code == CURLE_OK ? (*found)->takeRedirect() : nullptr;
        if (!next)
            (*found)->finish(code);
        remove(static_cast<std::size_t>(found - active.begin()));
        if (next)
            prepare(std::move(next));
    }
}

/// Returns whether any remain. They are polled, because curl no longer watches their sockets.
bool Egress::Private::continueDialogues()
{
    for (std::size_t i = active.size(); i-- > 0;) {
        if (active[i]->isInDialogue() && active[i]->continueDialogue())
            remove(i);
    }
    return std::ranges::any_of(active, &Transfer::isInDialogue);
}

void Egress::Private::dropCancelled()
{
    for (std::size_t i = active.size(); i-- > 0;) {
        if (active[i]->isCancelled()) {
            finishAbandoned(*active[i]);
            remove(i);
        }
    }
}

void Egress::Private::dropAll()
{
    const Error stopping{ErrorCode::Unavailable, userText("net.nodeStopping", u"The node is stopping"_s), {}, {}};
    releaseDelayed(std::chrono::steady_clock::time_point::max());
    startIncoming();
    for (const auto &transfer : std::exchange(prepared, {}))
        transfer->finish(stopping);
    for (const auto &transfer : queue.takeIf([](const Transfer &) { return true; }))
        transfer->finish(stopping);
    while (!active.empty()) {
        active.back()->finish(stopping);
        remove(active.size() - 1);
    }
}

void Egress::Private::remove(std::size_t index)
{
    curl_multi_remove_handle(multi, active[index]->handle());
    queue.release(*active[index]);
    std::swap(active[index], active.back());
    active.pop_back();
}

Egress::Egress(EgressOptions options) : d(std::make_unique<Private>(std::move(options)))
{
    curl_global_init(CURL_GLOBAL_DEFAULT);
    d->multi = curl_multi_init();
    curl_multi_setopt(d->multi, CURLMOPT_MAXCONNECTS, 256L);
    d->thread = std::thread([this] { d->run(); });
}

Egress::~Egress()
{
    {
        const std::lock_guard lock(d->mutex);
        d->isStopping = true;
    }
    curl_multi_wakeup(d->multi);
    d->thread.join();
    curl_multi_cleanup(d->multi);
    curl_global_cleanup();
}

void Egress::resume()
{
    curl_multi_wakeup(d->multi);
}

void Egress::Private::enqueue(std::chrono::milliseconds delay, EgressRequest request, QPromise<Result<EgressResponse>> promise)
{
    if (delay.count() > 0) {
        const std::lock_guard lock(mutex);
        delayed.emplace(std::chrono::steady_clock::now() + delay, std::pair(std::move(request), std::move(promise)));
    } else {
        auto transfer = std::make_unique<Transfer>(std::move(request), std::move(promise), policy, options);
        const std::lock_guard lock(mutex);
        incoming.push_back(std::move(transfer));
    }
    curl_multi_wakeup(multi);
}

QFuture<Result<EgressResponse>> Egress::send(EgressRequest request)
{
    return sendAfter({}, std::move(request));
}

QFuture<Result<EgressResponse>> Egress::sendAfter(std::chrono::milliseconds delay, EgressRequest request)
{
    QPromise<Result<EgressResponse>> promise;
    promise.start();
    auto future = promise.future();
    if (!request.aws || !request.aws->needsIdentity() || !d->options.awsIdentity) {
        d->enqueue(delay, std::move(request), std::move(promise));
        return future;
    }
    request.redirects = EgressRequest::Redirects::None;
    const auto pending = std::make_shared<QPromise<Result<EgressResponse>>>(std::move(promise));
    d->options.awsIdentity->findKeys(*this, request, [own = d.get(), delay, request, pending](const Result<AwsCredentials> &keys) mutable {
        if (!keys)
            return Transfer(std::move(request), std::move(*pending), own->policy, own->options).finish(keys.error());
        request.aws = std::make_shared<AwsCredentials>(
            AwsCredentials{request.aws->region, request.aws->service, keys->accessKey, keys->secretKey, keys->sessionToken});
        own->enqueue(delay, std::move(request), std::move(*pending));
    });
    return future;
}

} // namespace mdash

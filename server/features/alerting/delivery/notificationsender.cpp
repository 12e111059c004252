#include "features/alerting/delivery/messagesender.h"

#include "base/failpoint.h"
#include "features/alerting/integrations/alertmail.h"
#include "features/alerting/integrations/forwardingstore.h"
#include "features/alerting/integrations/receiptsstore.h"
#include "features/alerting/integrations/serviceexchange.h"
#include "features/compatibility/compatibilitystore.h"

#include <QLoggingCategory>

#include <pthread.h>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

Q_LOGGING_CATEGORY(lcNotify, "mdash.notify")

namespace mdash {
namespace {

constexpr Millis connectTime = 3s, guardTime = 5s;
constexpr Millis shortestPatience = 30s, longestPatience = 120s;
constexpr int mostOpen = 50, mostOfOneReceiver = 8, mostMails = 4;
constexpr Millis storesAgainAfter = 1s;
constexpr Millis pictureTime = 3s, pictureLook = 20ms;
static_assert(pictureTime + connectTime < OutboxStore::claimTime);
constexpr Millis grace = 5s; // for messages under way when the node stops

} // namespace

/// A message under way. Its network thread and the noting one hand it to each other.
struct MessageSender::Sending
{
    Sending(const ClaimedMessage &claim, const Integration &integration, const TemplateLibrary::Files &templates, Millis now)
        : outgoing(claim, integration, templates), startedAt(now)
    {}

    OutgoingMessage outgoing;
    const ClaimedMessage &message = outgoing.claim;
    const Millis startedAt; // by the boot clock
    Millis patience{}; // from the first byte of the body to the answer
    bool hasBegun = false, isWithheld = false;
    std::atomic<qint64> armedAt{0}; // by the database's clock; 0: the body was not let go
    std::shared_ptr<BodyGate> gate; // of a request
    Behaviour behaviour = Behaviour::Current; // read for e-mail only
    std::promise<bool> mayBegin; // of a mail
    std::string receipt; // that this try leaves
    QFuture<Result<std::string>> picture; // finished without a result where none is wanted
};

MessageSender::MessageSender(SenderMeans means)
    : m_means(std::move(means)), m_journal(m_means.dataFolder, m_means.clock), m_egress(m_means.egress), m_thread([this] { run(); })
{
    m_link->sender = this;
}

MessageSender::~MessageSender()
{
    stop();
}

QString MessageSender::whyUnsendable(const Integration &integration) const
{
    return whyIntegrationFails(integration, m_means.mailer.isOn());
}

bool MessageSender::hasRoomFor(const Receiver &receiver, bool isMail) const
{
    if (m_openCount >= mostOpen || receiver.open >= (receiver.isTroubled ? 1 : mostOfOneReceiver))
        return false;
    return !isMail || openMails() < mostMails;
}

int MessageSender::openMails() const
{
    int mails = 0;
    for (const auto &[uid, receiver] : m_receivers)
        mails += receiver.isMail ? receiver.open : 0;
    return mails;
}

bool MessageSender::hasRoom(const QString &integrationUid, const std::string &type) const
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_receivers.find(integrationUid);
    return hasRoomFor(found == m_receivers.end() ? Receiver() : found->second, type == "email");
}

QStringList MessageSender::busyIntegrations() const
{
    const std::lock_guard lock(m_mutex);
    QStringList busy;
    for (const auto &[uid, receiver] : m_receivers) {
        if (!hasRoomFor(receiver, receiver.isMail))
            busy.append(uid);
    }
    return busy;
}

void MessageSender::send(const ClaimedMessage &message, const Integration &integration, const TemplateLibrary::Files &templates)
{
    const auto sending = std::make_shared<Sending>(message, integration, templates, m_means.boot.now());
    {
        const std::lock_guard lock(m_mutex);
        Receiver &receiver = m_receivers[integration.uid];
        receiver.isMail = integration.type == "email";
        sending->patience = receiver.patience;
        ++receiver.open;
        m_means.metrics.open.Set(++m_openCount);
    }
    static_cast<void>(failPoint(FailPoint::NotifyClaimed));
    if (m_journal.has(message.nkey))
        end(sending, {{.result = DeliveryResult::Delivered, .detail = u"it had arrived before"_s}});
    else if (const QString problem = whyUnsendable(integration); !problem.isEmpty())
        end(sending, {{.result = DeliveryResult::Rejected, .detail = problem}});
    else if (const QString ofUrl = sending->outgoing.urlProblem(); !ofUrl.isEmpty())
        end(sending, {{.result = DeliveryResult::Rejected, .detail = ofUrl}});
    else
        post({sending, std::nullopt});
}

void MessageSender::giveUp(const ClaimedMessage &message, const QString &reason)
{
    const auto sending = std::make_shared<Sending>(message, Integration(), TemplateLibrary::Files(), m_means.boot.now());
    post({sending, DeliveryReport{.result = DeliveryResult::Rejected, .detail = reason}});
}

bool MessageSender::isLeftToOthers(Database &database, OrgId orgId)
{
    if (const Millis now = m_means.boot.now(); now >= m_leftToOthersUntil) {
        m_leftToOthersUntil = now + 2s;
        m_leftToOthers.clear();
        for (const AlertmanagerSource &source : ForwardingStore(database).sources().value_or(std::vector<AlertmanagerSource>())) {
            if (source.getsThemAlone())
                m_leftToOthers.insert(source.orgId);
        }
    }
    return m_leftToOthers.contains(orgId);
}

/// On the noting thread, since what is sent may depend on what the database knows.
void MessageSender::begin(const SendingPtr &sending)
{
    sending->hasBegun = true;
    OutgoingMessage &outgoing = sending->outgoing;
    Database *database = connection();
    if (!database)
        return end(sending, {{.detail = u"the database is away"_s}});
    sending->isWithheld = isLeftToOthers(*database, outgoing.claim.orgId);
    if (sending->isWithheld)
        return end(sending, {});
    auto receipt =
        ReceiptsStore(*database).find(outgoing.claim, outgoing.settings.type().type == "slack" && outgoing.settings.isOn("editInPlace"));
    if (!receipt)
        return end(sending, {{.detail = receipt.error().detail}});
    outgoing.receipt = *std::move(receipt);
    if (outgoing.settings.type().type == "email") {
        const auto behaviour = CompatibilityStore(*database).behaviour();
        if (!behaviour)
            return end(sending, {{.detail = behaviour.error().detail}});
        sending->behaviour = *behaviour;
    }
    if (outgoing.wantsPicture() && outgoing.claim.attempt == 0)
        sending->picture = m_means.pictureAt(QString::fromStdString(outgoing.imageUrl()));
    if (!dispatch(sending))
        m_begun.push_back(sending);
}

bool MessageSender::dispatch(const SendingPtr &sending)
{
    if (!sending->picture.isFinished() && m_means.boot.now() - sending->startedAt < pictureTime)
        return false;
    if (sending->picture.resultCount() > 0)
        sending->outgoing.picture = sending->picture.result().value_or(std::string());
    if (sending->outgoing.settings.type().type == "email")
        sendMail(sending);
    else
        sendRequests(sending);
    return true;
}

void MessageSender::sendRequests(const SendingPtr &sending)
{
    ServiceRequests requests = serviceRequests(sending->outgoing);
    if (requests.empty())
        return end(sending, {{.result = DeliveryResult::Delivered, .detail = u"by its settings there was nothing to send"_s}});
    sending->gate = std::make_shared<BodyGate>([this, weak = std::weak_ptr(sending)] {
        if (auto still = weak.lock())
            post({std::move(still), std::nullopt});
    });
    requests.front().gate = sending->gate;
    for (EgressRequest &request : requests) {
        const bool counts = request.gate != nullptr;
        request.connectTimeout = connectTime;
        request.timeout = connectTime + sending->patience;
        request.isUnwanted = m_isEnding;
        m_client.send(std::move(request), sending->outgoing.settings, [this, sending, counts](const Result<EgressResponse> &answer) {
            if (counts)
                end(sending, serviceOutcome(sending->outgoing, answer, sending->armedAt > 0));
        });
    }
}

void MessageSender::sendMail(const SendingPtr &sending)
{
    const auto withSender = [link = m_link](const std::function<void(MessageSender &)> &job) {
        const std::lock_guard lock(link->mutex);
        if (link->sender)
            job(*link->sender);
        return link->sender != nullptr;
    };
    const auto mayBegin = [withSender, sending] {
        return withSender([&](MessageSender &sender) { sender.post({sending, std::nullopt}); }) && sending->mayBegin.get_future().get();
    };
    sendAlertMails(m_means.mailer, sending->outgoing, sending->behaviour, mayBegin, [withSender, sending](const SendOutcome &outcome) {
        withSender([&](MessageSender &sender) { sender.end(sending, outcome); });
    });
}

void MessageSender::post(Event event)
{
    {
        const std::lock_guard lock(m_mutex);
        m_events.push_back(std::move(event));
    }
    m_changed.notify_all();
}

/// On any thread.
void MessageSender::end(const SendingPtr &sending, SendOutcome outcome)
{
    DeliveryReport &report = outcome.report;
    sending->receipt = std::move(outcome.receipt);
    if (report.result == DeliveryResult::Rejected && sending->armedAt > 0 && !sending->outgoing.picture.empty())
        report.result = DeliveryResult::NotDelivered; // perhaps for its picture, which the next try leaves out
    report.armedAt = sending->armedAt;
    report.endedAt = databaseTime(*sending);
    {
        const std::lock_guard lock(m_mutex);
        Receiver &receiver = m_receivers[sending->message.integrationUid];
        const bool hasArrived = report.result == DeliveryResult::Delivered;
        receiver.isTroubled = !hasArrived && !sending->isWithheld;
        if (report.isTimeout && report.armedAt > 0)
            receiver.patience = std::min(receiver.patience * 2, longestPatience);
        else if (hasArrived && Millis(report.endedAt - report.armedAt) < shortestPatience / 2)
            receiver.patience = shortestPatience;
        --receiver.open;
        m_means.metrics.open.Set(--m_openCount);
        m_events.push_back({sending, std::move(report)});
    }
    m_changed.notify_all();
}

qint64 MessageSender::databaseTime(const Sending &sending) const
{
    return sending.message.claimedAt + (m_means.boot.now() - sending.startedAt).count();
}

void MessageSender::run()
{
    pthread_setname_np(pthread_self(), "alert-sending");
    std::unique_lock lock(m_mutex);
    for (;;) {
        const auto isWoken = [this] { return !m_events.empty() || m_isOver; };
        if (m_unstored.empty() && m_begun.empty())
            m_changed.wait(lock, isWoken);
        else
            m_changed.wait_for(lock, m_begun.empty() ? storesAgainAfter : pictureLook, isWoken);
        std::deque<Event> events;
        events.swap(m_events);
        const bool isOver = m_isOver;
        lock.unlock();
        for (const Event &event : events) {
            if (event.report)
                note(event.sending, *event.report);
            else if (event.sending->hasBegun)
                arm(*event.sending);
            else
                begin(event.sending);
        }
        m_begun.remove_if([this](const SendingPtr &sending) { return dispatch(sending); });
        std::deque<Event> unstored;
        unstored.swap(m_unstored);
        for (Event &event : unstored) {
            if (!m_unstored.empty() || !store(*event.sending, *event.report)) // the database is still away
                m_unstored.push_back(std::move(event));
        }
        if (isOver) {
            m_outbox.reset();
            m_database.reset();
            return;
        }
        lock.lock();
    }
}

/// Null while the database cannot be reached.
Database *MessageSender::connection()
{
    if (m_database)
        return m_database.get();
    auto opened = Database::open(m_means.database);
    if (!opened)
        return nullptr;
    m_database = *std::move(opened);
    m_outbox = std::make_unique<OutboxStore>(*m_database, m_means.owner);
    return m_database.get();
}

/// The head of a message has left. Its body follows if the database knows that it will, and if what is left of the lease is enough for it.
void MessageSender::arm(Sending &sending)
{
    static_cast<void>(failPoint(FailPoint::NotifyConnected));
    const Millis askedAt = m_means.boot.now(), lease = connectTime + sending.patience + guardTime;
    const bool isArmed = !*m_isEnding && connection() && m_outbox->arm(sending.message, lease).value_or(false);
    if (!isArmed || m_means.boot.now() - askedAt > connectTime)
        return answer(sending, false);
    sending.armedAt = databaseTime(sending);
    static_cast<void>(failPoint(FailPoint::NotifyArmed));
    answer(sending, true);
}

void MessageSender::answer(Sending &sending, bool mayGo)
{
    if (!sending.gate)
        return sending.mayBegin.set_value(mayGo);
    if (mayGo)
        sending.gate->open();
    else
        sending.gate->refuse();
    m_egress.resume();
}

void MessageSender::note(const SendingPtr &sending, const DeliveryReport &report)
{
    if (report.result == DeliveryResult::Delivered) {
        if (const auto noted = m_journal.add(sending->message.nkey, sending->message.fence); !noted) {
            m_means.metrics.journalErrors.Increment();
            qCWarning(lcNotify).noquote() << "a delivery is noted in the database only:" << noted.error().detail;
        }
        static_cast<void>(failPoint(FailPoint::NotifyAnswered));
    }
    if (!store(*sending, report))
        m_unstored.push_back({sending, report});
    else if (report.result == DeliveryResult::Delivered)
        static_cast<void>(failPoint(FailPoint::NotifyStored));
}

/// Fails only if the database may take it later.
Result<void> MessageSender::store(const Sending &sending, const DeliveryReport &report)
{
    if (!connection())
        return fail(ErrorCode::Unavailable, u"the database is away"_s);
    Result<void> noted;
    if (sending.isWithheld)
        noted = ForwardingStore(*m_database).withhold(sending.message);
    else if (!sending.receipt.empty()) // first, for the next message may follow at once
        noted = ReceiptsStore(*m_database).write(sending.message, sending.receipt);
    if (!noted && noted.error().code == ErrorCode::Unavailable)
        return noted;
    if (sending.isWithheld)
        return {};
    const auto isOurs = m_outbox->finish(sending.message, report);
    if (!isOurs && isOurs.error().code == ErrorCode::Unavailable)
        return tl::unexpected(isOurs.error());
    if (!isOurs)
        qCCritical(lcNotify).noquote() << "the result of message" << QString::fromStdString(sending.message.nkey)
                                       << "is lost:" << isOurs.error().detail;
    count(sending, report, isOurs.value_or(false));
    return {};
}

void MessageSender::count(const Sending &sending, const DeliveryReport &report, bool isOurs)
{
    DeliveryMetrics &metrics = m_means.metrics;
    if (!isOurs)
        metrics.fenced.Increment();
    if (report.result == DeliveryResult::Delivered) {
        metrics.sent.Increment();
        metrics.decideToSent.Observe(static_cast<double>(report.endedAt - sending.message.decidedAt) / 1'000);
        return;
    }
    metrics.failed.Increment();
    if (report.result == DeliveryResult::Rejected)
        metrics.dead.Increment();
    if (report.result == DeliveryResult::Unsure)
        (sending.message.isSentOnce ? metrics.unknown : metrics.repeatPossible).Increment();
    qCWarning(lcNotify).noquote() << "message not delivered"
                                  << "integration" << sending.message.integrationUid << "message"
                                  << QString::fromStdString(sending.message.nkey) << "reason" << report.detail;
}

Result<void> MessageSender::replayJournal(Database &database)
{
    OutboxStore outbox(database, m_means.owner);
    for (const auto &[nkey, entry] : m_journal.entries()) {
        if (const auto done = outbox.finishDelivered(nkey, entry.fence); !done)
            return tl::unexpected(done.error());
    }
    return {};
}

void MessageSender::stop()
{
    if (!m_thread.joinable())
        return;
    {
        std::unique_lock lock(m_mutex);
        m_changed.wait_for(lock, grace, [this] { return m_openCount == 0; });
    }
    *m_isEnding = true; // requests end, and their ends are noted; mails go on without us
    std::unique_lock lock(m_mutex);
    m_changed.wait(lock, [this] { return m_openCount == openMails(); });
    lock.unlock();
    {
        const std::lock_guard link(m_link->mutex);
        m_link->sender = nullptr;
    }
    lock.lock();
    m_isOver = true;
    lock.unlock();
    m_changed.notify_all();
    m_thread.join();
}

} // namespace mdash

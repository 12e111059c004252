#include "platform/net/mailer.h"

#include "platform/net/smtptransfer.h"

#include <QLoggingCategory>
#include <QPromise>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Q_LOGGING_CATEGORY(lcMail, "mdash.mail")

namespace {

constexpr int mostThreads = 4;
constexpr int mostWaiting = 1'000;

} // namespace

Mailer::Mailer(SmtpOptions options, const Clock &clock) : m_options(std::move(options)), m_clock(clock)
{
    m_threads.setMaxThreadCount(mostThreads);
    m_threads.setObjectName(u"mail"_s);
    curl_global_init(CURL_GLOBAL_DEFAULT);
}

Mailer::~Mailer()
{
    stop();
    m_threads.waitForDone();
    curl_global_cleanup();
}

template<class Value>
QFuture<Result<Value>> Mailer::enqueue(std::function<Result<Value>()> talk)
{
    const auto promise = std::make_shared<QPromise<Result<Value>>>();
    promise->start();
    const auto finish = [this, promise](const Result<Value> &result) {
        --m_waiting;
        promise->addResult(result);
        promise->finish();
    };
    if (++m_waiting > mostWaiting)
        finish(fail(ErrorCode::Unavailable, userText("smtp.queueFull", u"too many e-mails are queued for the mail server"_s)));
    else if (!isOn())
        finish(fail(ErrorCode::PreconditionFailed,
                    userText("passwordReset.smtpNotConfigured", u"SMTP not configured, check [smtp] in the configuration"_s),
                    u"mail.off"_s));
    else
        m_threads.start([talk = std::move(talk), finish] { finish(talk()); });
    return promise->future();
}

QFuture<Result<void>> Mailer::send(const Mail &mail, std::function<bool()> mayBegin)
{
    return enqueue<void>([this, mail, mayBegin = std::move(mayBegin)] {
        return transmit(mail, mayBegin, m_isStopping).and_then([](const ReceiverResults &results) { return results.front(); });
    });
}

QFuture<Result<ReceiverResults>> Mailer::sendToAll(const Mail &mail, std::function<bool()> mayBegin)
{
    return enqueue<ReceiverResults>([this, mail, mayBegin = std::move(mayBegin)] { return transmit(mail, mayBegin, m_isStopping); });
}

QFuture<Result<double>> Mailer::greet()
{
    return enqueue<double>([this] { return SmtpTransfer(m_options, {}, m_isStopping, {}).greet(); });
}

Result<ReceiverResults> Mailer::transmit(const Mail &mail, const std::function<bool()> &mayBegin, const std::atomic<bool> &isStopping) const
{
    const auto results = writeMail(mail, m_options.from, m_clock.now()).map([&](const MailMessage &message) {
        return SmtpTransfer(m_options, message, isStopping, mayBegin).run();
    });
    Error logged;
    for (const Result<void> &sent : results ? *results : ReceiverResults{tl::unexpected(results.error())}) {
        if (!sent && std::exchange(logged, sent.error()) != sent.error())
            qCWarning(lcMail) << "e-mail not sent"
                              << "reason" << logged.detail << "cause" << logged.reason;
    }
    return results;
}

} // namespace mdash

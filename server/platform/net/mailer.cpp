#include "platform/net/mailer.h"

#include "platform/net/smtptokens.h"
#include "platform/net/smtptransfer.h"
#include "platform/work/work.h"

#include <QLoggingCategory>
#include <QPromise>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Q_LOGGING_CATEGORY(lcMail, "mdash.mail")

namespace {

constexpr int mostThreads = 4;
constexpr int maxSlowMails = 200;
constexpr Millis slowMailTime{1'000};
constexpr int mostWaiting = 1'000;

} // namespace

Mailer::Mailer(SmtpOptions options, const Clock &clock)
    : m_options(std::move(options)), m_clock(clock),
      m_tokens(m_options.tokenUrl.empty() ? nullptr : std::make_unique<SmtpTokens>(m_options))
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

/// Lets the pool start another thread while @p job is slow.
void Mailer::runInPool(const MailHooks &hooks, const std::function<void(const MailHooks &)> &job)
{
    bool isSlow = false;
    const auto keepsWaiting = [&](Millis elapsed) {
        if (!isSlow && elapsed >= slowMailTime && m_slow < maxSlowMails) {
            isSlow = true;
            ++m_slow;
            m_threads.releaseThread();
        }
        return !hooks.keepsWaiting || hooks.keepsWaiting(elapsed);
    };
    job({hooks.mayBegin, keepsWaiting});
    if (isSlow) {
        m_threads.reserveThread();
        --m_slow;
    }
}

template<class Value>
QFuture<Result<Value>> Mailer::enqueue(MailHooks hooks, std::function<Result<Value>(const MailHooks &)> talk)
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
        m_threads.start(Work::current().bind([this, hooks = std::move(hooks), talk = std::move(talk), finish] {
            runInPool(hooks, [&](const MailHooks &pooled) { finish(contained([&] { return talk(pooled); })); });
        }));
    return promise->future();
}

QFuture<Result<void>> Mailer::send(const Mail &mail)
{
    return enqueue<void>({}, [this, mail](const MailHooks &pooled) {
        return transmit(mail, pooled, m_isStopping).and_then([](const ReceiverResults &results) { return results.front(); });
    });
}

QFuture<Result<ReceiverResults>> Mailer::sendToAll(const Mail &mail, MailHooks hooks)
{
    const auto talk = [this, mail](const MailHooks &pooled) { return transmit(mail, pooled, m_isStopping); };
    return enqueue<ReceiverResults>(std::move(hooks), talk);
}

QFuture<Result<double>> Mailer::greet(Millis timeout)
{
    const auto talk = [this](const MailHooks &pooled) { return SmtpTransfer(m_options, m_tokens.get(), {}, m_isStopping, pooled).greet(); };
    return enqueue<double>({.keepsWaiting = [timeout](Millis elapsed) { return elapsed < timeout; }}, talk);
}

Result<ReceiverResults> Mailer::transmit(const Mail &mail, const MailHooks &hooks, const std::atomic<bool> &isStopping) const
{
    const auto results = writeMail(mail, m_options.from, m_clock.now()).map([&](const MailMessage &message) {
        return SmtpTransfer(m_options, m_tokens.get(), message, isStopping, hooks).run();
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

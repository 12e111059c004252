#include "features/alerting/integrations/alertmail.h"

#include "base/commontexts.h"
#include "base/utf8.h"
#include "features/alerting/integrations/alertmailbody.h"
#include "platform/work/continuation.h"

#include <QDeadlineTimer>

#include <mutex>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

bool hasTemplatedAddresses(const IntegrationSettings &settings)
{
    return settings.text("addresses").find("{{") != std::string::npos;
}

/// The e-mails of one attempt. Each is passed to the mailer when the previous one has finished or turns out to be slow.
struct MailSeries
{
    Mailer &mailer;
    Mail mail;
    QStringList waiting, reached; // addresses
    bool isForAll = true, isAtMostOnce = false;
    bool isLastAttempt = false; // for addresses that the server defers after others received the e-mail
    std::function<bool()> mayBegin;
    std::function<void(SendOutcome)> done;
    QDeadlineTimer deadline;
    bool isRefused = false; // by mayBegin
    bool hasSeveralAddresses = false, hasDeferred = false;
    std::optional<DeliveryResult> interruption; // the connection failed, so no further e-mail is attempted
    UserTextList problems, reasons;
    int open = 0; // e-mails that the mailer has
    std::unique_ptr<std::mutex> mutex = std::make_unique<std::mutex>(); // guards all that changes while they are sent

    void record(const QString &address, const Result<void> &sent)
    {
        if (sent)
            return reached.append(address);
        const Error &error = sent.error();
        if (error.messageId == mailDeferredId)
            hasDeferred = true;
        else if (error.code == ErrorCode::Timeout || error.code == ErrorCode::Unavailable)
            interruption =
                error.code == ErrorCode::Timeout ? DeliveryResult::Ambiguous : interruption.value_or(DeliveryResult::NotDelivered);
        const bool isOfAddress = hasSeveralAddresses && (error.messageId == mailDeferredId || error.code == ErrorCode::BadGateway);
        const QString lead = isOfAddress ? address + u": "_s : QString();
        const auto add = [&lead](UserTextList &list, const UserText &text) {
            constexpr qsizetype maxNamed = 5;
            if (!text.isEmpty() && list.size() < maxNamed && !list.contains(lead + text))
                list.append(lead + text);
        };
        add(problems, error.detail);
        add(reasons, error.reason);
    }

    [[nodiscard]] DeliveryResult result() const
    {
        using enum DeliveryResult;
        const bool isRetryable = interruption || (hasDeferred && (reached.isEmpty() || !isLastAttempt));
        if (!isRetryable)
            return reached.isEmpty() ? Rejected : Delivered;
        // Recipients who got the e-mail must also get the resolved notification, even if a newer notification supersedes this one.
        return !reached.isEmpty() && !isAtMostOnce ? Ambiguous : interruption.value_or(NotDelivered);
    }

    void end() const
    {
        SendOutcome outcome{{.result = result(), .detail = joinTexts(problems, u"; "_s)}};
        outcome.report.reason = joinTexts(reasons, u"; "_s);
        if (outcome.report.result != DeliveryResult::Delivered)
            outcome.receipt = reached.join(u' ').toStdString();
        done(outcome);
    }
};

void sendNextMail(const std::shared_ptr<MailSeries> &series, std::unique_lock<std::mutex> lock)
{
    constexpr int maxOpenMails = 5;
    static constexpr Millis slowAddressTime{3'000};
    if (series->waiting.isEmpty() || series->interruption || series->open == maxOpenMails) {
        if (series->open == 0)
            series->end();
        return;
    }
    const QStringList addresses = series->isForAll ? std::exchange(series->waiting, {}) : QStringList{series->waiting.takeFirst()};
    ++series->open;
    lock.unlock();
    Mail mail = series->mail;
    mail.to.address = addresses.first();
    for (const QString &address : addresses.sliced(1))
        mail.others.push_back({address, {}});
    const auto keepsWaiting = [series, isSlow = false](Millis elapsed) mutable {
        if (elapsed >= slowAddressTime && !std::exchange(isSlow, true))
            sendNextMail(series, std::unique_lock(*series->mutex));
        return !series->deadline.hasExpired();
    };
    const auto mayBegin = [series] {
        const std::lock_guard asking(*series->mutex);
        series->isRefused = series->isRefused || !series->mayBegin();
        return !series->isRefused;
    };
    whenFinished(series->mailer.sendToAll(mail, {mayBegin, keepsWaiting}), [series, addresses](const Result<ReceiverResults> &results) {
        std::unique_lock finishing(*series->mutex);
        --series->open;
        for (std::size_t i = 0; const QString &address : addresses)
            series->record(address, results ? results->at(i++) : tl::unexpected(results.error()));
        sendNextMail(series, std::move(finishing));
    });
}

/// Queues the @p addresses that are valid and have not received the e-mail yet.
void queueMailAddresses(MailSeries &series, const QStringList &addresses, int attempt)
{
    series.hasSeveralAddresses = addresses.size() > 1;
    if (addresses.isEmpty())
        series.problems.append(
            withLabel(u"addresses"_s, userText("integrations.addressMissing", u"expected at least one e-mail address"_s)));
    for (const QString &address : addresses) {
        if (const auto checked = mailAddressOf(address); !checked)
            series.record(address, tl::unexpected(checked.error()));
        else if (!series.reached.contains(address))
            series.waiting.append(address);
    }
    // Each attempt starts with a different address, so that an address for which the server hangs does not block the rest.
    if (!series.waiting.isEmpty())
        std::rotate(series.waiting.begin(), series.waiting.begin() + std::max(attempt - 1, 0) % series.waiting.size(),
                    series.waiting.end());
}

} // namespace

UserText mailConfigError(const IntegrationSettings &settings, bool hasMailServer)
{
    const QStringList addresses = addressesInList(fromUtf8(settings.text("addresses")));
    if (addresses == QStringList{u"example@email.com"_s})
        return userText("integrations.placeholderAddress", u"the contact point still has its placeholder address: set a real one"_s);
    if (!hasMailServer)
        return userText("integrations.smtpNotConfigured", u"no e-mail can be sent: set up [smtp] in the configuration"_s);
    if (hasTemplatedAddresses(settings) ||
        std::ranges::any_of(addresses, [](const QString &one) { return mailAddressOf(one).has_value(); }))
        return {};
    return addresses.isEmpty()
               ? withLabel(u"addresses"_s, userText("integrations.addressMissing", u"expected at least one e-mail address"_s))
               : mailAddressOf(addresses.first()).error().detail;
}

void sendAlertMails(Mailer &mailer, const OutgoingNotification &message, std::function<bool()> mayBegin,
                    std::function<void(SendOutcome)> done, std::optional<Millis> timeout)
{
    // Longer than greylisting lasts. While a notification is pending, the other addresses get no reminder.
    constexpr Millis maxDeferral = std::chrono::minutes(30);
    const IntegrationSettings &settings = message.settings;
    MailSeries series{.mailer = mailer,
                      .mail = {.subject = fromUtf8(message.title()).simplified(),
                               .text = alertMailText(message),
                               .html = alertMailHtml(message),
                               .id = fromUtf8(message.claim.idempotencyKey),
                               .picture = message.image},
                      .reached = fromUtf8(message.receipt).split(u' ', Qt::SkipEmptyParts),
                      .isForAll = settings.isOn("singleEmail"),
                      .isAtMostOnce = message.claim.isAtMostOnce,
                      .isLastAttempt = message.claim.claimedAt - message.claim.decidedAt > maxDeferral,
                      .mayBegin = std::move(mayBegin),
                      .done = std::move(done),
                      .deadline = timeout ? QDeadlineTimer(*timeout) : QDeadlineTimer(QDeadlineTimer::Forever)};
    const std::string list = hasTemplatedAddresses(settings) ? std::string(message.rendered("addresses")) : settings.text("addresses");
    queueMailAddresses(series, addressesInList(fromUtf8(list)), message.claim.fence);
    const auto shared = std::make_shared<MailSeries>(std::move(series));
    sendNextMail(shared, std::unique_lock(*shared->mutex));
}

} // namespace mdash

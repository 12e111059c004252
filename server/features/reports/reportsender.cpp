#include "features/reports/reportsender.h"

#include "base/failpoint.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/reports/reportmail.h"
#include "features/views/rendering/rendererprogram.h"

#include <QLoggingCategory>

#include <thread>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

Q_LOGGING_CATEGORY(lcReports, "mdash.reports")

namespace mdash {
namespace {

constexpr Millis reportPoll = 50ms, reportRenewal = 2s;
constexpr Millis reportMailLease = 65s; // renewed while the mail server is slow
constexpr Millis reportExpiry = 24h; // the same as the outbox uses for failed attempts
constexpr int maxAbandonedReportAttempts = 3; // rendering the report may be what stops the nodes

/// Longer than for notifications, because each attempt renders again: 5 s, doubling to 21 minutes.
Millis reportBackoff(int attempts)
{
    constexpr int maxDoublings = 8;
    return 5s * (1 << std::clamp(attempts - 1, 0, maxDoublings));
}

DeliveryReport failedReportAttempt(const Error &error)
{
    using enum ErrorCode;
    const bool isRetryable = std::ranges::count(std::array{Unavailable, Timeout, TooManyRequests, BadGateway, Internal}, error.code) > 0;
    return {.result = isRetryable ? DeliveryResult::NotDelivered : DeliveryResult::Rejected, .detail = error.detail};
}

tl::unexpected<Error> reportInterrupted()
{
    return fail(ErrorCode::Unavailable,
                userText("reports.nodeLost", u"The node stopped or lost its database connection while preparing the report."_s));
}

} // namespace

UserText reportingUnavailableReason(const NodeBase &node)
{
    if (!node.mailer.isOn())
        return userText("reports.smtpNotConfigured", u"No e-mail can be sent. Set up [smtp] in the configuration."_s);
    if (rendererProgram().isEmpty())
        return userText("reports.rendererMissing",
                        u"No PDF can be rendered. Install metrics-dashboard-renderer in the same directory as the server."_s);
    return {};
}

ReportSender::ReportSender(Database &database, const NodeBase &node, Compose compose, const std::atomic<bool> &isStopping)
    : m_node(node), m_outbox(database, node.leases->owner(), reportQueue), m_runs(database), m_compose(std::move(compose)),
      m_isStopping(isStopping)
{}

TimePoint ReportSender::databaseTime() const
{
    return m_node.clock.now() + m_node.clockOffset();
}

Result<void> ReportSender::send(const std::vector<PendingNotification> &runs)
{
    for (const PendingNotification &waiting : runs) {
        if (m_isStopping || m_node.health.state() != NodeState::Ready)
            break;
        const auto claimed = TRY(m_outbox.claim(waiting));
        if (!claimed)
            continue;
        auto reached = TRY(m_runs.reached(waiting.idempotencyKey));
        const ClaimedNotification &run = *claimed;
        DeliveryReport report = attempt(run, reached);
        report.endedAt = databaseTime();
        report.retryAfter = reportBackoff(run.fence);
        if (!report.detail.isEmpty())
            qCWarning(lcReports).noquote() << (report.result == DeliveryResult::Delivered ? "report sent in part" : "report not sent")
                                           << "report" << run.integrationUid << "reason" << report.detail;
        TRY(record(run, report, reached));
    }
    return {};
}

DeliveryReport ReportSender::attempt(const ClaimedNotification &run, QStringList &reached)
{
    if (run.fence == 1 && run.claimedAt - run.decidedAt > reportExpiry)
        return {.result = DeliveryResult::Rejected,
                .detail = userText("reports.expired", u"No node could send the report within 24 hours."_s)};
    if (run.abandonedAttempts >= maxAbandonedReportAttempts)
        return {.result = DeliveryResult::Rejected,
                .detail = userText("reports.abandoned", u"A node stopped %1 times while preparing the report, so it is not tried again."_s,
                                   run.abandonedAttempts)};
    if (const UserText problem = reportingUnavailableReason(m_node); !problem.isEmpty())
        return {.detail = problem};
    auto composed = compose(run);
    if (!composed)
        return failedReportAttempt(composed.error());
    const bool isIncomplete = !composed->failed.isEmpty();
    if (const auto marked = m_runs.setIncomplete(run.idempotencyKey, run.fence, isIncomplete); !marked)
        return failedReportAttempt(marked.error());
    DeliveryReport report = transmit(run, std::move(composed->mail), reached);
    if (isIncomplete)
        report.detail = (report.detail.isEmpty() ? QString() : QString(report.detail + u"; "_s)) + composed->failed.summary();
    return report;
}

Result<ComposedReport> ReportSender::compose(const ClaimedNotification &run)
{
    const auto isUnwanted = std::make_shared<std::atomic<bool>>(false);
    const QFuture<Result<ComposedReport>> mail = m_compose(run, isUnwanted);
    for (Millis renewedAt = m_node.boot.now(); !mail.isFinished() && !*isUnwanted; std::this_thread::sleep_for(reportPoll)) {
        *isUnwanted = m_isStopping.load();
        if (m_node.boot.now() - renewedAt >= reportRenewal) {
            renewedAt = m_node.boot.now();
            *isUnwanted = !m_outbox.renew(run, OutboxStore::claimDuration).value_or(true); // the database may recover in time
        }
    }
    if (*isUnwanted || mail.resultCount() == 0)
        return reportInterrupted();
    return mail.result();
}

DeliveryReport ReportSender::transmit(const ClaimedNotification &run, Mail mail, QStringList &reached)
{
    QStringList addresses = addressesInList(fromUtf8(run.payload));
    addresses.removeIf([&](const QString &address) { return reached.contains(address); });
    if (addresses.isEmpty())
        return {.result = DeliveryResult::Delivered};
    mail.to.address = addresses.first();
    for (const QString &address : addresses.sliced(1))
        mail.others.push_back({address, {}});
    if (!m_outbox.renew(run, reportMailLease).value_or(false))
        return failedReportAttempt(reportInterrupted().value());
    std::optional<TimePoint> armedAt;
    const auto mayBegin = [&] {
        if (!armedAt && m_outbox.arm(run, reportMailLease).value_or(false))
            armedAt = databaseTime();
        return armedAt.has_value();
    };
    Millis renewedAt{0};
    const auto keepsWaiting = [&](Millis elapsed) {
        if (elapsed - renewedAt < reportRenewal)
            return true;
        renewedAt = elapsed;
        return m_outbox.renew(run, reportMailLease).value_or(true) || armedAt.has_value(); // a message that has left cannot be recalled
    };
    const auto results = m_node.mailer.transmit(mail, {mayBegin, keepsWaiting}, m_isStopping);
    DeliveryReport report = results ? reportMailOutcome(addresses, *results, reached) : failedReportAttempt(results.error());
    report.armedAt = armedAt;
    if (report.result == DeliveryResult::Delivered)
        static_cast<void>(failPoint(FailPoint::NotifyAnswered));
    return report;
}

Result<void> ReportSender::record(const ClaimedNotification &run, const DeliveryReport &report, const QStringList &reached)
{
    for (;; std::this_thread::sleep_for(500ms)) {
        const auto noted = reached.isEmpty() ? Result<void>() : m_runs.setReached(run.idempotencyKey, reached);
        const auto recorded = noted.and_then([&] { return m_outbox.finish(run, report); });
        if (recorded || recorded.error().code != ErrorCode::Unavailable || m_isStopping)
            return recorded.map([](bool) {});
    }
}

} // namespace mdash

#include "features/reports/reportsfeature.h"

#include "base/try.h"
#include "features/reports/reportmail.h"
#include "platform/work/continuation.h"
#include "platform/work/knowncrashes.h"

#include <QLoggingCategory>
#include <QScopeGuard>

#include <pthread.h>

using namespace Qt::Literals::StringLiterals;

Q_DECLARE_LOGGING_CATEGORY(lcReports)

namespace mdash {
namespace {

constexpr int ticksBetweenReportPolls = 2;
constexpr int pollsBeforeTakeOver = 5; // after a database outage, lets the other nodes record their deliveries first
/// The attempt that sends a report despite failed panels: after 75 s, or after 15 s if a user is waiting for it.
constexpr int lastScheduledAttempt = 5, lastRequestedAttempt = 3;

ViewRequest reportView(const StoredReport &report, const ClaimedNotification &run)
{
    const ReportDashboard &shown = report.shown();
    ViewRequest view{.from = shown.timeRange.from.toStdString(), .to = shown.timeRange.to.toStdString()};
    view.now = TimePoint(Millis(run.seq));
    view.isForRecipients = true;
    for (const auto &[name, variable] : shown.reportVariables)
        view.variables[name] = reportVariableValues(variable);
    return view;
}

RenderRequest reportRenderRequest(const ReportDefinition &definition, const Language &language)
{
    return {.isPdf = true,
            .isPortrait = definition.options.orientation == "portrait"_L1,
            .width = RenderRequest::dashboardWidth,
            .height = RenderRequest::fullHeight,
            .theme = "light",
            .zone = definition.schedule.timeZone.toStdString(),
            .language = language.tag().toStdString()};
}

} // namespace

void ReportsNode::tick()
{
    if (m_isStopping || m_node.health.state() != NodeState::Ready || !m_licence.last().value_or(LicenceStatus{}).isValid()) {
        m_goodPolls = 0;
        return;
    }
    m_ticks = (m_ticks + 1) % ticksBetweenReportPolls;
    if (m_ticks == 0 && !m_isPolling.exchange(true) && !m_post([this](Worker &worker) { poll(worker); }))
        m_isPolling = false;
}

void ReportsNode::poll(Worker &worker)
{
    const auto done = qScopeGuard([this] { m_isPolling = false; });
    auto runs = worker.findRuns(m_goodPolls >= pollsBeforeTakeOver);
    m_goodPolls = runs ? std::min(m_goodPolls + 1, pollsBeforeTakeOver) : 0;
    const std::lock_guard lock(m_mutex);
    const bool isSending = m_sending.valid() && m_sending.wait_for(Millis(0)) != std::future_status::ready;
    if (runs && !runs->empty() && !isSending && !m_isStopping)
        m_sending = std::async(std::launch::async, [this, found = *std::move(runs)] { send(found); });
}

void ReportsNode::send(const std::vector<PendingNotification> &runs)
{
    pthread_setname_np(pthread_self(), "report-sending");
    const auto sent = Database::open(m_node.database).and_then([&](const std::unique_ptr<Database> &database) {
        ReportSender sender(*database, m_node, std::bind_front(&ReportsNode::compose, this), m_isStopping);
        return contained(makeLabel({.object = "report-sending"}), [&] { return sender.send(runs); });
    });
    if (!sent)
        qCWarning(lcReports).noquote() << "sending reports is postponed:" << sent.error().detail;
}

QFuture<Result<ComposedReport>> ReportsNode::compose(const ClaimedNotification &run, std::shared_ptr<const std::atomic<bool>> isUnwanted)
{
    const auto promise = std::make_shared<QPromise<Result<ComposedReport>>>();
    promise->start();
    const auto finish = [promise](Result<ComposedReport> mail) {
        promise->addResult(std::move(mail));
        promise->finish();
    };
    const auto step = [run, isUnwanted, finish](Worker &worker) {
        const Work work = Work::current().withFailurePath([finish](const Error &error) { finish(tl::unexpected(error)); });
        work.run([&] { worker.compose(run, isUnwanted, finish); });
    };
    if (!m_post(step))
        finish(fail(ErrorCode::Unavailable, userText("reports.nodeBusy", u"The node was too busy to render the report."_s)));
    return promise->future();
}

void ReportsNode::stop()
{
    std::future<void> ending; // waited for after the lock is released
    const std::lock_guard lock(m_mutex);
    m_isStopping = true;
    ending = std::move(m_sending);
}

ReportsWorker::ReportsWorker(WorkerBase &worker, Dependencies deps)
    : m_node(worker.node), m_database(worker.database), m_licences(deps.get<LicenceWorker>().service),
      m_rendering(deps.get<RenderingWorker>()),
      m_service(m_database, m_licences, deps.get<ContentRightsWorker>().service, deps.get<PanelsWorker>().service), m_scheduler(m_database),
      m_routes(m_service, m_licences, m_node)
{}

Result<std::vector<PendingNotification>> ReportsWorker::findRuns(bool mayTakeOver)
{
    const auto licence = m_licences.current();
    if (!licence || !licence->isValid())
        return licence.map([](const LicenceStatus &) { return std::vector<PendingNotification>(); });
    if (const auto queued = m_scheduler.queueDue(*licence); !queued && queued.error().code != ErrorCode::Unavailable)
        qCCritical(lcReports).noquote() << "failed to queue a report:" << queued.error().detail;
    OutboxStore outbox(m_database, m_node.leases->owner(), reportQueue);
    auto own = mayTakeOver ? std::vector<PendingNotification>() : outbox.findOfPreviousIncarnations();
    return own && own->empty() ? outbox.findDue(mayTakeOver) : own;
}

void ReportsWorker::compose(const ClaimedNotification &run, std::shared_ptr<const std::atomic<bool>> isUnwanted,
                            const std::function<void(Result<ComposedReport>)> &done)
{
    const auto report = ReportsStore(m_database).get(run.orgId, run.integrationUid.toLongLong());
    const auto viewer = report.and_then([this](const StoredReport &stored) { return m_service.viewerOf(stored); });
    if (!viewer)
        return done(tl::unexpected(viewer.error()));
    const auto savedAt = ReportsStore(m_database).lastSavedAt(*report);
    if (!savedAt)
        return done(tl::unexpected(savedAt.error()));
    const std::string id = std::to_string(report->id);
    const auto label = makeLabel({WorkKind::Report, run.orgId.value, id, {}, *savedAt, {}, "report:" + id});
    if (const auto allowed = KnownCrashes::ofProcess().allow(*label); !allowed)
        return done(tl::unexpected(allowed.error()));
    Work::current().withLabel(label).run([&] { render(*report, *viewer, run, std::move(isUnwanted), done); });
}

void ReportsWorker::render(const StoredReport &report, const Principal &viewer, const ClaimedNotification &run, Work::Unwanted isUnwanted,
                           const std::function<void(Result<ComposedReport>)> &done)
{
    workFailPoint(FailPoint::WorkReport);
    const Language language = m_rendering.languages.of(viewer.orgId, viewer.userId);
    const bool isScheduled = ReportRunsStore(m_database).isScheduled(run.idempotencyKey).value_or(true);
    const bool mayRetry = run.fence < (isScheduled ? lastScheduledAttempt : lastRequestedAttempt);
    const auto failed = std::make_shared<FailedPanels>();
    const auto checkView = [failed, mayRetry](std::string_view lines) -> Result<void> {
        *failed = TRY(failedPanelsIn(lines));
        if (mayRetry && failed->mayRecover)
            return fail(ErrorCode::BadGateway, failed->summary());
        return {};
    };
    const RenderJob job{reportRenderRequest(report.definition, language), std::chrono::minutes(5), std::move(isUnwanted), checkView};
    whenFinished(m_rendering.routes.draw(viewer, report.shown().dashboard.uid, job, reportView(report, run)),
                 [done, failed, run, stored = report, rootUrl = m_node.rootUrl, tag = language.tag()](const Result<std::string> &pdf) {
                     done(pdf.map([&](const std::string &bytes) {
                         Mail mail = reportMail(stored, run, rootUrl, Language({tag}), *failed);
                         mail.document.bytes = bytes;
                         return ComposedReport{std::move(mail), *failed};
                     }));
                 });
}

} // namespace mdash

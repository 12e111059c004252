#include "features/alerting/integrations/receivertests.h"

#include "base/asciitext.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/integrations/alertmail.h"
#include "features/alerting/integrations/alertmailbody.h"
#include "features/alerting/integrations/configerror.h"
#include "features/alerting/integrations/samplealert.h"
#include "features/alerting/integrations/serviceclient.h"
#include "features/alerting/integrations/serviceexchange.h"
#include "features/alerting/routing/templatewarnings.h"
#include "features/datasources/queries/answeredqueries.h"
#include "model/failurereason.h"
#include "platform/crypto/random.h"
#include "platform/work/continuation.h"

#include <QLoggingCategory>
#include <QPromise>

Q_DECLARE_LOGGING_CATEGORY(lcNotify)

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

/// The tests of one request. Each is written by the thread that finishes it, and the last thread returns all results.
struct RunningTests : std::enable_shared_from_this<RunningTests>
{
    void finishOne()
    {
        if (--open > 0)
            return;
        if (!withDatabase([self = shared_from_this()](Database &database) { self->record(database); }))
            handle();
    }

    void record(Database &database)
    {
        for (const ReceiverTest &test : tests) {
            if (const auto recorded = test.message ? recordTestNotification(database, owner, *test.message) : Result<void>(); !recorded)
                qCWarning(lcNotify).noquote() << "failed to record a test notification in the notification log:" << recorded.error().detail;
        }
        handle();
    }

    void handle()
    {
        promise.addResult(std::move(tests));
        promise.finish();
    }

    std::vector<ReceiverTest> tests;
    QString owner;
    ReceiverTests::WithDatabase withDatabase;
    std::atomic<int> open{1}; // plus one while the tests are being started
    QPromise<std::vector<ReceiverTest>> promise;
};

/// Adds the rendered texts for the user who runs the test.
void describeRendered(ReceiverTest &test, const Integration &integration, const TemplateLibrary::Files &templates)
{
    const OutgoingNotification message(test.message->claim, integration, templates);
    const std::string_view ownBody = message.rendered("payload.template");
    const QString text =
        integrationTypeOf(integration.type).isMail() ? alertMailText(message) : fromUtf8(ownBody.empty() ? message.text() : ownBody);
    test.title = message.settings.withoutSecrets(fromUtf8(message.title()));
    test.text = message.settings.withoutSecrets(text.trimmed());
    for (const JsonValue &note : message.payload()["notes"].elements())
        test.templateProblems.append(message.settings.withoutSecrets(note.text()));
    if (test.templateProblems.isEmpty())
        test.templateProblems = templateWarnings(test.draft.integration, TemplateLibrary::of(message.claim.orgId, templates));
    if (test.text.isEmpty() && test.templateProblems.isEmpty())
        test.templateProblems.append(
            userText("integrations.emptyTestMessage", u"the message is empty: its template produces no text for the test alert"_s));
}

TestNotification testNotificationOf(NotificationSubject subject, const AlertInstance &alert, const NotificationConfig &config,
                                    const Integration &integration)
{
    constexpr std::size_t keyLength = 52;
    constexpr qsizetype groupBytes = 16;
    subject.config = &config;
    subject.integration = &integration;
    NotificationContent content;
    (alert.isFiring() ? content.firing : content.resolved).push_back(0);
    NotificationPayload payload = notificationPayload(subject, {alert}, content);
    return {{.idempotencyKey = lowered(randomAlphanumeric(keyLength)),
             .orgId = alert.orgId,
             .groupId = randomBytes(groupBytes).toHex().toStdString(),
             .integrationUid = integration.uid,
             .seq = 1,
             .isAtMostOnce = true,
             .payload = std::move(payload.json),
             .fence = 1,
             .decidedAt = alert.since,
             .claimedAt = alert.since,
             .configVersion = config.version},
            subject.receiver,
            payload.title};
}

} // namespace

UserText ReceiverTest::error(bool isServerAdmin) const
{
    return message && message->report.result != DeliveryResult::Delivered
               ? withFailureReason(message->report.detail, message->report.reason, isServerAdmin)
               : problem;
}

Result<Integration> ReceiverTests::integrationOf(const Principal &caller, IntegrationDraft draft, NotificationDocument &stored)
{
    for (const auto &[name, secret] : draft.secrets) // placeholders suffice, because test secrets are never stored
        draft.integration.secrets[name] = {};
    const auto whole = TRY(completed(draft, stored.integration(draft.integration.uid).second,
                                     {.isAdministrator = caller.role >= OrgRole::Admin, .mayMoveSecrets = false}));
    Integration integration{.uid = whole.uid, .type = whole.type, .settings = whole.settings, .secrets = draft.secrets};
    for (const auto &[name, encrypted] : whole.secrets) {
        if (draft.secrets.contains(name))
            continue;
        integration.secrets[name] = TRY(m_configs.open(caller.orgId, whole.uid, name, encrypted));
    }
    return integration;
}

void ReceiverTests::send(const ClaimedNotification &claim, const Integration &integration, const TemplateLibrary::Files &templates,
                         Millis timeout, const std::function<void(DeliveryReport)> &done)
{
    if (const UserText problem = integrationConfigError(integration, m_node.mailer.isOn()); !problem.isEmpty())
        return done({.result = DeliveryResult::Rejected, .detail = problem});
    const auto message = std::make_shared<const OutgoingNotification>(claim, integration, templates);
    if (const QString problem = message->urlProblem(); !problem.isEmpty())
        return done({.result = DeliveryResult::Rejected, .detail = problem});
    if (integrationTypeOf(integration.type).isMail())
        return sendAlertMails(
            m_node.mailer, *message, [] { return true; },
            [done](SendOutcome outcome) {
                if (outcome.report.result == DeliveryResult::Delivered && !outcome.report.detail.isEmpty())
                    outcome.report.result = DeliveryResult::Rejected; // a test fails if any address is rejected
                done(outcome.report);
            },
            timeout);
    ServiceRequests requests = serviceRequests(*message);
    if (requests.empty())
        return done({.result = DeliveryResult::Delivered});
    requests.front().timeout = timeout;
    const ServiceClient client(m_egress, ReceiverTimeouts::of(*m_node.settings)); // a separate one, so that a test also requests a token
    client.deliver(message, std::move(requests), [] { return true; }, [done](const SendOutcome &outcome) { done(outcome.report); });
}

Result<QFuture<std::vector<ReceiverTest>>> ReceiverTests::run(const Principal &caller, const AlertInstance &alert,
                                                              std::vector<ReceiverTest> tests, Millis timeout)
{
    timeout = std::min(timeout, m_node.settings->duration(u"server"_s, u"request_timeout"_s) * 9 / 10); // leaves time for the response
    auto stored = TRY(m_configs.document(caller.orgId));
    const NotificationConfig config{.orgId = caller.orgId, .version = stored.version, .templates = templateFilesOf(stored)};

    const auto running = std::make_shared<RunningTests>();
    running->tests = std::move(tests);
    running->owner = m_node.leases->owner();
    running->withDatabase = m_withDatabase;
    running->promise.start();
    auto future = running->promise.future();
    for (ReceiverTest &test : running->tests) {
        const auto integration =
            test.problem.isEmpty() ? integrationOf(caller, test.draft, stored) : fail(ErrorCode::InvalidInput, test.problem);
        if (!integration) {
            test.problem = integration.error().detail;
            continue;
        }
        TestNotification &message =
            test.message.emplace(testNotificationOf(sampleSubject(alert, test.receiver, m_node), alert, config, *integration));
        describeRendered(test, *integration, config.templates);
        ++running->open;
        send(message.claim, *integration, config.templates, timeout, [running, &message](DeliveryReport report) {
            message.report = std::move(report);
            running->finishOne();
        });
    }
    running->finishOne();
    return future;
}

QFuture<Result<double>> ReceiverTests::connect(const Principal &caller, const AlertInstance &alert, const ReceiverTest &test,
                                               Millis timeout)
{
    auto stored = m_configs.document(caller.orgId);
    const auto integration = stored.and_then([&](NotificationDocument &document) { return integrationOf(caller, test.draft, document); });
    if (!integration)
        return readyFuture(Result<double>(tl::unexpected(integration.error())));
    if (const UserText problem = integrationConfigError(*integration, m_node.mailer.isOn()); !problem.isEmpty())
        return readyFuture(Result<double>(fail(ErrorCode::InvalidInput, problem)));
    if (integrationTypeOf(integration->type).isMail())
        return m_node.mailer.greet(timeout);
    const TestNotification message =
        testNotificationOf(sampleSubject(alert, test.receiver, m_node), alert, {.orgId = caller.orgId}, *integration);
    std::vector<QFuture<Result<EgressResponse>>> attempts;
    const OutgoingNotification outgoing(message.claim, *integration, templateFilesOf(*stored));
    if (const QString problem = outgoing.urlProblem(); !problem.isEmpty())
        return readyFuture(Result<double>(fail(ErrorCode::InvalidInput, problem)));
    ServiceRequests requests = serviceRequests(outgoing);
    const auto started = std::chrono::steady_clock::now();
    for (EgressRequest &request : requests) {
        request.connectsOnly = true;
        request.timeout = timeout;
        ReceiverTimeouts::of(*m_node.settings).applyTo(request, outgoing.settings);
        attempts.push_back(m_egress.send(std::move(request)));
    }
    if (attempts.empty())
        return readyFuture(Result<double>(
            fail(ErrorCode::InvalidInput, userText("integrations.nothingToSend", u"the integration would send no notification"_s))));
    return whenFinished(whenAllAnswered(attempts), [started](const QList<QFuture<Result<EgressResponse>>> &all) -> Result<double> {
        for (const auto &one : all)
            TRY(takeResultOf(one));
        return std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - started).count();
    });
}

} // namespace mdash

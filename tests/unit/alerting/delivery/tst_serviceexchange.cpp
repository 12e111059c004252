#include "features/alerting/integrations/serviceexchange.h"

#include "features/alerting/integrations/alertmailbody.h"
#include "features/alerting/integrations/notificationpayload.h"

#include <QTest>

#include <numeric>
#include <random>

using namespace mdash;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// A group in which two random alerts are new and two have resolved.
struct ChangedGroup
{
    ChangedGroup(std::size_t size, unsigned seed)
    {
        for (std::size_t i = 0; i < size; ++i) {
            AlertInstance &instance = instances.emplace_back();
            instance.labels = {{"alertname", "Down"}, {"pod", "pod" + std::to_string(i) + "x"}};
            instance.annotations = {{"summary", "A pod is down"}, {"description", std::string(8000, 'd')}};
        }
        std::vector<std::size_t> order(size);
        std::iota(order.begin(), order.end(), 0);
        std::shuffle(order.begin(), order.end(), std::mt19937(seed));
        content.resolved = {order[0], order[1]};
        content.newlyFiring = {order[2], order[3]};
        content.firing.assign(order.begin() + 2, order.end());
    }

    [[nodiscard]] OutgoingNotification notification(const Integration &integration, std::size_t maxAlerts = 0) const
    {
        const NotificationSubject subject{.rootUrl = "http://localhost/", .maxAlerts = maxAlerts, .integration = &integration};
        return {{.payload = notificationPayload(subject, instances, content).json}, integration};
    }

    [[nodiscard]] bool areChangesIn(const std::string &text) const
    {
        const auto isListed = [&](std::size_t i) { return text.find(instances[i].labels.at("pod")) != std::string::npos; };
        return std::ranges::all_of(content.resolved, isListed) && std::ranges::all_of(content.newlyFiring, isListed);
    }

    std::vector<AlertInstance> instances;
    NotificationContent content;
};

/// Some types begin with a lookup or a handshake, and send the text afterwards.
std::string sentText(const OutgoingNotification &message)
{
    const EgressRequest first = serviceRequests(message).at(0);
    return first.dialogue ? message.claim.payload : first.isLookup ? message.truncatedText() : first.body;
}

} // namespace

class tst_ServiceExchange : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void everyTruncatedNotificationHasTheChangedAlerts()
    {
        constexpr qsizetype shownByMailClients = 100000;
        for (unsigned seed = 0; const IntegrationType &type : integrationTypes()) {
            if (!type.isDeliverable())
                continue;
            const ChangedGroup group(200, ++seed);
            const auto message = group.notification({.type = std::string(type.type), .settings = R"({"url":"receiver"})"});
            QVERIFY(message.payload()["truncatedAlerts"].integer() > 0 && message.claim.payload.size() <= 1u << 20);
            QVERIFY(group.areChangesIn(message.payload()["alerts"].json()));
            const std::string shown =
                type.type == "email" ? alertMailHtml(message).left(shownByMailClients).toStdString() : sentText(message);
            QVERIFY2(group.areChangesIn(shown), type.type.data());
        }
    }

    void maxAlertsKeepsTheChangedAlerts()
    {
        for (unsigned seed = 0; seed < 5; ++seed) {
            const ChangedGroup group(20, seed);
            for (const char *settings :
                 {"{}", R"({"payloadFormat":"alertmanager"})", R"({"payload":{"template":"{{ dict `alerts` .Alerts | toJson }}"}})"}) {
                const auto body =
                    JsonDocument::parse(serviceRequests(group.notification({.type = "webhook", .settings = settings}, 5)).at(0).body);
                QCOMPARE(body->root()["alerts"].size(), 5);
                QVERIFY2(group.areChangesIn(body->root()["alerts"].json()), settings);
            }
        }
    }

    void aCustomMessageDropsAlertsOnlyIfItIsTooLong()
    {
        const Integration pushover{.type = "pushover",
                                   .settings = R"({"message":"{{ range .Alerts }}{{ .Labels.pod }} is {{ .Status }}. {{ end }}"})"};
        QCOMPARE(std::ranges::count(ChangedGroup(20, 1).notification(pushover).text(), '.'), 20);
        const ChangedGroup group(100, 1);
        const std::string text = group.notification(pushover).truncatedText();
        QVERIFY2(group.areChangesIn(text) && text.ends_with("Other alerts still firing: 96"), text.c_str());
    }

    void onlyAStatedWaitPauses()
    {
        const auto outcomeOf = [](const char *type, const EgressResponse &response) {
            return serviceOutcome({{}, {.type = type}}, response, true);
        };
        QCOMPARE(outcomeOf("webhook", {429, {{"retry-after", "7"}}}).pause, 7s);
        QCOMPARE(outcomeOf("discord", {429, {}, R"({"retry_after":1.5})"}).pause, 1500ms);
        QCOMPARE(outcomeOf("telegram", {429, {}, R"({"parameters":{"retry_after":3}})"}).pause, 3s);
        QCOMPARE(outcomeOf("webhook", {429, {{"retry-after", "1e300"}}}).pause, 1h);
        for (const char *invalid : {"-5", "nan", "soon"})
            QCOMPARE(outcomeOf("webhook", {429, {{"retry-after", invalid}}}).pause, 0s);
        QCOMPARE(outcomeOf("pushover", {500}).pause, 0s);
        QCOMPARE(outcomeOf("webhook", {408}).report.result, DeliveryResult::NotDelivered);
        QCOMPARE(outcomeOf("webhook", {413}).report.result, DeliveryResult::Rejected);
    }

    void rateLimitKeyIdentifiesUrlAndCredential()
    {
        const auto keyOf = [](const char *settings) { return rateLimitKey(Integration{.type = "webhook", .settings = settings}); };
        const std::string key = keyOf(R"({"url":"a"})");
        QCOMPARE(keyOf(R"({"url":"a","title":"Other"})"), key);
        for (const char *other : {R"({"url":"a/b"})", R"({"url":"a","username":"u"})", R"({"url":"a","authorization_credentials":"c"})",
                                  R"({"url":"a","headers":{"X-Api-Key":"k"}})"})
            QVERIFY2(keyOf(other) != key, other);
    }
};

QTEST_GUILESS_MAIN(tst_ServiceExchange)
#include "tst_serviceexchange.moc"

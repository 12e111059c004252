#include "features/alerting/outbox/flush.h"

#include <QTest>

#include <random>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;
using namespace mdash;

namespace {

constexpr Millis interval = 5min, repeat = 4h;
constexpr TimePoint begin = fromEpochMillis(1'700'000'000'000);

/// The input of a flush: one group, and one contact point with one integration.
struct Scenario
{
    Scenario()
    {
        config.version = 7;
        config.contactPoints = {{u"team"_s, {{.uid = u"hook"_s, .type = "webhook"}}}};
        config.root.receiver = u"team"_s;
        logEntry.integrationUid = u"hook"_s;
    }

    void set(const std::string &host, AlertState state)
    {
        const auto known = std::ranges::find(instances, Labels{{"host", host}}, &AlertInstance::labels);
        AlertInstance &instance = known == instances.end() ? instances.emplace_back() : *known;
        instance.ruleUid = u"rule"_s;
        instance.labelsHash = host;
        instance.labels = {{"host", host}};
        instance.state = state;
    }
    void fire(const std::string &host) { set(host, AlertState::Alerting); }
    void resolve(const std::string &host) { set(host, AlertState::Normal); }

    [[nodiscard]] FlushPlan flush() const
    {
        const Inhibitors inhibitors(config.inhibitRules, firingLabels);
        return decide({.config = config,
                       .route = config.root,
                       .instances = instances,
                       .logEntries = {logEntry},
                       .silences = silences,
                       .inhibitors = &inhibitors,
                       .scheduleOrigin = begin,
                       .now = now,
                       .flushAt = flushAt});
    }
    [[nodiscard]] IntegrationFlush decided() const { return flush().integrations.at(0); }

    /// Stores the notification of @p flush as the store does, with the final state @p state.
    void store(const IntegrationFlush &flush, NotificationState state, int ambiguousAttempts = 0)
    {
        if (flush.supersedesLast)
            logEntry.last->state = NotificationState::Superseded;
        if (flush.notified) {
            logEntry.notified = *flush.notified;
            logEntry.notifiedAt = flush.notifiedAt;
            logEntry.last.reset();
        }
        if (!flush.message)
            return;
        ++logEntry.seq;
        logEntry.last = LastNotification{.state = state,
                                         .fence = 1,
                                         .ambiguousAttempts = ambiguousAttempts,
                                         .configVersion = config.version,
                                         .decidedAt = now,
                                         .notifiedSet = flush.message->notifiedSet};
    }
    void notify(NotificationState state = NotificationState::Sent, int ambiguousAttempts = 0)
    {
        store(decided(), state, ambiguousAttempts);
    }
    /// The firing and the resolved alerts of the newest notification.
    [[nodiscard]] std::pair<QStringList, QStringList> decisions() const
    {
        const IntegrationFlush flush = decided();
        std::pair<QStringList, QStringList> names;
        for (const std::size_t i : flush.message ? flush.message->firing : std::vector<std::size_t>())
            names.first.append(QString::fromStdString(instances[i].labels.at("host")));
        for (const std::size_t i : flush.message ? flush.message->resolved : std::vector<std::size_t>())
            names.second.append(QString::fromStdString(instances[i].labels.at("host")));
        return names;
    }

    NotificationConfig config;
    std::vector<AlertInstance> instances;
    NotificationLogEntry logEntry;
    std::vector<Silence> silences;
    std::vector<Labels> firingLabels;
    TimePoint now = begin, flushAt{};
};

using Decision = std::pair<QStringList, QStringList>;
const QStringList a{u"a"_s}, b{u"b"_s}, ab{u"a"_s, u"b"_s};
const QStringList none{};

Result<TimeInterval> always()
{
    return TimeInterval::read(JsonDocument::parse("{}")->root());
}

} // namespace

class tst_Flush : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void equalAlertsOfPrometheusRules_fireWhileAnyOfThemFires()
    {
        for (unsigned seed = 0; seed < 20; ++seed) {
            std::mt19937 random(seed);
            Scenario group;
            for (const QString &rule : {u"a"_s, u"b"_s, u"c"_s})
                group.instances.push_back({.ruleUid = rule,
                                           .labelsHash = "x",
                                           .labels = {{"host", "x"}},
                                           .value = "[ var='prometheus_math' labels={} value=1 ]"});
            bool wasFiring = false;
            for (int step = 0; step < 30; ++step) {
                for (AlertInstance &one : group.instances)
                    one.state = random() % 3 == 0 ? AlertState::Alerting : AlertState::Normal;
                const bool isFiring = std::ranges::any_of(group.instances, &AlertInstance::isFiring);
                QCOMPARE(group.decisions().first.size(), isFiring && !wasFiring ? 1 : 0);
                QCOMPARE(group.decisions().second.size(), wasFiring && !isFiring ? 1 : 0);
                group.notify();
                wasFiring = isFiring;
            }
        }
    }

    void firingAlert_isNotifiedOnce()
    {
        Scenario scenario;
        scenario.fire("a");
        QCOMPARE(scenario.decided().reason, FlushReason::Firing);
        QCOMPARE(scenario.decisions(), Decision(a, none));
        scenario.notify();
        QCOMPARE(scenario.decided().reason, FlushReason::Unchanged);
        QVERIFY(!scenario.decided().message);
    }

    void newAlert_isSentWithThoseStillFiring()
    {
        Scenario scenario;
        scenario.fire("a");
        scenario.notify();
        scenario.fire("b");
        QCOMPARE(scenario.decisions(), Decision(ab, none));
        scenario.notify();
        scenario.resolve("a");
        QCOMPARE(scenario.decided().reason, FlushReason::Resolved);
        QCOMPARE(scenario.decisions(), Decision(b, a));
    }

    void resolvedAlert_leavesTheGroupOnceNotified()
    {
        Scenario scenario;
        scenario.fire("a");
        scenario.notify();
        scenario.resolve("a");
        QVERIFY(scenario.decided().message->isResolved());
        QVERIFY(scenario.flush().removable.empty());
        scenario.notify();
        QCOMPARE(scenario.flush().removable, std::vector<std::size_t>{0});
        QCOMPARE(scenario.flush().nextFlushAt, neverFlushed);
    }

    void alertResolvedBeforeAnyNotification_isNotNotified()
    {
        Scenario scenario;
        scenario.resolve("a");
        QVERIFY(!scenario.decided().message);
        QCOMPARE(scenario.flush().removable, std::vector<std::size_t>{0});
    }

    void repeatInterval_resendsFiringAlerts()
    {
        Scenario scenario;
        scenario.fire("a");
        scenario.notify();
        scenario.now += repeat - interval;
        QVERIFY(!scenario.decided().message);
        scenario.now += interval - 900ms; // the delay after the scheduled flush time varies a little
        QCOMPARE(scenario.decided().reason, FlushReason::Repeat);
        scenario.notify();
        QVERIFY(!scenario.decided().message);
    }

    void resolvedNotifications_areNotSentIfDisabled()
    {
        Scenario scenario;
        scenario.config.contactPoints[0].integrations[0].sendResolved = false;
        scenario.fire("a");
        scenario.notify();
        scenario.resolve("a");
        QCOMPARE(scenario.decided().reason, FlushReason::ResolvedDisabled);
        QVERIFY(!scenario.decided().message);
        QCOMPARE(scenario.flush().removable, std::vector<std::size_t>{0});
        scenario.notify();
        scenario.fire("a"); // counts as a new alert again
        QCOMPARE(scenario.decisions(), Decision(a, none));
    }

    void silence_suppressesNewAlerts()
    {
        Scenario scenario;
        scenario.silences = {{u"s1"_s, {{"host", LabelMatcher::Operator::Equal, "a"}}}};
        scenario.fire("a");
        QCOMPARE(scenario.decided().reason, FlushReason::Suppressed);
        QCOMPARE(scenario.decided().detail, QStringList{u"s1"_s});
        scenario.fire("b");
        QCOMPARE(scenario.decisions(), Decision(b, none));
        scenario.notify();
        scenario.silences.clear();
        QCOMPARE(scenario.decisions(), Decision(ab, none));
    }

    void silence_doesNotSuppressResolvingANotifiedAlert()
    {
        Scenario scenario;
        scenario.fire("a");
        scenario.notify();
        scenario.silences = {{u"s1"_s, {{"host", LabelMatcher::Operator::Equal, "a"}}}};
        QCOMPARE(scenario.decided().reason, FlushReason::Unchanged);
        scenario.resolve("a");
        QCOMPARE(scenario.decisions(), Decision(none, a));
    }

    void muteTimings_postponeNotificationsThatStillApply()
    {
        Scenario scenario;
        scenario.config.muteTimings["weekend"] = {*always()};
        scenario.config.root.muteTimings = {"weekend"};
        scenario.fire("a");
        QCOMPARE(scenario.decided().reason, FlushReason::Muted);
        QCOMPARE(scenario.decided().detail, QStringList{u"weekend"_s});
        scenario.config.root.muteTimings.clear();
        scenario.config.root.activeTimings = {"office hours"}; // never active
        QCOMPARE(scenario.decided().reason, FlushReason::Inactive);
        scenario.config.root.activeTimings = {"office hours", "weekend"};
        QCOMPARE(scenario.decisions(), Decision(a, none));
    }

    void inhibitRule_suppressesTheTargetAlert()
    {
        using enum LabelMatcher::Operator;
        Scenario scenario;
        scenario.config.inhibitRules = {{{{"host", Equal, "a"}}, {{"host", Matches, "a|b"}}, {}}};
        scenario.fire("a");
        scenario.fire("b");
        scenario.firingLabels = {{{"host", "a"}}, {{"host", "b"}}};
        QCOMPARE(scenario.decisions(), Decision(a, none)); // a matches both sides and does not inhibit itself
        scenario.config.inhibitRules[0].equal = {"host"};
        QCOMPARE(scenario.decisions(), Decision(ab, none));
    }

    void notificationInFlight_isWaitedFor()
    {
        Scenario scenario;
        scenario.fire("a");
        scenario.notify(NotificationState::Sending);
        scenario.fire("b");
        QCOMPARE(scenario.decided().reason, FlushReason::InFlight);
        QCOMPARE(scenario.flush().nextFlushAt, scenario.now + 5s);
    }

    void queuedNotification_isReplacedOnlyIfOutdated()
    {
        Scenario scenario;
        scenario.fire("a");
        scenario.notify(NotificationState::Queued);
        QCOMPARE(scenario.decided().reason, FlushReason::InFlight);
        QVERIFY(!scenario.decided().supersedesLast);
        scenario.fire("b");
        QVERIFY(scenario.decided().supersedesLast);
        QCOMPARE(scenario.decisions(), Decision(ab, none));
        scenario.resolve("a");
        scenario.resolve("b"); // nothing was delivered, so there is no replacement
        QVERIFY(scenario.decided().supersedesLast);
        QVERIFY(!scenario.decided().message);
    }

    void queuedNotificationThatMayHaveArrived_isCorrectedByAnother()
    {
        Scenario scenario;
        scenario.fire("a");
        scenario.notify(NotificationState::Queued, 1);
        QCOMPARE(scenario.decided().reason, FlushReason::InFlight);
        scenario.resolve("a");
        QVERIFY(scenario.decided().supersedesLast);
        QCOMPARE(scenario.decisions(), Decision(none, a));
    }

    void rejectedNotification_isDecidedAgain()
    {
        Scenario scenario;
        scenario.fire("a");
        scenario.notify(NotificationState::Failed);
        QCOMPARE(scenario.decisions(), Decision(a, none));
    }

    void unsendableNotification_isStoredOnceForEachConfiguration()
    {
        Scenario scenario;
        scenario.fire("a");
        scenario.notify(NotificationState::Failed);
        scenario.logEntry.last->fence = 0;
        QVERIFY(!scenario.decided().message);
        scenario.config.version = 8;
        QCOMPARE(scenario.decisions(), Decision(a, none));
    }

    void newReceiver_isNotifiedAndTheFormerOneGetsAResolve()
    {
        Scenario scenario;
        scenario.fire("a");
        scenario.notify();
        scenario.config.contactPoints.push_back({u"others"_s, {{.uid = u"mail"_s, .type = "email"}}});
        scenario.config.root.receiver = u"others"_s;
        const FlushPlan plan = scenario.flush();
        QCOMPARE(plan.integrations.size(), std::size_t(2));
        QCOMPARE(plan.integrations[0].integrationUid, u"mail"_s);
        QCOMPARE(plan.integrations[0].reason, FlushReason::Firing);
        QCOMPARE(plan.integrations[1].integrationUid, u"hook"_s);
        QCOMPARE(plan.integrations[1].reason, FlushReason::Rerouted);
        QVERIFY(plan.integrations[1].message->isResolved());
        scenario.store(plan.integrations[1], NotificationState::Sent);
        QCOMPARE(scenario.flush().integrations.size(), std::size_t(1));
    }

    void formerReceiver_closesNoIncidentThatTheNewOneHasOpen()
    {
        const auto pager = [](const QString &uid, const char *key) {
            return Integration{.uid = uid, .type = "pagerduty", .secrets = {{"integrationKey", Secret(key)}}};
        };
        Scenario scenario;
        scenario.config.contactPoints = {
            {u"team"_s, {pager(u"hook"_s, "one")}}, {u"same"_s, {pager(u"same"_s, "one")}}, {u"other"_s, {pager(u"other"_s, "two")}}};
        scenario.fire("a");
        scenario.notify();
        scenario.config.root.receiver = u"other"_s;
        QVERIFY(scenario.flush().integrations.at(1).message->isResolved());
        scenario.config.root.receiver = u"same"_s;
        QCOMPARE(scenario.flush().integrations.size(), std::size_t(1));
        scenario.resolve("a");
        QVERIFY(scenario.flush().integrations.at(1).message->isResolved());
    }

    void retry_isWithdrawnIfItsAlertHasLeftTheGroup()
    {
        Scenario scenario;
        scenario.fire("a");
        scenario.notify(NotificationState::Queued, 1);
        scenario.instances.clear();
        QVERIFY(scenario.decided().supersedesLast);
    }

    void removedReceiver_cancelsItsQueuedNotification()
    {
        Scenario scenario;
        scenario.fire("a");
        scenario.notify(NotificationState::Queued);
        scenario.config.contactPoints[0].integrations[0].uid = u"new"_s;
        QCOMPARE(scenario.flush().removedIntegrations, QStringList{u"hook"_s});
    }

    void fallback_isCheckedBetweenFlushTimesWithoutNotifyingOthers()
    {
        Scenario scenario;
        auto &integrations = scenario.config.contactPoints[0].integrations;
        integrations[0].fallbackAfter = Millis(60'000);
        integrations.push_back({.uid = u"spare"_s, .type = "webhook"});
        scenario.fire("a");
        QCOMPARE(scenario.flush().integrations.at(1).reason, FlushReason::FallbackIdle);
        QCOMPARE(scenario.flush().fallbackCheckAt, begin + flushRetryDelay);
        scenario.notify(NotificationState::Queued);
        scenario.logEntry.last->waitingSince = begin;
        scenario.flushAt = begin + interval;
        scenario.fire("b");
        scenario.now += 59s;
        QVERIFY(!scenario.flush().integrations.at(1).message);
        scenario.now += 1s;
        QCOMPARE(scenario.flush().integrations.at(1).fallbackFor, u"team"_s);
        QVERIFY(scenario.flush().integrations.at(1).message && !scenario.decided().message);
        QCOMPARE(scenario.flush().nextFlushAt, scenario.flushAt);
    }

    void fallback_isNotifiedImmediatelyOfFailedOrUnknownDeliveries()
    {
        for (const NotificationState state : {NotificationState::Failed, NotificationState::Unknown, NotificationState::Sent}) {
            Scenario scenario;
            scenario.config.contactPoints[0].integrations[0].fallbackAfter = repeat;
            scenario.config.contactPoints[0].integrations.push_back({.uid = u"spare"_s, .type = "webhook"});
            scenario.fire("a");
            scenario.notify(state);
            QCOMPARE(scenario.flush().integrations.at(1).message.has_value(), state != NotificationState::Sent);
        }
    }

    void flushTimes_followAScheduleThatDelaysDoNotShift()
    {
        Scenario scenario;
        scenario.fire("a");
        for (const qint64 late : {0, 1, 1'200, 299'999}) {
            scenario.now = begin + 3 * interval + Millis(late);
            QCOMPARE(scenario.flush().nextFlushAt, begin + 4 * interval);
        }
    }

    /// For any sequence of delivery results and alert changes, the receiver has the current state once the changes stop.
    void afterChanges_theReceiverHasTheCurrentState()
    {
        const std::vector<std::string> hosts{"a", "b", "c"};
        for (unsigned seed = 1; seed <= 300; ++seed) {
            std::mt19937 random(seed);
            const auto chance = [&](unsigned one) { return random() % one == 0; };
            Scenario scenario;
            std::map<std::string, bool> receiver;
            const auto deliver = [&](const NotificationContent &content) {
                for (const std::size_t i : content.firing)
                    receiver[scenario.instances[i].labelsHash] = true;
                for (const std::size_t i : content.resolved)
                    receiver[scenario.instances[i].labelsHash] = false;
            };
            std::optional<NotificationContent> open; // content of the last notification
            for (int step = 0; step < 40; ++step) {
                const bool isQuiet = step >= 30;
                for (const std::string &host : hosts) {
                    if (!isQuiet && chance(3))
                        scenario.set(host, chance(2) ? AlertState::Alerting : AlertState::Normal);
                }
                scenario.now += interval;
                const IntegrationFlush flush = scenario.decided();
                scenario.store(flush, NotificationState::Queued);
                if (flush.message)
                    open = flush.message;
                if (!scenario.logEntry.last || scenario.logEntry.last->state != NotificationState::Queued)
                    continue;
                // The notification's instances have not changed since it was queued. Otherwise another flush would have superseded it.
                const bool arrives = isQuiet || chance(2), isKnown = isQuiet || chance(2);
                if (arrives)
                    deliver(*open);
                if (arrives && isKnown)
                    scenario.logEntry.last->state = NotificationState::Sent;
                else if (arrives || !isKnown)
                    ++scenario.logEntry.last->ambiguousAttempts;
                if (scenario.logEntry.last->state == NotificationState::Queued && chance(4))
                    scenario.logEntry.last->state = NotificationState::Failed;
            }
            for (const AlertInstance &instance : scenario.instances)
                QVERIFY2(receiver[instance.labelsHash] == instance.isFiring(), qPrintable(u"seed %1"_s.arg(seed)));
        }
    }
};

QTEST_APPLESS_MAIN(tst_Flush)
#include "tst_flush.moc"

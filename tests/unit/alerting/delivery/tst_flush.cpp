#include "features/alerting/outbox/flush.h"

#include <QTest>

#include <random>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

namespace {

constexpr qint64 interval = 300'000, repeat = 14'400'000;
constexpr qint64 begin = 1'700'000'000'000;

/// One group, one contact point with one integration, as a flush finds it.
struct Scene
{
    Scene()
    {
        config.version = 7;
        config.contactPoints = {{u"team"_s, {{.uid = u"hook"_s, .type = "webhook"}}}};
        config.root.receiver = u"team"_s;
        told.integrationUid = u"hook"_s;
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

    [[nodiscard]] FlushAnswer flush() const
    {
        return decide({.config = config,
                       .route = config.root,
                       .instances = instances,
                       .told = {told},
                       .silences = silences,
                       .firingLabels = firingLabels,
                       .gridFrom = begin,
                       .instant = now,
                       .slotAt = slotAt});
    }
    [[nodiscard]] IntegrationFlush decided() const { return flush().integrations.at(0); }

    /// Writes the message of @p flush as a store does, and lets it end as @p state.
    void store(const IntegrationFlush &flush, MessageState state, int doubts = 0)
    {
        if (flush.supersedesLast)
            told.last->state = MessageState::Superseded;
        if (flush.told) {
            told.told = *flush.told;
            told.toldAt = flush.toldAt;
            told.last.reset();
        }
        if (!flush.message)
            return;
        ++told.seq;
        told.last = LastMessage{
            .state = state, .fence = 1, .doubts = doubts, .configVersion = config.version, .decidedAt = now, .tells = flush.message->tells};
    }
    void tell(MessageState state = MessageState::Sent, int doubts = 0) { store(decided(), state, doubts); }
    /// What the newest message says fires, and what it says resolved.
    [[nodiscard]] std::pair<QStringList, QStringList> said() const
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
    ToldIntegration told;
    std::vector<Silence> silences;
    std::vector<Labels> firingLabels;
    qint64 now = begin, slotAt = 0;
};

using Said = std::pair<QStringList, QStringList>;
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
    void whatFires_isToldOnce()
    {
        Scene scene;
        scene.fire("a");
        QCOMPARE(scene.decided().reason, FlushReason::Fires);
        QCOMPARE(scene.said(), Said(a, none));
        scene.tell();
        QCOMPARE(scene.decided().reason, FlushReason::Unchanged);
        QVERIFY(!scene.decided().message);
    }

    void whatIsNew_comesWithWhatStillFires()
    {
        Scene scene;
        scene.fire("a");
        scene.tell();
        scene.fire("b");
        QCOMPARE(scene.said(), Said(ab, none));
        scene.tell();
        scene.resolve("a");
        QCOMPARE(scene.decided().reason, FlushReason::Resolved);
        QCOMPARE(scene.said(), Said(b, a));
    }

    void whatResolved_leavesTheGroupOnceItIsTold()
    {
        Scene scene;
        scene.fire("a");
        scene.tell();
        scene.resolve("a");
        QVERIFY(scene.decided().message->isResolved());
        QVERIFY(scene.flush().settled.empty());
        scene.tell();
        QCOMPARE(scene.flush().settled, std::vector<std::size_t>{0});
        QCOMPARE(scene.flush().nextFlushAt, neverFlushed);
    }

    void whatResolvedBeforeAnybodyWasTold_isNotToldAtAll()
    {
        Scene scene;
        scene.resolve("a");
        QVERIFY(!scene.decided().message);
        QCOMPARE(scene.flush().settled, std::vector<std::size_t>{0});
    }

    void repeatInterval_tellsAgainWhatFires()
    {
        Scene scene;
        scene.fire("a");
        scene.tell();
        scene.now += repeat - interval;
        QVERIFY(!scene.decided().message);
        scene.now += interval - 900; // nodes look at a slot a little later or earlier after it than the last time
        QCOMPARE(scene.decided().reason, FlushReason::Repeats);
        scene.tell();
        QVERIFY(!scene.decided().message);
    }

    void resolvedMessages_areNotSentToWhoDoesNotWantThem()
    {
        Scene scene;
        scene.config.contactPoints[0].integrations[0].tellsResolved = false;
        scene.fire("a");
        scene.tell();
        scene.resolve("a");
        QCOMPARE(scene.decided().reason, FlushReason::NotWanted);
        QVERIFY(!scene.decided().message);
        QCOMPARE(scene.flush().settled, std::vector<std::size_t>{0});
        scene.tell();
        scene.fire("a"); // it is news again
        QCOMPARE(scene.said(), Said(a, none));
    }

    void silence_keepsQuietAboutNewOnes()
    {
        Scene scene;
        scene.silences = {{u"s1"_s, {{"host", LabelMatcher::Operator::Equal, "a"}}}};
        scene.fire("a");
        QCOMPARE(scene.decided().reason, FlushReason::Suppressed);
        QCOMPARE(scene.decided().detail, QStringList{u"s1"_s});
        scene.fire("b");
        QCOMPARE(scene.said(), Said(b, none));
        scene.tell();
        scene.silences.clear();
        QCOMPARE(scene.said(), Said(ab, none));
    }

    void silence_doesNotKeepBackThatSomethingToldResolved()
    {
        Scene scene;
        scene.fire("a");
        scene.tell();
        scene.silences = {{u"s1"_s, {{"host", LabelMatcher::Operator::Equal, "a"}}}};
        QCOMPARE(scene.decided().reason, FlushReason::Unchanged);
        scene.resolve("a");
        QCOMPARE(scene.said(), Said(none, a));
    }

    void timings_postponeWhatIsThenStillTrue()
    {
        Scene scene;
        scene.config.timings["weekend"] = {*always()};
        scene.config.root.muteTimings = {"weekend"};
        scene.fire("a");
        QCOMPARE(scene.decided().reason, FlushReason::Muted);
        QCOMPARE(scene.decided().detail, QStringList{u"weekend"_s});
        scene.config.root.muteTimings.clear();
        scene.config.root.activeTimings = {"office hours"}; // which never come
        QCOMPARE(scene.decided().reason, FlushReason::Inactive);
        scene.config.root.activeTimings = {"office hours", "weekend"};
        QCOMPARE(scene.said(), Said(a, none));
    }

    void inhibitRule_hushesTheLesserAlert()
    {
        using enum LabelMatcher::Operator;
        Scene scene;
        scene.config.inhibitRules = {{{{"host", Equal, "a"}}, {{"host", Matches, "a|b"}}, {}}};
        scene.fire("a");
        scene.fire("b");
        scene.firingLabels = {{{"host", "a"}}, {{"host", "b"}}};
        QCOMPARE(scene.said(), Said(a, none)); // a matches both sides and does not hush itself
        scene.config.inhibitRules[0].equal = {"host"};
        QCOMPARE(scene.said(), Said(ab, none));
    }

    void messageUnderWay_isWaitedFor()
    {
        Scene scene;
        scene.fire("a");
        scene.tell(MessageState::Sending);
        scene.fire("b");
        QCOMPARE(scene.decided().reason, FlushReason::Waits);
        QCOMPARE(scene.flush().nextFlushAt, scene.now + 5'000);
    }

    void queuedMessage_isReplacedOnlyIfItsNewsAreOld()
    {
        Scene scene;
        scene.fire("a");
        scene.tell(MessageState::Queued);
        QCOMPARE(scene.decided().reason, FlushReason::Waits);
        QVERIFY(!scene.decided().supersedesLast);
        scene.fire("b");
        QVERIFY(scene.decided().supersedesLast);
        QCOMPARE(scene.said(), Said(ab, none));
        scene.resolve("a");
        scene.resolve("b"); // nobody was told: no successor
        QVERIFY(scene.decided().supersedesLast);
        QVERIFY(!scene.decided().message);
    }

    void queuedMessageThatMayHaveArrived_isTakenBackByAnother()
    {
        Scene scene;
        scene.fire("a");
        scene.tell(MessageState::Queued, 1);
        QCOMPARE(scene.decided().reason, FlushReason::Waits);
        scene.resolve("a");
        QVERIFY(scene.decided().supersedesLast);
        QCOMPARE(scene.said(), Said(none, a));
    }

    void refusedMessage_isDecidedAnew()
    {
        Scene scene;
        scene.fire("a");
        scene.tell(MessageState::Dead);
        QCOMPARE(scene.said(), Said(a, none));
    }

    void messageThatNobodyCanSend_isWrittenOnceForEachConfiguration()
    {
        Scene scene;
        scene.fire("a");
        scene.tell(MessageState::Dead);
        scene.told.last->fence = 0;
        QVERIFY(!scene.decided().message);
        scene.config.version = 8;
        QCOMPARE(scene.said(), Said(a, none));
    }

    void otherReceiver_isToldAndTheFormerOneRelieved()
    {
        Scene scene;
        scene.fire("a");
        scene.tell();
        scene.config.contactPoints.push_back({u"others"_s, {{.uid = u"mail"_s, .type = "email"}}});
        scene.config.root.receiver = u"others"_s;
        const FlushAnswer answer = scene.flush();
        QCOMPARE(answer.integrations.size(), std::size_t(2));
        QCOMPARE(answer.integrations[0].integrationUid, u"mail"_s);
        QCOMPARE(answer.integrations[0].reason, FlushReason::Fires);
        QCOMPARE(answer.integrations[1].integrationUid, u"hook"_s);
        QCOMPARE(answer.integrations[1].reason, FlushReason::Rerouted);
        QVERIFY(answer.integrations[1].message->isResolved());
        scene.store(answer.integrations[1], MessageState::Sent);
        QCOMPARE(scene.flush().integrations.size(), std::size_t(1));
    }

    void removedReceiver_endsItsQueuedMessage()
    {
        Scene scene;
        scene.fire("a");
        scene.tell(MessageState::Queued);
        scene.config.contactPoints[0].integrations[0].uid = u"new"_s;
        QCOMPARE(scene.flush().removedIntegrations, QStringList{u"hook"_s});
    }

    void fallback_isLookedForBetweenSlotsAndNobodyElseIsToldThen()
    {
        Scene scene;
        auto &integrations = scene.config.contactPoints[0].integrations;
        integrations[0].fallbackAfter = Millis(60'000);
        integrations.push_back({.uid = u"spare"_s, .type = "webhook"});
        scene.fire("a");
        QCOMPARE(scene.flush().integrations.at(1).reason, FlushReason::StandsBy);
        QCOMPARE(scene.flush().fallbackLookAt, begin + flushAgainAfter);
        scene.tell(MessageState::Queued);
        scene.told.last->waitingSince = begin;
        scene.slotAt = begin + interval;
        scene.fire("b");
        scene.now += 59'000;
        QVERIFY(!scene.flush().integrations.at(1).message);
        scene.now += 1'000;
        QCOMPARE(scene.flush().integrations.at(1).inPlaceOf, u"team"_s);
        QVERIFY(scene.flush().integrations.at(1).message && !scene.decided().message);
        QCOMPARE(scene.flush().nextFlushAt, scene.slotAt);
    }

    void fallback_isToldAtOnceOfWhatIsDeadOrUnknown()
    {
        for (const MessageState state : {MessageState::Dead, MessageState::Unknown, MessageState::Sent}) {
            Scene scene;
            scene.config.contactPoints[0].integrations[0].fallbackAfter = Millis(repeat);
            scene.config.contactPoints[0].integrations.push_back({.uid = u"spare"_s, .type = "webhook"});
            scene.fire("a");
            scene.tell(state);
            QCOMPARE(scene.flush().integrations.at(1).message.has_value(), state != MessageState::Sent);
        }
    }

    void slots_areAGridThatNobodysDelayMoves()
    {
        Scene scene;
        scene.fire("a");
        for (const qint64 late : {0, 1, 1'200, 299'999}) {
            scene.now = begin + 3 * interval + late;
            QCOMPARE(scene.flush().nextFlushAt, begin + 4 * interval);
        }
    }

    /// Whatever happens to messages, and whatever fires meanwhile: once it is quiet, the receiver knows what is the case.
    void atRest_theReceiverKnowsTheTruth()
    {
        const std::vector<std::string> hosts{"a", "b", "c"};
        for (unsigned seed = 1; seed <= 300; ++seed) {
            std::mt19937 random(seed);
            const auto chance = [&](unsigned one) { return random() % one == 0; };
            Scene scene;
            std::map<std::string, bool> receiver;
            const auto deliver = [&](const MessageContent &content) {
                for (const std::size_t i : content.firing)
                    receiver[scene.instances[i].labelsHash] = true;
                for (const std::size_t i : content.resolved)
                    receiver[scene.instances[i].labelsHash] = false;
            };
            std::optional<MessageContent> open; // of the last message
            for (int step = 0; step < 40; ++step) {
                const bool isQuiet = step >= 30;
                for (const std::string &host : hosts) {
                    if (!isQuiet && chance(3))
                        scene.set(host, chance(2) ? AlertState::Alerting : AlertState::Normal);
                }
                scene.now += interval;
                const IntegrationFlush flush = scene.decided();
                scene.store(flush, MessageState::Queued);
                if (flush.message)
                    open = flush.message;
                if (!scene.told.last || scene.told.last->state != MessageState::Queued)
                    continue;
                // The instances named by the message have not changed since, or another flush supersedes it first.
                const bool arrives = isQuiet || chance(2), isKnown = isQuiet || chance(2);
                if (arrives)
                    deliver(*open);
                if (arrives && isKnown)
                    scene.told.last->state = MessageState::Sent;
                else if (arrives || !isKnown)
                    ++scene.told.last->doubts;
                if (scene.told.last->state == MessageState::Queued && chance(4))
                    scene.told.last->state = MessageState::Dead;
            }
            for (const AlertInstance &instance : scene.instances)
                QVERIFY2(receiver[instance.labelsHash] == instance.isFiring(), qPrintable(u"seed %1"_s.arg(seed)));
        }
    }
};

QTEST_APPLESS_MAIN(tst_Flush)
#include "tst_flush.moc"

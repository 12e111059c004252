#include "features/outage/mode/roundinvariants.h"

#include <QTest>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace {

using enum OutagePhase;
using Copy = RoundActions::Copy;

/// The only running node of a cluster, whose steps find what the test has set.
struct DecidingNode
{
    DecidingNode()
    {
        node.database.access = DatabaseAccess::Serving;
        pass(1h);
        beginRound();
    }

    /// Repeats the decision of the last step.
    void decide()
    {
        round = exchange   ? decideAfterExchange(node, seen, *lastPoll, *exchange, round)
                : lastPoll ? decideAfterPoll(node, seen, *lastPoll, round)
                           : decideBeforePoll(node, seen, round);
        QCOMPARE(brokenInvariants(node, round), QStringList());
    }

    void pass(Millis time)
    {
        node.database.now += time;
        node.time += time;
        if (node.database.isFailing())
            node.database.failedAt = node.database.now;
        if (node.database.isLost())
            node.database.lostAt = node.database.now;
    }

    void beginRound()
    {
        lastPoll.reset();
        exchange.reset();
        node.hasConfirmed = false;
        decide();
    }

    void poll(std::vector<PeerStatus> peers = {})
    {
        lastPoll = {round.status, node.database.now, node.database.now, std::move(peers)};
        decide();
    }

    /// Up to the decision about the sender.
    void runOnCopy(std::vector<PeerStatus> peers = {})
    {
        beginRound();
        poll(std::move(peers));
        exchange = {.hasPeerJournals = true};
        exchange->copy = {.copiedAt = node.time,
                          .completeUntil = node.time,
                          .runningNodes = {node.nodeId},
                          .followsJournal = true,
                          .isCurrent = true,
                          .hasBeenCurrent = true,
                          .faults = 0};
        decide();
    }

    void loseDatabaseFor(Millis time)
    {
        node.database.access = DatabaseAccess::Unreadable;
        node.database.failingSince = node.database.now;
        pass(time);
        beginRound();
    }

    void becomeSender()
    {
        loseDatabaseFor(30s);
        seen.isOnCopy = seen.hasJournalledDeliveries = true;
        runOnCopy();
        runOnCopy();
    }

    void regainDatabase()
    {
        node.database.access = DatabaseAccess::Serving;
        pass(10s);
    }

    NodeObservations node{.settings = {30s, 12h, 24h, true, true, true, {}, u"a"_s},
                          .nodeId = u"a"_s,
                          .clusterId = u"cluster"_s,
                          .hasJoined = true,
                          .header = std::make_shared<CopyHeader>(CopyHeader{{u"cluster"_s, {}, 0, 0, 0, {}}, {}, {}, false, {}}),
                          .state = NodeState::Ready};
    IncidentObservations seen;
    std::optional<PeerPoll> lastPoll;
    std::optional<JournalExchange> exchange;
    OutageRound round;
};

} // namespace

class tst_OutageRound : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void healthyNode_notifiesOnceItKnowsThatNoResponseHasPausedIt()
    {
        DecidingNode one;
        QCOMPARE(one.round.phase, Normal);
        QCOMPARE(one.round.actions.notifyMode, NotifyMode::Normal);
        one.node.hasConfirmed.reset();
        one.decide();
        QVERIFY(!one.round.actions.notifyMode);
        one.node.hasConfirmed = one.node.isPaused = true;
        one.decide();
        QVERIFY(one.round.isIncident());
        QCOMPARE(one.round.actions.notifyMode, NotifyMode::Paused);
    }

    void copy_startsAfterOutageAfter_countedFromWhenNoPeerNotifies()
    {
        DecidingNode one;
        one.loseDatabaseFor(1min);
        one.poll({{.id = u"b"_s, .hasDatabase = true, .notifiesNormally = true}});
        QCOMPARE(one.round.phase, Waiting);
        QCOMPARE(one.round.actions.copy, Copy::None);
        for (const auto &[time, expected] : {std::pair(29s, Copy::None), std::pair(1s, Copy::Start)}) {
            one.pass(time);
            one.beginRound();
            one.poll();
            QCOMPARE(one.round.actions.copy, expected);
        }
    }

    void ownDeliveries_areJournalledOnlyIfCountedAfterThePause()
    {
        DecidingNode one;
        one.node.database.hasObstacle = true;
        one.node.hasConfirmed = true;
        one.decide();
        one.poll({{.id = u"b"_s, .isInOutageMode = true}});
        QCOMPARE(one.round.actions.notifyMode, NotifyMode::Paused);
        QVERIFY(one.round.actions.decidesAgain && !one.round.actions.journalsDeliveries && one.round.status.isFinishing);
        for (const bool isDelivering : {true, false}) {
            one.node.isDelivering = isDelivering;
            one.decide();
            QCOMPARE(one.round.actions.journalsDeliveries, !isDelivering);
        }
    }

    void candidate_sendsOnlyAfterAPollThatFollowsItsAnnouncement()
    {
        DecidingNode one;
        one.loseDatabaseFor(30s);
        one.seen.isOnCopy = one.seen.hasJournalledDeliveries = true;
        one.runOnCopy();
        one.decide();
        QVERIFY(one.round.status.isSender);
        QCOMPARE(one.round.incident.copy->notifyMode, NotifyMode::Paused);
        one.runOnCopy();
        QCOMPARE(one.round.incident.copy->notifyMode, NotifyMode::Sender);
    }

    void sender_keepsItsFlagUntilItsAttemptsHaveEnded()
    {
        DecidingNode one;
        one.becomeSender();
        one.runOnCopy({{.id = u"b"_s, .hasDatabase = true, .notifiesNormally = true}});
        QCOMPARE(one.round.incident.copy->notifyMode, NotifyMode::Paused);
        QVERIFY(one.round.actions.decidesAgain && one.round.status.isSender);
        for (const bool isDelivering : {true, false}) {
            one.seen.isCopyDelivering = isDelivering;
            one.decide();
            QCOMPARE(one.round.status.isSender, isDelivering);
            QCOMPARE(one.round.actions.copy == Copy::Stop, !isDelivering);
        }
        QCOMPARE(one.round.phase, Waiting);
    }

    void wayBack_doesNotBeginAfterThePoll()
    {
        DecidingNode one;
        one.becomeSender();
        one.regainDatabase();
        one.runOnCopy();
        one.seen.statesCurrentAt = one.node.database.now;
        one.decide();
        QCOMPARE(one.round.phase, StoringStates);
        QVERIFY(!one.round.status.notifiesNormally);
    }

    void notifications_returnToTheDatabaseOnlyWithTheJournal()
    {
        DecidingNode one;
        one.becomeSender();
        one.regainDatabase();
        one.seen.statesCurrentAt = one.node.database.now;
        one.runOnCopy();
        QCOMPARE(one.round.phase, AwaitingSender);
        one.decide();
        QVERIFY(one.round.actions.writesBack);
        one.exchange->writeBack = JournalExchange::WriteBack::Failed;
        one.decide();
        QCOMPARE(one.round.phase, WritingBack);
        QVERIFY(one.round.incident.isWritingBack && one.round.actions.notifyMode != NotifyMode::Normal);
        one.exchange->writeBack = JournalExchange::WriteBack::Done;
        one.decide();
        QCOMPARE(one.round.phase, Normal);
        QCOMPARE(one.round.actions.copy, Copy::Stop);
        QVERIFY(!one.round.incident.isWritingBack && one.round.actions.notifyMode == NotifyMode::Normal);
    }

    void copyThatSendsUnannounced_breaksAnInvariant()
    {
        DecidingNode one;
        one.becomeSender();
        one.round.status.isSender = false;
        QCOMPARE(brokenInvariants(one.node, one.round), QStringList{u"a copy sends only while the peers know it as the sender"_s});
    }

    void statesFromBeforeASecondFailure_areNotCurrent()
    {
        DecidingNode one;
        one.becomeSender();
        one.regainDatabase();
        one.seen.statesCurrentAt = one.node.database.now;
        one.loseDatabaseFor(1s);
        QCOMPARE(one.round.phase, OnCopy);
        one.regainDatabase();
        one.beginRound();
        QCOMPARE(one.round.phase, StoringStates);
    }
};

QTEST_APPLESS_MAIN(tst_OutageRound)
#include "tst_outageround.moc"

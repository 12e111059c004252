#include "features/outage/peers/outagedecision.h"
#include "features/outage/peers/peercipher.h"

#include <QRandomGenerator>
#include <QTest>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;

namespace {

PeerStatus candidateNamed(const QString &id, bool isSender = false)
{
    return {.id = id, .name = id, .hasLostDatabase = true, .isCandidate = true, .isSender = isSender, .copiedAt = 1'000'000};
}

OutageView viewOfThree(const PeerStatus &self, std::vector<PeerStatus> peers)
{
    return {.self = self, .peers = std::move(peers), .runningNodes = {u"a"_s, u"b"_s, u"c"_s}};
}

/// Connected nodes that each take one step at a time: one request of a poll, or the decision after it.
struct PollingNodes
{
    void step(std::size_t node)
    {
        std::vector<PeerStatus> &seen = polled.at(node);
        if (seen.size() < 2)
            return seen.push_back(statuses.at((node + seen.size() + 1) % 3));
        const OutageDecision decision = decideOutage(viewOfThree(statuses.at(node), std::exchange(seen, {})));
        statuses.at(node).isSender = decision.wantsToSend;
        modes.at(node) = decision.mode;
    }

    std::array<PeerStatus, 3> statuses{candidateNamed(u"a"_s), candidateNamed(u"b"_s), candidateNamed(u"c"_s)};
    std::array<std::vector<PeerStatus>, 3> polled;
    std::array<NotifyMode, 3> modes{};
};

} // namespace

class tst_OutageDecision : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void inAnyOrderOfPolls_atMostOneNodeSends_andFinallyOneWithTheFewestFaults()
    {
        for (quint32 seed = 1; seed <= 200; ++seed) {
            QRandomGenerator chance(seed);
            PollingNodes nodes;
            for (int step = 0; step < 500; ++step) {
                if (step < 300 && chance.bounded(5) == 0)
                    nodes.statuses.at(chance.bounded(3u)).faults = chance.bounded(3);
                nodes.step(chance.bounded(3u));
                QVERIFY2(std::ranges::count(nodes.modes, NotifyMode::Sender) <= 1, qPrintable(QString::number(seed)));
            }
            QCOMPARE(std::ranges::count(nodes.modes, NotifyMode::Sender), 1);
            QCOMPARE(std::ranges::find_if(nodes.statuses, &PeerStatus::isSender)->faults,
                     std::ranges::min(nodes.statuses, {}, &PeerStatus::faults).faults);
        }
    }

    void sender_stopsForAPeerWithTheDatabase_aNewerCopy_orAnUnfinishedDelivery()
    {
        const PeerStatus self = candidateNamed(u"a"_s, true);
        const auto modeBeside = [&](const PeerStatus &peer) { return decideOutage(viewOfThree(self, {peer})).mode; };
        QCOMPARE(modeBeside({.hasDatabase = true, .notifiesNormally = true}), NotifyMode::Paused);
        QCOMPARE(modeBeside({.copiedAt = self.copiedAt + 31'000}), NotifyMode::Paused);
        QCOMPARE(modeBeside({.isFinishing = true}), NotifyMode::Paused);
        QCOMPARE(modeBeside({.hasDatabase = true}), NotifyMode::Sender); // a drained node notifies nobody
    }

    void nodeWithoutPeers_isIsolated_unlessItReachesTheBalancerOrIsTheOnlyOne()
    {
        OutageView view = viewOfThree(candidateNamed(u"a"_s, true), {});
        QCOMPARE(decideOutage(view).mode, NotifyMode::Isolated);
        view.reachesLoadBalancer = true;
        QCOMPARE(decideOutage(view).mode, NotifyMode::Sender);
        QCOMPARE(decideOutage({.self = view.self, .runningNodes = {u"a"_s}}).mode, NotifyMode::Sender);
    }

    void majority_isMoreThanHalfOfTheListedNodes_andNoNodeWithTheDatabase()
    {
        const PeerStatus self = candidateNamed(u"a"_s), peer = candidateNamed(u"b"_s);
        OutageView view = viewOfThree(self, {peer});
        QVERIFY(decideOutage(view).hasMajority);
        view.runningNodes.append(u"d"_s);
        QVERIFY(!decideOutage(view).hasMajority);
        QVERIFY(!decideOutage(viewOfThree(self, {candidateNamed(u"new"_s)})).hasMajority);
        QVERIFY(!decideOutage(viewOfThree(self, {peer, {.id = u"c"_s, .hasDatabase = true}})).hasMajority);
    }

    void message_opensOnlyWithItsKeyKindAndChallenge()
    {
        using enum PeerCipher::Message;
        const PeerCipher cipher(Secret("one key")), other(Secret("another key"));
        const std::string sealed = cipher.seal(Status, "first", "text");
        QVERIFY(cipher.open(Status, "first", sealed).value_or("") == "text");
        QVERIFY(!cipher.open(Status, "second", sealed) && !cipher.open(JournalRequest, "first", sealed));
        QVERIFY(!other.open(Status, "first", sealed) && !cipher.open(Status, "first", ""));
    }
};

QTEST_GUILESS_MAIN(tst_OutageDecision)
#include "tst_outagedecision.moc"

#include "platform/storage/hostsurvey.h"

#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;

namespace {

const QString cluster = u"cluster"_s;
const QStringList allHosts{u"a"_s, u"b"_s, u"c"_s};

ServerFacts server(const QString &host, const QString &identity, const std::optional<SuccessionEntry> &stored = {})
{
    return {host, true, identity, u"run of "_s + host, cluster, stored ? QString::fromStdString(stored->json()) : QString(), 1'000};
}

SurveyedHost found(const QString &host, Standing standing, bool isWritable = true, qint64 heartbeat = 0)
{
    SurveyedHost surveyed{.server = server(host, host), .members = {cluster, heartbeat}, .standing = standing};
    surveyed.server.isWritable = isWritable;
    return surveyed;
}

QString choiceAmong(std::vector<SurveyedHost> hosts, const std::optional<ServerFacts> &inUse = {})
{
    choosePrimary(hosts, inUse);
    const auto chosen = std::ranges::find(hosts, true, &SurveyedHost::isChosen);
    return chosen == hosts.end() ? QString() : chosen->server.host;
}

/// A server, and what only the test knows of it.
struct ModelServer
{
    ServerFacts facts;
    bool isUp = true;
    int lastOwnWrite = 0; // since it last got its data from another server
    int timeline = 1;
};

/// Three servers that fail, lag, are promoted and rebuilt, and two nodes that restart and lose their disks. As on PostgreSQL, two
/// standbys that are promoted from one timeline get the same identity.
class Model
{
public:
    explicit Model(quint32 seed) : m_random(seed)
    {
        for (const QString &host : allHosts)
            m_servers.push_back({server(host, u"standby"_s)});
        m_servers[0].facts.identity = u"timeline 1"_s;
        m_servers[1].facts.isWritable = m_servers[2].facts.isWritable = false;
        restartNode(0);
        restartNode(1);
        write(0);
        follow(m_servers[1]);
        follow(m_servers[2]);
    }

    void step()
    {
        ModelServer &one = m_servers[m_random.bounded(3)];
        switch (m_random.bounded(10)) {
        case 0: one.isUp = false; break;
        case 1:
        case 2: boot(one); break;
        case 3: promote(one); break;
        case 4: follow(one); break;
        case 5: restartNode(m_random.bounded(2)); break;
        default: write(m_random.bounded(2));
        }
    }

    int refusals = 0, failovers = 0;

private:
    void boot(ModelServer &one)
    {
        if (!std::exchange(one.isUp, true))
            one.facts.instance += u'+';
    }

    static void promote(ModelServer &one)
    {
        if (one.isUp && !std::exchange(one.facts.isWritable, true))
            one.facts.identity = u"timeline %1"_s.arg(++one.timeline);
    }

    /// Becomes a standby of the server that was written last, or catches up with it.
    void follow(ModelServer &one)
    {
        if (!m_primary || m_primary == &one || !m_primary->isUp || !m_primary->facts.isWritable || !one.isUp)
            return;
        one = {one.facts, true, 0, m_primary->timeline};
        one.facts.isWritable = false;
        one.facts.identity = u"standby"_s;
        one.facts.storedEntry = m_primary->facts.storedEntry;
    }

    /// One node at a time loses its disk, when the other one knows all.
    void restartNode(int node)
    {
        const QString file = m_directory.filePath(QString::number(node));
        if (m_nodes[1 - node] && m_lastWriter == 1 - node && m_random.bounded(2) == 0)
            QFile::remove(file);
        m_nodes[node] = std::make_unique<Succession>(file, allHosts, nullptr);
        m_nodes[node]->load();
    }

    std::vector<SurveyedHost> survey(int node)
    {
        Succession &succession = *m_nodes[node];
        std::vector<SurveyedHost> hosts;
        for (const ModelServer &each : m_servers) {
            hosts.push_back({each.isUp ? each.facts : ServerFacts{each.facts.host}});
            if (const auto entry = hosts.back().server.entry())
                succession.learn(*entry);
        }
        for (const SuccessionEntry &entry : m_nodes[1 - node]->entries())
            succession.learnFromPeer({entry, true});
        for (SurveyedHost &host : hosts)
            host.standing = standingOf(host.server, succession.newest(cluster), allHosts);
        choosePrimary(hosts, {});
        return hosts;
    }

    void write(int node)
    {
        const std::vector<SurveyedHost> hosts = survey(node);
        const auto isFormerPrimary = [this](const ModelServer &each) { return each.lastOwnWrite > 0 && each.lastOwnWrite < m_writes; };
        const auto isFit = [&](const ModelServer &each) { return each.isUp && each.facts.isWritable && !isFormerPrimary(each); };
        const auto chosen = std::ranges::find_if(hosts, [](const SurveyedHost &host) { return host.isChosen && host.server.isWritable; });
        QCOMPARE(chosen != hosts.end(), std::ranges::any_of(m_servers, isFit));
        if (chosen == hosts.end()) {
            refusals += std::ranges::any_of(hosts, [](const SurveyedHost &host) { return host.server.isWritable; }) ? 1 : 0;
            return;
        }
        ModelServer &target = m_servers[chosen - hosts.begin()];
        QVERIFY2(isFit(target), "a former primary got a write");
        QVERIFY2(!m_primary || !isFit(*m_primary) || m_primary->lastOwnWrite == 0 || &target == m_primary, "a healthy primary was left");
        if (chosen->standing == Standing::Successor) {
            const SuccessionEntry entry = nextEntry(target.facts, m_nodes[node]->newest(cluster));
            target.facts.storedEntry = QString::fromStdString(entry.json());
            m_nodes[node]->learn(entry);
            ++failovers;
        }
        target.lastOwnWrite = ++m_writes;
        m_primary = &target;
        m_lastWriter = node;
    }

    QRandomGenerator m_random;
    QTemporaryDir m_directory;
    std::vector<ModelServer> m_servers;
    std::array<std::unique_ptr<Succession>, 2> m_nodes;
    ModelServer *m_primary = nullptr;
    int m_writes = 0, m_lastWriter = -1;
};

} // namespace

class tst_succession : public QObject
{
    Q_OBJECT

    const SuccessionEntry onA = nextEntry(server(u"a"_s, u"1"_s), {});
    const SuccessionEntry onB = nextEntry(server(u"b"_s, u"2"_s, onA), onA);

private Q_SLOTS:
    void standing_ofTheServerWithTheNewestEntry_isCurrent()
    {
        ServerFacts restarted = server(u"b"_s, u"2"_s, onB);
        restarted.instance = u"another run"_s;
        QCOMPARE(standingOf(restarted, onB, allHosts), Standing::Current);
        restarted.host = u"another address"_s;
        QCOMPARE(standingOf(restarted, onB, {restarted.host}), Standing::Current);
    }

    void standing_ofAFormerPrimary_isSupersededAtAnyAddress()
    {
        QCOMPARE(standingOf(server(u"a"_s, u"1"_s, onA), onB, allHosts), Standing::Superseded);
        QCOMPARE(standingOf(server(u"new pod"_s, u"1"_s, onA), onB, allHosts), Standing::Superseded);
    }

    void standing_ofAServerThatIsMerelyOlder_isSuccessor()
    {
        QCOMPARE(standingOf(server(u"c"_s, u"3"_s, onA), onB, allHosts), Standing::Successor); // a standby that lagged
        QCOMPARE(standingOf(server(u"a"_s, u"1"_s, onB), onB, allHosts), Standing::Successor); // a failback
        QCOMPARE(standingOf(server(u"a"_s, u"1"_s), onB, allHosts), Standing::Successor); // the command restore
        const SuccessionEntry backOnA = nextEntry(server(u"a"_s, u"1"_s, onB), onB);
        QCOMPARE(standingOf(server(u"a"_s, u"1"_s, onA), backOnA, allHosts), Standing::Successor); // an old dump on today's primary
    }

    void standing_ofACopyOnAnotherListedHost_isSuccessor()
    {
        const ServerFacts copy = server(u"b"_s, u"1"_s, onA);
        QCOMPARE(standingOf(copy, onA, allHosts), Standing::Successor);
        QCOMPARE(standingOf(server(u"a"_s, u"1"_s, onA), nextEntry(copy, onA), allHosts), Standing::Superseded);
    }

    void standing_withoutAnIdentity_isUnknown() { QCOMPARE(standingOf({u"a"_s, true}, onB, allHosts), Standing::Unknown); }

    void nextEntry_isNewerAlthoughTheClockIsBehind()
    {
        ServerFacts late = server(u"c"_s, u"3"_s, onA);
        late.time = 5;
        const SuccessionEntry next = nextEntry(late, onB);
        QVERIFY(next.since > onB.since);
        QCOMPARE(next.replaced, (QList{onA.since, onB.since}));
    }

    void choice_prefersTheCurrentServerToEarlierHosts()
    {
        QCOMPARE(choiceAmong({found(u"a"_s, Standing::Superseded), found(u"b"_s, Standing::Successor), found(u"c"_s, Standing::Current)}),
                 u"c"_s);
        QCOMPARE(choiceAmong({found(u"a"_s, Standing::Unknown), found(u"b"_s, Standing::Successor)}), u"b"_s);
        QCOMPARE(choiceAmong({found(u"a"_s, Standing::Unknown), found(u"b"_s, Standing::Unknown)}), u"a"_s);
        QCOMPARE(choiceAmong({found(u"a"_s, Standing::Superseded)}), QString());
    }

    void choice_followsNodesThatMakeNoEntries()
    {
        QCOMPARE(choiceAmong({found(u"a"_s, Standing::Current, true, 1'000), found(u"b"_s, Standing::Successor, true, 60'000)}), u"b"_s);
        QCOMPARE(choiceAmong({found(u"a"_s, Standing::Current, true, 1'000), found(u"b"_s, Standing::Successor, true, 6'000)}), u"a"_s);
    }

    void choice_ofAReadOnlyServer_needsTheLastPrimaryAndNoWritableHost()
    {
        const SurveyedHost last = found(u"a"_s, Standing::Current, false), standby = found(u"b"_s, Standing::Successor, false);
        QCOMPARE(choiceAmong({standby, last}), u"a"_s);
        QCOMPARE(choiceAmong({last, found(u"b"_s, Standing::Successor)}), u"b"_s);
        QCOMPARE(choiceAmong({standby, found(u"c"_s, Standing::Superseded, false)}), QString());
    }

    void choice_replacesNoPrimaryThatIsOnlyCrowded()
    {
        const SurveyedHost crowded{.server = {u"a"_s}, .failure = ConnectFailure{SqlFailure::Crowded, {}}};
        SurveyedHost writable = found(u"b"_s, Standing::Successor);
        QCOMPARE(choiceAmong({crowded, writable}, server(u"a"_s, u"1"_s)), QString());
        writable.server.storedEntry = QString::fromStdString(onA.json());
        QCOMPARE(choiceAmong({crowded, writable}), QString());
    }

    void file_keepsTheEntriesOfEachDatabaseApart()
    {
        const QTemporaryDir directory;
        const auto newestAt = [&](const QStringList &addresses, const std::optional<SuccessionEntry> &learnt = {}) {
            Succession succession(directory.filePath(u"file"_s), addresses, nullptr);
            succession.load();
            if (learnt)
                succession.learn(*learnt);
            return succession.newest(cluster);
        };
        newestAt({u"a"_s, u"b"_s}, onB);
        newestAt({u"a"_s, u"b"_s}, onA);
        QCOMPARE(newestAt({u"trial"_s}), std::nullopt);
        newestAt({u"trial"_s}, nextEntry(server(u"trial"_s, u"9"_s, onB), onB));
        QCOMPARE(newestAt({u"b"_s, u"c"_s}), onB);
    }

    void peer_withAnotherHistory_isBelievedOnlyIfItListsUsAndSharesAnEntry()
    {
        Succession succession(u"/nowhere/file"_s, allHosts, nullptr);
        succession.learn(onB);
        ServerFacts later = server(u"c"_s, u"3"_s, onA);
        later.time = 9'000;
        const SuccessionEntry missedOurs = nextEntry(later, onA), ofMigration{cluster, 9'000, u"target"_s};
        succession.learnFromPeer({missedOurs, false}); // a trial restore
        succession.learnFromPeer({ofMigration, true});
        QCOMPARE(succession.newest(cluster), onB);
        succession.learnFromPeer({missedOurs, true});
        QCOMPARE(succession.newest(cluster)->host, u"c"_s);
    }

    void rival_isHeldBackAlsoAfterARestart_untilThereIsANewerEntry()
    {
        const QTemporaryDir directory;
        Succession node(directory.filePath(u"file"_s), allHosts, nullptr), command(directory.filePath(u"file"_s), allHosts, nullptr);
        node.learn(onA);
        node.setRival(u"b"_s, Succession::Rival::Recent);
        command.load();
        QVERIFY(command.isHeldBack(u"b"_s) && !command.isHeldBack(u"c"_s));
        command.learn(onB);
        QVERIFY(!command.isHeldBack(u"b"_s));
    }

    void standing_ofAnEarlierTimelineWithoutAnEntry_isSuperseded()
    {
        const SuccessionEntry newest = nextEntry(server(u"b"_s, u"7:16390:00000002"_s), {});
        const auto standingWithSchema4 = [&](const QString &identity) {
            ServerFacts earlier = server(u"a"_s, identity);
            earlier.hasEarlierSchema = true;
            return standingOf(earlier, newest, allHosts);
        };
        QCOMPARE(standingWithSchema4(u"7:16390:00000001"_s), Standing::Superseded);
        QCOMPARE(standingWithSchema4(u"7:16390:00000002"_s), Standing::Unknown); // a snapshot from before the upgrade
        QCOMPARE(standingWithSchema4(u"7:16001:00000001"_s), Standing::Unknown); // a backup of 0.5.0
    }

    void connections_endWhenAnotherServerBecomesCurrent()
    {
        Succession succession(u"/nowhere/file"_s, allHosts, nullptr);
        const ServerFacts former = server(u"a"_s, u"1"_s, onA);
        succession.learn(onA);
        const auto generation = succession.use(former);
        QCOMPARE(succession.use(former), generation);
        succession.learnFromPeer({onB});
        QVERIFY(succession.generation() != generation);
        QVERIFY(!succession.isConfirmed());
        QCOMPARE(succession.use(former), std::nullopt);
    }

    void anySequence_writesToNoFormerPrimaryAndToEveryOtherServer()
    {
        int refusals = 0, failovers = 0;
        for (quint32 seed = 1; seed <= 200 && !QTest::currentTestFailed(); ++seed) {
            Model model(seed);
            for (int step = 0; step < 200 && !QTest::currentTestFailed(); ++step)
                model.step();
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(u"seed %1"_s.arg(seed)));
            refusals += model.refusals;
            failovers += model.failovers;
        }
        QVERIFY(refusals > 100 && failovers > 300);
    }
};

QTEST_GUILESS_MAIN(tst_succession)
#include "tst_succession.moc"

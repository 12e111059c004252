#include "platform/work/crashhandler.h"
#include "platform/work/knowncrashes.h"
#include "support/testclock.h"

#include <QTemporaryDir>
#include <QTest>

#include <csignal>
#include <random>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

class tst_knowncrashes : public QObject
{
    Q_OBJECT

    struct Node
    {
        Crash crash(const WorkLabel &work, const QString &version = {})
        {
            const Crash added{.id = QString::number(++count), .version = version, .at = clock.now(), .work = work};
            known.add({added});
            return added;
        }

        TestClock clock;
        KnownCrashes known{clock};
        int count = 0;
    };

    static WorkLabel panel(const char *id = "1", const char *caller = "link:1", qint64 version = 1)
    {
        return {WorkKind::Panel, 1, "a: 100%\nwork: rüle", id, version, "77", caller, true};
    }

    /// Runs @p fault for panel() on a thread of a child process.
    static Crash reportOf(void (*fault)())
    {
        const QTemporaryDir directory;
        QFile file(directory.filePath(u"report"_s));
        if (fork() == 0) {
            const rlimit noCore{};
            setrlimit(RLIMIT_CORE, &noCore);
            for (const int signal : {SIGSEGV, SIGABRT})
                std::signal(signal, SIG_DFL); // not Qt Test's
            reportCrashesTo(file.fileName(), u"one"_s, u"1.0"_s);
            std::thread(Work().withLabel(makeLabel(panel())).bind(fault)).join();
            _exit(0);
        }
        wait(nullptr);
        return Crash::parse(QString::fromUtf8(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray())).value_or(Crash());
    }

    static int recurse(int depth) { return depth < 0 ? 0 : 1 + recurse(depth + 1); }

private Q_SLOTS:
    void abortAndStackOverflow_blameTheWorkOfTheirThread()
    {
        const Crash aborted = reportOf(std::abort), overflown = reportOf([] { recurse(0); });
        QCOMPARE(aborted.signal + overflown.signal, u"SIGABRTSIGSEGV");
        QVERIFY(aborted.work == panel() && overflown.work == panel());
        QVERIFY(Crash::parse(aborted.head()).value_or(Crash()).work == panel());
    }

    void otherThreadsSignalsAndLackOfMemory_blameNothing()
    {
        const Crash other = reportOf([] { std::thread(std::abort).join(); }), sent = reportOf([] {
                                                                                  kill(getpid(), SIGSEGV);
                                                                                  pause();
                                                                              });
        const Crash full = reportOf([] {
            try {
                throw std::bad_alloc();
            } catch (...) {
                std::terminate();
            }
        });
        QCOMPARE(QStringList({other.origin, sent.origin, full.origin}).join(u' '), u"thread outside memory");
        QVERIFY(!other.work && !sent.work && !full.work);
    }

    void panel_isRefusedOnlyForItsCallerAndUntilItIsSaved()
    {
        Node node;
        node.crash(panel());
        QCOMPARE(node.known.allow(panel()).error().messageId, workRefused);
        QVERIFY(node.known.allow(panel("2")) && node.known.allow(panel("1", "user:1")));
        node.crash(panel("2"));
        node.crash(panel("3"));
        QVERIFY(!node.known.allow(panel("4")) && node.known.allow(panel("4", "user:1")));
        QVERIFY(node.known.allow(panel("1", "link:1", 2)) && node.known.refusals().empty());
    }

    void query_isRefusedForAllRulesThatShareIt()
    {
        Node node;
        node.crash({WorkKind::Rule, 1, "a", "query"});
        node.crash({WorkKind::Rule, 1, "b", "query"});
        QVERIFY(!node.known.allow({WorkKind::Rule, 1, "c", "query"}));
        QVERIFY(node.known.allow({WorkKind::Rule, 1, "c", "other"}) && node.known.allow({WorkKind::Rule, 2, "c", "query"}));
    }

    void requestsOfOneCaller_areRefusedOnlyOnTheirRoute()
    {
        Node node;
        const auto request = [](const char *route, const char *body) {
            return WorkLabel{WorkKind::Request, 1, route, {}, 0, body, "user:1"};
        };
        for (const char *body : {"a", "b", "c"}) {
            QVERIFY(node.known.allow(request("/query", body)));
            node.crash(request("/query", body));
        }
        QVERIFY(!node.known.allow(request("/query", "d")) && node.known.allow(request("/view", "d")));
    }

    void refusal_doublesOnlyIfTheWorkCrashesAfterIt()
    {
        Node node;
        for (const int minutes : {15, 30, 60, 120, 240, 480, 960, 1'440, 1'440}) {
            node.crash(panel());
            node.crash(panel());
            node.clock.advance(minutes * 1min - 1ms);
            QVERIFY(!node.known.allow(panel()));
            node.clock.advance(1ms);
            QVERIFY(node.known.allow(panel()) && node.known.refusals().empty());
        }
    }

    void rule_needsTwoRecentCrashesOfThisVersion()
    {
        Node node;
        const WorkLabel rule{WorkKind::Rule, 1, "abc"};
        node.crash(rule);
        node.clock.advance(72h);
        node.crash(rule, u"older"_s);
        node.crash(rule);
        QVERIFY(node.known.allow(rule));
        node.crash(rule);
        QVERIFY(!node.known.allow(rule));
    }

    void groupsJobsAndOrdinaryRequests_areNeverRefused()
    {
        Node node;
        for (const WorkKind kind : {WorkKind::Group, WorkKind::Job, WorkKind::Request}) {
            for (int i = 0; i < 5; ++i)
                node.crash({.kind = kind, .caller = "user:1"});
        }
        QVERIFY(node.known.refusals().empty());
    }

    void nodes_agreeInWhateverOrderAndHowOftenTheyHear()
    {
        for (unsigned seed = 0; seed < 100; ++seed) {
            std::mt19937 random(seed);
            Node first;
            std::vector<Crash> news;
            for (int i = 0; i < 12; ++i) {
                first.clock.advance(Millis(random() % 600'000));
                Crash crash =
                    news.emplace_back(first.crash({random() % 2 ? WorkKind::Rule : WorkKind::Panel, 1, std::to_string(random() % 2)}));
                crash.isLifted = random() % 4 == 0;
                first.known.add({news.emplace_back(crash)});
            }
            std::ranges::shuffle(news, random);
            KnownCrashes second(first.clock);
            for (const Crash &crash : news)
                second.add({crash});
            const auto fields = [](const Refusal &each) { return std::tie(each.work, each.crashIds, each.until); };
            QVERIFY2(std::ranges::equal(first.known.refusals(), second.refusals(), {}, fields, fields), QByteArray::number(seed));
        }
    }
};

QTEST_GUILESS_MAIN(tst_knowncrashes)
#include "tst_knowncrashes.moc"

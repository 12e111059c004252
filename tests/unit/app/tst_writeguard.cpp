#include "client/writeguard.h"

#include "models/writerequests.h"
#include "support/fakeupstream.h"
#include "support/timelimits.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;
using namespace mdash;
using namespace mdash::console;

namespace {

/// A node that supports write windows, and a guarded client for it.
struct GuardedNode : test::FakeUpstream
{
    explicit GuardedNode(WriteGuard::Policy policy = WriteGuard::Policy::RequiresReason) : guard(client, policy, 300ms)
    {
        answer("/readyz", "{}");
        answer("/api/login/console", R"({"token":"t"})");
        answer("/api/login/ping", "{}");
        answer("/api/thing", "{}");
        answer("/api/user/write-window", R"({"isGuarded":true,"remainingMs":900000})");
    }
    bool signIn(Credentials::Kind kind = Credentials::Kind::Password)
    {
        client.open(QUrl(QString::fromStdString(url())), {kind, u"ana"_s, Secret("x")});
        return QTest::qWaitFor([this] { return client.state().phase == ConnectionState::Phase::Online; }, hangLimit);
    }
    void submit()
    {
        client.send(ApiCall::submit("POST", u"/api/thing"_s), &client,
                    [this](const Result<ApiResponse> &each) { results.push_back(each); });
    }
    [[nodiscard]] int came(const std::string &method, const std::string &path = "/api/user/write-window") const
    {
        return static_cast<int>(
            std::ranges::count_if(seen(), [&](const Seen &each) { return each.method == method && each.path == path; }));
    }

    std::vector<Result<ApiResponse>> results;
    ClusterClient client;
    WriteGuard guard;
};

} // namespace

class tst_WriteGuard : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void write_waitsForAReason_andIsSentOnce()
    {
        GuardedNode node;
        QVERIFY(node.signIn());
        node.submit();
        QTRY_COMPARE(node.came("DELETE"), 1);
        QVERIFY(node.guard.isFetching());

        node.guard.open(u"  "_s);
        QCOMPARE(node.guard.problem(), u"The reason has 0 characters, expected 1 to 500."_s);
        QCOMPARE(node.came("POST", "/api/thing"), 0);
        node.guard.open(u"ticket 7"_s);

        QTRY_COMPARE(node.results.size(), 1U);
        QVERIFY(node.results[0] && node.guard.isOpen() && !node.guard.isAlone());
        QCOMPARE(node.came("POST", "/api/thing"), 1);
        QCOMPARE(node.came("PUT"), 1);
    }

    void write_thatANodeRejectsPromptsAgain()
    {
        GuardedNode node;
        QVERIFY(node.signIn());
        node.guard.fetch();
        node.guard.open(u"first"_s);
        QTRY_VERIFY(node.guard.isOpen());
        node.answer("/api/thing", R"({"messageId":"session.readOnly"})", 403);

        node.submit();

        QTRY_VERIFY(node.guard.isFetching());
        QVERIFY(!node.guard.isOpen() && node.results.empty());
        node.answer("/api/thing", "{}");
        node.guard.open(u"second"_s);
        QTRY_VERIFY(node.results.size() == 1 && node.results[0]);
    }

    void decline_cancelsTheWholeBatch()
    {
        GuardedNode node;
        QVERIFY(node.signIn());
        Jobs jobs;
        const WriteRequest one{u"kim"_s, ApiCall::submit("POST", u"/api/thing"_s)};
        runBatch(node.client, jobs, this, u"Do it"_s, {one, one}, {});

        node.guard.decline();

        QTRY_COMPARE(jobs.running(), 0);
        QVERIFY(!node.guard.isFetching());
        QCOMPARE(node.came("POST", "/api/thing"), 0);
    }

    void cancelledJob_leavesTheGuard_andIsNeverSent()
    {
        GuardedNode node;
        QVERIFY(node.signIn());
        Jobs jobs;
        const WriteRequest one{u"kim"_s, ApiCall::submit("POST", u"/api/thing"_s)};
        runBatch(node.client, jobs, this, u"Disable kim"_s, {one}, {});
        runBatch(node.client, jobs, this, u"Disable ana"_s, {one, one}, {});
        QCOMPARE(node.guard.waitingTitles(), (QStringList{u"Disable kim"_s, u"Disable ana"_s}));

        jobs.cancel(2);
        QCOMPARE(node.guard.waitingTitles(), QStringList{u"Disable kim"_s});
        jobs.cancel(1);
        QVERIFY(!node.guard.isFetching());

        node.guard.fetch();
        node.guard.open(u"for something else"_s);
        node.submit();
        QTRY_COMPARE(node.results.size(), 1U);
        QCOMPARE(node.came("POST", "/api/thing"), 1);
        QCOMPARE(jobs.all()[0].result + jobs.all()[1].result, u"CancelledCancelled"_s);
    }

    void jobThatANodeAlreadyReceived_isNotReportedAsCancelled()
    {
        GuardedNode node(WriteGuard::Policy::Unrestricted);
        QVERIFY(node.signIn());
        Jobs jobs;
        const WriteRequest one{u"kim"_s, ApiCall::submit("POST", u"/api/thing"_s)};
        runBatch(node.client, jobs, this, u"One"_s, {one}, {});
        runBatch(node.client, jobs, this, u"Two"_s, {one, one}, {});

        jobs.cancel(1);
        jobs.cancel(2);

        QTRY_COMPARE(jobs.all()[0].result, u"Done before it could be cancelled"_s);
        QTRY_COMPARE(jobs.all()[1].result, u"Cancelled after 1 of 2"_s);
        QCOMPARE(node.came("POST", "/api/thing"), 2);
    }

    void cancelledSave_reportsWhetherItWasSent_data()
    {
        QTest::addColumn<bool>("isGuarded");
        QTest::addColumn<QString>("shown");
        QTest::newRow("waiting for a reason") << true << u"Cancelled"_s;
        QTest::newRow("already sent") << false << u"Done before it could be cancelled"_s;
    }

    void cancelledSave_reportsWhetherItWasSent()
    {
        QFETCH(bool, isGuarded);
        QFETCH(QString, shown);
        const auto node = isGuarded ? std::make_unique<GuardedNode>() : std::make_unique<GuardedNode>(WriteGuard::Policy::Unrestricted);
        QVERIFY(node->signIn());
        Jobs jobs;
        const ChangeJob change = startChangeJob(node->client, jobs, u"Save"_s);
        WriteRequest save{u"form"_s, ApiCall::submit("POST", u"/api/thing"_s)};
        save.call.ticket = change.ticket;
        bool hasEnded = false;
        sendIdempotent(node->client, this, save, [&](const Result<void> &result) {
            result ? jobs.finish(change.number) : jobs.fail(change.number, result.error());
            hasEnded = true;
        });

        jobs.cancel(change.number);

        QTRY_VERIFY(hasEnded);
        QCOMPARE(jobs.all()[0].result, shown);
        QCOMPARE(node->came("POST", "/api/thing"), isGuarded ? 0 : 1);
    }

    void guardsLocallyWithAToken()
    {
        GuardedNode node;
        node.answer("/api/user/write-window", "{}", 401);
        QVERIFY(node.signIn(Credentials::Kind::Token));
        QTRY_VERIFY(node.guard.isAlone());
        node.submit();
        node.guard.open(u"why not"_s);
        QTRY_VERIFY(node.results.size() == 1 && node.results[0]);

        QTRY_VERIFY(!node.guard.isOpen());
        node.submit();
        QVERIFY(node.guard.isFetching());
    }

    void readOnly_rejectsWrites_andAllowsReads()
    {
        GuardedNode node(WriteGuard::Policy::Never);
        QVERIFY(node.signIn());
        node.guard.open(u"please"_s);
        node.submit();
        QTRY_COMPARE(node.results.size(), 1U);
        QCOMPARE(node.results[0].error().code, ErrorCode::Forbidden);

        node.client.send({.path = u"/api/thing"_s, .method = "POST"}, this, [](const Result<ApiResponse> &) {});
        QTRY_COMPARE(node.came("POST", "/api/thing") + node.came("DELETE"), 2);
        QCOMPARE(node.came("PUT"), 0);
    }
};

QTEST_GUILESS_MAIN(tst_WriteGuard)
#include "tst_writeguard.moc"

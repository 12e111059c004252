#include "client/clusterstatusfeed.h"

#include "support/fakeupstream.h"
#include "support/timelimits.h"

#include <QSignalSpy>
#include <QTest>

#include <condition_variable>
#include <future>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using namespace mdash::console;
using test::FakeUpstream;

namespace {

using Phase = ConnectionState::Phase;

/// A mock node with the routes that a console uses.
struct Node : FakeUpstream
{
    explicit Node(std::string nodeName) : name(std::move(nodeName))
    {
        showMessage("/readyz", "{}");
        showMessage("/api/login/console", R"({"token":"session-1","expiresAt":1})");
        showMessage("/api/thing", R"({"from":")" + name + R"("})");
    }
    void showMessage(const std::string &path, std::string body, int status = 200)
    {
        answer(path, std::move(body), status, "X-Mdash-Node: " + name + "\r\n");
    }
    [[nodiscard]] QUrl address() const { return QUrl(QString::fromStdString(url())); }
    /// Counts the requests for @p path that had @p authorization.
    [[nodiscard]] int count(const std::string &path, const std::string &authorization = {}) const
    {
        int found = 0;
        for (const Seen &one : seen())
            found += one.path == path && lowered(one.head).find(lowered(authorization)) != std::string::npos;
        return found;
    }
    std::string name;
};

const Credentials ana{.user = u"ana"_s, .secret = Secret("right")};

struct Received
{
    std::optional<Result<ApiResponse>> response;
    ClusterClient::Done apply()
    {
        return [this](const Result<ApiResponse> &result) { response = result; };
    }
};

} // namespace

class tst_ClusterClient : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void open_authenticatesRequestsByHeader()
    {
        const Node node("node-a");
        ClusterClient client;
        Received received;
        client.open(node.address(), ana);
        client.send({.path = u"/api/thing"_s}, this, received.apply()); // waits for the session

        QTRY_VERIFY(received.response);
        QVERIFY(received.response->has_value());
        QCOMPARE((*received.response)->body, QByteArray(R"({"from":"node-a"})"));
        QCOMPARE(node.count("/api/thing", "Authorization: Bearer session-1"), 1);
        QCOMPARE(node.count("/api/thing", "Cookie"), 0);
        QCOMPARE(client.state().nodeName, u"node-a"_s);
    }

    void open_reportsAWrongPassword_andAcceptsAnother()
    {
        Node node("node-a");
        node.showMessage("/api/login/console", "{}", 401);
        ClusterClient client;
        client.open(node.address(), ana);
        QTRY_COMPARE(client.state().phase, Phase::SignInNeeded);
        QVERIFY(client.state().problem.contains(u"password"_s));

        node.showMessage("/api/login/console", R"({"token":"session-2"})");
        client.signIn(ana);

        QTRY_COMPARE(client.state().phase, Phase::Online);
    }

    void open_reportsARefusedConnection()
    {
        QUrl nobody;
        {
            const Node node("node-a");
            nobody = node.address();
        }
        ClusterClient client;
        client.open(nobody, ana);

        QTRY_VERIFY(!client.state().problem.isEmpty());
        QCOMPARE(client.state().phase, Phase::Searching);
    }

    void send_failsOverToAnotherNodeWithin3s()
    {
        auto first = std::make_unique<Node>("node-a");
        const Node second("node-b");
        ClusterClient client;
        client.open(first->address(), ana);
        QTRY_COMPARE(client.state().phase, Phase::Online);
        client.addKnownNodes({QString::fromStdString(second.url()).remove(u"http://"_s)});
        QSignalSpy failedOver(&client, &ClusterClient::failedOver);

        first.reset();
        Received received;
        client.send({.path = u"/api/thing"_s}, this, received.apply());

        QTRY_VERIFY_WITH_TIMEOUT(received.response, timeLimit(3000));
        QCOMPARE((*received.response)->nodeName, u"node-b"_s);
        QCOMPARE(failedOver.value(0), (QVariantList{u"node-a"_s, u"node-b"_s}));
        QCOMPARE(second.count("/api/thing", "Bearer session-1"), 1); // no second sign-in
    }

    void polling_leavesAnUnresponsiveNode_data()
    {
        QTest::addColumn<bool>("isInBackground");
        QTest::newRow("in use") << false;
        QTest::newRow("in the background") << true;
    }

    void polling_leavesAnUnresponsiveNode()
    {
        QFETCH(bool, isInBackground);
        std::mutex mutex;
        Node first("node-a");
        std::unique_lock frozen(mutex, std::defer_lock); // must be released before the node is destroyed, which joins its threads
        const Node second("node-b");
        for (const char *path : {"/readyz", "/api/thing"})
            first.answer(path, [&mutex](const FakeUpstream::Seen &) {
                const std::lock_guard wait(mutex);
                return FakeUpstream::response("{}");
            });
        ClusterClient client;
        client.open(first.address(), ana);
        QTRY_COMPARE(client.state().phase, Phase::Online);
        client.addKnownNodes({QString::fromStdString(second.url())});

        client.setInBackground(isInBackground);
        frozen.lock();
        Received received;
        client.send({.path = u"/api/thing"_s}, this, received.apply());

        QTRY_VERIFY_WITH_TIMEOUT(received.response, timeLimit(3000));
        QCOMPARE((*received.response)->nodeName, u"node-b"_s);
        frozen.unlock();
    }

    void requestInfo_containsNoSecret()
    {
        QCOMPARE(endpointOf("PATCH", u"/api/org/invites/abc/revoke?x=1"_s), u"PATCH /api/org/invites/…/revoke"_s);
        QCOMPARE(withoutSecrets(u"mysql://ana:p@ss@db/x?password=1&a=2 glsa_a_b Bearer 0123456789abcdef, ana@example.org"_s),
                 u"mysql://…@db/x?password=…&a=2 glsa_… Bearer …, ana@example.org"_s);
    }

    void submit_isRejectedWithItsReason()
    {
        Node node("node-a");
        node.showMessage("/api/thing", R"({"message":"Too short","error":"expected at least 4 characters"})", 400);
        ClusterClient client;
        client.open(node.address(), ana);
        QTRY_COMPARE(client.state().phase, Phase::Online);

        Received received;
        client.send(ApiCall::submit("POST", u"/api/thing"_s), this, received.apply());

        QTRY_VERIFY(received.response);
        QCOMPARE(received.response->error().detail, u"Too short: expected at least 4 characters"_s);
    }

    void submit_neverSendsTwice()
    {
        Node first("node-a");
        const Node second("node-b");
        // accepts the request, then closes the connection
        first.answer("/api/thing", [](const FakeUpstream::Seen &) { return std::string(); });
        ClusterClient client;
        client.open(first.address(), ana);
        QTRY_COMPARE(client.state().phase, Phase::Online);
        client.addKnownNodes({QString::fromStdString(second.url())});

        Received received;
        client.send(ApiCall::submit("POST", u"/api/thing"_s), this, received.apply());

        QTRY_VERIFY(received.response);
        QVERIFY(!received.response->has_value());
        QVERIFY(received.response->error().detail.contains(u"may have been applied"_s));
        QCOMPARE(first.count("/api/thing"), 1);
        QCOMPARE(second.count("/api/thing"), 0);
    }

    void submit_waitsForANodeThatIsStarting()
    {
        Node node("node-a");
        node.showMessage("/api/thing", R"({"message":"the server is starting","translation":{"id":"http.serverStarting"}})", 503);
        ClusterClient client;
        client.open(node.address(), ana);
        Received received;
        client.send(ApiCall::submit("POST", u"/api/thing"_s), this, received.apply());
        QTRY_VERIFY_WITH_TIMEOUT(node.count("/api/thing") > 0, hangLimit);

        node.showMessage("/api/thing", "{}");

        QTRY_VERIFY_WITH_TIMEOUT(received.response, hangLimit);
        QVERIFY(received.response->has_value());
    }

    void submit_completesAlthoughAnotherWriteIsSubmitted()
    {
        std::promise<void> release;
        Node node("node-a");
        node.answer("/api/slow", [released = release.get_future().share()](const FakeUpstream::Seen &) {
            released.wait_for(std::chrono::seconds(20));
            return FakeUpstream::response("{}");
        });
        ClusterClient client;
        client.open(node.address(), ana);
        Received slow, quick;
        client.send(ApiCall::submit("POST", u"/api/slow"_s), this, slow.apply());
        QTRY_COMPARE(node.count("/api/slow"), 1);

        client.send(ApiCall::submit("POST", u"/api/thing"_s), this, quick.apply());
        QTRY_VERIFY(quick.response);
        release.set_value();

        QTRY_VERIFY(slow.response);
        QVERIFY(slow.response->has_value());
    }

    void send_signsInAgainWhenTheSessionExpired()
    {
        Node node("node-a");
        node.answer("/api/thing", [](const FakeUpstream::Seen &seen) {
            return seen.head.find("session-2") != std::string::npos ? FakeUpstream::response("{}") : FakeUpstream::response("{}", 401);
        });
        ClusterClient client;
        client.open(node.address(), ana);
        QTRY_COMPARE(client.state().phase, Phase::Online);
        node.showMessage("/api/login/console", R"({"token":"session-2"})");

        Received received;
        client.send({.path = u"/api/thing"_s}, this, received.apply());

        QTRY_VERIFY(received.response);
        QVERIFY(received.response->has_value());
    }

    void send_signsInAgainAlsoAfterAFailover()
    {
        auto first = std::make_unique<Node>("node-a");
        Node second("node-b");
        second.showMessage("/api/login/console", R"({"token":"session-2"})");
        second.answer("/api/thing", [](const FakeUpstream::Seen &seen) {
            return FakeUpstream::response("{}", seen.head.find("session-2") != std::string::npos ? 200 : 401);
        });
        ClusterClient client;
        client.open(QList{first->address()}, ana, {second.address().toString()});
        QTRY_COMPARE(client.state().phase, Phase::Online);

        first.reset();
        Received received;
        client.send({.path = u"/api/thing"_s}, this, received.apply());

        QTRY_VERIFY(received.response);
        QVERIFY(received.response->has_value());
    }

    void correctedReport_marksANodeUpOnlyIfThatWasMeasured_data()
    {
        QTest::addColumn<bool>("isCurrent");
        QTest::addColumn<QString>("fault");
        QTest::addColumn<qint64>("silentSince");
        QTest::addColumn<QString>("expected");
        QTest::newRow("behind a load balancer") << true << QString() << qint64(0) << u"ready ok"_s;
        QTest::newRow("seen to die") << true << QString() << qint64(1'001) << u"silent degraded"_s;
        QTest::newRow("only the console has lost it") << true << QString() << qint64(999) << u"ready ok"_s;
        QTest::newRow("an old report") << false << QString() << qint64(0) << u"unknown unknown"_s;
        QTest::newRow("out of reach in an outage") << false << u"Down."_s << qint64(0) << u"unknown down"_s;
    }

    void correctedReport_marksANodeUpOnlyIfThatWasMeasured()
    {
        QFETCH(bool, isCurrent);
        QFETCH(QString, fault);
        QFETCH(qint64, silentSince);
        const ClusterReport report{.health = u"ok"_s, .nodes = {{.id = u"a"_s, .state = u"ready"_s, .heartbeatAt = 1'000}}};

        const ClusterReport shown = correctedReport(report, {{u"a"_s, {.silentSince = silentSince}}}, isCurrent, fault);

        QTEST(QString(shown.nodes.front().state + u' ' + shown.health), "expected");
    }

    void send_promptsForSignInWhenACodeWasUsedUp()
    {
        Node node("node-a");
        node.showMessage("/api/thing", "{}", 401);
        ClusterClient client;
        client.open(node.address(), {.kind = Credentials::Kind::Code, .user = {}, .secret = Secret("code")});
        QTRY_COMPARE(client.state().phase, Phase::Online);

        Received received;
        client.send({.path = u"/api/thing"_s}, this, received.apply());

        QTRY_COMPARE(client.state().phase, Phase::SignInNeeded);
        QTRY_VERIFY(received.response && !received.response->has_value());
        QCOMPARE(received.response->error().code, ErrorCode::Unauthenticated);
    }

    void send_dropsTheCallbackOfADestroyedContext()
    {
        const Node node("node-a");
        ClusterClient client;
        client.open(node.address(), ana);
        bool isNamed = false;
        auto context = std::make_unique<QObject>();
        client.send({.path = u"/api/thing"_s}, context.get(), [&](const Result<ApiResponse> &) { isNamed = true; });
        context.reset();

        QTRY_COMPARE(node.count("/api/thing"), 1);
        QTest::qWait(50);
        QVERIFY(!isNamed);
    }

    void addresses_includePlainHttpOnlyWhileItIsAllowed()
    {
        ClusterAddresses addresses;
        addresses.reset({QUrl(u"https://a"_s)});
        addresses.setAdvertised({u"http://b"_s, u"c"_s, u"http://127.0.0.1"_s});
        const auto usable = [&addresses] { return QUrl::toStringList(addresses.usable()).join(u' '); };
        QCOMPARE(usable(), u"https://a https://c http://127.0.0.1"_s);
        addresses.allowPlainHttp(true);
        QCOMPARE(usable(), u"https://a http://b https://c http://127.0.0.1"_s);
        addresses.allowPlainHttp(false);
        QCOMPARE(usable(), u"https://a https://c http://127.0.0.1"_s);

        addresses.reset({QUrl(u"http://localhost"_s)}); // such as an SSH tunnel
        QVERIFY(addresses.isWithheld(QUrl(u"http://b"_s)));
        addresses.reset({QUrl(u"http://a"_s)});
        QVERIFY(!addresses.isWithheld(QUrl(u"http://b"_s)));
    }

    void addresses_tellALoadBalancerFromANode()
    {
        const QUrl entered(u"http://alias"_s);
        ClusterAddresses addresses;
        addresses.reset({entered});
        addresses.setAdvertised({u"http://a:80/"_s, u"http://b:80/"_s});
        addresses.setPublicUrl(u"http://a/"_s);
        QCOMPARE(addresses.balancer(), QUrl());
        addresses.setPublicUrl(u"https://public/"_s);
        QCOMPARE(addresses.balancer(), QUrl(u"https://public"_s));

        for (const QString &name : {u"a"_s, u"a"_s, u"b"_s})
            addresses.recordResponder(entered, name);
        QVERIFY(!addresses.isBalancer(entered));
        addresses.recordResponder(entered, u"a"_s);
        QCOMPARE(addresses.balancer(), entered);

        addresses.setEarlierBalancer(entered);
        addresses.reset({entered});
        QCOMPARE(addresses.balancer(), entered);
    }

    void open_doesNotSignInToALoadBalancerWithoutNodes()
    {
        Node balancer("unused");
        balancer.answer("/readyz", "<html>No server is available</html>", 503);
        ClusterClient client;
        client.open(balancer.address(), ana);

        QTRY_VERIFY(client.state().problem.endsWith(u"got no response from a node (status 503)."_s));
        QCOMPARE(balancer.count("/api/login/console"), 0);
    }

    void otherAddresses_areProbedWithoutCredentials()
    {
        const Node node("node-a"), other("node-b");
        ClusterClient client;
        client.open(node.address(), ana);
        QTRY_COMPARE(client.state().phase, Phase::Online);
        int outcomes = 0;
        const auto count = [&outcomes](const NodeOutcome &) { ++outcomes; };

        QVERIFY(client.probe(other.address().toString(), this, count));
        client.fetchFrom(other.address().toString(), u"/api/thing"_s, this, count);

        QTRY_COMPARE(outcomes, 2);
        QCOMPARE(other.count("/readyz"), 1);
        QCOMPARE(other.count("/readyz", "Authorization"), 0);
        QCOMPARE(other.count("/api/thing"), 0);
    }

    void statusFeed_passesTheOtherNodesToTheClient()
    {
        Node node("node-a");
        const Node other("node-b");
        ClusterReport report;
        report.health = u"ok"_s;
        report.message.text = u"All is well."_s;
        report.nodes.resize(1);
        report.nodes[0].address = QString::fromStdString(other.url());
        node.showMessage("/api/cluster", jsonOf(report));
        ClusterClient client;
        ClusterStatusFeed statusFeed(client);
        client.open(node.address(), ana);

        QTRY_VERIFY2(statusFeed.cluster(), qPrintable(statusFeed.error() ? statusFeed.error()->detail : UserText(u"no answer"_s)));
        QCOMPARE(statusFeed.cluster()->message.text, u"All is well."_s);
        QCOMPARE(client.nodes(), (QList<QUrl>{node.address(), other.address()}));
    }
};

QTEST_GUILESS_MAIN(tst_ClusterClient)
#include "tst_clusterclient.moc"

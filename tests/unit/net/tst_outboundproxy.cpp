#include "platform/net/egress.h"
#include "support/fakeupstream.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using mdash::test::FakeUpstream;

class tst_OutboundProxy : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// The rules follow golang.org/x/net/http/httpproxy.
    void urlFor_followsNoProxy_data()
    {
        QTest::addColumn<QByteArray>("exceptions");
        QTest::addColumn<QByteArray>("host");
        QTest::addColumn<bool>("isProxied");
        const auto row = [](const char *exceptions, const char *host, bool isProxied) {
            QTest::addRow("%s|%s", exceptions, host) << QByteArray(exceptions) << QByteArray(host) << isProxied;
        };
        for (const char *loopback : {"localhost", "LOCALHOST.", "127.0.0.2", "[::1]"})
            row("", loopback, false);
        row("", "example.org", true);
        row("*", "example.org", false);
        row("example.org", "example.org", false);
        row("other.org, Example.org", "a.example.org", false);
        row("example.org", "anexample.org", true);
        row(".example.org", "example.org", true);
        row(".example.org", "a.example.org", false);
        row("*.example.org", "a.example.org", false);
        row("example.org:443", "example.org", false);
        row("example.org:80", "example.org", true);
        row("192.0.2.0/24", "192.0.2.7", false);
        row("192.0.2.0/24", "198.51.100.7", true);
        row("192.0.2.7:443", "192.0.2.7", false);
        row("2.7", "192.0.2.7", true);
        row("2001:db8::/32", "[2001:db8::1]", false);
        row("[2001:db8::1]:443", "[2001:db8::1]", false);
    }
    void urlFor_followsNoProxy()
    {
        QFETCH(QByteArray, exceptions);
        QFETCH(QByteArray, host);
        QFETCH(bool, isProxied);
        const OutboundProxy proxy{.forHttps = "proxy.test:3128", .exceptions = exceptions.toStdString()};
        QCOMPARE(QString::fromStdString(proxy.urlFor("https", host.toStdString(), 443)),
                 isProxied ? u"http://proxy.test:3128"_s : QString());
        QVERIFY(proxy.urlFor("http", host.toStdString(), 443).empty());
    }

    void description_hasNoPassword()
    {
        QCOMPARE(QString::fromStdString(OutboundProxy{.forHttp = "ada:se/cret@proxy.test"}.description()),
                 u"HTTP_PROXY=[REDACTED]@proxy.test HTTPS_PROXY= NO_PROXY="_s);
    }

    void send_checksTheTargetBeforeItContactsTheProxy()
    {
        FakeUpstream proxy, ourselves;
        Egress egress({.ownPorts = {ourselves.port()}});
        const OutboundProxy forAll{.forHttp = proxy.url(), .exceptsLoopback = false};
        for (const std::string host : {"127.0.0.1", "127.1", "localhost", "[::ffff:127.0.0.1]"}) {
            const auto response = egress.send({.url = "http://" + host + ':' + std::to_string(ourselves.port()), .proxy = forAll}).result();
            QVERIFY2(!response && response.error().reason.isEmpty(), host.c_str());
        }
        QCOMPARE(proxy.connections(), 0);
        QVERIFY(egress.send({.url = "http://localhost:8080/x", .proxy = forAll}).result());
        QVERIFY(proxy.last().path == "http://localhost:8080/x");
    }

    void send_checksTheProxy()
    {
        FakeUpstream ourselves, target;
        Egress egress({.ownPorts = {ourselves.port()}});
        const auto response =
            egress.send({.url = target.url(), .proxy = OutboundProxy{.forHttp = ourselves.url(), .exceptsLoopback = false}}).result();
        QVERIFY(!response && response.error().reason.isEmpty());
        QCOMPARE(ourselves.connections() + target.connections(), 0);
    }
};

QTEST_GUILESS_MAIN(tst_OutboundProxy)
#include "tst_outboundproxy.moc"

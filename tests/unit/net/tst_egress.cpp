#include "platform/net/egress.h"
#include "support/fakeupstream.h"

#include <QTest>

#include <zlib.h>

#include <chrono>
#include <future>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using mdash::test::FakeUpstream;

namespace {

std::string gzipped(const std::string &text)
{
    z_stream stream{};
    deflateInit2(&stream, 9, Z_DEFLATED, 15 + 16, 9, Z_DEFAULT_STRATEGY);
    std::string out(deflateBound(&stream, text.size()), '\0');
    stream.next_in = reinterpret_cast<Bytef *>(const_cast<char *>(text.data()));
    stream.avail_in = static_cast<uInt>(text.size());
    stream.next_out = reinterpret_cast<Bytef *>(out.data());
    stream.avail_out = static_cast<uInt>(out.size());
    deflate(&stream, Z_FINISH);
    out.resize(stream.total_out);
    deflateEnd(&stream);
    return out;
}

/// Takes requests and answers nothing while it lives.
class SilentUpstream
{
public:
    SilentUpstream()
    {
        m_upstream.answer("/x", [this](const FakeUpstream::Seen &) {
            const std::lock_guard wait(m_gate);
            return std::string();
        });
    }
    [[nodiscard]] std::string url() const { return m_upstream.url(); }

private:
    std::mutex m_gate;
    FakeUpstream m_upstream;
    std::unique_lock<std::mutex> m_closed{m_gate};
};

EgressRequest get(const std::string &url)
{
    EgressRequest request;
    request.url = url;
    return request;
}

} // namespace

class tst_Egress : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void send_givesStatusHeadersAndBody()
    {
        FakeUpstream upstream;
        upstream.answer("/x", "hello", 418, "X-Kept: Yes\r\n");
        Egress egress({});
        const auto answer = egress.send(get(upstream.url() + "/x?a=1%202")).result();
        QVERIFY(answer);
        QCOMPARE(answer->status, 418);
        QCOMPARE(answer->body, std::string("hello"));
        QCOMPARE(answer->headers, (std::vector<std::pair<std::string, std::string>>{{"x-kept", "Yes"}}));
        QCOMPARE(upstream.last().method, std::string("GET"));
        QCOMPARE(upstream.last().query, std::string("a=1%202"));
    }

    void send_passesMethodHeadersAndBody()
    {
        FakeUpstream upstream;
        upstream.answer("/x", "{}");
        Egress egress({});
        for (const char *method : {"POST", "PUT", "PATCH", "DELETE"}) {
            EgressRequest request = get(upstream.url() + "/x");
            request.method = method;
            request.headers = {{"X-Tenant", "team-a"}, {"Content-Type", "application/x-www-form-urlencoded"}};
            request.body = "query=up";
            QVERIFY(egress.send(request).result());
            QCOMPARE(upstream.last().method, std::string(method));
            QCOMPARE(upstream.last().body, std::string("query=up"));
            QVERIFY(upstream.last().head.find("X-Tenant: team-a\r\n") != std::string::npos);
        }
        EgressRequest head = get(upstream.url() + "/x");
        head.method = "HEAD";
        QVERIFY(egress.send(head).result());
        QCOMPARE(upstream.last().method, std::string("HEAD"));
    }

    void send_signsInWithBasicAuth()
    {
        FakeUpstream upstream;
        upstream.answer("/x", "{}");
        Egress egress({});
        EgressRequest request = get(upstream.url() + "/x");
        request.basicUser = "scraper";
        request.basicPassword = Secret("p:w"_ba);
        QVERIFY(egress.send(request).result());
        QVERIFY(upstream.last().head.find("Authorization: Basic c2NyYXBlcjpwOnc=\r\n") != std::string::npos);
    }

    void send_reusesConnections()
    {
        FakeUpstream upstream;
        upstream.answer("/x", "{}");
        Egress egress({});
        for (int i = 0; i < 5; ++i)
            QVERIFY(egress.send(get(upstream.url() + "/x")).result());
        QCOMPARE(upstream.connections(), 1);
    }

    void send_runsManyAtOnce()
    {
        FakeUpstream upstream;
        upstream.answer("/x", "{}");
        Egress egress({.maxConnectionsPerHost = 8});
        std::vector<QFuture<Result<EgressResponse>>> answers;
        for (int i = 0; i < 200; ++i)
            answers.push_back(egress.send(get(upstream.url() + "/x")));
        for (auto &answer : answers)
            QVERIFY(answer.result());
        QVERIFY(upstream.connections() <= 8);
    }

    void send_waitingForAConnection_timesOutCancelsAndDelaysNoOtherHost()
    {
        SilentUpstream busy;
        FakeUpstream other;
        other.answer("/x", "{}");
        std::optional<Egress> egress(EgressOptions{.maxConnectionsPerHost = 1});
        EgressRequest request = get(busy.url() + "/x");
        const auto running = egress->send(request), waiting = egress->send(request);
        auto cancelled = egress->send(request);
        request.timeout = std::chrono::milliseconds(50);

        QVERIFY(!egress->send(request).result());
        QVERIFY(egress->send(get(other.url() + "/x")).result());
        cancelled.cancel();
        QTRY_VERIFY(cancelled.isFinished());
        QVERIFY(!running.isFinished() && !waiting.isFinished());

        egress.reset();
        QCOMPARE(waiting.result().error().code, ErrorCode::Unavailable);
    }

    void send_followsNoRedirect()
    {
        FakeUpstream upstream;
        upstream.answer("/x", "", 302, "Location: /y\r\n");
        Egress egress({});
        const auto answer = egress.send(get(upstream.url() + "/x")).result();
        QVERIFY(answer);
        QCOMPARE(answer->status, 302);
        QCOMPARE(upstream.seen().size(), std::size_t(1));
    }

    void send_unpacksAnswers()
    {
        FakeUpstream upstream;
        const std::string text(100'000, 'a');
        upstream.answer("/x", gzipped(text), 200, "Content-Encoding: gzip\r\n");
        Egress egress({});
        const auto answer = egress.send(get(upstream.url() + "/x")).result();
        QVERIFY(answer);
        QCOMPARE(answer->body, text);
        QVERIFY(answer->headers.empty());
    }

    void send_asksADataSourceForCompressionUnlessTheQuerysLastResponseWasSmall()
    {
        FakeUpstream upstream;
        Egress egress({});
        const auto asksForGzip = [&](const std::string &query, std::size_t responseBytes) {
            upstream.answer("/x", gzipped(std::string(responseBytes, 'a')), 200, "Content-Encoding: gzip\r\n");
            EgressRequest request = get(upstream.url() + "/x?" + query);
            request.pool = "source";
            const auto response = egress.send(request).result();
            return !response || response->body.size() != responseBytes || upstream.last().head.find("gzip") != std::string::npos;
        };
        QVERIFY(asksForGzip("query=up1&time=1800000000", 100));
        QVERIFY(!asksForGzip("query=up1&time=1800000010.5", 100));
        QVERIFY(asksForGzip("query=up2&time=1800000010.5", 100));
        QVERIFY(!asksForGzip("query=up1&time=2027-01-15T08%3A00%3A20.25", 100'000));
        QVERIFY(asksForGzip("query=up1&time=1800000030", 100'000));
    }

    void send_refusesLargeAnswers()
    {
        FakeUpstream upstream;
        upstream.answer("/x", std::string(2000, 'a'));
        Egress egress({});
        EgressRequest request = get(upstream.url() + "/x");
        request.maxBody = 1999;
        const auto answer = egress.send(request).result();
        QVERIFY(!answer);
        QCOMPARE(answer.error().code, ErrorCode::TooLarge);
    }

    void send_countsUnpackedBytesWhateverTheyShrinkBy()
    {
        FakeUpstream upstream;
        upstream.answer("/x", gzipped(std::string(60u << 20, '\0')), 200, "Content-Encoding: gzip\r\n"); // by 1000
        Egress egress({});
        EgressRequest request = get(upstream.url() + "/x");
        const auto whole = egress.send(request).result();
        QVERIFY(whole);
        QCOMPARE(whole->body.size(), 60u << 20);
        request.maxBody = 59u << 20;
        const auto refused = egress.send(request).result();
        QVERIFY(!refused);
        QCOMPARE(refused.error().code, ErrorCode::TooLarge);
    }

    void send_timesOut()
    {
        SilentUpstream upstream;
        Egress egress({});
        EgressRequest request = get(upstream.url() + "/x");
        request.timeout = std::chrono::milliseconds(50);
        const auto answer = egress.send(request).result();
        QVERIFY(!answer);
        QCOMPARE(answer.error().code, ErrorCode::Timeout);
    }

    void send_canBeCancelled()
    {
        SilentUpstream upstream;
        Egress egress({});
        auto future = egress.send(get(upstream.url() + "/x"));
        future.cancel();
        future.waitForFinished();
        QVERIFY(future.isCanceled());
        QVERIFY(future.isFinished());
    }

    void send_saysTheSameForClosedAndRefused()
    {
        int closedPort = 0;
        {
            FakeUpstream gone;
            closedPort = gone.port();
        }
        FakeUpstream ourselves;
        Egress egress({.ownPorts = {ourselves.port()}});
        for (const std::string &url : {"http://127.0.0.1:" + std::to_string(closedPort), ourselves.url() + "/x"}) {
            const auto answer = egress.send(get(url)).result();
            QVERIFY2(!answer, url.c_str());
            QCOMPARE(answer.error().code, ErrorCode::BadGateway);
            QCOMPARE(answer.error().detail, u"The server could not be reached"_s);
            const bool isRefused = url.ends_with("/x");
            QCOMPARE(answer.error().reason, isRefused ? QString() : u"127.0.0.1:%1: connection refused"_s.arg(closedPort));
        }
    }

    void send_followsRedirectsOnlyWithinTheAddressPolicy()
    {
        FakeUpstream upstream, ourselves;
        upstream.answer("/in", "", 307, "Location: " + ourselves.url() + "/x\r\n");
        upstream.answer("/loop", "", 302, "Location: /loop\r\n");
        Egress egress({.ownPorts = {ourselves.port()}});
        QVERIFY(!egress.send({.url = upstream.url() + "/in", .redirects = EgressRequest::Redirects::AnyOrigin}).result());
        QCOMPARE(egress.send({.url = upstream.url() + "/in", .redirects = EgressRequest::Redirects::SameOrigin}).result()->status, 307);
        QCOMPARE(ourselves.connections(), 0);
        QCOMPARE(egress.send({.url = upstream.url() + "/loop", .redirects = EgressRequest::Redirects::AnyOrigin}).result()->status, 302);
        QCOMPARE(upstream.seen().size(), std::size_t{2 + 11});
    }

    /// Which addresses are refused is tst_addresspolicy's; here each spelling has to be seen through.
    void send_checksEverySpellingOfAnAddress_data()
    {
        QTest::addColumn<QByteArray>("host");
        for (const char *host : {"127.0.0.1", "127.1", "2130706433", "0x7f000001", "0x7f.0.0.1", "017700000001", "0177.0.0.1", "localhost",
                                 "LOCALHOST", "localhost.", "[::1]", "[::ffff:127.0.0.1]", "[0:0:0:0:0:ffff:7f00:1]", "user@127.0.0.1"})
            QTest::newRow(host) << QByteArray(host);
    }
    void send_checksEverySpellingOfAnAddress()
    {
        QFETCH(QByteArray, host);
        FakeUpstream ourselves;
        Egress egress({.ownPorts = {ourselves.port()}});
        const auto answer = egress.send(get("http://" + host.toStdString() + ':' + std::to_string(ourselves.port()) + '/')).result();
        QVERIFY(!answer);
        QCOMPARE(answer.error().code, ErrorCode::BadGateway);
        QCOMPARE(ourselves.connections(), 0);
    }

    void gate_holdsTheBodyBackUntilItMayLeave()
    {
        FakeUpstream upstream;
        upstream.answer("/x", "{}");
        Egress egress({});
        std::promise<void> headSent;
        EgressRequest request = get(upstream.url() + "/x");
        request.method = "PUT";
        request.body = std::string(300'000, 'b');
        request.gate = std::make_shared<BodyGate>([&] { headSent.set_value(); });
        const auto gate = request.gate;
        auto answer = egress.send(request);
        headSent.get_future().wait();
        QTRY_COMPARE(upstream.connections(), 1);
        QVERIFY(upstream.seen().empty()); // it has no whole request
        gate->open();
        egress.resume();
        QVERIFY(answer.result());
        QCOMPARE(upstream.last().method, std::string("PUT"));
        QCOMPARE(upstream.last().body, request.body);
        QVERIFY(egress.send(get(upstream.url() + "/x")).result());
        QCOMPARE(upstream.connections(), 2);
    }

    void gate_thatIsRefusedLetsNothingOut()
    {
        FakeUpstream upstream;
        Egress egress({});
        EgressRequest request = get(upstream.url() + "/x");
        request.method = "POST";
        request.body = "secret";
        std::atomic<bool> hasArrived = false;
        request.gate = std::make_shared<BodyGate>([&] { hasArrived = true; });
        request.gate->reject();
        QVERIFY(!egress.send(request).result());
        QVERIFY(upstream.seen().empty());
    }

    void send_refusesWhatIsNoRequest()
    {
        Egress egress({});
        for (const char *url : {"", "file:///etc/passwd", "gopher://127.0.0.1:6379/", "ftp://example.org/", "127.0.0.1:9090x",
                                "http://exa mple.org/", "http://example.org/\r\nX: y"}) {
            const auto answer = egress.send(get(url)).result();
            QVERIFY2(!answer, url);
            QCOMPARE(answer.error().code, ErrorCode::InvalidInput);
        }
        EgressRequest split = get("http://127.0.0.1:9999/");
        split.headers = {{"X-A", "b\r\nX-Evil: 1"}};
        QCOMPARE(egress.send(split).result().error().code, ErrorCode::InvalidInput);
    }

    void send_survivesBrokenAnswers()
    {
        FakeUpstream upstream;
        Egress egress({});
        const std::string manyHeaders = "HTTP/1.1 200 OK\r\n" + [] {
            std::string lines;
            for (int i = 0; i < 5000; ++i)
                lines += "X-" + std::to_string(i) + ": " + std::string(80, 'y') + "\r\n";
            return lines;
        }() + "\r\n";
        for (const std::string &wire : {"nonsense\r\n\r\n"_ba.toStdString(), std::string(),
                                        std::string("HTTP/1.1 200 OK\r\nContent-Length: 100\r\nConnection: close\r\n\r\nshort"),
                                        std::string("HTTP/1.1 200 OK\r\nContent-Length: 4\r\nContent-Encoding: gzip\r\n\r\nabcd"),
                                        std::string("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n"), manyHeaders}) {
            upstream.answer("/x", [wire](const FakeUpstream::Seen &) { return wire; });
            const auto answer = egress.send(get(upstream.url() + "/x")).result();
            QVERIFY2(!answer, wire.substr(0, 60).c_str());
            QCOMPARE(answer.error().code, ErrorCode::BadGateway);
        }
    }

    void destructor_answersWhatWaits()
    {
        SilentUpstream upstream;
        QFuture<Result<EgressResponse>> future;
        {
            Egress egress({});
            future = egress.send(get(upstream.url() + "/x"));
        }
        const auto answer = future.result();
        QVERIFY(!answer);
        QCOMPARE(answer.error().code, ErrorCode::Unavailable);
    }
};

QTEST_APPLESS_MAIN(tst_Egress)
#include "tst_egress.moc"

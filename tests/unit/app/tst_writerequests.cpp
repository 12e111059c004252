#include "models/writerequests.h"

#include "support/fakeupstream.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using namespace mdash::console;

class tst_WriteRequests : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void runBatch_continuesAfterAFailureAndReportsIt()
    {
        test::FakeUpstream node;
        node.answer("/readyz", "{}");
        node.answer("/api/login/console", R"({"token":"t"})");
        node.answer("/good", "{}");
        node.answer("/bad", R"({"message":"Not this one."})", 409);
        ClusterClient client;
        client.open(QUrl(QString::fromStdString(node.url())), {.user = u"ana"_s, .secret = Secret("x")});
        Jobs jobs;
        BatchResults results;

        runBatch(client, jobs, this, u"Do it"_s,
                 {{u"first"_s, ApiCall::submit("POST", u"/good"_s)},
                  {u"second"_s, ApiCall::submit("POST", u"/bad"_s)},
                  {u"third"_s, ApiCall::submit("POST", u"/good"_s)}},
                 [&](const BatchResults &all) { results = all; });

        QTRY_COMPARE(results.size(), 3U);
        QVERIFY(results[0] && !results[1] && results[2]);
        QCOMPARE(jobs.running(), 0);
        QCOMPARE(jobs.rows().index(0, 2).data().toString(), u"second: Not this one."_s);
    }
};

QTEST_GUILESS_MAIN(tst_WriteRequests)
#include "tst_writerequests.moc"

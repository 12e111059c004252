#include "models/orders.h"

#include "support/fakeupstream.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using namespace mdash::console;

class tst_Orders : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void runOrders_goesOnAfterAFailureAndNamesIt()
    {
        test::FakeUpstream node;
        node.answer("/readyz", "{}");
        node.answer("/api/login/console", R"({"token":"t"})");
        node.answer("/good", "{}");
        node.answer("/bad", R"({"message":"Not this one."})", 409);
        ClusterClient client;
        client.open(QUrl(QString::fromStdString(node.url())), {.user = u"ana"_s, .secret = Secret("x")});
        Jobs jobs;
        OrderResults results;

        runOrders(client, jobs, this, u"Do it"_s,
                  {{u"first"_s, ApiCall::order("POST", u"/good"_s)},
                   {u"second"_s, ApiCall::order("POST", u"/bad"_s)},
                   {u"third"_s, ApiCall::order("POST", u"/good"_s)}},
                  [&](const OrderResults &all) { results = all; });

        QTRY_COMPARE(results.size(), 3U);
        QVERIFY(results[0] && !results[1] && results[2]);
        QCOMPARE(jobs.running(), 0);
        QCOMPARE(jobs.rows().index(0, 2).data().toString(), u"second: Not this one."_s);
    }
};

QTEST_GUILESS_MAIN(tst_Orders)
#include "tst_orders.moc"

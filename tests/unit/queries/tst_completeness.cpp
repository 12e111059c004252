#include "features/datasources/queries/completeness.h"

#include <QTest>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;

/// The wordings are those of Prometheus's util/annotations, and of Thanos's remote_engine.go and proxy_merge.go.
class tst_Completeness : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void warning_isJudgedWithoutTheNamesInIt_data()
    {
        QTest::addColumn<QString>("warning");
        QTest::addColumn<bool>("isLoss");
        const auto row = [](const char *name, const char *warning, bool isLoss) {
            QTest::newRow(name) << QString::fromUtf8(warning) << isLoss;
        };
        row("hint", R"(PromQL info: metric might not be a counter, name does not end in _total/_sum/_count/_bucket: "%1" (1:6))", false);
        row("hint without quotes", "PromQL warning: bucket label %1 is missing", false);
        row("omitted hints", "3 more warning annotations omitted", false);
        row("quoted name", R"(the metric "%1" is deprecated)", false);
        row("escaped quote", "the metric \"a\\\"%1\" is deprecated", false);
        row("other quotes", "`%1` was renamed to '%1'", false);
        row("lost store", R"(receive series from Addr: west:10901 LabelSets: {site="%1"}: rpc error: code = Unavailable)", true);
        row("lost remote querier", "remote query error (%1:10901): context deadline", true);
        row("apostrophes", "can't reach the store: connection refused, it isn't up", true);
        row("limit", "results truncated due to limit", true);
        row("loss before a hint", R"(receive series from west; PromQL info: ignored histogram in "%1")", true);
    }

    void warning_isJudgedWithoutTheNamesInIt()
    {
        QFETCH(const QString, warning);
        QFETCH(const bool, isLoss);
        const QString remote = u"remote query warning (%1:10901): "_s;
        for (const QString &prefix : {QString(), remote, remote + remote, u"warning querying tenant_id %1: "_s}) {
            for (const QString &name : {u"app_requests"_s, u"RcvbufErrors"_s, u"failover"_s, u"consistency_check"_s}) {
                const QString text = QString(prefix + warning).replace("%1"_L1, name);
                QVERIFY2(mentionsMissingData(noticeOfWarning(text).toStdString()) == isLoss, qPrintable(text));
            }
        }
    }

    void error_isIncompleteOnlyByTheServersOwnWords()
    {
        const auto isTakenForIncomplete = [](const QString &message) {
            QueryResult result{{}, Error{ErrorCode::BadGateway, message, u"query.upstream"_s, {}}};
            requireComplete(result);
            return isIncomplete(*result.error);
        };
        QVERIFY(!isTakenForIncomplete(uR"(found duplicate series: [{__name__="consistency_checks", state="partial data"}])"_s));
        QVERIFY(isTakenForIncomplete(uR"(error when executing query="up": cannot fetch query results from vmstorage nodes)"_s));
        QVERIFY(isTakenForIncomplete(uR"(HTTP 500: {"message":"too many unhealthy instances in the ring"})"_s));
    }
};

QTEST_APPLESS_MAIN(tst_Completeness)
#include "tst_completeness.moc"

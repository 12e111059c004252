#include "features/datasources/queries/graphite/graphiteresponse.h"
#include "support/jsontext.h"

#include <QTest>

using namespace mdash;

namespace {

/// The `name` labels of two series that Graphite calls web and db, and tags with @p first and @p second.
std::string graphiteLabelsOf(const std::string &first, const std::string &second, const DataQuery &query)
{
    EgressResponse response;
    response.status = 200;
    response.body = jsonText("[{'target':'web','tags':{'name':'" + first + "'}},{'target':'db','tags':{'name':'" + second + "'}}]");
    const Frames frames = graphiteSeries(response, query).value();
    return frames.at(0).fields[1].labels->at("name") + ' ' + frames.at(1).fields[1].labels->at("name");
}

} // namespace

class tst_Graphite : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void name_isTheTargetForRules()
    {
        DataQuery query;
        QCOMPARE(graphiteLabelsOf("s.web", "s.db", query), std::string("s.web s.db"));
        query.mostSeries = 10;
        QCOMPARE(graphiteLabelsOf("s.web", "s.db", query), std::string("web db"));
        QCOMPARE(graphiteLabelsOf("sum(s.*)", "sum(s.*)", query), std::string("web db"));
    }
};

QTEST_APPLESS_MAIN(tst_Graphite)
#include "tst_graphite.moc"

#include "features/views/panels/queryplanner.h"
#include "panels/upgrade/upgrade.h"

#include "support/jsontext.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

namespace {

constexpr TimePoint now{Millis(1'700'000'003'456)};

/// A dashboard's first panel, planned.
struct Planned
{
    DashboardModelPtr model;
    Scope scope;
    DataSourceList sources{{{"p1", "Prom", "prometheus", true, ""}, {"p2", "Slow", "prometheus", false, "1m"}, {"l1", "Logs", "loki", false, ""}, {"t1", "Test", "testdata", false, ""}}};
    PanelPlan plan;

    explicit Planned(const std::string &panels, int width = 1'000, Millis length = Millis(3'600'000), const std::string &variables = {}, bool isMoving = true)
        : model(*upgradeDashboard(jsonText("{'schemaVersion':39,'templating':{'list':[" + variables + "]},'panels':[" + panels + "]}")))
    {
        scope.set("f", ScopeValue{.values = {"env|=|eu"}, .filters = true});
        scope.set("job", ScopeValue{.values = {"a.b", "c"}, .multi = true});
        scope.set("ds", ScopeValue{.values = {"p2", "p1"}, .multi = true});
        scope.set("step", ScopeValue::single("2m"));
        scope.set("typed", ScopeValue{.values = {"x"}, .trusted = false});
        plan = planPanel({*model, model->panels.front(), scope, sources, {now - length, now}, isMoving, isMoving, QTimeZone::utc(), now, width});
    }
};

} // namespace

class tst_QueryPlanner : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void relativeTime_takesDateMath()
    {
        const auto timeFor = [](const std::string &text) { return Planned("{'type':'stat','timeFrom':'" + text + "'}").plan.time; };
        QVERIFY(timeFor("now/d").range == (TimeRange{TimePoint(Millis(1'699'920'000'000)), now}));
        QVERIFY(timeFor("now-2y/y").range == (TimeRange{TimePoint(Millis(1'609'459'200'000)), now}));
        QVERIFY(timeFor("+1h").range == (TimeRange{now, now + Millis(3'600'000)}));
        QCOMPARE(timeFor("now-90m").info, u"last 90 minutes"_s);
    }

    void timeThatCannotBeRead_isSaidOnThePanel()
    {
        const Planned planned("{'type':'stat','timeFrom':'today','timeShift':'a week','hideTimeOverride':true}");
        QCOMPARE(planned.plan.notices.size(), 2u);
        QVERIFY(planned.plan.notices[0].toStdString().find("\"today\"") != std::string::npos);
    }

    void queries_areInterpolatedAndAligned()
    {
        const Planned made("{'type':'timeseries','datasource':{'uid':'p1'},'targets':[{'refId':'B','expr':'up{job=~\\'$job\\'}','legendFormat':'$job','exemplar':true},{'refId':'A','hide':true,'expr':'x'}]}");
        QCOMPARE(made.plan.queries.size(), 1u);
        const PlannedQuery &planned = made.plan.queries.front();
        QCOMPARE(planned.query.refId, std::string("B"));
        QCOMPARE(planned.query.model, jsonText("{'expr':'up{job=~\\'(a\\\\\\\\.b|c)\\'}','legendFormat':'{a.b,c}'}"));
        QCOMPARE(planned.query.interval, Millis(15'000));
        QCOMPARE(planned.query.maxDataPoints, 1'000);
        QCOMPARE(planned.query.range.to.time_since_epoch().count(), 1'699'999'995'000);
        QCOMPARE(planned.keepFor, Millis(10'000));
    }

    void testData_isAskedByPanelsWithoutQueries()
    {
        const Planned made("{'id':7,'type':'timeseries','datasource':'Test'}");
        QCOMPARE(made.plan.queries.size(), 1u);
        QCOMPARE(made.plan.queries.front().query.panelId, 7); // no other panel walks the same way
        QCOMPARE(Planned("{'type':'timeseries','datasource':'Prom'}").plan.queries.size(), 0u);
    }

    void interval_comesFromWidthPanelAndSource_data()
    {
        QTest::addColumn<QByteArray>("panel");
        QTest::addColumn<int>("width");
        QTest::addColumn<qint64>("seconds");
        QTest::newRow("width") << "'datasource':'p1'"_ba << 60 << qint64(30);
        QTest::newRow("most points") << "'datasource':'p1','maxDataPoints':10"_ba << 1'000 << qint64(300);
        QTest::newRow("least of the panel") << "'datasource':'p1','interval':'>5m'"_ba << 1'000 << qint64(300);
        QTest::newRow("least by a variable") << "'datasource':'p1','interval':'$step'"_ba << 1'000 << qint64(120);
        QTest::newRow("least of the source") << "'datasource':'p2'"_ba << 1'000 << qint64(60);
        QTest::newRow("source of another kind") << "'datasource':'l1'"_ba << 1'000 << qint64(5);
    }
    void interval_comesFromWidthPanelAndSource()
    {
        QFETCH(QByteArray, panel);
        QFETCH(int, width);
        QFETCH(qint64, seconds);
        const Planned made("{'type':'timeseries'," + panel.toStdString() + ",'targets':[{'refId':'A','expr':'up'}]}", width);
        QCOMPARE(made.plan.queries.front().query.interval, Millis(seconds * 1'000));
    }

    void prometheusSteps_areAlignedToTheDaysOfTheZone()
    {
        using namespace std::chrono_literals;
        const auto queryInTokyo = [](const std::string &interval, bool isMoving, bool isBrowserZone) {
            const Planned made("{'type':'stat','datasource':'p1','interval':'" + interval + "','targets':[{'refId':'A','expr':'up'}]}");
            const PlanInput input{*made.model,
                                  made.model->panels.front(),
                                  made.scope,
                                  made.sources,
                                  {now - 168h, now},
                                  isMoving,
                                  isMoving,
                                  QTimeZone("Asia/Tokyo"),
                                  now,
                                  1'000,
                                  false,
                                  isBrowserZone};
            return planPanel(input).queries.at(0).query;
        };
        const std::string shifted = jsonText("{'utcOffsetSec':32400,'expr':'up'}"), plain = jsonText("{'expr':'up'}");
        QCOMPARE(queryInTokyo("1d", true, true).model, shifted);
        QCOMPARE(queryInTokyo("1d", true, true).range.to.time_since_epoch().count(), 1'699'974'000'000); // 15 November, 00:00 there
        QCOMPARE(queryInTokyo("1d", false, false).model, shifted);
        QCOMPARE(queryInTokyo("1d", false, true).model, plain);
        QCOMPARE(queryInTokyo("1h", true, false).model, plain);
    }

    void range_isExactWhereItStands_andInWholeStepsWhereItMoves()
    {
        const std::string panel = "{'type':'timeseries','datasource':'p1','targets':[{'refId':'A','expr':'up'},{'refId':'B','expr':'up','instant':true}]}";
        const Planned standing(panel, 1'000, Millis(3'601'234), {}, false);
        QCOMPARE(standing.plan.queries[0].query.range, (TimeRange{now - Millis(3'601'234), now}));
        const Planned moving(panel, 60); // a step of 30 s
        QCOMPARE(moving.plan.queries[0].query.range.to.time_since_epoch().count(), 1'699'999'980'000);
        QCOMPARE(moving.plan.queries[1].query.range.to.time_since_epoch().count(), 1'700'000'000'000);
        QCOMPARE(moving.plan.queries[0].query.range.length(), Millis(3'600'000));
        const Planned shortest(panel, 1'000, Millis(4'000));
        QCOMPARE(shortest.plan.queries[1].query.range.length(), Millis(4'000));
    }

    void onlyAnEndThatFollowsTheClock_isRounded_data()
    {
        QTest::addColumn<QByteArray>("from");
        QTest::addColumn<QByteArray>("to");
        QTest::addColumn<QByteArray>("panel");
        QTest::addColumn<qint64>("start");
        QTest::addColumn<qint64>("end");
        const auto row = [](const char *name, const char *from, const char *to, const char *panel, qint64 start, qint64 end) {
            QTest::newRow(name) << QByteArray(from) << QByteArray(to) << QByteArray(panel) << start << end;
        };
        constexpr qint64 hour = 3'600'000, day = 24 * hour, today = 1'699'920'000'000, rounded = 1'700'000'000'000; // Tuesday 22:13:20
        row("yesterday", "now-1d/d", "now-1d/d", "", today - day, today - 1);
        row("previous week", "now-1w/w", "now-1w/w", "", today - 8 * day, today - day - 1);
        row("today so far", "now/d", "now", "", today, rounded);
        row("since a date", "1699920000123", "now", "", today + 123, rounded);
        row("until midnight", "now-6h", "now/d", "", rounded - 6 * hour, today + day - 1);
        row("working hours", "now/d+8h", "now/d-7h", "", today + 8 * hour, today + 17 * hour - 1);
        row("an end within the first grain", "1700000000001", "now", "", rounded + 1, rounded + 3'456);
        row("rolling", "now-6h", "now", "", rounded - 6 * hour, rounded);
        row("rolling, as a duration", "6h", "now", "", rounded - 6 * hour, rounded);
        row("the panel's today", "now-6h", "now", "'timeFrom':'now/d',", today, rounded);
        row("the panel's hour on a calendar range", "now-1d/d", "now-1d/d", "'timeFrom':'1h',", rounded - hour, rounded);
        row("shifted to a whole day", "now-1h", "now", "'timeShift':'1d/d',", today - day, today - 1);
        row("today, shifted", "now/d", "now", "'timeShift':'1d',", today - day, rounded - day);
    }
    void onlyAnEndThatFollowsTheClock_isRounded()
    {
        QFETCH(QByteArray, from);
        QFETCH(QByteArray, to);
        QFETCH(QByteArray, panel);
        QFETCH(qint64, start);
        QFETCH(qint64, end);
        for (const char *source : {"p1", "l1"}) {
            const std::string own = "{'id':1,'type':'stat'," + panel.toStdString() + "'interval':'1d','datasource':'" + source +
                                    "','targets':[{'refId':'A','expr':'up'}]}";
            for (const std::string &panels : {own, "{'type':'stat','datasource':'-- Dashboard --','targets':[{'panelId':1}]}," + own}) {
                const Planned made(panels);
                const PanelPlan plan = planPanel({.dashboard = *made.model,
                                                  .panel = made.model->panels.front(),
                                                  .scope = made.scope,
                                                  .sources = made.sources,
                                                  .range = *parseTimeRange(from.data(), to.data(), now, QTimeZone::utc()),
                                                  .now = now,
                                                  .moving = {followsClock(from.data()), followsClock(to.data())}});
                QCOMPARE(plan.queries.at(0).query.range.from.time_since_epoch().count(), start);
                QCOMPARE(plan.queries.at(0).query.range.to.time_since_epoch().count(), end);
            }
        }
    }

    void adHocFilters_narrowQueriesToTheirSource()
    {
        const std::string panel = "{'type':'timeseries','datasource':'-- Mixed --','targets':[{'refId':'A','expr':'up{a=\\'b\\'}','datasource':'p1'},{'refId':'B','expr':'up','datasource':'p2'},"
                                  "{'refId':'C','expr':'{a=\\'b\\'}','datasource':'l1'}]}";
        const Planned made(panel, 1'000, Millis(3'600'000), "{'name':'f','type':'adhoc','datasource':{'uid':'p1'},'baseFilters':[{'key':'org','operator':'=','value':'7'}]}");
        QCOMPARE(made.plan.queries[0].query.model, jsonText("{'expr':'up{a=\\'b\\',org=\\'7\\',env=\\'eu\\'}'}"));
        QCOMPARE(made.plan.queries[1].query.model, jsonText("{'expr':'up'}"));
        QCOMPARE(made.plan.queries[2].query.model, jsonText("{'expr':'{a=\\'b\\'}'}"));
    }

    void adHocFilters_thatCannotBeAppliedAreAnError()
    {
        const Planned made("{'type':'stat','datasource':'p1','targets':[{'refId':'A','expr':'up'}]}", 1'000, Millis(3'600'000),
                           "{'name':'f','type':'adhoc','datasource':'p1','baseFilters':[{'key':'n','operator':'<','value':'7'}]}");
        QVERIFY(made.plan.queries.empty());
        QCOMPARE(made.plan.errors[0].second.code, ErrorCode::InvalidInput);
    }

    void typedText_choosesNoSource()
    {
        const Planned made("{'type':'stat','targets':[{'refId':'A','expr':'up','datasource':{'uid':'$typed'}}]}");
        QCOMPARE(made.plan.errors[0].second.code, ErrorCode::Forbidden);
    }

    void emptyQueries_areNotAsked()
    {
        const Planned made("{'type':'timeseries','datasource':'p1','targets':[{'refId':'A','expr':' '},{'refId':'B','expr':'up'},{'refId':'C'}]}");
        QCOMPARE(made.plan.queries.size(), 1u);
    }

    void queryInAnotherLanguage_isNotSent()
    {
        const Planned made("{'type':'table','targets':[{'refId':'A','datasource':{'type':'postgres','uid':'p1'},'rawSql':'select 1'}]}");
        QVERIFY(made.plan.queries.empty());
        QCOMPARE(made.plan.errors.front().second.code, ErrorCode::NotImplemented);
    }

    void nearlyEqualWidths_askTheSame()
    {
        const std::string panel = "{'type':'timeseries','datasource':'p1','targets':[{'refId':'A','expr':'up'}]}";
        QCOMPARE(Planned(panel, 901).plan.queries.front().query.maxDataPoints, Planned(panel, 950).plan.queries.front().query.maxDataPoints);
    }

    void sources_areFoundByVariableMixedAndDefault()
    {
        const Planned made("{'type':'timeseries','datasource':'-- Mixed --','targets':[{'refId':'A','expr':'a','datasource':{'uid':'$ds'}},{'refId':'B','expr':'b','datasource':'Logs'},{'refId':'C','expr':'c'},{'refId':'D','expr':'d','datasource':{'uid':'gone'}}]}");
        QCOMPARE(made.plan.queries.size(), 3u);
        QCOMPARE(made.plan.queries[0].source.uid, std::string("p2"));
        QCOMPARE(made.plan.queries[1].source.uid, std::string("l1"));
        QCOMPARE(made.plan.queries[2].source.uid, std::string("p1"));
        QCOMPARE(made.plan.errors.size(), 1u);
        QCOMPARE(made.plan.errors[0].first, std::string("D"));
        QCOMPARE(made.plan.errors[0].second.detail, u"Data source not found: gone"_s);
    }

    void expressions_needHiddenQueries()
    {
        const Planned made("{'type':'stat','datasource':'p1','targets':[{'refId':'A','expr':'a','hide':true},{'refId':'B','datasource':{'type':'__expr__','uid':'__expr__'},'type':'math','expression':'$A * 2'}]}");
        QCOMPARE(made.plan.queries.size(), 1u);
        QCOMPARE(made.plan.hidden, std::vector<std::string>{"A"});
        QCOMPARE(made.plan.expressions.size(), 1u);
        QCOMPARE(made.plan.expressions[0].model, jsonText("{'type':'math','expression':'$A * 2'}"));
    }

    void resultOfAnotherPanel_isItsQueries()
    {
        const Planned made("{'id':1,'type':'stat','datasource':{'uid':'-- Dashboard --'},'targets':[{'refId':'A','panelId':2,'withTransforms':true}]},"
                           "{'id':2,'type':'table','datasource':'p1','transformations':[{'id':'merge','options':{}}],'targets':[{'refId':'X','expr':'a','format':'table'},{'refId':'Y','expr':'b','format':'table'}]}");
        QCOMPARE(made.plan.queries.size(), 2u);
        const BorrowedResult &borrowed = made.plan.borrowed.at(0);
        QCOMPARE(borrowed.plan.order, (std::vector<std::string>{"X", "Y"}));
        QCOMPARE(borrowed.transformations.size(), 1u);
        QVERIFY(borrowed.plan.hasSeveralTables);
    }

    void circleOfPanels_ends()
    {
        const Planned made("{'id':1,'type':'stat','datasource':{'uid':'-- Dashboard --'},'targets':[{'refId':'A','panelId':1}]}");
        QVERIFY(made.plan.queries.empty());
        QCOMPARE(made.plan.errors.size(), 1u);
    }

    void typedText_isRefusedForItsQueryOnly()
    {
        const Planned made("{'type':'stat','datasource':'p1','targets':[{'refId':'A','expr':'rate(x[$typed])'},{'refId':'B','expr':'up'}]}");
        QCOMPARE(made.plan.queries.size(), 1u);
        QCOMPARE(made.plan.errors[0].second.code, ErrorCode::Forbidden);
    }

    void ownTime_isTheirRange()
    {
        const Planned made("{'type':'stat','datasource':'p1','timeFrom':'2h','timeShift':'1d','targets':[{'refId':'A','expr':'up'}]}");
        QCOMPARE(made.plan.time.range.length(), Millis(7'200'000));
        QCOMPARE(made.plan.time.range.to, now - Millis(86'400'000));
        QCOMPARE(made.plan.time.info.toStdString(), std::string("last 2 hours, shifted by 1d"));
        const Planned month("{'type':'stat','datasource':'p1','timeShift':'1M'}"); // November 14 has October 14 behind it
        QCOMPARE(month.plan.time.range.to, now - Millis(31 * 86'400'000LL));
        const Planned hidden("{'type':'stat','hideTimeOverride':true,'timeFrom':'1h'}");
        QVERIFY(hidden.plan.time.info.isEmpty());
    }
};

QTEST_APPLESS_MAIN(tst_QueryPlanner)
#include "tst_queryplanner.moc"

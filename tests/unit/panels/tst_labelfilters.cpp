#include "panels/queries/labelfilters.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

class tst_LabelFilters : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void read_takesWhatAddressesHave()
    {
        QCOMPARE(*readLabelFilter("job|=|api"), (LabelFilter{"job", "=", {"api"}}));
        QCOMPARE(*readLabelFilter("path|=~|a__gfp__b"), (LabelFilter{"path", "=~", {"a|b"}}));
        QCOMPARE(*readLabelFilter("job|=__gfp__|a|b__gfc__c"), (LabelFilter{"job", "=|", {"a", "b,c"}}));
        QCOMPARE(*readLabelFilter("job|=~|a|b"), (LabelFilter{"job", "=~", {"a|b"}}));
        QCOMPARE(*readLabelFilter("job,Job name|=|api"), (LabelFilter{"job", "=", {"api"}}));
        QCOMPARE(*readLabelFilter("job|=|"), (LabelFilter{"job", "=", {""}}));
        for (const char *text : {"", "job", "job|=", "|=|a", "job||a"})
            QVERIFY(!readLabelFilter(text));
        QCOMPARE(writeLabelFilter({"job", "=|", {"a|b", "c"}}), std::string("job|=__gfp__|a__gfp__b|c"));
        QCOMPARE(describeLabelFilter({"job", "!=", {"api"}}), std::string("job != api"));
    }

    void promQl_getsMatchersInEverySelector_data()
    {
        QTest::addColumn<QByteArray>("query");
        QTest::addColumn<QByteArray>("expected"); // ~~ stands for the matcher
        const auto row = [](const char *query, const char *expected) { QTest::newRow(query) << QByteArray(query) << QByteArray(expected); };
        row("up", "up{~~}");
        row("up{}", "up{~~}");
        row("up{ job=\"a\" , }", "up{ job=\"a\" , ~~}");
        row("up {job=~\"}\"}", "up {job=~\"}\",~~}");
        row("up{job=\"a\" # not }\n}", "up{job=\"a\" # not }\n,~~}");
        row("{__name__=~\"a.*\"}", "{__name__=~\"a.*\",~~}");
        row("rate(x:y_total[$__rate_interval])", "rate(x:y_total{~~}[$__rate_interval])");
        row("sum by (job, le) (rate(a{b='c'}[5m:1m] offset 1h))", "sum by (job, le) (rate(a{b='c',~~}[5m:1m] offset 1h))");
        row("sum(a) BY (job) / on(job) group_left(x) b > bool 1.5e3", "sum(a{~~}) BY (job) / on(job) group_left(x) b{~~} > bool 1.5e3");
        row("a and on() b or ignoring(x) c unless d", "a{~~} and on() b{~~} or ignoring(x) c{~~} unless d{~~}");
        row("time() - a @ end() # b", "time() - a{~~} @ end() # b");
        row("label_replace(up, \"x\", \"$1\", \"job\", `(up)`)", "label_replace(up{~~}, \"x\", \"$1\", \"job\", `(up)`)");
        row("topk(5, a) * ${__range_s} + $__interval_ms + Inf", "topk(5, a{~~}) * ${__range_s} + $__interval_ms + Inf");
        row("http.server.count / größe + a\\-b * .5", "http.server.count{~~} / größe{~~} + a\\-b{~~} * .5");
        row("sum by (\"a)b\", c) ({\"my.metric\"})", "sum by (\"a)b\", c) ({\"my.metric\",~~})");
        row("a default 0 if b ifnot default", "a{~~} default 0 if b{~~} ifnot default{~~}");
        row("flags bitand 4 BITOR (a) bitxor on (b) bitand", "flags{~~} bitand 4 BITOR (a{~~}) bitxor on (b) bitand{~~}");
        row("sum(a) by (b) bitand max(bitor[5m] offset 1m) bitxor 0x10",
            "sum(a{~~}) by (b) bitand max(bitor{~~}[5m] offset 1m) bitxor 0x10");
        row("sum(limit) by (a) limit 5", "sum(limit{~~}) by (a) limit 5");
        row("rate(a) keep_metric_names default b", "rate(a{~~}) keep_metric_names default b{~~}");
        row("a * on(x) group_left(*) prefix \"p\" limit", "a{~~} * on(x) group_left(*) prefix \"p\" limit{~~}");
        row("a{b=\"1\" or or=\"2\"}", "a{b=\"1\",~~ or or=\"2\",~~}");
        row("increase(a[5m] anchored) + fill(0) b", "increase(a{~~}[5m] anchored) + fill(0) b{~~}");
        row("WITH (f(m, n) = rate(m) + n, t = f(a, 1),) t + m", "WITH (f(m, n) = rate(m) + n, t = f(a{~~}, 1),) t + m{~~}");
        row("with (up = up * 2) up", "with (up = up{~~} * 2) up");
        row("(WITH (a = b) a) + a", "(WITH (a = b{~~}) a) + a{~~}");
        row("a offset $x default 0", "a{~~} offset $x default 0");
        row("1 + 0x1f", "1 + 0x1f");
        row("a{b=\"c", "a{b=\"c");
    }
    void promQl_getsMatchersInEverySelector()
    {
        QFETCH(QByteArray, query);
        QFETCH(QByteArray, expected);
        const auto written = withLabelFilters(query.toStdString(), {{"env", "=", {"it's"}}}, QueryLanguage::PromQl);
        QVERIFY(written);
        QCOMPARE(QByteArray::fromStdString(*written), expected.replace("~~", "env=\"it's\""));
    }

    void logQl_filtersFollowTheParser()
    {
        for (const auto &[query, filtered] :
             {std::pair{"{job=\"a\"} |= `| json {`", "{job=\"a\",env=\"x\"} |= `| json {`"},
              {"{job=\"a\"} | json", "{job=\"a\"} | json | env=\"x\""},
              {"{env=~\".+\"} | json", "{env=~\".+\",env=\"x\"} | json"},
              {"{} | json", "{env=\"x\"} | json"},
              {"{job=\"a\"} | logfmt | (a > 1 or b < 2) | line_format \"{{.a}}\"",
               "{job=\"a\"} | logfmt | (a > 1 or b < 2) | env=\"x\" | line_format \"{{.a}}\""},
              {"{job=\"a\"} | json # | logfmt\n |~ `b`", "{job=\"a\"} | json | env=\"x\" # | logfmt\n |~ `b`"},
              {"sum_over_time({job=\"a\"} | json | unwrap n [${__range}]) / rate({job=\"b\"}[5m])",
               "sum_over_time({job=\"a\"} | json | env=\"x\" | unwrap n [${__range}]) / rate({job=\"b\",env=\"x\"}[5m])"},
              {"rate({job=\"a\"}[5m] | pattern `<a>`)", "rate({job=\"a\"}[5m] | pattern `<a>` | env=\"x\")"}})
            QCOMPARE(*withLabelFilters(query, {{"env", "=", {"x"}}}, QueryLanguage::LogQl), std::string(filtered));
    }

    void utf8Labels_areQuotedInPromQlAndRefusedInLogQl()
    {
        const LabelFilter filter{"service.name", "=", {"shop"}};
        QCOMPARE(*withLabelFilters("up", {filter}, QueryLanguage::PromQl), std::string("up{\"service.name\"=\"shop\"}"));
        QCOMPARE(withLabelFilters("{}", {filter}, QueryLanguage::LogQl).error().code, ErrorCode::InvalidInput);
    }

    void filters_cannotBecomeQueryText()
    {
        QCOMPARE(*withLabelFilters("up", {{"a", "=", {"\"} or x{b=\"\\\n"}}}, QueryLanguage::PromQl), std::string("up{a=\"\\\"} or x{b=\\\"\\\\\\n\"}"));
        QCOMPARE(*withLabelFilters("up", {{"a", "=|", {"1.5", "b|c"}}, {"d", "!=|", {"e"}}}, QueryLanguage::PromQl), std::string("up{a=~\"1\\\\.5|b\\\\|c\",d!~\"e\"}"));
        for (const LabelFilter &filter : {LabelFilter{"a=\"b\",c", "=", {"x"}}, LabelFilter{"a", "=\"x\"} or b{c=", {"x"}},
                                          LabelFilter{"a", "<", {"5"}}, LabelFilter{"a\n", "=", {""}}})
            QCOMPARE(withLabelFilters("up", {filter}, QueryLanguage::PromQl).error().code, ErrorCode::InvalidInput);
    }
};

QTEST_APPLESS_MAIN(tst_LabelFilters)
#include "tst_labelfilters.moc"

#include "features/datasources/queries/influx/influxreadonly.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

namespace {

/// @p named is what the error has to name, and empty for a text that only reads.
void addText(const QByteArray &text, const char *named = "")
{
    QTest::newRow(text.left(120).toPercentEncoding(" \"'()/*=,:;|>").constData()) << text << QString::fromUtf8(named);
}

void compareVerdict(Result<void> (*check)(std::string_view))
{
    QFETCH(QByteArray, text);
    QFETCH(QString, named);
    const Result<void> result = check(text.toStdString());
    const QString message = result ? QString() : QString(result.error().detail);
    QVERIFY2(named.isEmpty() ? result.has_value() : message.contains(u"got %1."_s.arg(named)), qPrintable(message));
}

} // namespace

class tst_InfluxReadOnly : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void influxQl_data();
    void influxQl() { compareVerdict(checkInfluxQlOnlyReads); }

    void flux_data();
    void flux() { compareVerdict(checkFluxOnlyReads); }

    void aWriteIsFoundAfterMegabytes()
    {
        for (const std::string filler : {"1", "(", "'\\'", "\"${", "a ", "/\\"}) {
            std::string text;
            while (text.size() < (1u << 20))
                text += filler;
            QVERIFY2(!checkFluxOnlyReads(text + "\n w = to"), filler.c_str());
        }
        QVERIFY(!checkInfluxQlOnlyReads("SELECT '" + std::string(1u << 20, '\\') + "'; DROP DATABASE d"));
    }
};

// These stand below the class, because moc cannot read raw strings with unpaired quotes.

void tst_InfluxReadOnly::influxQl_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("named");
    addText(" select mean(v) / 2 FROM m GROUP BY time(1m); SHOW GRANTS FOR u;; explain analyze SELECT v FROM m;");
    addText(R"(SELECT "into", "a"/"b" AS "x; drop" FROM "delete" WHERE t = 'it\'s; DROP DATABASE d')");
    addText(R"(SELECT /into/, mean(/;'/) FROM db.rp./; drop/, /"/ WHERE p =~ /\/into\\/;/ GROUP BY /into/)");
    addText("-- DROP DATABASE d\r\n/* INTO; */ SHOW MEASUREMENTS WITH MEASUREMENT = /into/ -- ; DELETE");
    addText("SELECT into_count, v_into FROM m WHERE v = $into");

    for (const char *verb : {"DROP", "delete", "CREATE", "ALTER", "GRANT", "REVOKE", "KILL", "SET", "SELEC"})
        addText(verb + " x"_ba, verb);
    addText("SELECT v FROM m;\n/**/DELETE FROM m", "DELETE");
    addText("EXPLAIN ANALYZE SELECT v into n FROM m", "into");
    addText("SELECT v*1.INTO n FROM m", "INTO");
    addText("SELECT v / 2 INTO n FROM m WHERE v / 2 > 1", "INTO");
    addText("SELECT 1./v INTO n FROM m WHERE v / 2 > 1", "INTO");
    addText("SELECT v./2 INTO n FROM m WHERE v / 2 > 1", "INTO");
    addText("SELECT v FROM (SELECT v FROM m WHERE v > 1), rp./'/; DROP DATABASE d --'", "DROP");
    addText("SELECT from\"v\", v./2 INTO n FROM m WHERE v / 2 > 1", "INTO");
    addText("SELECT $from / v INTO n FROM m WHERE v / 2 > 1", "INTO");
    addText("SELECT v FROM /'/; DROP DATABASE d --'", "DROP");
    addText(R"(SELECT v FROM m WHERE t =~ /a\\/'/; DROP DATABASE d --')", "DROP");
    addText(R"(SELECT v FROM m WHERE t = '\\'; DROP DATABASE d --')", "DROP");
    addText("SHOW SERIES --\r; DROP DATABASE d", "DROP");
    addText("SHOW SERIES --\0; DROP DATABASE d"_ba, "U+0000");
}

void tst_InfluxReadOnly::flux_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("named");
    addText(R"(from(bucket: "to") |> filter(fn: (r) => r.to == "to(" and r["to"] =~ /to\/"/) |> toInt() // |> to())");
    addText(R"(import "date" import s "strings" x = date.add(d: 1h, to: now()) y = {to: 4 / 2, in: "${string(v: x)} to ${"to"}"})");
    addText(R"(import "experimental" import "influxdata/influxdb/monitor" monitor.from(start: -1h) |> experimental.unpivot())");
    addText("to = 2024-01-01T00:00:00Z\nfrom(bucket: \"a\") |> range(start: -1h, stop: to)");
    addText(R"(x = "^a$" y = "$$" z = "total" proto = "auto")");
    addText(R"(import "experimental" x = r.in / r.empty / r.test / 8 y = experimental.addDuration(d: 1h, to: now()))");

    addText(R"(from(bucket: "a") |> to (bucket: "b"))", "to()");
    addText("t |> wideTo // comment\n()", "wideTo()");
    addText("write = to\nt |> write()", "to()");
    addText("x = {to}", "to()");
    addText("to = if true then to else to\nw = to", "to()");
    addText("f = () => {to = 1 return 2} w = to", "to()");
    addText(R"(x = "a ${"b ${to}"}")", "to()");
    for (const char *number : {"1.", "1h", "1µs", "2024-01-01T00:00:00Z"})
        addText("x = "_ba + number + "to(tables: t)", "to()");
    addText("x = <- / f(w: to) / 2", "to()");
    addText(R"(x = "$$" y = 1hto(tables: t))", "to");
    addText("x = r.in / f(w: to) / 2", "to()");
    addText("x = [.to]", "to()");
    addText("x = 4 / f(w: to) / 2", "to()");
    addText(R"(x = /"/ w = to //")", "to()");
    addText(R"(import "date" /"/ w = to //")", "to");
    addText(R"(x = "$\" w = to //")", "to");
    addText(R"(import "experimental" w = experimental.to)", "experimental.to()");
    addText(R"(import e "experimental" w = e["t\x6f"])", "e");
    addText(R"(import "influxdata/influxdb" w = {influxdb with a: 1})", "influxdb");
    addText(R"(import "influxdata/influxdb/monitor" t |> monitor.check())", "monitor.check()");
    for (const char *package : {"sql", "http", "http/requests", "slack", "experimental/mqtt", "internal/debug", "\\x73ql"})
        addText("import \""_ba + package + "\" x = 1", QByteArray("import \""_ba + package + '"').constData());
}

QTEST_APPLESS_MAIN(tst_InfluxReadOnly)
#include "tst_influxreadonly.moc"

#include "base/json.h"
#include "features/alerting/templates/templateparser.h"
#include "features/alerting/templates/templaterun.h"
#include "support/sourcepath.h"

#include <QFile>
#include <QTest>

#include <limits>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;

class tst_GoTemplates : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void expand_matchesGo_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expected");
        QFile file(sourcePath(u"tests/vectors/gotemplates.json"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto document = JsonDocument::parse(file.readAll().toStdString());
        int line = 1;
        for (const JsonValue &row : document->root().elements())
            QTest::addRow("line %d", ++line) << row.elements()[0].text() << row.elements()[1].text(u"(error)"_s);
    }
    void expand_matchesGo()
    {
        QFETCH(const QString, text);
        QFETCH(const QString, expected);
        using Limits = std::numeric_limits<double>;
        const tmpl::Value dot = tmpl::mapOf(std::map<std::string, tmpl::Value>{
            {"NaN", {Limits::quiet_NaN()}}, {"Inf", {Limits::infinity()}}, {"MinusInf", {-Limits::infinity()}}});
        const auto expanded = tmpl::parse(text.toStdString()).and_then([&](const tmpl::Template &parsed) {
            return tmpl::Run({.steps = 200'000, .maxOutputLength = 100'000}).expand(parsed, dot);
        });
        const QString found = QString::fromStdString(expanded.value_or("(error)"));
        QVERIFY2(found == expected, qPrintable(text.left(120) + u'\n' + found + u'\n' + expected));
    }
};

QTEST_APPLESS_MAIN(tst_GoTemplates)
#include "tst_gotemplates.moc"

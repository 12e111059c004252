#include "base/csvrow.h"
#include "base/csvtext.h"
#include "base/json.h"
#include "support/sourcepath.h"

#include <QFile>
#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

class tst_CsvText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void noCellStartsAFormula_andTheTextCanBeReadBack()
    {
        QFile file(sourcePath(u"tests/vectors/formulas.json"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto vectors = JsonDocument::parse(file.readAll().toStdString());
        QVERIFY(vectors && vectors->root().size() > 0);
        for (const JsonValue &vector : vectors->root().elements()) {
            const QString text = vector.elements()[0].text(), guarded = vector.elements()[1].text();
            QCOMPARE(withoutFormulas(text), guarded);
            QCOMPARE(withFormulasAgain(guarded), text);
        }
    }

    void textCellsAreQuoted() { QCOMPARE(csvRowText({u"1.5"_s, u"=\"a\",b"_s}, 1), u"1.5,\"'=\"\"a\"\",b\"\r\n"_s); }

    void aRowIsRead()
    {
        const std::tuple<std::string_view, CsvQuotes, std::vector<std::string>, bool> cases[] = {
            {"a,\"b,\"\"c\"\"\n\",\r\nnext", CsvQuotes::Anywhere, {"a", "b,\"c\"\n", ""}, false},
            {"a\"b,c\"d", CsvQuotes::Anywhere, {"ab,cd"}, false},
            {"5\" disk, \"b,c\"", CsvQuotes::AtCellStart, {"5\" disk", " b,c"}, false},
            {"a,\"b\nc", CsvQuotes::AtCellStart, {"a", "b\nc"}, true}};
        for (auto [text, quotes, cells, hasUnclosedQuote] : cases) {
            const CsvRow row = takeCsvRow(text, ',', quotes);
            QCOMPARE(row.cells, cells);
            QCOMPARE(row.hasUnclosedQuote, hasUnclosedQuote);
        }
    }
};

QTEST_APPLESS_MAIN(tst_CsvText)
#include "tst_csvtext.moc"

#include "base/csvtext.h"
#include "base/json.h"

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
        QFile file(QStringLiteral(MDASH_SOURCE_DIR "/tests/vectors/formulas.json"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto vectors = JsonDocument::parse(file.readAll().toStdString());
        QVERIFY(vectors && vectors->root().size() > 0);
        for (const JsonValue &vector : vectors->root().elements()) {
            const QString text = vector.elements()[0].text(), guarded = vector.elements()[1].text();
            QCOMPARE(withoutFormulas(text), guarded);
            QCOMPARE(withFormulasAgain(guarded), text);
        }
    }

    void aCellIsQuoted() { QCOMPARE(csvCell(u"=\"a\",b"_s), u"\"'=\"\"a\"\",b\""_s); }
};

QTEST_APPLESS_MAIN(tst_CsvText)
#include "tst_csvtext.moc"

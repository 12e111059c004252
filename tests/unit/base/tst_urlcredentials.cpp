#include "base/urlcredentials.h"

#include <QTest>

using namespace mdash;

class tst_UrlCredentials : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void withoutUrlCredentials_masksOnlyCredentials_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QByteArray>("shown");
        const auto row = [](const char *text, const char *shown) { QTest::newRow(text) << QByteArray(text) << QByteArray(shown); };
        row("https://ada:p@ss@example.org/a@b", "https://#@example.org/a@b");
        row("https://token@example.org", "https://#@example.org");
        row("http://a:b@one:9093,http://c:d@two:9093", "http://#@one:9093,http://#@two:9093");
        row("https://example.org/hook?team=db&token=abc&page=2", "https://example.org/hook?team=db&token=#&page=2");
        row("https://example.org/run?api-version=1&sp=%2Frun&sig=a-b_c", "https://example.org/run?api-version=1&sp=%2Frun&sig=#");
        row("https://example.org/?access_token=a&Api-Key=b&code=c", "https://example.org/?access_token=#&Api-Key=#&code=#");
        row("POST /hook?key=abc failed: \"http://a:b@c/?auth=d\"", "POST /hook?key=# failed: \"http://#@c/?auth=#\"");
        for (const char *same :
             {"https://example.org/?to=ada@example.org&author=ada&token=", "https://example.org/?key={{.Status}}", "?&=://"})
            row(same, same);
    }
    void withoutUrlCredentials_masksOnlyCredentials()
    {
        QFETCH(QByteArray, text);
        QFETCH(QByteArray, shown);
        QCOMPARE(QByteArray::fromStdString(withoutUrlCredentials(text.toStdString(), "#")), shown);
    }
};

QTEST_APPLESS_MAIN(tst_UrlCredentials)
#include "tst_urlcredentials.moc"

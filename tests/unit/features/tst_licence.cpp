#include "base/json.h"
#include "features/operations/licence/licence.h"
#include "support/sourcepath.h"

#include <QFile>
#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

namespace {

const Licence forAYear{u"a"_s, u"Example"_s, u"https://metrics.example.org/"_s, 1'000'000, 1'000'000, 32'536'000};

} // namespace

class tst_Licence : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void normalRootUrl_hasOneSpelling_data()
    {
        QTest::addColumn<QString>("url");
        QTest::addColumn<QString>("normal");
        QFile file(sourcePath(u"tests/vectors/licence/addresses.json"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto document = JsonDocument::parse(file.readAll().toStdString());
        QVERIFY(document);
        for (const JsonValue &row : document->root().elements()) {
            const QString url = row.elements().at(0).text();
            QTest::newRow(qPrintable(u'"' + url + u'"')) << url << row.elements().at(1).text();
        }
    }
    void normalRootUrl_hasOneSpelling()
    {
        QFETCH(QString, url);
        QFETCH(QString, normal);
        QCOMPARE(normalRootUrl(url), normal);
        QCOMPARE(normalRootUrl(normal), normal);
    }

    void validateLicence_checksTheHost_data()
    {
        QTest::addColumn<QString>("rootUrl");
        QTest::addColumn<bool>("isSame");
        QTest::newRow("the same") << u"https://metrics.example.org/"_s << true;
        QTest::newRow("another scheme and port") << u"http://metrics.example.org:3000/"_s << true;
        QTest::newRow("another path") << u"https://Metrics.example.org/dashboards/"_s << true;
        QTest::newRow("another host") << u"https://example.org/"_s << false;
        QTest::newRow("a longer host") << u"https://metrics.example.org.example.com/"_s << false;
        QTest::newRow("the host as a user") << u"https://metrics.example.org@example.com/"_s << false;
        QTest::newRow("none") << QString() << false;
    }
    void validateLicence_checksTheHost()
    {
        QFETCH(QString, rootUrl);
        QFETCH(bool, isSame);
        QCOMPARE(validateLicence(forAYear, rootUrl, 2'000'000), isSame ? LicenceState::Valid : LicenceState::OtherHost);
    }

    void validateLicence_toleratesFiveMinutesOfSkew()
    {
        const auto at = [](qint64 now) { return validateLicence(forAYear, forAYear.url, now); };
        QCOMPARE(at(1'000'000 - 301), LicenceState::NotYetValid);
        QCOMPARE(at(1'000'000 - 300), LicenceState::Valid);
        QCOMPARE(at(32'536'000 + 299), LicenceState::Valid);
        QCOMPARE(at(32'536'000 + 300), LicenceState::Expired);
    }

    void message_saysWhatToDo()
    {
        const QString other = u"https://example.org/"_s;
        QCOMPARE(messageOf(LicenceState::OtherHost, forAYear, other),
                 u"The licence is for https://metrics.example.org/, but this installation is https://example.org/ ([server] root_url)."_s);
        QCOMPARE(messageOf(LicenceState::Expired, forAYear, other), u"The licence expired on 1971-01-12 13:46 UTC."_s);
    }
};

QTEST_APPLESS_MAIN(tst_Licence)
#include "tst_licence.moc"

#include "features/operations/licence/licencetoken.h"
#include "platform/crypto/digest.h"
#include "support/sourcepath.h"

#include <QFile>
#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

namespace {

SigningKey testKey()
{
    QFile file(sourcePath(u"tests/vectors/licence/test-key.pem"));
    return file.open(QIODevice::ReadOnly) ? *SigningKey::fromPem(Secret(file.readAll())) : SigningKey::create();
}

const SigningKey key = testKey();
const std::vector<VerifyingKey> trusted{SigningKey::create().verifyingKey(), key.verifyingKey()};

Licence licenceNumber(int number)
{
    return {u"id-%1"_s.arg(number), u"Büro »%1«"_s.arg(number), u"https://metrics-%1.example.org/"_s.arg(number), 1'800'000'000 + number,
            1'800'000'000,          1'900'000'000 + number};
}

/// JSON in which ' stands for " and KID for the id of the trusted key.
QByteArray json(const char *text)
{
    return QByteArray(text).replace('\'', '"').replace("KID", QByteArray::fromStdString(keyIdOf(key.verifyingKey())));
}

const QByteArray goodHeader = json("{'alg':'EdDSA','kid':'KID','typ':'JWT'}");
const QByteArray claims = json(
    "{'iss':'metrics-dashboard-licence','aud':'metrics-dashboard-server','sub':'https://a.example/','jti':'1','iat':1,'nbf':1,'exp':9,'company':'A'}");

/// A token crafted by someone who can sign with @p signer.
std::string crafted(const QByteArray &header, const QByteArray &content = claims, const SigningKey &signer = key)
{
    const std::string text = base64Url(header) + '.' + base64Url(content);
    return text + '.' + base64Url(signer.sign(text));
}

} // namespace

class tst_LicenceToken : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void read_returnsWhatWasWritten()
    {
        const std::string token = writeLicence(licenceNumber(1), key);
        QCOMPARE(readLicence(token, trusted).value(), licenceNumber(1));
        QCOMPARE(claimsOf(token).value(), licenceNumber(1));
        QVERIFY(!readLicence(token, {}));
        QVERIFY(readLicence(token, {}).error().detail.contains(u"No issuer key is trusted"));
        QVERIFY(readLicence(token, {}).error().detail.contains(u"[enterprise] license_public_keys"));
    }

    void read_stillAcceptsPreviouslyIssuedLicences()
    {
        QFile file(sourcePath(u"tests/vectors/licence/example.jwt"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto licence = readLicence(file.readAll().trimmed().toStdString(), trusted);
        QVERIFY2(licence, licence ? "" : qPrintable(licence.error().detail));
        QCOMPARE(licence->customer, u"Example"_s);
    }

    void read_rejectsEveryChangedBit()
    {
        for (int number = 0; number < 5; ++number) {
            std::string token = writeLicence(licenceNumber(number), key);
            for (std::size_t bit = 0; bit < token.size() * 8; ++bit) {
                const char flip = static_cast<char>(1 << (bit % 8));
                token[bit / 8] ^= flip;
                QVERIFY2(!readLicence(token, trusted), token.c_str());
                token[bit / 8] ^= flip;
            }
            QVERIFY(readLicence(token, trusted));
        }
    }

    void read_rejectsForgeries_data()
    {
        QTest::addColumn<std::string>("token");
        const std::string good = crafted(goodHeader);
        QVERIFY(readLicence(good, trusted)); // shows that each case below is rejected only for its own defect
        const std::string body = base64Url(claims), publicKey = base64Url(key.verifyingKey().bytes());
        const SigningKey outsider = SigningKey::create();

        QTest::newRow("alg none, unsigned") << base64Url(json("{'alg':'none','typ':'JWT'}")) + '.' + body + '.';
        QTest::newRow("alg none with our key") << crafted(json("{'alg':'none','kid':'KID','typ':'JWT'}"));
        QTest::newRow("alg missing") << crafted(json("{'kid':'KID','typ':'JWT'}"));
        const std::string hmacText = base64Url(json("{'alg':'HS256','kid':'KID','typ':'JWT'}")) + '.' + body;
        QTest::newRow("HMAC with the public key") << hmacText + '.' + base64Url(HmacKey(Secret(key.verifyingKey().bytes())).sign(hmacText));
        for (const char *algorithm : {"RS256", "PS256", "ES256", "eddsa", "Ed25519"})
            QTest::newRow(algorithm) << crafted(QByteArray(goodHeader).replace("EdDSA", algorithm));
        QTest::newRow("unknown kid") << crafted(json("{'alg':'EdDSA','kid':'0123456789abcdef','typ':'JWT'}"));
        QTest::newRow("no kid") << crafted(json("{'alg':'EdDSA','typ':'JWT'}"));
        QTest::newRow("another key under our kid") << crafted(goodHeader, claims, outsider);
        QTest::newRow("another key under its own kid") << writeLicence(licenceNumber(1), outsider);
        for (const char *member : {"jku", "x5u", "x5c", "crit"})
            QTest::newRow(member) << crafted(QByteArray(goodHeader).replace("typ", member));
        const QByteArray embedded = json("{'alg':'EdDSA','jwk':{'kty':'OKP','crv':'Ed25519','x':'KEY'},'typ':'JWT'}");
        QTest::newRow("embedded key") << crafted(
            QByteArray(embedded).replace("KEY", QByteArray::fromStdString(base64Url(outsider.verifyingKey().bytes()))), claims, outsider);
        QTest::newRow("member twice in the header") << crafted(json("{'alg':'none','alg':'EdDSA','kid':'KID','typ':'JWT'}"));
        const auto claiming = [](const char *before, const char *after) {
            return crafted(goodHeader, QByteArray(claims).replace(json(before), json(after)));
        };
        QTest::newRow("member twice in the claims") << claiming("'exp':9", "'exp':1,'exp':9");
        QTest::newRow("for another product") << claiming("metrics-dashboard-server", "another");
        QTest::newRow("without an end") << claiming("'exp':9,", "");
        QTest::newRow("an end as text") << claiming("'exp':9", "'exp':'9'");
        QTest::newRow("padded") << good + "==";
        QTest::newRow("white space") << good + "\n";
        QTest::newRow("trailing bytes") << good + "AAAA";
        QTest::newRow("a fourth part") << good + ".AAAA";
        QTest::newRow("ordinary base64") << QByteArray::fromStdString(good).replace('-', '+').replace('_', '/').toStdString() + "+";
        QTest::newRow("stray bits in the last character") << good.substr(0, good.size() - 1) + static_cast<char>(good.back() + 1);
        QTest::newRow("signature of zeros") << good.substr(0, good.rfind('.') + 1) + base64Url(QByteArray(64, '\0'));
        QTest::newRow("no signature") << good.substr(0, good.rfind('.') + 1);
        QTest::newRow("the public key") << publicKey;
        QTest::newRow("empty") << std::string();
        QTest::newRow("dots") << std::string("..");
        QTest::newRow("a megabyte") << std::string(1 << 20, '.');
    }
    void read_rejectsForgeries()
    {
        QFETCH(std::string, token);
        const auto read = readLicence(token, trusted);
        QVERIFY(!read);
        QCOMPARE(read.error().code, ErrorCode::InvalidInput);
        QVERIFY2(read.error().detail.endsWith(u'.'), qPrintable(read.error().detail));
    }

    void keys_areReadBack()
    {
        const QString text = QString::fromStdString(base64Url(key.verifyingKey().bytes()));
        QCOMPARE(parseLicenceKeys(text + u" ; "_s + text)->size(), 2u);
        QVERIFY(parseLicenceKeys(QString())->empty());
        QVERIFY(parseLicenceKeys(u"no key"_s).error().detail.startsWith("no is not a valid public key"_L1));
        QVERIFY(SigningKey::fromPem(key.pem())->verifyingKey().bytes() == key.verifyingKey().bytes());
        QVERIFY(!SigningKey::fromPem(Secret("-----BEGIN PRIVATE KEY-----"_ba)));
    }
};

QTEST_APPLESS_MAIN(tst_LicenceToken)
#include "tst_licencetoken.moc"

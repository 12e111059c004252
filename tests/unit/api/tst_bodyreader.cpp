#include "api/codec/bodyreader.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

class tst_BodyReader : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void reads_ignoringCaseAndWhatIsUnknown()
    {
        const auto document = JsonDocument::parse(R"({"Name":"ada","zipcode":"3000","isAdmin":true,"orgId":7,"other":[1]})");
        BodyReader body(document->root());
        QCOMPARE(body.text("name"), u"ada"_s);
        QCOMPARE(body.text("zipCode"), u"3000"_s);
        QVERIFY(body.boolean("isadmin"));
        QCOMPARE(body.integer("OrgId"), 7);
        QVERIFY(body.done());
    }

    void absentAndNull_areZeroValues()
    {
        const auto document = JsonDocument::parse(R"({"name":null})");
        BodyReader body(document->root());
        QVERIFY(!body.optionalText("name"));
        QCOMPARE(body.text("email"), QString());
        QCOMPARE(body.integer("orgId"), 0);
        QVERIFY(!body.boolean("isAdmin"));
        QVERIFY(body.elements("items").empty());
        QVERIFY(body.done());
    }

    void converted_readsUnambiguousValuesOfOtherTypes()
    {
        const auto document = JsonDocument::parse(R"({"limit":"90.5","from":"600","isRegex":"True","code":500,"codes":[404,"5xx",true]})");
        BodyReader body(document->root(), {}, BodyReader::Types::Converted);
        QCOMPARE(body.optionalNumber("limit"), 90.5);
        QCOMPARE(body.integer("from"), 600);
        QVERIFY(body.boolean("isRegex"));
        QCOMPARE(body.text("code"), u"500"_s);
        QCOMPARE(body.texts("codes"), (QStringList{u"404"_s, u"5xx"_s, u"true"_s}));
        QVERIFY(body.done());
    }

    void converted_refusesTheRestWithItsPath()
    {
        const auto document = JsonDocument::parse(R"({"limit":"1,5"})");
        BodyReader body(document->root(), u"conditions[0]"_s, BodyReader::Types::Converted);
        QVERIFY(body.optionalNumber("limit"));
        QCOMPARE(body.problem(), u"conditions[0].limit: expected a number, got \"1,5\""_s);
    }

    void wrongType_makesTheBodyBadAndIsNamed_data()
    {
        QTest::addColumn<QByteArray>("json");
        QTest::addColumn<QString>("reason");
        QTest::newRow("number as text") << R"({"text":12})"_ba << u"text: expected a string, got 12"_s;
        QTest::newRow("text as number") << R"({"number":"12"})"_ba << uR"(number: expected a whole number, got "12")"_s;
        QTest::newRow("fraction as whole number") << R"({"number":1.5})"_ba << u"number: expected a whole number, got 1.5"_s;
        QTest::newRow("beyond 64 bits") << R"({"number":1e30})"_ba << u"number: expected a whole number, got 1e+30"_s;
        QTest::newRow("version beyond 32 bits") << R"({"version":4294967297})"_ba
                                                << u"version: expected a whole number from 0 to 2147483647, got 4294967297"_s;
        QTest::newRow("text as flag") << R"({"flag":"maybe"})"_ba << uR"(flag: expected true or false, got "maybe")"_s;
        QTest::newRow("object as text") << R"({"text":{"a":1}})"_ba << u"text: expected a string, got an object"_s;
        QTest::newRow("text as list") << R"({"list":"a"})"_ba << uR"(list: expected a list, got "a")"_s;
        QTest::newRow("list of numbers") << R"({"texts":["a",1]})"_ba << u"texts: expected a list of strings, got a list"_s;
        QTest::newRow("list as object") << R"({"object":[]})"_ba << u"object: expected an object, got a list"_s;
        QTest::newRow("text with NUL") << R"({"text":"a\u0000b"})"_ba
                                       << uR"(text: expected a string without NUL characters, got "a\u0000b")"_s;
        QTest::newRow("no object") << "[]"_ba << u"request body: expected an object, got a list"_s;
        QTest::newRow("the first of two") << R"({"flag":1,"text":2})"_ba << u"text: expected a string, got 2"_s;
        QTest::newRow("a secret") << R"({"secret":12345})"_ba << u"secret: expected a string"_s;
        QTest::newRow("a password") << R"({"newPassword":12345})"_ba << u"newPassword: expected a string, got something else"_s;
    }
    void wrongType_makesTheBodyBadAndIsNamed()
    {
        QFETCH(QByteArray, json);
        QFETCH(QString, reason);
        const auto document = JsonDocument::parse(json.toStdString());
        BodyReader body(document->root());
        static_cast<void>(body.text("text"));
        static_cast<void>(body.text("newPassword"));
        static_cast<void>(body.secret("secret"));
        static_cast<void>(body.integer("number"));
        static_cast<void>(body.version("version"));
        static_cast<void>(body.boolean("flag"));
        static_cast<void>(body.elements("list"));
        static_cast<void>(body.texts("texts"));
        static_cast<void>(body.object("object"));
        const auto done = body.done();
        QVERIFY(!done);
        QCOMPARE(done.error().detail, u"bad request data"_s);
        QCOMPARE(done.error().code, ErrorCode::InvalidInput);
        const std::string extra = "{" + done.error().extra + "}";
        QCOMPARE(JsonDocument::parse(extra)->root()["error"].text(), reason);
    }

    void required_refusesWhatIsAbsentOrEmpty()
    {
        const auto document = JsonDocument::parse(R"({"name":"  ","id":-3})");
        const auto reasonOf = [](const BodyReader &body) { return QString::fromStdString(body.done().error().extra); };
        BodyReader name(document->root()), id(document->root()), object(document->root(), u"items[1]"_s);
        static_cast<void>(name.requiredText("name"));
        static_cast<void>(id.requiredId("id"));
        static_cast<void>(object.requiredObject("config"));
        QVERIFY2(reasonOf(name).contains(u"name: expected a non-empty string"_s), qPrintable(reasonOf(name)));
        QVERIFY2(reasonOf(id).contains(u"id: expected a positive whole number, got -3"_s), qPrintable(reasonOf(id)));
        QVERIFY2(reasonOf(object).contains(u"items[1].config: expected an object, got nothing"_s), qPrintable(reasonOf(object)));
    }
};

QTEST_APPLESS_MAIN(tst_BodyReader)
#include "tst_bodyreader.moc"

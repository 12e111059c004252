#include "api/codec/describedjson.h"
#include "api/codec/typescript.h"

#include <QTest>

#include <map>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

namespace {

enum class Colour { Red, Green };

struct Wheel
{
    double size = 0;
    std::optional<QString> maker{};
    friend bool operator==(const Wheel &, const Wheel &) = default;
};

struct Car
{
    QString name;
    std::string plate;
    qint64 id = 0;
    std::uint8_t seats = 4;
    bool isSold = false;
    Colour colour = Colour::Green;
    std::vector<Wheel> wheels{};
    QStringList tags{};
    std::map<QString, qint64> prices{};
    std::vector<std::optional<double>> speeds{};
    RawJson extra{};
    std::string side = "left";
    std::optional<Wheel> spare{};
    friend bool operator==(const Car &, const Car &) = default;
};

struct SignIn
{
    QString user;
    Secret password;
};

struct Inspection
{
    UserText result;
    UserTextList notes;
};

} // namespace

namespace mdash {

template<>
inline constexpr auto names<Colour> = std::array{named(Colour::Red, "red"), named(Colour::Green, "green")};
template<>
inline constexpr auto members<Wheel> = MemberList{member("size", &Wheel::size), member("maker", &Wheel::maker)};
template<>
inline constexpr auto members<Car> =
    MemberList{member("name", &Car::name),     member("plate", &Car::plate),   member("id", &Car::id),
               sparse("seats", &Car::seats),   sparse("isSold", &Car::isSold), member("colour", &Car::colour),
               member("wheels", &Car::wheels), sparse("tags", &Car::tags),     sparse("prices", &Car::prices),
               sparse("speeds", &Car::speeds), member("extra", &Car::extra),   sparse("side", &Car::side, "left|right"),
               member("spare", &Car::spare)};
template<>
inline constexpr auto members<SignIn> = MemberList{member("user", &SignIn::user), member("password", &SignIn::password)};
template<>
inline constexpr auto members<Inspection> = MemberList{member("result", &Inspection::result), sparse("notes", &Inspection::notes)};

} // namespace mdash

namespace {

const std::string plain = R"({"name":"Ada","plate":"B 1","id":7,"colour":"red","wheels":[],"extra":null})";

QString problemOf(const std::string &json)
{
    const auto document = JsonDocument::parse(json);
    const auto car = readBody<Car>(document->root());
    return car ? QString() : JsonDocument::parse("{" + car.error().extra + "}")->root()["error"].text();
}

} // namespace

class tst_Described : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void writes_fieldsInOrderAndOmitsEmptyOnes() { QCOMPARE(jsonOf(Car{u"Ada"_s, "B 1", 7, 4, false, Colour::Red}), plain); }

    void everythingWritten_isReadBackTheSame()
    {
        const Car car{u"Ä\"da"_s,
                      "B 1",
                      -(qint64(1) << 60),
                      200,
                      true,
                      Colour::Red,
                      {{0.1, u"M"_s}, {17, std::nullopt}},
                      {u"a"_s, u""_s},
                      {{u"de"_s, 5}, {u"fr"_s, 6}},
                      {1.5, std::nullopt},
                      {R"({"a":[1,2]})"},
                      "right",
                      Wheel{3, std::nullopt}};
        const std::string json = jsonOf(car);
        QVERIFY2(json.find(R"("prices":{"de":5,"fr":6},"speeds":[1.5,null],"extra":{"a":[1,2]},"side":"right","spare":{"size":3}})") !=
                     std::string::npos,
                 json.c_str());
        const auto read = readResponse<Car>(json);
        QVERIFY2(read, qPrintable(read ? UserText() : read.error().detail.english()));
        QVERIFY(*read == car);
    }

    void reads_ignoringCaseAndUnknownFields()
    {
        const auto car =
            readResponse<Car>(R"({"NAME":"Ada","plate":"","id":7.0,"colour":"green","wheels":[],"extra":1,"price":[{}],"seats":null})");
        QVERIFY(car);
        QCOMPARE(car->name, u"Ada"_s);
        QCOMPARE(car->seats, std::uint8_t(4));
        QCOMPARE(car->side, std::string("left"));
    }

    void invalidValue_isReportedWithTheExpectation_data()
    {
        QTest::addColumn<QByteArray>("from");
        QTest::addColumn<QByteArray>("to");
        QTest::addColumn<QString>("problem");
        QTest::newRow("absent") << R"("name":"Ada",)"_ba
                                << ""_ba << u"name: expected a string, got nothing"_s;
        QTest::newRow("null") << R"("Ada")"_ba
                              << "null"_ba << u"name: expected a string, got null"_s;
        QTest::newRow("NUL") << R"("Ada")"_ba
                             << R"("a\u0000")"_ba << uR"(name: expected a string without NUL characters, got "a\u0000")"_s;
        QTest::newRow("fraction") << R"("id":7)"_ba
                                  << R"("id":7.5)"_ba << u"id: expected a whole number, got 7.5"_s;
        QTest::newRow("beyond the type") << R"("id":7)"_ba
                                         << R"("id":7,"seats":256)"_ba << u"seats: expected a whole number from 0 to 255, got 256"_s;
        QTest::newRow("enum") << R"("red")"_ba
                              << R"("blue")"_ba << uR"(colour: expected one of red, green, got "blue")"_s;
        QTest::newRow("choice") << R"("id":7)"_ba
                                << R"("id":7,"side":"top")"_ba << uR"(side: expected one of left, right, got "top")"_s;
        QTest::newRow("no list") << R"("wheels":[])"_ba
                                 << R"("wheels":{})"_ba << u"wheels: expected a list, got an object"_s;
        QTest::newRow("no map") << R"("id":7)"_ba
                                << R"("id":7,"prices":[1])"_ba << u"prices: expected an object, got a list"_s;
        QTest::newRow("in a map") << R"("id":7)"_ba
                                  << R"("id":7,"prices":{"de":"5"})"_ba << uR"(prices.de: expected a whole number, got "5")"_s;
        QTest::newRow("in a list") << R"("wheels":[])"_ba
                                   << R"("wheels":[{"size":1},{"size":"x"}])"_ba << uR"(wheels[1].size: expected a number, got "x")"_s;
        QTest::newRow("element") << R"("wheels":[])"_ba
                                 << R"("wheels":[1])"_ba << u"wheels[0]: expected an object, got 1"_s;
        QTest::newRow("the first of two") << R"("Ada","plate":"B 1")"_ba
                                          << R"("Ada","plate":1,"seats":true)"_ba << u"plate: expected a string, got 1"_s;
        QTest::newRow("no object") << QByteArray::fromStdString(plain) << "[]"_ba << u"request body: expected an object, got a list"_s;
    }
    void invalidValue_isReportedWithTheExpectation()
    {
        QFETCH(QByteArray, from);
        QFETCH(QByteArray, to);
        QFETCH(QString, problem);
        QCOMPARE(problemOf(QByteArray::fromStdString(plain).replace(from, to).toStdString()), problem);
    }

    void secrets_areReadWrittenAndNeverEchoed()
    {
        const auto signIn = readResponse<SignIn>(R"({"user":"ada","password":"tell nobody"})");
        QVERIFY(signIn);
        QCOMPARE(signIn->password.reveal(), "tell nobody"_ba);
        QCOMPARE(jsonOf(*signIn), std::string(R"({"user":"ada","password":"tell nobody"})"));
        const auto wrong = readResponse<SignIn>(R"({"user":"ada","password":4711})");
        QCOMPARE(wrong.error().detail, u"Unexpected response: password: expected a string"_s);
    }

    void typescript_declaresATypeAndWhatItRefersTo()
    {
        TypeScript types;
        types.add<Car, Wheel>();
        QCOMPARE(types.text(), std::string(R"(export type Car = {
  name: string
  plate: string
  id: integer
  seats?: integer // default 4
  isSold?: boolean // default false
  colour: 'red' | 'green'
  wheels: Wheel[]
  tags?: string[] // default []
  prices?: Record<string, integer> // default {}
  speeds?: (number | null)[] // default []
  extra: unknown
  side?: 'left' | 'right' // default "left"
  spare?: Wheel
}

export type Wheel = {
  size: number
  maker?: string
}
)"));
    }

    void userTexts_areWrittenAndReadWithTheirIds()
    {
        const UserText worn = userText("car.worn", u"%1 is worn"_s, u"tyre"_s);
        const std::string json = jsonOf(Inspection{userText("car.failed", u"failed: %1"_s, worn), {u"stored"_s, worn}});
        QCOMPARE(json, std::string(R"({"result":"failed: tyre is worn",)"
                                   R"("resultTranslation":{"id":"car.failed","args":[{"id":"car.worn","args":["tyre"]}]},)"
                                   R"("notes":["stored","tyre is worn"],"notesTranslation":[null,{"id":"car.worn","args":["tyre"]}]})"));
        QCOMPARE(jsonOf(readResponse<Inspection>(json).value()), json);
    }

    void userTexts_withoutIds_haveNoTranslationFields()
    {
        const std::string json = R"({"result":"passed","notes":["stored"]})";
        QCOMPARE(jsonOf(readResponse<Inspection>(json).value()), json);
    }

    void userTexts_keepTheirEnglishWhenExtendedAfterReading()
    {
        const UserText joined = userText("car.failed", u"failed"_s) + u"."_s;
        const UserText extended = u"node-a: "_s + readResponse<Inspection>(jsonOf(Inspection{joined, {}})).value().result;
        QCOMPARE(extended.english(), u"node-a: failed."_s);
        QVERIFY(extended.hasId());
    }

    void typescript_declaresTranslationFields()
    {
        TypeScript types;
        types.add<Inspection>();
        QCOMPARE(types.text(), std::string(R"(export type Inspection = {
  result: string
  resultTranslation?: Translation
  notes?: string[] // default []
  notesTranslation?: (Translation | null)[]
}

export type Translation = {
  id: string
  args: (string | Translation)[]
}
)"));
    }

    void responses_keepNulAndReportInvalidJson()
    {
        const auto signIn = readResponse<SignIn>(R"({"user":"a\u0000b","password":""})");
        QVERIFY(signIn);
        QCOMPARE(signIn->user.size(), 3);
        QCOMPARE(readResponse<SignIn>("<html>").error().messageId, u"answer.malformed"_s);
    }
};

QTEST_APPLESS_MAIN(tst_Described)
#include "tst_described.moc"

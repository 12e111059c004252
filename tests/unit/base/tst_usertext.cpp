#include "base/error.h"
#include "base/usertext.h"

#include <QSet>
#include <QTest>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;

namespace {

/// `id(argument|argument)`, or the English text if there is no id.
QString structureOf(const UserText &text)
{
    if (!text.hasId())
        return text;
    QStringList arguments;
    for (const UserText &argument : text.arguments())
        arguments.append(structureOf(argument));
    return text.id() + u'(' + arguments.join(u'|') + u')';
}

UserText missing(const UserText &name)
{
    return userText("test.missing", u"%1 is missing"_s, name);
}

} // namespace

class TestUserText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void hasEnglishIdAndArguments()
    {
        const UserText text = missing(userText("test.rule", u"rule \"%1\""_s, u"cpu"_s));
        QCOMPARE(text, u"rule \"cpu\" is missing"_s);
        QCOMPARE(structureOf(text), u"test.missing(test.rule(cpu))"_s);
        QCOMPARE(structureOf(fail(ErrorCode::NotFound, text).value().detail), structureOf(text));
    }

    void fillsPlaceholdersInOnePass()
    {
        QCOMPARE(userText("test.order", u"%2, %1, %2: 100%, %3 %"_s, u"%2"_s, u"%1"_s), u"%1, %2, %1: 100%, %3 %"_s);
    }

    void formatsStringsAndNumbers()
    {
        QCOMPARE(userText("test.strings", u"%1 %2 %3 %4 %5 %6 %7 %8 %9"_s, "ä", std::string("ö"), std::string_view("üx", 2),
                          QByteArray("ß"), QStringView(u"v"), "l"_L1, u"w", u'c', 'd'),
                 u"ä ö ü ß v l w c d"_s);
        QCOMPARE(userText("test.numbers", u"%1 %2 %3 %4"_s, -1, size_t{5'000'000'000}, 0.25, 1e7), u"-1 5000000000 0.25 1e+07"_s);
    }

    void plainAndModifiedTextsHaveNoId()
    {
        QVERIFY(!UserText(u"plain"_s).hasId());
        UserText text = missing(u"a"_s);
        text.truncate(4);
        QCOMPARE(text.id(), QString());
        QVERIFY(text.arguments().isEmpty());
    }

    void concatenationKeepsIds()
    {
        UserText text = u"rules"_s + u": "_s + missing(u"a"_s) + u',' + " "_L1;
        text += missing(u"b"_s) + u".";
        QCOMPARE(text, u"rules: a is missing, b is missing."_s);
        QCOMPARE(structureOf(text), u"text.join(rules: |test.missing(a)|, |test.missing(b)|.)"_s);
        QCOMPARE(structureOf(UserText() + missing(u"a"_s) + QString()), u"test.missing(a)"_s);
        QCOMPARE(structureOf(UserText(u"a"_s) + u"b"_s), u"ab"_s);
    }

    void joinsLists()
    {
        QCOMPARE(structureOf(joinTexts({missing(u"a"_s), u"b"_s}, u"; "_s)), u"text.join(test.missing(a)|; b)"_s);
        QCOMPARE(joinTexts({}, u"; "_s), QString());
    }

    void comparesByEnglish()
    {
        QCOMPARE(missing(u"a"_s), UserText(u"a is missing"_s));
        QCOMPARE((QSet<UserText>{missing(u"a"_s), u"a is missing"_s}).size(), 1);
    }

    void limitsDepthAndSizeButKeepsTheEnglish()
    {
        UserText deep = u"a"_s;
        for (int level = 0; level < 100; ++level)
            deep = missing(deep);
        QCOMPARE(deep.count(u"missing"_s), 100);
        QVERIFY(structureOf(deep).count(u'(') <= UserText::maxDepth);

        const UserText wide = joinTexts(UserTextList(1000, missing(u"a"_s)), u" "_s);
        QCOMPARE(wide.count(u"missing"_s), 1000);
        QVERIFY(!wide.hasId());
    }
};

QTEST_APPLESS_MAIN(TestUserText)
#include "tst_usertext.moc"

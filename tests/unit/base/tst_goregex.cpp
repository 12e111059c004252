#include "base/goregex.h"

#include "base/json.h"
#include "support/sourcepath.h"

#include <QFile>
#include <QTest>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;

class tst_GoRegex : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    // The first row has the subjects. Each other row has a pattern, the subjects that it matches in full, and its first match in each
    // subject.
    void matches_agreesWithGo()
    {
        QFile file(sourcePath(u"tests/vectors/goregex.json"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto document = JsonDocument::parse(file.readAll().toStdString());
        const auto rows = document->root().elements();
        QStringList wrong;
        for (const JsonValue &row : std::span(rows).subspan(1)) {
            const auto parts = row.elements();
            const auto whole = GoRegex::compile(parts[0].string(), GoRegex::Extent::WholeSubject),
                       anywhere = GoRegex::compile(parts[0].string());
            QVERIFY2(whole && anywhere, parts[0].json().c_str());
            std::string found;
            JsonWriter json(found);
            json.beginArray().value(parts[0].string()).beginArray();
            for (const JsonValue &subject : rows.front().elements()) {
                if (whole->matches(subject.string()).value())
                    json.value(subject.string());
            }
            json.endArray().beginArray();
            for (const JsonValue &subject : rows.front().elements())
                json.value(anywhere->match(subject.string()).value().value_or(RegexMatch()).group(0));
            json.endArray().endArray();
            if (whole->usesFallback() || JsonDocument::parse(found)->root().json() != row.json())
                wrong.append(QString::fromStdString(found));
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }

    void compile_fallsBackForWhatEarlierReleasesAccepted()
    {
        for (const char *pattern : {"(?!test).*", "(p)ro\\1?d", "\\u0070rod", "[^]+", "p.{0,1001}"}) {
            const auto regex = GoRegex::compile(pattern, GoRegex::Extent::WholeSubject);
            QVERIFY2(regex && regex->usesFallback() && regex->matches("prod").value(), pattern);
        }
        QVERIFY(!GoRegex::compile("a("));
        QVERIFY(!GoRegex::compile(std::string(100'000, 'a')));
    }

    void matches_needsNoLimitForLongListsOrNestedRepetition()
    {
        std::string services = ".*service-0.*";
        for (int i = 1; i < 1'000; ++i)
            services += "|.*service-" + std::to_string(i) + "!.*";
        const auto regex = GoRegex::compile(services, GoRegex::Extent::WholeSubject);
        for (int i = 0; i < 20; ++i)
            QCOMPARE(regex->matches(std::string(4'000, 'x') + "service-999!").value(), true);
        QCOMPARE(GoRegex::compile("^(a+)+$")->matches(std::string(4'000, 'a') + '!').value(), false);
    }

    void matches_failsWhenTheFallbackReachesItsLimit()
    {
        const auto regex = GoRegex::compile("^(?!b)(a+)+$");
        const auto found = regex->matches(std::string(40, 'a') + '!');
        QVERIFY(!found);
        QCOMPARE(found.error().messageId, u"regex.limit"_s);
        QCOMPARE(regex->matches("aaaa").value(), true);
    }
};

QTEST_APPLESS_MAIN(tst_GoRegex)
#include "tst_goregex.moc"

#include "features/signin/claims/jmespath.h"
#include "support/sourcepath.h"

#include <QFile>
#include <QJsonDocument>
#include <QProcess>
#include <QRandomGenerator>
#include <QTest>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::string_view sampleClaims = R"({"groups":["staff","@example/admins"],"email":"a@example.org","id":12000000,)"
                                          R"("resource_access":{"app":{"roles":["admin"]}},"urn:example.org/roles":["ops"]})";

Result<JsonDocument> searchIn(const JsonValue &data, const QString &expression)
{
    return JmesPath::parse(expression).and_then([&](const JmesPath &path) { return path.search(data); });
}

/// The result as JSON, or the error message.
QString resultOf(const QString &expression, std::string_view data = sampleClaims)
{
    const auto result = searchIn(JsonDocument::parse(data).value().root(), expression);
    return result ? QString::fromStdString(result->root().json()) : result.error().detail.english();
}

QByteArray canonical(const JsonValue &value)
{
    return QJsonDocument::fromJson(QByteArray::fromStdString('[' + value.json() + ']')).toJson(QJsonDocument::Compact);
}

/// MD_JMESPATH_CASES can name a file of the language's compliance tests instead.
QByteArray referenceCases()
{
    if (QFile file(qEnvironmentVariable("MD_JMESPATH_CASES")); !file.fileName().isEmpty())
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    QProcess python;
    python.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    python.start(u"/usr/bin/python3"_s, {sourcePath(u"tests/support/jmespathcases.py")});
    python.waitForFinished(-1);
    return python.readAllStandardOutput();
}

std::string manyGroups()
{
    std::string claims = R"({"groups":["first")";
    for (int i = 1; i < 2000; ++i)
        claims += ",\"cn=group " + std::to_string(i) + ",ou=groups,dc=example,dc=org\"";
    return claims + "]}";
}

} // namespace

class tst_JmesPath : public QObject
{
    Q_OBJECT

    static void expect(std::initializer_list<std::pair<const char *, const char *>> cases)
    {
        for (const auto &[expression, result] : cases)
            QCOMPARE(resultOf(QString::fromUtf8(expression)), QString::fromUtf8(result));
    }

private Q_SLOTS:
    void agreesWithTheReference()
    {
        const auto suites = JsonDocument::parse(referenceCases().toStdString());
        QVERIFY(suites && suites->root().size() > 0);
        QByteArrayList differences;
        for (const JsonValue &suite : suites->root().elements()) {
            for (const JsonValue &each : suite["cases"].elements()) {
                const auto result = searchIn(suite["given"], each["expression"].text());
                const QByteArray actual = result ? canonical(result->root()) : "error"_ba;
                if (actual != (each["error"].exists() ? "error"_ba : canonical(each["result"])))
                    differences.append(canonical(each) + " gave " + actual);
            }
        }
        QVERIFY2(differences.isEmpty(), differences.join('\n').constData());
    }

    void mapsRolesAsDeploymentsDo()
    {
        expect({{"contains(groups[*], '@example/admins') && 'GrafanaAdmin' || 'Viewer'", R"("GrafanaAdmin")"},
                {"contains(groups[*], 'admins') && 'Admin' || contains(groups[], 'staff') && 'Viewer' || 'Deny'", R"("Viewer")"},
                {"contains(resource_access.app.roles[*], 'admin') && 'Admin'", R"("Admin")"},
                {"contains(groups[*], '@example/team') && 'Viewer'", "false"},
                {"contains(roles, 'Admin') && 'Admin' || 'Viewer'", "argument 1 of contains(): expected array|string, got null"},
                {R"("urn:example.org/roles"[0])", R"("ops")"},
                {"[email == 'a@example.org'][0] && 'Admin'", R"("Admin")"},
                {"'Viewer'", R"("Viewer")"},
                {"Viewer", "null"},
                {"[id, to_string(id)]", R"([12000000,"12000000"])"}});
    }

    void followsGoWhereImplementationsDiffer()
    {
        expect({{"'a' < 'b'", "null"},
                {"contains(email, `1`)", "false"},
                {"contains(groups 'staff',)", "true"},
                {"keys(missing)[] || keys(missing)[?@] || abs(email).* || 'none'", R"("none")"},
                {"keys(missing)[*]", "argument 1 of keys(): expected object, got null"},
                {"max_by([id], &missing)", "12000000"},
                {"to_number(' 1')", "null"},
                {R"(to_string({b: '<', a: id}) == '{"a":12000000,"b":"\u003c"}')", "true"},
                {R"(length('a\\b'))", "4"},
                {"`Admin`", "position 1: expected valid JSON, or a string in single quotes, got `Admin`"}});
    }

    void syntaxErrorsGiveThePosition()
    {
        expect({{"", "position 1: expected a field name, a literal or a function, got the end of the expression"},
                {"email = 'a'", "position 7: expected an operator, got ="},
                {"a || 'Viewer", "position 13: expected ', got the end of the expression"},
                {"contain(a, b)", "position 1: expected the name of a JMESPath function, got contain"},
                {"length(a, b)", "position 11: expected ), got b"},
                {"sort_by(a, b)", "position 12: expected &, got b"},
                {"a[b]", "position 3: expected an index, a slice or *, got b"},
                {"a.", "position 3: expected a field name, got the end of the expression"}});
    }

    void extremeIndexesDoNotOverflow()
    {
        expect({{"groups[1::9223372036854775807]", R"(["@example/admins"])"},
                {"groups[-9223372036854775808]", "null"},
                {"groups[::0]", "the step of a slice cannot be 0"}});
    }

    void nestingIsLimited()
    {
        for (const QString &part : {u"("_s, u"!"_s, u"["_s, u"{a:"_s, u"abs("_s, u"[]"_s, u"[0]"_s, u"[*]"_s, u"*."_s, u"a=="_s, u"[?"_s})
            QVERIFY2(resultOf(part.repeated(2000)).contains(u"nested more than 64 levels"), qPrintable(part));
        QVERIFY(resultOf(u"[@]|"_s.repeated(200) + u'@').contains(u"more than 128 levels"));
        QVERIFY(resultOf(u"a"_s.repeated(70000)).contains(u"longer than"));
    }

    void workAndMemoryAreLimited()
    {
        for (const QString &doubling : {u"[@,@]|"_s, u"[@,@][]|"_s, u"join('',[@,@])|"_s})
            QVERIFY2(resultOf(u"email|"_s + doubling.repeated(60) + u'@').contains(u"MiB"), qPrintable(doubling));
        QVERIFY(resultOf(u"join(to_string(@), groups)[]"_s, manyGroups()).contains(u"MiB"));
        QVERIFY(resultOf(u"length(groups)&&"_s.repeated(1000) + u'@', manyGroups()).contains(u"steps"));
    }

    void aLongMappingOfManyGroupsIsWithinTheLimits()
    {
        QCOMPARE(resultOf(u"contains(groups[*], 'x') && 'Admin' || "_s.repeated(100) + u"'Viewer'"_s, manyGroups()), u"\"Viewer\""_s);
    }

    void arbitraryTextGivesAResultOrAnExplanation()
    {
        const QStringList parts =
            u"groups id . * [ ] [] [? { } ( ) : , | || && & ! == < @ 0 - ' \" ` \\ 'a' `1` map( sort( merge( ü"_s.split(u' ');
        QRandomGenerator random(qEnvironmentVariableIntValue("MD_TEST_SEED"));
        for (int round = 0; round < 5000; ++round) {
            QString text;
            for (int count = random.bounded(1, 9); count > 0; --count)
                text += parts[random.bounded(parts.size())];
            QVERIFY2(!resultOf(text).isEmpty(), qPrintable(text));
        }
    }
};

QTEST_GUILESS_MAIN(tst_JmesPath)
#include "tst_jmespath.moc"

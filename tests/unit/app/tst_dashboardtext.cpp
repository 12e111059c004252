#include "models/dashboarddiff.h"
#include "models/dashboardimport.h"
#include "models/dashboardrows.h"
#include "models/dashboardtext.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash::console;

class tst_DashboardText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void portableText_keepsOrderAndNumbers()
    {
        const auto response = mdash::JsonDocument::parse(
            "{\"meta\":{},\"dashboard\":{\"id\":7,\"version\":3,\"title\":\"a \\\"b\\\" {\",\"z\":[],\"a\":[1.5,{\"x\":12345678901234567}]}}");
        const std::string expected = "{\n  \"id\": null,\n  \"title\": \"a \\\"b\\\" {\",\n  \"z\": [],\n  \"a\": [\n    1.5,\n    {\n"
                                     "      \"x\": 12345678901234567\n    }\n  ]\n}\n";
        QCOMPARE(portableText(response.value().root()["dashboard"]), expected);
    }

    void fileNameOf_staysInItsDirectory() { QCOMPARE(fileNameOf(u"../../etc/pass*wd"_s, u"a/b"_s), u"-..-etc-pass-wd (a-b).json"_s); }

    void safeNameOf_isValidOnEverySystem()
    {
        QCOMPARE(safeNameOf(u".."_s), u"_"_s);
        QCOMPARE(safeNameOf(u"NUL"_s), u"_NUL"_s);
        QCOMPARE(safeNameOf(u"a. "_s), u"a"_s);
        QVERIFY(fileNameOf(QString(255, QChar(0x8868)), QString(40, u'u')).toUtf8().size() < 240);
    }

    void problemOfDraft_namesTheLine()
    {
        const auto lineOf = [](const char *text) { return problemOfDraft(text, u"u"_s).value_or(TextProblem{0, {}}).line; };
        QCOMPARE(lineOf("{\n  \"title\": \"a \\\" b\"\n}"), 0);
        QCOMPARE(lineOf("{\n  \"title\": \"a,\n  \"b\": 1\n}"), 2);
        QCOMPARE(lineOf("{\n  \"title\": \"a\",\n  \"b\": x\n}"), 3);
        QCOMPARE(lineOf("{\n  \"title\": \"a\",\n  \"uid\": \"other\"\n}"), 3);
        QCOMPARE(lineOf("[]"), 1);
    }

    void dashboardFileOf_acceptsFilesAndApiResponses()
    {
        QCOMPARE(dashboardFileOf(R"({"title":"t"})").title, u"t"_s);
        QCOMPARE(dashboardFileOf(R"({"meta":{},"dashboard":{"title":"t"}})").title, u"t"_s);
        for (const char *bad : {"[]", "no JSON", "{}", R"({"title":"t","uid":"a/b"})"})
            QVERIFY2(!dashboardFileOf(bad).problem.isEmpty(), bad);
    }

    void sourcesFor_beginWithTheDefaultOfTheType()
    {
        const std::vector<mdash::DataSourceReport> sources{{.uid = u"one"_s, .name = {}, .type = u"prometheus"_s},
                                                           {.uid = u"two"_s, .name = {}, .type = u"prometheus"_s, .isDefault = true},
                                                           {.uid = u"logs"_s, .name = {}, .type = u"loki"_s}};
        const auto fitting = sourcesFor({.pluginId = u"prometheus"_s}, sources);
        QCOMPARE(fitting.size(), 2U);
        QCOMPARE(fitting.at(0).uid, u"two"_s);
    }

    void planImport_resolvesConflicts()
    {
        using Outcome = ImportStep::Outcome;
        const std::vector<mdash::ContentHit> hits{{.uid = u"f"_s, .title = u"F"_s, .type = u"dash-folder"_s},
                                                  {.uid = u"a"_s, .title = u"A"_s, .type = u"dash-db"_s, .folderUid = u"f"_s},
                                                  {.uid = u"b"_s, .title = u"B"_s, .type = u"dash-db"_s}};
        std::vector<DashboardFile> files;
        for (const char *text :
             {R"({"uid":"a","title":"A"})", R"({"uid":"x","title":"B"})", R"({"uid":"a","title":"C"})", R"({"title":"F"})"})
            files.push_back(dashboardFileOf(text));

        const auto replacing = planImport(files, hits, {.onConflict = ImportChoices::OnConflict::Replace});
        QVERIFY(replacing.at(0).result == Outcome::Replace && replacing.at(0).folderUid == u"f"_s);
        QVERIFY(replacing.at(1).result == Outcome::Replace && replacing.at(1).file.uid == u"b"_s);
        QVERIFY(replacing.at(2).result == Outcome::Rejected && replacing.at(3).result == Outcome::Rejected);
        const auto copying = planImport(files, hits, {.onConflict = ImportChoices::OnConflict::Copy});
        QVERIFY(copying.at(0).file.uid != u"a"_s);
        QCOMPARE(copying.at(1).file.title, u"B (2)"_s);
        QVERIFY(importRequests(planImport(files, hits, {})).empty());
    }

    void changesBetween_compareByPanelAndIgnoreOrder()
    {
        const auto changes = changesBetween(
            R"({"title":"t","version":1,"panels":[{"id":1,"title":"A","type":"stat"},{"id":2,"title":"B","targets":[{"refId":"Q","expr":"a"}]},{"id":3}]})",
            R"({"version":2,"title":"t","panels":[{"id":2,"title":"B","targets":[{"refId":"Q","expr":"b"}]},{"type":"stat","title":"A","id":1}]})");
        QCOMPARE(changes.value().size(), 2U);
        QCOMPARE(changes.value().at(0).what, QStringList{u"query Q"_s});
        QVERIFY(changes.value().at(1).kind == PartChange::Kind::Removed);
    }

    void changesBetween_readSchemaV2()
    {
        const auto with = [](const char *title) {
            return R"({"title":"t","layout":{"kind":"GridLayout"},"elements":{"p":{"kind":"Panel","spec":{"title":)" +
                   jsonText(QString::fromUtf8(title)) + "}}}}";
        };
        const auto changes = changesBetween(with("Old"), with("New")).value();
        QCOMPARE(changes.size(), 1U);
        QCOMPARE(changes.at(0).name, u"Panel New"_s);
        QVERIFY(changesBetween(R"({"title":"t","panels":[]})", with("New")));
    }

    void sidesOf_alignsEqualLines()
    {
        QCOMPARE(sidesOf(u"…\n 1\n-2\n-3\n+x\n 4\n+y"_s), std::pair(u"…\n 1\n-2\n-3\n 4\n"_s, u"…\n 1\n+x\n\n 4\n+y"_s));
    }

    void lineDiff_omitsDistantContext()
    {
        QCOMPARE(lineDiff(u"1\n2\n3\n4\n5\n6"_s, u"1\n2\n3\n4\nx\n6"_s), u"…\n 2\n 3\n 4\n-5\n+x\n 6"_s);
    }

    void dashboardRows_nestFolders()
    {
        mdash::ContentHit folder, inner, lost;
        folder.uid = u"f"_s;
        folder.type = u"dash-folder"_s;
        inner.uid = u"d"_s;
        inner.type = u"dash-db"_s;
        inner.folderUid = u"f"_s;
        lost.uid = u"l"_s;
        lost.type = u"dash-db"_s;
        lost.folderUid = u"a folder that the caller does not see"_s;
        const auto rows = dashboardRows({folder, inner, lost});
        QCOMPARE(rows.size(), 2U);
        QCOMPARE(rows[0].children.front().key, u"dashboard/d"_s);
        QCOMPARE(rows[1].key, u"dashboard/l"_s);
    }
};

QTEST_APPLESS_MAIN(tst_DashboardText)
#include "tst_dashboardtext.moc"

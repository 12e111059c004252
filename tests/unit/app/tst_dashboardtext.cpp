#include "models/dashboardrows.h"
#include "models/dashboardtext.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash::console;

class tst_DashboardText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void fileTextOf_keepsOrderAndNumbers()
    {
        const auto text =
            fileTextOf("{\"meta\":{},\"dashboard\":{\"id\":7,\"title\":\"a \\\"b\\\" {\",\"z\":[],\"a\":[1.5,{\"x\":12345678901234567}]}}");
        const std::string expected = "{\n  \"id\": null,\n  \"title\": \"a \\\"b\\\" {\",\n  \"z\": [],\n  \"a\": [\n    1.5,\n    {\n"
                                     "      \"x\": 12345678901234567\n    }\n  ]\n}\n";
        QCOMPARE(text.value(), expected);
    }

    void fileNameOf_staysInItsFolder() { QCOMPARE(fileNameOf(u"../../etc/pass*wd"_s, u"a/b"_s), u"-..-etc-pass-wd (a-b).json"_s); }

    void importOf_takesFilesAndAnswers()
    {
        QCOMPARE(importOf(R"({"title":"t"})", {})->dashboard.text, std::string(R"({"title":"t"})"));
        QCOMPARE(importOf(R"({"meta":{},"dashboard":{"title":"t"}})", {})->dashboard.text, std::string(R"({"title":"t"})"));
        QVERIFY(!importOf("[]", {}));
        QVERIFY(!importOf("no JSON", {}));
    }

    void importOf_choosesTheDefaultSourceOfTheType()
    {
        const std::vector<mdash::DataSourceReport> sources{{.uid = u"one"_s, .name = {}, .type = u"prometheus"_s},
                                                           {.uid = u"two"_s, .name = {}, .type = u"prometheus"_s, .isDefault = true},
                                                           {.uid = u"logs"_s, .name = {}, .type = u"loki"_s}};
        const auto wanted = importOf(R"({"title":"t","__inputs":[{"name":"DS","type":"datasource","pluginId":"prometheus"}]})", sources);
        QCOMPARE(wanted->inputs.front().value, u"two"_s);
    }

    void dashboardRows_stackFolders()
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

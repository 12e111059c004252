#include "panels/schemav2/conversions.h"
#include "panels/schemav2/v2objects.h"

#include "support/vectors.h"

#include <QTest>

using namespace mdash;

namespace {

bool treeMatches(const JsonTree &tree, const JsonValue &expected)
{
    return matchesJson(JsonDocument::parse(tree.json()).value().root(), expected);
}

JsonTree inClassicForm(std::string_view part, const JsonTree &second)
{
    if (part == "annotation")
        return v2::classicSettings(JsonTree::object({{"annotations", JsonTree::array({second})}}))["annotations"]["list"].elements().at(0);
    return part == "panel" ? v2::classicPanel(second) : part == "variable" ? v2::classicVariable(second) : v2::classicSettings(second);
}

JsonTree inV2Form(std::string_view part, const JsonTree &classic)
{
    if (part == "annotation") {
        JsonTree dashboard;
        dashboard.at("annotations").at("list").append(classic);
        return v2::settingsOf(dashboard)["annotations"].elements().at(0);
    }
    return part == "panel" ? v2::elementOf(classic) : part == "variable" ? v2::variableOf(classic) : v2::settingsOf(classic);
}

} // namespace

class tst_SchemaV2 : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void parts_areConvertedAsInTheBrowser()
    {
        const JsonDocument vectors = readVectorFile("schemav2");
        for (const JsonValue &one : vectors.root()["parts"].elements()) {
            const JsonTree classic = inClassicForm(one["part"].string(), JsonTree(one["v2"]));
            const JsonTree second = inV2Form(one["part"].string(), JsonTree(one["classic"]));
            QVERIFY2(treeMatches(classic, one["classic"]), (one["name"].json() + classic.json()).c_str());
            QVERIFY2(treeMatches(second, one["v2"]), (one["name"].json() + second.json()).c_str());
        }
    }

    void rows_areConvertedAsInTheBrowser()
    {
        const JsonDocument vectors = readVectorFile("schemav2");
        for (const JsonValue &one : vectors.root()["rows"].elements()) {
            const JsonTree layout = v2::fromClassic(JsonTree(one["classic"])).dashboard["layout"];
            QVERIFY2(treeMatches(layout, one["v2"]), layout.json().c_str());
        }
    }
};

QTEST_APPLESS_MAIN(tst_SchemaV2)
#include "tst_schemav2.moc"

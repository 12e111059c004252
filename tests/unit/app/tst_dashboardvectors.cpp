#include "models/dashboarddiff.h"
#include "pages/dashboards/dashboardmerge.h"
#include "pages/dashboards/jsonmerge.h"

#include "support/vectors.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using namespace mdash::console;

/// The console merges and compares dashboards as the browser's editor does.
class tst_DashboardVectors : public QObject
{
    Q_OBJECT

    static QStringList textsIn(const JsonValue &list)
    {
        QStringList texts;
        for (const JsonValue &text : list.elements())
            texts.append(text.text());
        return texts;
    }

private Q_SLOTS:
    void mergedJson_ofValues()
    {
        const JsonDocument vectors = readVectorFile("merges");
        for (const JsonValue &one : vectors.root()["values"].elements()) {
            QStringList conflicts;
            const JsonTree both =
                mergedJson(JsonTree(one["base"]), JsonTree(one["mine"]), JsonTree(one["theirs"]), [&](const JsonConflict &conflict) {
                    conflicts.append(conflict.path.join(u'.'));
                    return true;
                });
            QVERIFY2(isSameJson(both, JsonTree(one["merged"])) && conflicts == textsIn(one["conflicts"]),
                     (one["name"].json() + both.json()).c_str());
        }
    }

    void mergeDashboards_ofPanels()
    {
        const JsonDocument vectors = readVectorFile("merges");
        for (const JsonValue &one : vectors.root()["dashboards"].elements()) {
            const MergedDashboard both = mergeDashboards(one["base"].json(), one["mine"].json(), one["theirs"].json()).value();
            const JsonDocument dashboard = JsonDocument::parse(both.text).value();
            std::vector<JsonValue> panels = dashboard.root()["panels"].elements();
            std::ranges::sort(panels, {}, [](const JsonValue &panel) { return panel["id"].integer(); });
            QVERIFY2(std::ranges::equal(panels, one["panels"].elements(), matchesJson), (one["name"].json() + both.text).c_str());
            QVERIFY2(std::ssize(both.conflicts) == one["conflicts"].integer(), one["name"].json().c_str());
        }
    }

    void changesBetween_dashboards()
    {
        const QStringList verbs{u"added "_s, u"removed "_s, u"changed "_s}; // indexed by PartChange::Kind
        const JsonDocument vectors = readVectorFile("dashboardchanges");
        for (const JsonValue &one : vectors.root()["changes"].elements()) {
            const std::vector<PartChange> changes = changesBetween(one["before"].json(), one["after"].json()).value();
            QStringList parts;
            for (const PartChange &change : changes) {
                if (change.key.startsWith("panel/"_L1) || change.key.startsWith("variable/"_L1))
                    parts.append(verbs.at(static_cast<int>(change.kind)) + change.name);
            }
            parts.sort();
            QCOMPARE(parts, textsIn(one["parts"]));
            QVERIFY2(changes.empty() != one["differs"].boolean(), one["name"].json().c_str());
        }
    }
};

QTEST_GUILESS_MAIN(tst_DashboardVectors)
#include "tst_dashboardvectors.moc"

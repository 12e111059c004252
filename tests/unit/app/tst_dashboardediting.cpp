#include "client/fileio.h"
#include "pages/dashboards/dashboardmerge.h"
#include "pages/dashboards/dashboardsharing.h"
#include "pages/dashboards/draftfiles.h"
#include "pages/dashboards/schemahints.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using namespace mdash::console;

namespace {

/// JSON in which ` stands for a quotation mark.
std::string ticked(QString text)
{
    return text.replace(u'`', u'"').toStdString();
}

QString compactTicked(const std::string &json)
{
    return QString::fromStdString(JsonDocument::parse(json).value().root().json()).replace(u'"', u'`');
}

QString classicWith(const QString &panels)
{
    return u"{`title`:`T`,`panels`:[%1]}"_s.arg(panels);
}

/// A v2 dashboard. @p panels lists ids and titles, such as `1a 2b`.
QString v2With(const QString &panels)
{
    QStringList elements, items;
    for (const QString &panel : panels.split(u' ')) {
        elements.append(u"`panel-%1`:{`kind`:`Panel`,`spec`:{`id`:%1,`title`:`%2`}}"_s.arg(panel.left(1), panel.mid(1)));
        items.append(u"{`spec`:{`element`:{`name`:`panel-%1`}}}"_s.arg(panel.left(1)));
    }
    return u"{`apiVersion`:`dashboard.grafana.app/v2`,`id`:null,`uid`:`u`,`title`:`T`,`elements`:{%1},`layout`:{`kind`:`GridLayout`,`spec`:{`items`:[%2]}}}"_s
        .arg(elements.join(u','), items.join(u','));
}

CursorContext placeAtBar(QString text)
{
    const qsizetype position = text.indexOf(u'|');
    return cursorContextAt(text.remove(u'|').replace(u'`', u'"'), position);
}

} // namespace

class tst_DashboardEditing : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void merge_data()
    {
        for (const char *name : {"base", "mine", "theirs", "conflicts", "withMine", "withTheirs"})
            QTest::addColumn<QString>(name);
        const auto classic = [](const char *name, const QStringList &panels, const QString &conflicts = {}) {
            QTest::newRow(name) << classicWith(panels[0]) << classicWith(panels[1]) << classicWith(panels[2]) << conflicts
                                << classicWith(panels[3]) << classicWith(panels.last());
        };
        const QString a = u"{`id`:1,`title`:`a`}"_s, b = u"{`id`:1,`title`:`b`}"_s, c = u"{`id`:1,`title`:`c`}"_s;
        const QString open = u"{`id`:9,`type`:`row`,`panels`:[]}"_s, closed = u"{`id`:9,`type`:`row`,`panels`:[%1]}"_s;
        const QString querying = u"{`id`:1,`targets`:[{`refId`:`A`,`expr`:`%1`},{`refId`:`B`,`expr`:`%2`}]}"_s;
        classic("other queries", {querying.arg(0).arg(0), querying.arg(1).arg(0), querying.arg(0).arg(2), querying.arg(1).arg(2)});
        classic("the same member", {a, b, c, b, c}, u"Panel b: title"_s);
        classic("the same change", {a, b, b, b});
        classic("both add", {{}, b, c, c + u",{`id`:2,`title`:`b`}"_s});
        classic("changed and deleted", {a, b, {}, b, {}}, u"Panel b: "_s);
        classic("deleted and changed", {a, {}, c, {}, c}, u"Panel c: "_s);
        classic("a row closes over it", {open + u',' + a, open + u',' + b, closed.arg(a), closed.arg(b)});
        classic("its row is deleted", {closed.arg(a), closed.arg(b), {}, b, {}}, u"Panel b: "_s);
        QTest::newRow("v2, both add") << v2With(u"1a"_s) << v2With(u"1b 2m"_s) << v2With(u"1a 2t"_s) << QString() << v2With(u"1b 2t 3m"_s)
                                      << v2With(u"1b 2t 3m"_s);
        QTest::newRow("v2, deleted") << v2With(u"1a 2a"_s) << v2With(u"1b 2a"_s) << v2With(u"2c"_s) << u"Panel b: "_s << v2With(u"1b 2c"_s)
                                     << v2With(u"2c"_s);
        const QString tagged = u"{`title`:`%1`,`tags`:[%2]}"_s;
        QTest::newRow("settings") << tagged.arg(u"a"_s, u"`x`"_s) << tagged.arg(u"b"_s, u"`x`,`y`"_s) << tagged.arg(u"c"_s, u"`z`"_s)
                                  << u"Settings: title"_s << tagged.arg(u"b"_s, u"`z`,`y`"_s) << tagged.arg(u"c"_s, u"`z`,`y`"_s);
    }
    void merge()
    {
        QFETCH(QString, base);
        QFETCH(QString, mine);
        QFETCH(QString, theirs);
        const MergedDashboard merged = mergeDashboards(ticked(base), ticked(mine), ticked(theirs)).value();
        QSet<QString> keys;
        QString conflicts;
        for (const MergeConflict &each : merged.conflicts) {
            keys.insert(each.key);
            conflicts += each.name + u": "_s + each.what.join(u' ');
        }
        QTEST(conflicts, "conflicts");
        QTEST(compactTicked(merged.text), "withMine");
        QTEST(compactTicked(mergeDashboards(ticked(base), ticked(mine), ticked(theirs), keys).value().text), "withTheirs");
    }

    void merge_rejectsMixedSchemasAndInvalidText()
    {
        const std::string classic = ticked(classicWith({}));
        QVERIFY(!mergeDashboards(classic, classic, ticked(v2With(u"1a"_s))));
        QVERIFY(!mergeDashboards(classic, "{", classic));
    }

    void outline_toleratesIncompleteText()
    {
        const CursorContext name = placeAtBar(u"{`panels`: [{`title`: `}\\``}, {`gridPos`: {`x`: 1,\n `w|"_s);
        QCOMPARE(name.path.join(u'/'), u"panels/1/gridPos/w"_s);
        QVERIFY(name.isName && schemaHintFor(name.path).contains(u"1 to 24"_s));
        QCOMPARE(schemaChoicesAt(placeAtBar(u"{`panels`: [{`gridPos`: {|}}]}"_s)).join(u' ').remove(u'"'), u"h w x y"_s);
        QCOMPARE(schemaChoicesAt(placeAtBar(u"{`panels`: [{`type`: `times|`}]}"_s)), QStringList{u"\"timeseries\""_s});
        for (const QString &odd : {u"|"_s, u"]}:,|"_s, u"`\\|"_s, u"[[|"_s})
            QVERIFY(schemaChoicesAt(placeAtBar(odd)).isEmpty());

        const auto titlesIn = [](const QString &text) {
            QString titles;
            for (const PanelPosition &panel : panelPositionsIn(QString::fromStdString(ticked(text))))
                titles += QString::number(panel.id) + panel.title;
            return titles;
        };
        QCOMPARE(titlesIn(classicWith(u"{`panels`:[{`id`:2,`title`:`\\u00e4`,`links`:[{`title`:`no`}]}],`id`:1,`title`:`row`}"_s)),
                 u"1row2ä"_s);
        QCOMPARE(titlesIn(v2With(u"1a 2b"_s)), u"1a2b"_s);
    }

    void sharedText_replacesLocalValuesWithInputs()
    {
        const std::vector<DataSourceReport> sources{{u"secret-1"_s, u"Main EU"_s, u"prometheus"_s},
                                                    {u"secret-2"_s, u"main-eu"_s, u"loki"_s}};
        const auto shared = [&sources](const QString &text) {
            return compactTicked(sharedText(JsonDocument::parse(ticked(text)).value().root(), sources, {}));
        };
        const QString classic = shared(
            u"{`id`:7,`panels`:[{`datasource`:`Main EU`,`targets`:[{`datasource`:{`uid`:`secret-2`}},{`datasource`:{`uid`:`$own`}}]}],"
            "`templating`:{`list`:[{`type`:`query`,`current`:{`value`:`secret-host`}},{`type`:`constant`,`name`:`site`,`query`:`eu`}]}}"_s);
        for (const QString &part : {u"{`type`:`prometheus`,`uid`:`${DS_MAIN_EU}`}"_s, u"{`type`:`loki`,`uid`:`${DS_MAIN_EU_}`}"_s,
                                    u"`$own`"_s, u"`query`:`${VAR_SITE}`"_s, u"`value`:`eu`,`name`:`VAR_SITE`"_s, u"`id`:null"_s})
            QVERIFY2(classic.contains(part) && !classic.contains(u"secret"_s), qPrintable(classic));
        const QString second = shared(v2With(u"1a"_s).replace(
            u"`id`:1"_s, u"`data`:{`spec`:{`queries`:[{`spec`:{`query`:{`group`:`loki`,`datasource`:{`name`:`secret-2`}}}}]}}"_s));
        QVERIFY2(second.contains(u"export-label`:`loki-1`"_s) && !second.contains(u"secret"_s), qPrintable(second));
    }

    void draftFiles_haveOneOwner()
    {
        const QTemporaryDir folder;
        QStringList received;
        const auto listenTo = [&](DraftFiles &files) {
            connect(&files, &DraftFiles::found, this,
                    [&received](const std::vector<SavedDraft> &all) { received.append(all.front().text); });
            connect(&files, &DraftFiles::failed, this, [&received] { received.append(u"failed"_s); });
            files.findAbandoned();
        };
        const QString name = DraftFiles::newFileFor(u"../a"_s);
        std::optional<DraftFiles> container(folder.path());
        container->keep({.uid = u"../a"_s, .text = u"typed"_s, .file = name});
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(folder.filePath(name)), 30'000);
        QVERIFY(writeAtomically(folder.filePath(u"broken.json"_s), "{"));
        DraftFiles other(folder.path());
        listenTo(other);
        QTRY_COMPARE_WITH_TIMEOUT(received, QStringList{u"failed"_s}, 30'000);

        container.emplace(folder.path());
        listenTo(*container);
        QTRY_COMPARE_WITH_TIMEOUT(received.join(u' '), u"failed failed typed"_s, 30'000);
        container->drop(name);
        container.reset();
        QCOMPARE(QDir(folder.path()).entryList(QDir::Files), QStringList{u"broken.json"_s});
    }
};

QTEST_GUILESS_MAIN(tst_DashboardEditing)
#include "tst_dashboardediting.moc"

// The Dashboards and Data sources pages against real nodes. test_content.py seeds the nodes and checks what they stored.
#include "client/fileio.h"
#include "pages/dashboards/dashboardsharing.h"
#include "pages/dashboards/dashboardspage.h"
#include "pages/dashboards/jsoneditor.h"
#include "pages/dashboards/jsonfolds.h"
#include "pages/dashboards/treedragging.h"
#include "pages/datasources/sourceform.h"
#include "widgets/chart.h"
#include "widgets/chartcursor.h"
#include "widgets/panelcard.h"
#include "windowkit.h"

#include <QDirIterator>
#include <QDropEvent>
#include <QJsonDocument>
#include <QJsonObject>
#include <QListWidget>
#include <QMenu>
#include <QMimeData>
#include <QTabWidget>

using namespace mdash;
using namespace mdash::console;

namespace {

/// A console that shows one page, with a model tester on each of its models.
struct ContentConsole : Started
{
    explicit ContentConsole(const QString &id, Environment environment = Environment::None)
        : Started({.id = u"lab"_s, .name = u"lab"_s, .environment = environment, .nodes = {nodeUrl()}}, id), window(cluster->window()),
          page(part<Page>(window, [&id](const Page &each) { return each.place().id == id; }))
    {
        window.resize(1400, 860);
        for (RowsView *view : page.findChildren<RowsView *>())
            new QAbstractItemModelTester(view->model(), view);
    }

    void showTab(int number)
    {
        part<QTabWidget>(page, [](const QTabWidget &each) { return each.accessibleName() != u"Access"_s; }).setCurrentIndex(number);
    }
    [[nodiscard]] JsonEditor &editor() { return part<JsonEditor>(page, u"Dashboard JSON"_s); }
    [[nodiscard]] DashboardsPage &dashboards() { return static_cast<DashboardsPage &>(page); }

    void retype(const QString &old, const QString &now)
    {
        QTRY_VERIFY_WITH_TIMEOUT(editor().findText(old, false), 30'000);
        QTest::keyClicks(&editor(), now);
    }
    void choose(const QString &field, const QString &text)
    {
        const auto isIt = [&field](const QComboBox *each) { return each->isVisible() && each->accessibleName() == field; };
        QTRY_VERIFY2(std::ranges::any_of(page.findChildren<QComboBox *>(), isIt), qPrintable(field)); // a new widget is shown later
        auto &choice = part<QComboBox>(page, [&isIt](const QComboBox &each) { return isIt(&each); });
        QVERIFY2(choice.findText(text) >= 0, qPrintable(text));
        choice.setCurrentText(text);
        Q_EMIT choice.activated(choice.currentIndex());
    }
    void pressButton(const QString &text)
    {
        part<QAbstractButton>(page, [&text](const QAbstractButton &each) {
            return each.isVisible() && each.inherits("QPushButton") && each.text() == text;
        }).click();
    }
    void trigger(const QString &text)
    {
        part<QAction>(page, [&text](const QAction &each) { return each.text() == text; }).trigger();
    }
    [[nodiscard]] RowsView &tree() { return part<RowsView>(page, u"Dashboards"_s); }
    void select(const QString &key) { QTRY_VERIFY2_WITH_TIMEOUT(tree().selectKey(key), qPrintable(key), 30'000); }
    void dropOn(const QString &key, const QMimeData &data)
    {
        const QPoint at = tree().visualRect(tree().rows().mapFromSource(tree().rows().source().find(key))).center();
        QDragEnterEvent coming(at, Qt::CopyAction | Qt::MoveAction, &data, {}, {});
        QDropEvent drop(at, Qt::CopyAction | Qt::MoveAction, &data, {}, {});
        QApplication::sendEvent(tree().viewport(), &coming);
        QApplication::sendEvent(tree().viewport(), &drop);
    }
    /// Keeps drafts in the test's directory, so that the next console process finds them.
    void shareDrafts() { QVERIFY(QFile::link(qEnvironmentVariable("MDASH_FILES") + u"/drafts"_s, folder.filePath(u"drafts"_s))); }
    [[nodiscard]] QByteArray draftOnDisk() const
    {
        QDirIterator files(folder.filePath(u"drafts/"_s), {u"*.json"_s}, QDir::Files, QDirIterator::Subdirectories);
        return files.hasNext() ? readSmallFile(files.next()).value_or(QByteArray()) : QByteArray();
    }
    /// Sends a write request directly, as another user would.
    void submit(const QByteArray &method, const QString &path, const std::string &body = "{}")
    {
        const auto response = std::make_shared<std::optional<Result<ApiResponse>>>();
        cluster->client().send(ApiCall::submit(method, path, body), &page,
                               [response](const Result<ApiResponse> &received) { *response = received; });
        QTRY_VERIFY_WITH_TIMEOUT(*response, 30'000);
        QVERIFY2(**response, **response ? "" : qPrintable((*response)->error().detail));
    }

    MainWindow &window;
    Page &page;
};

} // namespace

class tst_Content : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void panelTextFollowsTheTheme()
    {
        PanelCard card(u"Load"_s, nullptr);
        card.showMessage(u"It failed."_s, true);
        const auto &words = part<QLabel>(card, [](const QLabel &each) { return each.text() == "It failed."_L1; });
        for (const ColourTheme theme : {ColourTheme::Dark, ColourTheme::Light}) {
            QApplication::setPalette(paletteOf(theme));
            QTRY_COMPARE(words.palette().color(QPalette::WindowText), stateColours(paletteOf(theme), State::Down).text);
        }
    }

    void aStatIsColouredOnlyIfThePanelEnablesIt()
    {
        const auto isRed = [](const char *colourMode) {
            PanelCard card(u"Uptime"_s, nullptr);
            card.resize(200, 120);
            card.show({.type = "stat", .body = view::StatsBody{.items = {{.text = "41", .colour = "#ff0000"}}, .colourMode = colourMode}});
            const QImage image = card.grab().toImage();
            for (int x = 0; x < image.width(); ++x) {
                if (image.pixelColor(x, 70) == Qt::red)
                    return true;
            }
            return false;
        };
        QVERIFY(isRed("value"));
        QVERIFY(!isRed("none"));
    }

    void aPanelWithoutContentShowsTheReason()
    {
        PanelCard card(u"Load"_s, nullptr);
        card.show();
        card.show({.type = "timeseries", .state = view::PanelState::Unsupported, .error = view::PanelError{.message = u"Wrong type"_s}});
        WAIT_TO_SEE(card, u"Wrong type"_s);
    }

    void theFilterOpensFoldersAndTheDetailFollows()
    {
        ContentConsole console(u"dashboards"_s);
        console.select(u"dashboard/edited"_s);
        WAIT_TO_SEE(console.page, u"Version "_s);
        const auto isOpen = [&console] {
            return console.tree().isExpanded(console.tree().rows().mapFromSource(console.tree().rows().source().find(u"folder/prod"_s)));
        };
        console.tree().collapse(console.tree().rows().index(0, 0));
        QVERIFY(!isOpen());
        console.page.showFiltered(u"tag:linux"_s);
        QVERIFY(isOpen());
        QVERIFY2(!visibleText(console.page).contains(u"Edited"_s), qPrintable(visibleText(console.page)));
        console.trigger(u"Recently deleted"_s);
        console.page.showObject(u"edited"_s);
        QVERIFY(console.tree().isVisible() && !isOpen());
        QCOMPARE(console.tree().selectedKeys(), QStringList{u"dashboard/edited"_s});
    }

    void aDeadDataSourceHasABadgeBeforeItsPageIsVisited()
    {
        ContentConsole console(u"dashboards"_s);
        const QJsonObject dead{{u"uid"_s, u"dead"_s},
                               {u"name"_s, u"Dead"_s},
                               {u"type"_s, u"prometheus"_s},
                               {u"access"_s, u"proxy"_s},
                               {u"url"_s, qEnvironmentVariable("MDASH_NOBODY")}};
        console.submit("POST", u"/api/datasources"_s, QJsonDocument(dead).toJson().toStdString());
        Page &sources = *console.window.page(u"data-sources"_s);
        Badge badge;
        QObject context;
        connect(&sources, &Page::badgeChanged, &context, [&badge](const Badge &now) { badge = now; });
        sources.refreshBadge();
        QTRY_COMPARE_WITH_TIMEOUT(badge.state, State::Warning, 30'000);
        QCOMPARE(badge.text, u"1"_s);
        QVERIFY(!sources.isVisible());
        console.submit("DELETE", u"/api/datasources/uid/dead"_s);
    }

    void thePreviewFollowsVariablesAndItsChartIsRead()
    {
        ContentConsole console(u"dashboards"_s);
        console.page.showObject(u"hosts"_s);
        WAIT_TO_SEE(console.page, u"Load of web-1"_s);
        console.choose(u"host"_s, u"web-2"_s);
        WAIT_TO_SEE(console.page, u"Load of web-2"_s);
        QTRY_VERIFY(console.page.findChild<Chart *>());
        auto &chart = part<Chart>(console.page, u"Load of web-2"_s);
        auto &cursor = part<ChartCursor>(chart, u"Chart values"_s);
        QTRY_VERIFY(cursor.isVisible() && cursor.width() > 200);
        const ChartContent whole = chart.visible();
        QVERIFY2(chart.accessibleDescription().contains(u"lowest"_s), qPrintable(chart.accessibleDescription()));

        QTest::mousePress(&cursor, Qt::LeftButton, {}, {120, 60});
        QTest::mouseRelease(&cursor, Qt::LeftButton, {}, {200, 60});
        QVERIFY(chart.visible().from > whole.from && chart.visible().to < whole.to);
        auto &legend = part<QListWidget>(chart, u"Lines"_s);
        QTest::mouseClick(legend.viewport(), Qt::LeftButton, {}, legend.visualItemRect(legend.item(0)).center());
        QCOMPARE(chart.visible().lines.size(), whole.lines.size() - 1);
        QTest::keyClick(&cursor, Qt::Key_Left);
        QVERIFY(cursor.accessibleDescription().contains(whole.lines.back().name + u": "_s));
        saveScreenshots(console.window, u"dashboards"_s);
        QTest::keyClick(&cursor, Qt::Key_Escape);
        QCOMPARE(chart.visible().from, whole.from);

        for (const auto &[name, begin] :
             {std::pair(u"a.csv"_s, "time,\"'=1+1"), std::pair(u"a.png"_s, "\x89PNG"), std::pair(u"a.svg"_s, "<?xml")}) {
            QVERIFY(chart.saveAs(console.folder.filePath(name)));
            QVERIFY2(readSmallFile(console.folder.filePath(name)).value_or(QByteArray()).startsWith(begin), qPrintable(name));
        }
        console.showTab(3);
        WAIT_TO_SEE(console.page, u"|View|Parent folder|"_s);
    }

    void aDraftSurvivesErrorsAndAConflict()
    {
        ContentConsole console(u"dashboards"_s);
        console.page.showObject(u"edited"_s);
        console.showTab(1);
        console.retype(u"\"random_walk\""_s, u"\"csv_content"_s);
        WAIT_TO_SEE(console.page, u"Expected a closing quotation mark."_s);
        QCOMPARE(console.editor().markedLine(), console.editor().textCursor().blockNumber() + 1);
        saveScreenshots(console.window, u"dashboard-mistake"_s);
        QTest::keyClicks(&console.editor(), u"\""_s);

        console.page.showObject(u"hosts"_s);
        WAIT_TO_SEE(console.page, u"Edited (draft)|"_s);
        QCOMPARE(console.page.unsavedChanges(), QStringList{u"Draft of the dashboard Edited"_s});
        console.submit("POST", u"/api/dashboards/db"_s, R"({"overwrite":true,"dashboard":{"uid":"edited","title":"Edited","panels":[]}})");
        console.page.showObject(u"edited"_s);
        WAIT_TO_SEE(console.page, u"admin saved version 2"_s);
        QVERIFY(console.editor().toPlainText().contains(u"\"csv_content\""_s));
        press(console.page, u"Show changes"_s);
        WAIT_TO_SEE(console.page, u"Panel <i>CPU</i>|Added|"_s);
        saveScreenshots(console.window, u"dashboard-conflict"_s);
        part<QLineEdit>(console.page, u"Version message"_s).setText(u"mine"_s);
        press(console.page, u"Overwrite"_s);
        WAIT_TO_SEE(console.page, u"Saved as version 3."_s);

        console.showTab(2);
        WAIT_TO_SEE(console.page, u"|admin|mine|"_s);
        auto &versions = part<RowsView>(console.page, u"Versions"_s);
        versions.selectionModel()->select(versions.rows().index(2, 0), QItemSelectionModel::Select | QItemSelectionModel::Rows);
        WAIT_TO_SEE(console.page, u"Panel <i>CPU</i>|Changed|query A|"_s);
        saveScreenshots(console.window, u"dashboard-versions"_s);
        const auto &left = part<QPlainTextEdit>(
            console.page, [](const QPlainTextEdit &each) { return each.isVisible() && each.accessibleName() == "Changes by line"_L1; });
        QVERIFY(left.toPlainText().contains("\n-"_L1) && !left.toPlainText().contains("\n+"_L1));
        press(console.page, u"Side by side"_s);
        QVERIFY(left.toPlainText().contains("\n+"_L1));
        versions.setCurrentIndex(versions.rows().index(2, 0));
        press(console.page, u"Restore…"_s);
        press(console.page, u"Cancel"_s);
        QVERIFY(!visibleText(console.page).contains(u"Restore version 1"_s));
        press(console.page, u"Restore…"_s);
        press(console.page, u"Restore"_s);
        WAIT_TO_SEE(console.page, u"Restored from version 1"_s);

        console.showTab(1);
        console.retype(u"random_walk"_s, u"logs"_s);
        console.submit("DELETE", u"/api/dashboards/uid/edited"_s);
        console.submit("POST", u"/api/folders"_s, R"({"uid":"later","title":"Later"})");
        console.dashboards().refresh();
        QTRY_VERIFY(console.tree().rows().source().find(u"folder/later"_s).isValid()); // so the list knows of the deletion
        console.submit("DELETE", u"/api/folders/later"_s);
        press(console.page, u"Save"_s);
        WAIT_TO_SEE(console.page, u"deleted in the meantime"_s);
        press(console.page, u"Create it again"_s);
        WAIT_TO_SEE(console.page, u"Saved as version 1."_s);
    }

    void aDraftIsTypedAndTheProgramDies()
    {
        ContentConsole console(u"dashboards"_s);
        console.shareDrafts();
        console.select(u"dashboard/kept"_s);
        console.showTab(1);
        console.retype(u"One"_s, u"One of mine"_s);
        console.retype(u"Two"_s, u"Two of mine"_s);
        QTRY_VERIFY_WITH_TIMEOUT(console.draftOnDisk().contains("Two of mine"), 30'000);
        std::_Exit(QTest::currentTestFailed() ? 1 : 0);
    }

    void theDraftIsOfferedAndMerged()
    {
        ContentConsole console(u"dashboards"_s);
        console.shareDrafts();
        console.page.refresh();
        WAIT_TO_SEE(console.page, u"Unsaved drafts were recovered: Kept."_s);
        press(console.page, u"Show"_s);
        WAIT_TO_SEE(console.page, u"admin saved version 2, "_s);
        press(console.page, u"Merge"_s);
        WAIT_TO_SEE(console.page, u"Panel Two of mine|Not chosen|title|"_s);
        saveScreenshots(console.window, u"dashboard-merge"_s);
        press(console.page, u"Keep theirs"_s);
        press(console.page, u"Finish merge"_s);
        WAIT_TO_SEE(console.page, u"Merged with version 2"_s);
        console.editor().undo();
        WAIT_TO_SEE(console.page, u"admin saved version 2, "_s);
        console.editor().redo();
        press(console.page, u"Merge"_s);
        WAIT_TO_SEE(console.page, u"Merged with version 2"_s);
        press(console.page, u"Save"_s);
        WAIT_TO_SEE(console.page, u"Saved as version 3."_s);
        QTRY_VERIFY_WITH_TIMEOUT(console.draftOnDisk().isEmpty(), 30'000);

        console.retype(u"Three"_s, u"Four"_s);
        QTRY_VERIFY_WITH_TIMEOUT(console.draftOnDisk().contains("Four"), 30'000);
        press(console.page, u"Discard"_s);
        QTRY_VERIFY_WITH_TIMEOUT(console.draftOnDisk().isEmpty(), 30'000);
    }

    void aProblemLinksToItsJson()
    {
        ContentConsole console(u"dashboards"_s);
        console.select(u"dashboard/troubled"_s);
        console.showTab(5);
        WAIT_TO_SEE(console.page, u"Error|Panel Hidden <b>|"_s);
        saveScreenshots(console.window, u"dashboard-problems"_s);
        auto &problems = part<RowsView>(console.page, u"Problems"_s);
        Q_EMIT problems.activated(problems.rows().match(problems.rows().index(0, 1), Qt::DisplayRole, u"Panel Hidden"_s).value(0));
        auto &panels = part<QComboBox>(console.page, u"Go to a panel"_s);
        QTRY_COMPARE_WITH_TIMEOUT(panels.currentText(), u"Hidden <b>"_s, hangLimit);
        console.trigger(u"Show the panel in the preview"_s);
        WAIT_TO_SEE(console.page, u"\nHidden <b>"_s);
        part<QAbstractButton>(console.page, u"Show Fine in the JSON"_s).click();
        QTRY_COMPARE_WITH_TIMEOUT(panels.currentText(), u"Fine"_s, hangLimit);

        JsonEditor &editor = console.editor();
        const QTextBlock head = editor.textCursor().block();
        console.trigger(u"Fold all panels, or unfold all"_s);
        QTRY_VERIFY(isFolded(head));
        QCOMPARE(foldLabelOf(head), u"Fine"_s);
        QVERIFY(!editor.document()->isModified());
        saveScreenshots(console.window, u"dashboard-folds"_s);
        console.retype(u"timeseries"_s, u"gau"_s);
        QVERIFY(!isFolded(head));
        WAIT_TO_SEE(console.page, u"panels › 0 › type   The visualization type."_s);
        console.trigger(u"Suggest names or values"_s);
        QTRY_VERIFY(QApplication::activePopupWidget());
        QTest::keyClick(QApplication::activePopupWidget(), Qt::Key_Return);
        QVERIFY(editor.textCursor().block().text().endsWith(u"\"type\": \"gauge\","_s));

        console.showTab(4);
        WAIT_TO_SEE(console.page, u"Data source|Made up|"_s);
        WAIT_TO_SEE(console.page, u"Playlists|Troubles|"_s);
        saveScreenshots(console.window, u"dashboard-usage"_s);
        Jobs jobs;
        exportForSharing(console.cluster->client(), jobs, {.uid = u"troubled"_s}, qEnvironmentVariable("MDASH_FILES") + u"/shared.json"_s);
        QTRY_COMPARE_WITH_TIMEOUT(jobs.running(), 0, 30'000);
    }

    void aFolderIsCreatedFilledDeletedAndRestored()
    {
        ContentConsole console(u"dashboards"_s);
        console.select(u"dashboard/dragged"_s);
        console.trigger(u"New folder…"_s);
        enter(console.page, u"Folder name"_s, u"Draft"_s);
        QTRY_COMPARE_WITH_TIMEOUT(console.tree().currentIndex().data().toString(), u"Draft"_s, hangLimit);
        const QString folder = console.tree().selectedKeys().value(0);
        console.trigger(u"Rename folder…"_s);
        console.submit("PUT", u"/api/folders/"_s + folder.section(u'/', 1), R"({"title":"Theirs","overwrite":true})");
        enter(console.page, u"Folder name"_s, u"<i>Shop</i>"_s);
        WAIT_TO_SEE(console.page, u"Someone else has renamed it to Theirs."_s);
        saveScreenshots(console.window, u"folder-rename"_s);
        press(console.page, u"Rename"_s);
        WAIT_TO_SEE(console.page, u"<i>Shop</i>||"_s);

        auto &grants = part<RowsView>(console.page,
                                      [](const RowsView &each) { return each.isVisible() && each.accessibleName() == u"Permissions"_s; });
        enter(*grants.parentWidget(), u"Login or team name"_s, u"vera"_s);
        WAIT_TO_SEE(console.page, u"User vera|View|<i>Shop</i>|"_s);
        QVERIFY(grants.selectKey(u"builtInRoles/Viewer"_s));
        press(console.page, u"Revoke…"_s);
        saveScreenshots(console.window, u"folder-permissions"_s);
        press(console.page, u"Revoke"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!grants.rows().source().find(u"builtInRoles/Viewer"_s).isValid(), hangLimit);

        QMimeData selection, files;
        selection.setData(TreeDragging::format, {});
        console.dropOn(folder, selection);
        QVERIFY(!visibleText(console.page).contains(u"Move <i>Shop"_s));
        console.select(u"dashboard/dragged"_s);
        console.dropOn(folder, selection);
        WAIT_TO_SEE(console.page, u"Nobody's access changes."_s);
        press(console.page, u"Move"_s);
        QTRY_COMPARE_WITH_TIMEOUT(console.tree().currentIndex().parent().data().toString(), u"<i>Shop</i>"_s, hangLimit);
        files.setUrls({QUrl::fromLocalFile(qEnvironmentVariable("MDASH_FILES") + u"/dropped.json"_s)});
        console.dropOn(folder, files);
        WAIT_TO_SEE(console.page, u"|<i>Shop</i> / Dropped|"_s);
        console.pressButton(u"Import"_s);
        WAIT_TO_SEE(console.page, u"Imported: 1 of 1."_s);
        press(console.page, u"Close"_s);

        console.select(folder);
        press(console.page, u"Delete…"_s);
        WAIT_TO_SEE(console.page, u"Dashboards that are also deleted: 2."_s);
        press(console.page, u"Delete"_s);
        WAIT_TO_SEE(console.page, u"” was deleted."_s);
        console.trigger(u"Recently deleted"_s);
        WAIT_TO_SEE(console.page, u"\nDragged|"_s);
        QVERIFY(part<RowsView>(console.page, u"Recently deleted"_s).selectKey(u"dash-db/dragged"_s));
        press(console.page, u"Restore…"_s);
        saveScreenshots(console.window, u"bin"_s);
        press(console.page, u"Restore"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(!visibleText(console.page).contains(u"\nDragged|"_s), qPrintable(visibleText(console.page)), hangLimit);

        QVERIFY(part<RowsView>(console.page, u"Recently deleted"_s).selectKey(u"dash-db/dropped"_s));
        press(console.page, u"Delete permanently…"_s);
        WAIT_TO_SEE(console.page, u"You cannot undo this."_s);
        saveScreenshots(console.window, u"delete-permanently"_s);
        press(console.page, u"Delete permanently"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(!visibleText(console.page).contains(u"\nDropped|"_s), qPrintable(visibleText(console.page)), hangLimit);
    }

    void productionRequiresTypingTheName()
    {
        ContentConsole console(u"dashboards"_s, Environment::Production);
        console.select(u"folder/prod"_s);
        press(console.page, u"Delete…"_s);
        WAIT_TO_SEE(console.page, u"Type &lt;b&gt;Prod&lt;/b&gt; to confirm."_s);
        saveScreenshots(console.window, u"folder-delete"_s);
        QVERIFY(!part<QAbstractButton>(console.page, [](const QAbstractButton &each) { return each.text() == u"Delete"_s; }).isEnabled());
    }

    void dashboardsAreImportedMovedDeletedAndExported()
    {
        ContentConsole console(u"dashboards"_s);
        QTRY_COMPARE_WITH_TIMEOUT(console.page.progress(), Page::Progress::Ready, 30'000);
        QMimeData dropped;
        dropped.setUrls({QUrl::fromLocalFile(qEnvironmentVariable("MDASH_FILES") + u"/in"_s)});
        QDragEnterEvent coming({}, Qt::CopyAction, &dropped, {}, {});
        QDropEvent drop({}, Qt::CopyAction, &dropped, {}, {});
        QApplication::sendEvent(&console.page, &coming);
        QApplication::sendEvent(&console.page, &drop);
        WAIT_TO_SEE(console.page, u"New: 2. Replaced: 0. Skipped: 1. Rejected: 2. New folders: 1."_s);
        WAIT_TO_SEE(console.page, u"The file size is 50.0 MiB, expected at most 16 MiB."_s);
        console.choose(u"If the dashboard exists"_s, u"Import as a copy"_s);
        console.choose(u"DS (testdata)"_s, u"Spare"_s);
        saveScreenshots(console.window, u"import"_s);
        console.pressButton(u"Import"_s);
        WAIT_TO_SEE(console.page, u"Imported: 3 of 3."_s);
        press(console.page, u"Close"_s);

        console.page.showObject(u"second"_s);
        console.showTab(1);
        console.retype(u"Old name"_s, u"New name"_s);
        QTest::keyClick(&console.editor(), Qt::Key_S, Qt::ControlModifier);
        WAIT_TO_SEE(console.page, u"Saved as version 2."_s);
        press(console.page, u"Move…"_s);
        console.choose(u"Destination folder"_s, u"<b>Prod</b>"_s);
        WAIT_TO_SEE(console.page, u"Nobody's access changes."_s);
        press(console.page, u"Move"_s);
        WAIT_TO_SEE(console.page, u"Version 3"_s);
        console.showTab(2);
        auto &tree = part<RowsView>(console.page, u"Dashboards"_s);
        QTRY_COMPARE(tree.currentIndex().parent().data().toString(), u"<b>Prod</b>"_s);

        console.page.showObject(u"hosts"_s);
        press(console.page, u"Delete…"_s);
        WAIT_TO_SEE(console.page, u"Playlists: Wall."_s);
        saveScreenshots(console.window, u"dashboard-delete"_s);
        press(console.page, u"Delete"_s);
        WAIT_TO_SEE(console.page, u"” was deleted."_s);
        QTRY_VERIFY(!tree.selectedKeys().contains(u"dashboard/hosts"_s));
        press(console.page, u"Undo"_s);
        console.page.showObject(u"hosts"_s);
        QTRY_COMPARE_WITH_TIMEOUT(tree.selectedKeys(), QStringList{u"dashboard/hosts"_s}, hangLimit);

        console.dashboards().exportTree(qEnvironmentVariable("MDASH_FILES") + u"/out"_s, true);
        const auto &jobs = part<RowsView>(
            console.window, [](const RowsView &each) { return each.model()->index(0, 1).data().toString().startsWith(u"Export"_s); });
        QTRY_COMPARE_WITH_TIMEOUT(jobs.model()->index(0, 2).data().toString(), u"Done"_s, hangLimit);
        console.dashboards().importFrom({qEnvironmentVariable("MDASH_FILES") + u"/out"_s});
        console.choose(u"If the dashboard exists"_s, u"Skip it"_s);
        WAIT_TO_SEE(console.page, u"New: 0. Replaced: 0."_s);
        WAIT_TO_SEE(console.page, u"Rejected: 0. New folders: 0."_s);
    }

    void aDataSourceIsAddedQueriedAndDeleted()
    {
        ContentConsole console(u"data-sources"_s);
        WAIT_TO_SEE(console.page, u"Made up (default)||Connected|TestData|"_s);
        press(console.page, u"Add data source…"_s);
        part<QLineEdit>(console.page, u"Name"_s).setText(u"Made up"_s);
        press(console.page, u"Save and test"_s);
        WAIT_TO_SEE(console.page, u"Enter the URL, such as http://localhost:9090."_s);
        QCOMPARE(console.page.unsavedChanges(), QStringList{u"Data source Made up"_s});
        part<QLineEdit>(console.page, u"Address"_s).setText(qEnvironmentVariable("MDASH_NOBODY"));
        part<QLineEdit>(console.page, u"Basic auth password"_s).setText(u"very secret"_s);
        press(console.page, u"Save and test"_s);
        WAIT_TO_SEE(console.page, u"same name"_s);
        part<QLineEdit>(console.page, u"Name"_s).setText(u"<u>Metrics</u>"_s);
        press(console.page, u"Save and test"_s);
        WAIT_TO_SEE(console.page, u"node-a\nFailed: "_s);
        WAIT_TO_SEE(console.page, u"refused"_s); // only server administrators see this reason
        saveScreenshots(console.window, u"data-sources"_s);

        const QString uid = part<RowsView>(console.page, u"Data sources"_s).selectedKeys().value(0);
        press(console.page, u"Edit…"_s);
        WAIT_TO_SEE(console.page, u"Basic auth password"_s);
        QCOMPARE(part<QLineEdit>(console.page, u"Basic auth password"_s).text(), QString());
        const SourceForm &form = *console.page.findChild<SourceForm *>();
        for (const bool isEdited : {true, false}) { // the node accepts the connection, but is not a Prometheus
            part<QLineEdit>(form, u"Address"_s).setText(isEdited ? nodeUrl() : qEnvironmentVariable("MDASH_NOBODY"));
            part<QLineEdit>(form, u"Basic auth password"_s).setText(isEdited ? u"another"_s : QString());
            press(form, u"Test"_s);
            WAIT_TO_SEE(form, u"Test failed."_s);
            QCOMPARE(visibleText(form).contains(u"refused"_s), !isEdited);
        }
        saveScreenshots(console.window, u"data-source-test"_s);
        part<QLineEdit>(console.page, u"Timeout in seconds"_s).setText(u"7"_s);
        console.submit("PUT", u"/api/datasources/uid/"_s + uid,
                       R"({"name":"Theirs","type":"prometheus","access":"proxy","jsonData":{"own":1}})");
        press(console.page, u"Save and test"_s);
        WAIT_TO_SEE(console.page, u"changed it in the meantime"_s);
        saveScreenshots(console.window, u"data-source-form"_s);
        press(console.page, u"Save again"_s);
        WAIT_TO_SEE(console.page, u"node-a\nFailed: "_s);

        console.page.showObject(u"doomed"_s);
        console.showTab(2);
        enter(console.page, u"Query"_s, u"random_walk"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(console.page.findChild<Chart *>(), qPrintable(visibleText(console.page)), hangLimit);
        saveScreenshots(console.window, u"data-source-query"_s);
        press(console.page, u"Test from all nodes"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(visibleText(console.page).contains(QRegularExpression(uR"(Doomed\|.*\|\d+ ms\|0 of \d)"_s)),
                                  qPrintable(visibleText(console.page)), hangLimit);
        saveScreenshots(console.window, u"data-source-load"_s);
        press(console.page, u"Delete…"_s);
        WAIT_TO_SEE(console.page, u"(Dashboards: 1)"_s);
        press(console.page, u"Delete"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!visibleText(console.page).contains(u"Doomed|"_s), hangLimit);
    }

    void anAlertmanagerIsAddedWithSigV4()
    {
        ContentConsole console(u"data-sources"_s);
        WAIT_TO_SEE(console.page, u"Made up (default)|"_s);
        press(console.page, u"Add data source…"_s);
        console.choose(u"Type"_s, u"InfluxDB"_s);
        WAIT_TO_SEE(console.page, u"Default bucket"_s);
        console.choose(u"Type"_s, u"Alertmanager"_s);
        console.choose(u"Implementation"_s, u"prometheus"_s);
        part<QLineEdit>(console.page, u"Address"_s).setText(qEnvironmentVariable("MDASH_NOBODY"));
        part<QAbstractButton>(console.page, u"AWS SigV4 authentication"_s).click();
        for (const QString &field : {u"Name"_s, u"AWS region"_s, u"AWS access key ID"_s, u"AWS secret access key"_s})
            part<QLineEdit>(console.page, field).setText(u"eu-west-1"_s);
        saveScreenshots(console.window, u"data-source-alertmanager"_s);
        press(console.page, u"Save and test"_s);
        WAIT_TO_SEE(console.page, u"node-a\nFailed: "_s);
        QVERIFY(!part<QLineEdit>(console.page, u"Query"_s).isEnabled());
    }

    /// The first node dies after it has committed. The second node freezes before it reads the next save.
    void aSaveSurvivesANodeFailure()
    {
        ContentConsole console(u"dashboards"_s);
        console.showTab(1);
        console.retype(u"first"_s, u"second"_s);
        QTRY_COMPARE_WITH_TIMEOUT(console.cluster->client().nodes().size(), 3, 30'000);
        press(console.page, u"Save"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(visibleText(console.page).contains(u"Saved as version 2."_s), qPrintable(visibleText(console.page)),
                                  60'000);
        const QString second = console.cluster->client().state().nodeName;

        console.retype(u"second"_s, u"third"_s);
        QVERIFY(writeAtomically(qEnvironmentVariable("MDASH_FILES") + u"/freeze"_s, second.toStdString()));
        while (!QFile::exists(qEnvironmentVariable("MDASH_FILES") + u"/frozen"_s))
            QThread::msleep(10); // no event processing, so that the save is sent before the console detects the failure
        press(console.page, u"Save"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(visibleText(console.page).contains(u"Saved as version 3."_s), qPrintable(visibleText(console.page)),
                                  60'000);
        QVERIFY(console.cluster->client().state().nodeName != second);
    }
};

QTEST_MAIN(tst_Content)
#include "tst_content.moc"

// Keyboard access to every control.
#include "keyboardreach.h"
#include "shell/clusterswindow.h"
#include "shell/connectpanel.h"
#include "shell/taborder.h"
#include "shell/uilanguage.h"
#include "shellkit.h"

#include <QDockWidget>
#include <QLineEdit>
#include <QScrollArea>
#include <QSignalSpy>
#include <QTabWidget>
#include <QTreeWidget>

using namespace mdash;
using namespace mdash::console;
using namespace mdash::console::shelltest;

namespace {

/// Checks each tab with the last row of each table selected, so that the row's controls are present.
QStringList keyboardFaultsOf(const Page &page, QWidget &first)
{
    QStringList faults;
    const auto look = [&] {
        for (RowsView *view : page.findChildren<RowsView *>()) {
            if (view->isVisible() && !view->selectionModel()->hasSelection())
                view->setCurrentIndex(view->rows().index(view->rows().rowCount() - 1, 0));
        }
        faults += keyboardFaultsFrom(first);
    };
    look();
    for (QTabWidget *tabs : page.findChildren<QTabWidget *>()) {
        for (int tab = 1; tabs->isVisible() && tab < tabs->count(); ++tab) {
            tabs->setCurrentIndex(tab);
            look();
        }
    }
    return faults;
}

} // namespace

class tst_Keyboard : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void reservedShortcutWorksInATextField_andTabScrollsToTheNextControl()
    {
        QScrollArea window;
        auto *form = new QWidget;
        auto *first = new QLineEdit(form), *last = new QLineEdit(form);
        form->resize(200, 2'000);
        last->move(0, 1'900);
        window.setWidget(form);
        QAction *action = window.addAction(u"Select"_s, QKeySequence::SelectAll);
        const QSignalSpy triggered(action, &QAction::triggered);
        reserveShortcut(*action, window);
        window.show();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        first->setFocus();
        QTest::keySequence(first, QKeySequence::SelectAll);
        QCOMPARE(triggered.size(), 1);
        QVERIFY(moveFocusByLayout(window, true) && last->hasFocus() && !last->visibleRegion().isEmpty());
    }

    void everyControlIsReachableByKeyboard_data()
    {
        QTest::addColumn<QString>("tag");
        for (const char *tag : {"en", "de"})
            QTest::newRow(tag) << QString::fromLatin1(tag);
    }

    void everyControlIsReachableByKeyboard()
    {
        QFETCH(QString, tag);
        const UiLanguage language(tag);
        const Started console({.name = u"lab"_s, .environment = Environment::Production, .nodes = {nodeUrl()}}, {}, {});
        MainWindow &window = console.cluster->window();
        QWidget &navigation =
            part<QTreeWidget>(window, [](const QTreeWidget &each) { return each.inherits("mdash::console::Navigation"); });
        QVERIFY(QTest::qWaitForWindowActive(&window));
        QStringList faults = keyboardFaultsFrom(navigation);
        enter(window.connectPanel(), u"secret"_s, password);
        for (const Page *page : window.pageRegistry().pages()) {
            window.go(page->place().id);
            QTRY_VERIFY2_WITH_TIMEOUT(page->progress() != Page::Progress::Loading, qPrintable(page->place().id), timeoutMs);
            faults += keyboardFaultsOf(*page, navigation);
        }
        for (QDockWidget *dock : window.findChildren<QDockWidget *>())
            dock->show();
        QCoreApplication::processEvents(); // the order of Tab follows their positions
        faults += keyboardFaultsFrom(navigation);
        console.cluster->guard().fetch();
        auto &reason = part<QLineEdit>(window, u"reason"_s);
        QTRY_COMPARE(QApplication::focusWidget(), &reason);
        faults += keyboardFaultsFrom(reason) + namelessIn(window);
        console.cluster->guard().decline();
        QCoreApplication::processEvents();

        Q_EMIT window.clustersRequested();
        auto &list = shown<ClustersWindow>();
        QVERIFY(QTest::qWaitForWindowActive(&list));
        faults += keyboardFaultsFrom(part<QLineEdit>(list, u"nodes"_s)) + namelessIn(list);
        faults.removeDuplicates();
        for (const QString &fault : faults)
            qWarning("%s", qPrintable(fault));
        QCOMPARE(faults.size(), 0);
    }
};

QTEST_MAIN(tst_Keyboard)
#include "tst_keyboard.moc"

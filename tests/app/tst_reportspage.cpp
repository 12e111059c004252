// The Reports page against a node that test_reports_page.py starts.
#include "pages/reports/reportform.h"
#include "pages/reports/reportspage.h"
#include "windowkit.h"

#include <QPlainTextEdit>
#include <QPushButton>

using namespace mdash::console;

namespace {

template<class Field>
Field &fieldOf(const QWidget &form, const QString &label)
{
    return *qobject_cast<Field *>(
        part<QLabel>(form, [&label](const QLabel &each) { return each.text() == label && each.buddy(); }).buddy());
}

void trigger(const QWidget &page, const QString &text)
{
    QAction &action = part<QAction>(page, [&text](const QAction &each) { return each.text() == text; });
    QTRY_VERIFY_WITH_TIMEOUT(action.isEnabled(), mdash::hangLimit);
    action.trigger();
}

} // namespace

class tst_ReportsPage : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void aReportIsCreatedSentPausedAndDeleted()
    {
        const Started console({.name = u"site"_s, .nodes = {nodeUrl()}}, u"reports"_s);
        auto &page = part<ReportsPage>(shown<MainWindow>(), [](const ReportsPage &) { return true; });
        trigger(page, u"New report…"_s);
        auto &form = part<ReportForm>(page, [](const ReportForm &) { return true; });
        auto &save = part<QPushButton>(form, [](const QPushButton &each) { return each.text() == "Save"_L1; });
        QVERIFY(!save.isEnabled());
        QVERIFY(page.unsavedChanges().isEmpty());
        fieldOf<QLineEdit>(form, u"Name"_s).setText(u"<b>Load</b>"_s);
        fieldOf<QLineEdit>(form, u"Recipients"_s).setText(u"ops@example.org"_s);
        fieldOf<QComboBox>(form, u"Dashboard"_s).setCurrentText(u"Board main"_s);
        fieldOf<QPlainTextEdit>(form, u"Variables"_s).setPlainText(u"hots=two"_s);
        QTRY_VERIFY_WITH_TIMEOUT(save.isEnabled(), mdash::hangLimit);
        QCOMPARE(page.unsavedChanges().size(), 1);
        saveScreenshots(*page.window(), u"reports-form"_s);
        save.click();
        WAIT_TO_SEE(form, u"The dashboard has no variable"_s);
        fieldOf<QPlainTextEdit>(form, u"Variables"_s).setPlainText(u"host=two"_s);
        save.click();
        WAIT_TO_SEE(page, u"<b>Load</b>|Scheduled|"_s);

        trigger(page, u"Send now…"_s);
        WAIT_TO_SEE(page, u"goes to ops@example.org"_s);
        press(page, u"Send now"_s);
        WAIT_TO_SEE(page, u"|Sent|admin|"_s);
        saveScreenshots(*page.window(), u"reports"_s);
        trigger(page, u"Pause"_s);
        WAIT_TO_SEE(page, u"<b>Load</b>|Paused|"_s);
        trigger(page, u"Edit…"_s);
        fieldOf<QLineEdit>(form, u"Name"_s).setText(u"Renamed"_s);
        save.click();
        WAIT_TO_SEE(page, u"Renamed|Paused|"_s);
        trigger(page, u"Delete…"_s);
        press(page, u"Delete"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!visibleText(page).contains("Renamed|"_L1), mdash::hangLimit);
    }

    void failedPanelsAreMarked()
    {
        const Started console({.name = u"site"_s, .nodes = {nodeUrl()}}, u"reports"_s);
        auto &page = part<ReportsPage>(shown<MainWindow>(), [](const ReportsPage &) { return true; });
        WAIT_TO_SEE(page, u"|Incomplete"_s);
        auto &reports = part<RowsView>(page, [](const RowsView &each) { return each.isVisible() && each.model()->rowCount() > 0; });
        reports.setCurrentIndex(reports.model()->index(0, 0));
        WAIT_TO_SEE(page, u"|Incomplete|admin|"_s);
        saveScreenshots(*page.window(), u"reports-incomplete"_s);
    }
};

QTEST_MAIN(tst_ReportsPage)
#include "tst_reportspage.moc"

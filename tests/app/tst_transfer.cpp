// Export and import between organisations. test_transfer.py seeds the node and checks who can read the copies.
#include "pages/dashboards/dashboardspage.h"
#include "pages/dashboards/importpane.h"
#include "windowkit.h"

#include <QCheckBox>

using namespace mdash;
using namespace mdash::console;

namespace {

struct TransferConsole : Started
{
    TransferConsole()
        : Started({.name = u"lab"_s, .nodes = {nodeUrl()}}, u"dashboards"_s),
          page(part<DashboardsPage>(cluster->window(), [](const DashboardsPage &) { return true; })), pane(*page.findChild<ImportPane *>())
    {
        cluster->window().resize(1400, 860);
    }

    void choose(const QString &field, const QString &text)
    {
        auto &choice = part<QComboBox>(pane, [&field](const QComboBox &each) { return each.accessibleName() == field; });
        QTRY_VERIFY2_WITH_TIMEOUT(choice.findText(text) >= 0, qPrintable(text), 30'000);
        choice.setCurrentText(text);
        Q_EMIT choice.activated(choice.currentIndex());
    }

    DashboardsPage &page;
    ImportPane &pane;
    const QString files = qEnvironmentVariable("MDASH_FILES");
};

} // namespace

class tst_Transfer : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void everythingIsExported()
    {
        TransferConsole console;
        WAIT_TO_SEE(console.page, u"Budget"_s);
        console.page.exportTree(console.files, true);
        const auto &jobs = part<RowsView>(console.cluster->window(), [](const RowsView &each) {
            return each.model()->index(0, 1).data().toString().startsWith(u"Export"_s);
        });
        QTRY_COMPARE_WITH_TIMEOUT(jobs.model()->index(0, 2).data().toString(), u"Done"_s, 30'000);
    }

    void everythingIsImported()
    {
        TransferConsole console;
        QTRY_COMPARE_WITH_TIMEOUT(console.page.progress(), Page::Progress::Ready, 30'000);
        console.page.importFrom({console.files});
        WAIT_TO_SEE(console.pane, u"Rejected: 0."_s);
        press(console.pane, u"Import"_s);
        WAIT_TO_SEE(console.pane, u"Imported: "_s);
        QVERIFY2(!visibleText(console.pane).contains(u"Failed"_s), qPrintable(visibleText(console.pane)));
    }

    void aFolderIsClosedWithANote()
    {
        TransferConsole console;
        WAIT_TO_SEE(console.page, u"Shared"_s);
        console.page.importFrom({console.files}, u"shared"_s);
        WAIT_TO_SEE(console.pane, u"|Rejected|Shared / Finance|More people could read it here"_s);
        saveScreenshots(console.cluster->window(), u"import-rejected"_s);
        part<QCheckBox>(console.pane, [](const QCheckBox &each) { return each.text().startsWith(u"Allow wider"_s); }).click();
        WAIT_TO_SEE(console.pane, u"Rejected: 0."_s);

        console.page.importFrom({console.files}, QString());
        WAIT_TO_SEE(console.pane, u"No data source for Metrics."_s);
        console.choose(u"Metrics (testdata)"_s, u"Staging US"_s);
        WAIT_TO_SEE(console.pane, u"New: 5. Replaced: 0. Skipped: 0. Rejected: 0. New folders: 4. Closed: 1. With a note: 1."_s);
        saveScreenshots(console.cluster->window(), u"import-closed"_s);
        press(console.pane, u"Import"_s);
        WAIT_TO_SEE(console.pane, u"Imported: 9 of 9. Closed: 1."_s);
        WAIT_TO_SEE(console.pane, u"|Finance|Not in this organisation: team \"Payroll\". Closed"_s);
        saveScreenshots(console.cluster->window(), u"import-done"_s);

        console.page.importFrom({console.files});
        WAIT_TO_SEE(console.pane, u"New: 0. Replaced: 0."_s);
        WAIT_TO_SEE(console.pane, u"Rejected: 0. New folders: 0."_s);
    }
};

QTEST_MAIN(tst_Transfer)
#include "tst_transfer.moc"

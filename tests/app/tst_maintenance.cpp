// The survival checks, backups and restarts. test_maintenance_page.py provides the nodes.
#include "pages/audit/auditlogpage.h"
#include "windowkit.h"

#include <QFileDialog>
#include <QSpinBox>

using namespace mdash::console;

class tst_Maintenance : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void aCheckShowsItsAdviceAndActions()
    {
        const Started console({.name = u"one"_s, .nodes = {nodeUrl()}}, u"overview"_s);
        QWidget &window = console.cluster->window();
        WAIT_TO_SEE(window, u"No standby is connected"_s);
        RowsView &checks = part<RowsView>(window, u"Problems"_s);
        press(window, u"Show good checks"_s);
        QVERIFY(checks.selectKey(u"nodes"_s));
        part<QSpinBox>(window, u"Expected nodes"_s).setValue(3);
        press(window, u"Set number"_s);
        WAIT_TO_SEE(window, u"Only 2 of the 3 expected nodes are ready.|Start or resume"_s);
        saveScreenshots(window, u"survival"_s);
        press(window, u"Retire stopped nodes"_s);
        WAIT_TO_SEE(window, u"admin retired node-3"_s);
        QVERIFY(checks.selectKey(u"standbys"_s));
        enter(window, u"Where it is handled (optional)"_s, u"<b>Managed</b>"_s);
        WAIT_TO_SEE(window, u"admin marked this as handled elsewhere. <b>Managed</b>"_s);

        WAIT_TO_SEE(window, u"Nobody would be told"_s);
        press(window, u"Notify of problems…"_s);
        WAIT_TO_SEE(window, u"Nobody is notified of problems"_s);
        part<QComboBox>(shown<QDialog>(), u"Contact point"_s).setCurrentIndex(1);
        saveScreenshots(shown<QDialog>(), u"notify"_s);
        press(shown<QDialog>(), u"Save"_s);
        WAIT_TO_SEE(window, u"grafana-default-email, is missing or cannot send"_s);
    }

    void aBackupIsSavedAndVerified()
    {
        const Started console({.name = u"one"_s, .nodes = {nodeUrl()}}, u"database"_s);
        QWidget &window = console.cluster->window();
        WAIT_TO_SEE(window, u"Unknown|Last backup|"_s);
        QTRY_COMPARE(part<Page>(window, &Page::isVisible).progress(), Page::Progress::Ready);
        press(window, u"Back up…"_s);
        auto &dialog = shown<QFileDialog>();
        part<QLineEdit>(dialog, &QLineEdit::isVisible).setText(qEnvironmentVariable("MDASH_BACKUP"));
        static_cast<QDialog &>(dialog).accept();
        WAIT_TO_SEE(window, u"Good|Last backup|"_s);
        QVERIFY(QFile::exists(qEnvironmentVariable("MDASH_BACKUP")));
        saveScreenshots(window, u"database"_s);
    }

    void aCutExportIsNotSaved()
    {
        const Started console({.name = u"one"_s, .nodes = {nodeUrl()}, .caFile = qEnvironmentVariable("MDASH_AUTHORITY")}, u"audit"_s);
        QWidget &window = console.cluster->window();
        auto &page = *window.findChild<AuditLogPage *>();
        QTRY_COMPARE(page.progress(), Page::Progress::Ready);
        page.exportTo(qEnvironmentVariable("MDASH_FILE"), u"json"_s);
        WAIT_TO_SEE(window, u"The download was interrupted, so no file was saved."_s);
        QVERIFY(!QFile::exists(qEnvironmentVariable("MDASH_FILE")));
    }

    void aRollingRestartGoesOnWithoutTheConsole()
    {
        {
            const Started console({.name = u"one"_s, .nodes = {nodeUrl()}}, u"nodes"_s);
            QWidget &window = console.cluster->window();
            WAIT_TO_SEE(window, u"node-2"_s);
            press(window, u"Rolling restart…"_s);
            WAIT_TO_SEE(window, u"No setting changes."_s);
            QCOMPARE(visibleText(window).count(u"No setting changes."_s), 1);
            saveScreenshots(window, u"restart-plan"_s);
            press(window, u"Restart now"_s);
            WAIT_TO_SEE(window, u"of 2 nodes restarted"_s);
            saveScreenshots(window, u"rolling-restart"_s);
        }
        const Started console({.name = u"one"_s, .nodes = {nodeUrl()}}, u"maintenance"_s);
        QTRY_VERIFY_WITH_TIMEOUT(visibleText(console.cluster->window()).contains(u"Done|2 of 2 nodes restarted"_s), 60'000);
    }
};

QTEST_MAIN(tst_Maintenance)
#include "tst_maintenance.moc"

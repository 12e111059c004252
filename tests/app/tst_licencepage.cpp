// The Licence page against nodes that test_licence_page.py starts. MDASH_FILES is a directory that both use.
#include "pages/licence/licencepage.h"
#include "windowkit.h"

#include <QDropEvent>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QProcess>
#include <QPushButton>

using namespace mdash::console;

namespace {

QString fileNamed(const QString &name)
{
    return qEnvironmentVariable("MDASH_FILES") + u'/' + name;
}

QString textOfFile(const QString &name)
{
    QFile file(fileNamed(name));
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

bool touch(const QString &name)
{
    return QFile(fileNamed(name)).open(QIODevice::WriteOnly);
}

void drop(QWidget &page, const QString &name)
{
    QMimeData data;
    data.setUrls({QUrl::fromLocalFile(fileNamed(name))});
    QDragEnterEvent enters({5, 5}, Qt::CopyAction, &data, Qt::LeftButton, {});
    QApplication::sendEvent(&page, &enters);
    QDropEvent drops({5, 5}, Qt::CopyAction, &data, Qt::LeftButton, {});
    QApplication::sendEvent(&page, &drops);
}

struct OpenPage
{
    OpenPage()
    {
        for (KeyedModel *model : models())
            new QAbstractItemModelTester(model, QAbstractItemModelTester::FailureReportingMode::Fatal, model);
    }
    [[nodiscard]] QList<KeyedModel *> models() const
    {
        QList<KeyedModel *> found;
        for (RowsView *view : page.findChildren<RowsView *>())
            found.append(qobject_cast<KeyedModel *>(view->rows().sourceModel()));
        return found;
    }
    static Profile profile()
    {
        Profile one;
        one.name = u"site"_s;
        one.nodes = {nodeUrl()};
        return one;
    }

    Started console{profile(), u"licence"_s};
    LicencePage &page = part<LicencePage>(shown<MainWindow>(), [](const LicencePage &) { return true; });
    QPlainTextEdit &token = part<QPlainTextEdit>(page, u"Licence token"_s);
    QPushButton &install = part<QPushButton>(page, [](const QPushButton &each) { return each.text() == "&Install"_L1; });
};

} // namespace

class tst_LicencePage : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void aLicenceIsPreviewedInstalledAndRemoved()
    {
        OpenPage open;
        Badge badge;
        connect(&open.page, &Page::badgeChanged, this, [&badge](const Badge &notified) { badge = notified; });
        WAIT_TO_SEE(open.page, u"node-a|No licence|"_s);
        WAIT_TO_SEE(open.page, u"With a valid licence"_s);
        open.token.setPlainText(u"hello"_s);
        WAIT_TO_SEE(open.page, u"Not a valid licence"_s);
        drop(open.page, u"huge"_s);
        WAIT_TO_SEE(open.page, u"is too large"_s);
        drop(open.page, u"foreign"_s);
        WAIT_TO_SEE(open.page, u"This licence cannot be installed"_s);
        QVERIFY(!open.install.isEnabled());

        open.token.setPlainText(textOfFile(u"short"_s).insert(70, u"\r\n "_s));
        WAIT_TO_SEE(open.page, u"Customer|–|<b>Büro</b>|"_s);
        saveScreenshots(*open.page.window(), u"licence-preview"_s);
        QVERIFY(touch(u"kill"_s));
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(fileNamed(u"killed"_s)), 30'000);
        press(open.page, u"Install"_s);
        QVERIFY(!open.token.toPlainText().isEmpty());
        QVERIFY(touch(u"start"_s));
        QTRY_VERIFY2_WITH_TIMEOUT(open.token.toPlainText().isEmpty() || visibleText(open.page).contains("may have been applied"_L1),
                                  qPrintable(visibleText(open.page)), 60'000);
        if (!open.token.toPlainText().isEmpty()) { // the request was sent before the node failure was detected
            press(open.page, u"Check again"_s);
            QTRY_VERIFY_WITH_TIMEOUT(open.install.isEnabled(), 60'000);
            open.install.click();
        }
        WAIT_TO_SEE(open.page, u"|Installed|<b>Büro</b>|"_s);
        WAIT_TO_SEE(open.page, u"node-a|Valid|"_s);
        WAIT_TO_SEE(open.page, u"in the last 30 days: 1."_s);
        WAIT_TO_SEE(open.page, u"Expires soon."_s);
        QTRY_COMPARE(badge.text, u"12 d"_s);
        QCOMPARE(badge.state, State::Warning);

        press(open.page, u"Remove licence…"_s);
        WAIT_TO_SEE(open.page, u"Dashboards and alerts keep working"_s);
        press(open.page, u"Remove licence"_s);
        WAIT_TO_SEE(open.page, u"|Removed|<b>Büro</b>|"_s);
        QCOMPARE(badge.state, State::None);
        open.page.disconnect(this);
    }

    void aRenamedSiteRequestsALicenceByFile()
    {
        OpenPage open;
        WAIT_TO_SEE(open.page, u"changed from old.example to new.example"_s);
        WAIT_TO_SEE(open.page, u"|Host renamed|"_s);
        open.page.saveRequest(fileNamed(u"request.json"_s));
        WAIT_TO_SEE(open.page, u"to the licence issuer"_s);
        QProcess vendor;
        vendor.setStandardOutputFile(fileNamed(u"answer"_s));
        vendor.start(qEnvironmentVariable("MDASH_ISSUER"),
                     {u"reissue"_s, fileNamed(u"request.json"_s), u"--key"_s, qEnvironmentVariable("MDASH_KEY")});
        QVERIFY(vendor.waitForFinished() && vendor.exitCode() == 0);
        drop(open.page, u"answer"_s);
        WAIT_TO_SEE(open.page, u"URL|http://old.example/|http://new.example/|"_s);
        saveScreenshots(*open.page.window(), u"licence-renamed"_s);
        press(open.page, u"Install"_s);
        WAIT_TO_SEE(open.page, u"Status\nValid\n"_s);
    }
};

QTEST_MAIN(tst_LicencePage)
#include "tst_licencepage.moc"

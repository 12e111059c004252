// Focus, steady layout and the questions before risky changes.
#include "shellkit.h"
#include "widgets/buttons.h"
#include "widgets/chart.h"
#include "widgets/detailpane.h"

#include <QCheckBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTimer>
#include <QTreeWidget>

using namespace mdash;
using namespace mdash::console;
using namespace mdash::console::shelltest;

class tst_Flow : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        prepareApplication();
        m_window = &m_console.emplace(Profile{.name = u"lab"_s, .nodes = {nodeUrl()}}).cluster->window();
        WAIT_TO_SEE(*m_window, u"node-a|"_s);
    }

    void cleanupTestCase() { m_console.reset(); }

    void chartsOfferEveryStoredRange()
    {
        const Page &page = *m_window->page(u"overview"_s);
        auto &range = part<QComboBox>(page, u"Time range"_s);
        range.setCurrentIndex(range.count() - 1);
        const auto &chart = part<Chart>(page, u"Requests/s"_s);
        QTRY_COMPARE_WITH_TIMEOUT(chart.visible().to - chart.visible().from, 24 * 3'600'000, timeoutMs);
    }

    void aJumpFocusesTheList_whichHasTheWholeWidthUntilARowIsSelected()
    {
        part<QTreeWidget>(*m_window, u"Pages"_s).setFocus();
        run(*m_window, u"mdash://lab/users"_s);
        WAIT_TO_SEE(*m_window, u"kim|"_s);
        const RowsView &list = shownTable(*m_window, u"Users"_s);
        QCOMPARE(m_window->focusWidget(), &list);
        QTRY_COMPARE(list.width(), list.parentWidget()->width());

        part<QTreeWidget>(*m_window, u"Pages"_s).setFocus();
        keys(*m_window, "Ctrl+F");
        QTest::keyClicks(m_window->focusWidget(), u"admin"_s);
        QTest::keyClick(m_window->focusWidget(), Qt::Key_Down);
        QCOMPARE(m_window->url().object, u"admin"_s);
        QVERIFY(m_window->page(u"users"_s)->findChild<DetailPane *>()->isVisible());
    }

    void disablingOneselfAsks_withoutMovingTheList_andTheFocusReturns()
    {
        m_window->visit({.page = u"users"_s, .object = u"admin"_s});
        RowsView &list = shownTable(*m_window, u"Users"_s);
        QTRY_COMPARE_WITH_TIMEOUT(list.selectedKeys().size(), 1, timeoutMs);
        list.setFocus();
        const QPoint before = list.mapTo(m_window, QPoint());
        press(*m_window, u"Disable"_s);
        WAIT_TO_SEE(*m_window, u"your own account"_s);
        QCoreApplication::processEvents();
        QCOMPARE(list.mapTo(m_window, QPoint()), before);
        QTest::keyClick(QApplication::activeModalWidget(), Qt::Key_Escape);
        QCOMPARE(m_window->focusWidget(), &list);
    }

    void awsFieldsFollowTheirSwitch()
    {
        m_window->go(u"data-sources"_s);
        press(*m_window, u"Add data source…"_s);
        QVERIFY(!part<QLineEdit>(*m_window, u"AWS region"_s).isVisible());
        part<QCheckBox>(*m_window, u"AWS SigV4 authentication"_s).click();
        QVERIFY(part<QLineEdit>(*m_window, u"AWS region"_s).isVisible());
        QVERIFY(pressAndAnswer(u"Cancel"_s, u"Discard and close"_s));
    }

    void aFormAsksBeforeItDropsAnEdit_data()
    {
        QTest::addColumn<QString>("page");
        QTest::addColumn<QString>("action");
        QTest::addColumn<QString>("field");
        QTest::newRow("data source") << u"data-sources"_s << u"Add data source…"_s << u"Name"_s;
        QTest::newRow("contact point") << u"alerting/contact-points"_s << u"New contact point"_s << u"Name"_s;
        QTest::newRow("silence") << u"alerting/silences"_s << u"New silence…"_s << u"Comment"_s;
        QTest::newRow("team") << u"teams"_s << u"Add team…"_s << u"Name"_s;
    }
    void aFormAsksBeforeItDropsAnEdit()
    {
        QFETCH(QString, page);
        QFETCH(QString, action);
        QFETCH(QString, field);
        m_window->go(page);
        QTRY_COMPARE_WITH_TIMEOUT(m_window->page(page)->progress(), Page::Progress::Ready, timeoutMs);
        press(*m_window, action);
        QVERIFY(!pressAndAnswer(u"Cancel"_s, u"Discard and close"_s));

        press(*m_window, action);
        const QPointer<QLineEdit> input =
            &part<QLineEdit>(*m_window, [&](const QLineEdit &each) { return each.isVisible() && each.accessibleName() == field; });
        QTest::keyClicks(input, u"mine"_s);
        QVERIFY(pressAndAnswer(u"Cancel"_s, u"Cancel"_s));
        QVERIFY(input && input->isVisible() && input->text() == u"mine"_s);
        QVERIFY(pressAndAnswer(u"Cancel"_s, u"Discard and close"_s));
        QVERIFY(!input || !input->isVisible());
    }

    void downLeadsFromEverySearchToItsRows()
    {
        for (const QString &page : {u"audit"_s, u"alerting/rules"_s, u"alerting/ha"_s}) {
            m_window->go(page);
            keys(*m_window, "Ctrl+F");
            QVERIFY2(qobject_cast<QLineEdit *>(m_window->focusWidget()), qPrintable(page));
            QTest::keyClick(m_window->focusWidget(), Qt::Key_Down);
            QVERIFY2(qobject_cast<RowsView *>(m_window->focusWidget()), qPrintable(page));
        }
    }

    void enterSubmitsAFormFromATextField_butNotFromAChoice()
    {
        QWidget form;
        QLineEdit text(&form);
        QComboBox choice(&form);
        choice.setEditable(true);
        QPushButton save(&form);
        submitByKeys(form, save);
        const QSignalSpy saved(&save, &QPushButton::clicked);
        for (QWidget *field : std::initializer_list<QWidget *>{&text, &choice}) {
            field->setFocus();
            QTest::keyClick(field, Qt::Key_Return);
            QCOMPARE(saved.size(), 1);
        }
    }

    void jobsKeepTheirHeight_andShowTheWholeReason()
    {
        Jobs &jobs = m_console->cluster->jobs();
        const QString reason = u"It is in use."_s.repeated(20);
        part<QWidget>(*m_window, u"jobs"_s).show();
        const auto heightAfterAFailure = [&] {
            jobs.fail(jobs.start(u"Delete"_s), {ErrorCode::Conflict, reason});
            QCoreApplication::processEvents();
            return shownTable(*m_window, u"Jobs"_s).height();
        };
        const int first = heightAfterAFailure();
        for (int job = 0; job < 10; ++job)
            QCOMPARE(heightAfterAFailure(), first);
        QVERIFY(part<QPlainTextEdit>(*m_window, u"Why the job failed"_s).toPlainText().contains(reason));
    }

private:
    /// Returns whether @p button opened a dialog.
    bool pressAndAnswer(const QString &button, const QString &answer)
    {
        bool wasAsked = false;
        const QObject whilePressing;
        QTimer::singleShot(0, &whilePressing, [&] {
            if (QWidget *dialog = QApplication::activeModalWidget()) {
                wasAsked = true;
                saveScreenshots(*dialog, u"unsaved-form"_s);
                press(*dialog, answer);
            }
        });
        press(*m_window, button);
        return wasAsked;
    }

    std::optional<Started> m_console;
    MainWindow *m_window = nullptr;
};

QTEST_MAIN(tst_Flow)
#include "tst_flow.moc"

// The pages of alerting, used as a person does. test_alerting.py sets the scene, and looks at what the nodes stored.
#include "windowkit.h"

#include <QFileDialog>
#include <QPlainTextEdit>
#include <QTabWidget>
#include <QTextBlock>

#include <csignal>

using namespace mdash;
using namespace mdash::console;

namespace {

/// A console on one page, with a tester on each model of the pages of alerting.
struct Opened : Started
{
    explicit Opened(const QString &id) : Started({.name = u"lab"_s, .nodes = {nodeUrl()}}, id), window(cluster->window())
    {
        window.resize(1400, 900);
        for (const char *each : {"rules", "silences", "contact-points", "policies", "ha"}) {
            for (const RowsView *view : page(QString::fromLatin1(each)).findChildren<RowsView *>())
                testers.push_back(std::make_unique<QAbstractItemModelTester>(view->model()));
        }
    }
    [[nodiscard]] Page &page(const QString &name) const
    {
        return part<Page>(window, [&name](const Page &each) { return each.place().id == u"alerting/"_s + name; });
    }

    MainWindow &window;
    std::vector<std::unique_ptr<QAbstractItemModelTester>> testers;
};

/// Selects the first row with a cell that is @p text.
bool choose(const QWidget &page, const QString &table, const QString &text)
{
    auto &view = part<RowsView>(page, table);
    for (int column = 0; column < view.model()->columnCount(); ++column) {
        const QModelIndexList found = view.model()->match(view.model()->index(0, column), Qt::DisplayRole, text, 1, Qt::MatchExactly);
        if (!found.isEmpty()) {
            view.setCurrentIndex(found.first());
            return true;
        }
    }
    return false;
}

void showTab(const QWidget &page, const QString &text)
{
    auto &tabs = part<QTabWidget>(page, [](const QTabWidget &) { return true; });
    for (int i = 0; i < tabs.count(); ++i) {
        if (tabs.tabText(i) == text)
            tabs.setCurrentIndex(i);
    }
}

QLineEdit &field(const QWidget &page, const QString &name, const QString &text = {})
{
    return part<QLineEdit>(page,
                           [&](const QLineEdit &each) { return each.isVisible() && each.accessibleName() == name && each.text() == text; });
}

void retype(QPlainTextEdit &editor, const QString &before, const QString &after)
{
    editor.moveCursor(QTextCursor::Start);
    QVERIFY(editor.find(before, QTextDocument::FindCaseSensitively));
    editor.insertPlainText(after);
}

} // namespace

class tst_Alerting : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void rules()
    {
        const Opened console(u"alerting/rules"_s);
        Page &page = console.page(u"rules"_s);
        QString badge;
        connect(&page, &Page::badgeChanged, &page, [&badge](const Badge &now) { badge = now.text; });
        const auto forget = qScopeGuard([&page] { disconnect(&page, &Page::badgeChanged, &page, nullptr); });
        page.showObject(u"cpu"_s);
        WAIT_TO_SEE(page, u"1–100 of 104"_s);
        WAIT_TO_SEE(page, u"Firing|alertname=<b>CPU</b> & more, "_s);
        WAIT_TO_SEE(page, u"|1/1|"_s);
        WAIT_TO_SEE(page, u"|node-"_s);
        QTRY_COMPARE(badge, u"2"_s);
        savePictures(console.window, u"alert-rules"_s);
        showTab(page, u"History"_s);
        WAIT_TO_SEE(page, u"|Normal|Firing|"_s);
        WAIT_TO_SEE(page, u"B=9, C=1|"_s);
        showTab(page, u"Who was told"_s);
        WAIT_TO_SEE(page, u"ops|"_s);
        showTab(page, u"Query"_s);
        WAIT_TO_SEE(page, u"C (condition)|Expression|–|threshold B gt [5]|"_s);
        showTab(page, u"YAML"_s);
        QTRY_VERIFY_WITH_TIMEOUT(part<QPlainTextEdit>(page, u"YAML"_s).toPlainText().contains(QRegularExpression(u"uid: .?cpu"_s)), 15'000);

        press(page, u"Next"_s);
        WAIT_TO_SEE(page, u"101–104 of 104"_s);
        page.showObject(u"tool007"_s);
        WAIT_TO_SEE(page, u"A tool defines this rule"_s);
        QVERIFY(!part<QAction>(page, [](const QAction &each) { return each.text() == "Edit"_L1; }).isEnabled());
        enter(page, u"Search"_s, u"team=db mem"_s);
        QTRY_VERIFY_WITH_TIMEOUT(choose(page, u"Alert rules"_s, u"Memory"_s), 15'000);
        press(page, u"Delete…"_s);
        press(page, u"Move to the bin"_s);
        WAIT_TO_SEE(page, u"Moved to the bin: Memory."_s);
        QTRY_VERIFY_WITH_TIMEOUT(!seenIn(page).contains("|Memory|"_L1), 15'000);
        press(page, u"Undo"_s);
        QTRY_VERIFY_WITH_TIMEOUT(choose(page, u"Alert rules"_s, u"Memory"_s), 15'000);

        auto &editor = part<QPlainTextEdit>(page, u"Definition"_s);
        press(page, u"Edit"_s);
        WAIT_TO_SEE(page, u"Editing version"_s);
        retype(editor, u"\"Memory\""_s, u"Mine"_s);
        press(page, u"Save"_s);
        WAIT_TO_SEE(page, u"is no JSON"_s);
        QVERIFY(editor.textCursor().block().text().contains("Mine"_L1));
        retype(editor, u"Mine"_s, u"\"Mine\""_s);
        press(page, u"Pause"_s); // a change that the edit does not know of
        WAIT_TO_SEE(page, u"Paused|Memory|"_s);
        press(page, u"Save"_s);
        WAIT_TO_SEE(page, u"isPaused: false → true"_s);
        savePictures(console.window, u"alert-conflict"_s);
        press(page, u"Save over it"_s);
        WAIT_TO_SEE(page, u"|Mine|"_s);
    }

    void silences()
    {
        const Opened console(u"alerting/rules"_s);
        Page &rules = console.page(u"rules"_s), &page = console.page(u"silences"_s);
        rules.showObject(u"disk"_s);
        QTRY_VERIFY_WITH_TIMEOUT(choose(rules, u"Instances"_s, u"Firing"_s), 15'000);
        press(rules, u"Silence…"_s);
        WAIT_TO_SEE(rules, u"Matches one alert now."_s);
        field(rules, u"Label"_s, u"alertname"_s).clear();
        WAIT_TO_SEE(rules, u"That is everything that fires."_s);
        press(rules, u"Silence"_s);
        WAIT_TO_SEE(rules, u"A silence needs a comment."_s);
        savePictures(console.window, u"alert-silence"_s);
        field(rules, u"Label"_s).setText(u"alertname"_s);
        enter(rules, u"Comment"_s, u"<i>Moving</i> it"_s);
        WAIT_TO_SEE(rules, u"|Silenced|"_s);
        WAIT_TO_SEE(rules, u"|1/1|1|"_s);

        console.window.go(u"alerting/silences"_s);
        QTRY_VERIFY_WITH_TIMEOUT(choose(page, u"Silences"_s, u"Active"_s), 15'000);
        WAIT_TO_SEE(page, u"alertname=Disk is full"_s);
        const auto end = [&page] {
            return part<RowsView>(page, u"Silences"_s).model()->index(0, 4).data(KeyedModel::OrderRole).toLongLong();
        };
        const qint64 before = end();
        part<QAction>(page, [](const QAction &each) { return each.text() == "Extend by a day"_L1; }).trigger();
        QTRY_COMPARE_WITH_TIMEOUT(end(), before + 86'400'000, 15'000);
        press(page, u"Expire…"_s);
        WAIT_TO_SEE(page, u"keeps them quiet: 1."_s);
        savePictures(console.window, u"alert-silences"_s);
        press(page, u"Expire now"_s);
        WAIT_TO_SEE(page, u"Expired|"_s);
    }

    void contactPointsAndPolicies()
    {
        const Opened console(u"alerting/contact-points"_s);
        Page &points = console.page(u"contact-points"_s), &policies = console.page(u"policies"_s);
        WAIT_TO_SEE(points, u"|Delivered|"_s);
        part<RowsView>(points, u"Contact points"_s).selectAll();
        press(points, u"Test"_s);
        WAIT_TO_SEE(points, u"Test messages that arrived: 1 of 2."_s);
        savePictures(console.window, u"alert-contact-points"_s);

        console.window.go(u"alerting/policies"_s);
        WAIT_TO_SEE(policies, u"nights|22:00–24:00 · monday:friday|"_s);
        field(policies, u"Label"_s).setText(u"team"_s);
        field(policies, u"Value"_s).setText(u"web"_s);
        press(policies, u"Add label"_s);
        QTRY_COMPARE(policies.focusWidget(), &field(policies, u"Label"_s));
        field(policies, u"Label"_s).setText(u"severity"_s);
        field(policies, u"Value"_s).setText(u"high"_s);
        WAIT_TO_SEE(policies, u"pager||0s|2s|4h|muted: nights|"_s);
        const QAbstractItemModel &tree = *part<RowsView>(policies, u"Policies"_s).model();
        QCOMPARE(tree.index(0, 1, tree.index(0, 0, tree.index(0, 0))).data().toString(), u"Takes it"_s);
        savePictures(console.window, u"alert-policies"_s);
    }

    void ha()
    {
        const Opened console(u"alerting/ha"_s);
        Page &page = console.page(u"ha"_s);
        QTRY_VERIFY_WITH_TIMEOUT(choose(page, u"Notifications"_s, u"Delivery unknown"_s), 15'000);
        WAIT_TO_SEE(page, u"|Firing: alertname="_s);
        WAIT_TO_SEE(page, u"|Try 1: Delivered"_s);
        savePictures(console.window, u"alert-ha"_s);
        press(page, u"It has arrived"_s);
        WAIT_TO_SEE(page, u"All told."_s);
        const QString incident = qEnvironmentVariable("MDASH_INCIDENT");
        press(page, u"Export incident…"_s);
        auto &dialog = shown<QFileDialog>();
        Q_EMIT dialog.fileSelected(incident);
        dialog.close();
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(incident), 15'000);
        part<QComboBox>(page, u"Result"_s).setCurrentText(u"Queued"_s);
        QTRY_COMPARE_WITH_TIMEOUT(part<RowsView>(page, u"Notifications"_s).model()->rowCount(), 0, 15'000);

        showTab(page, u"Simulate"_s);
        WAIT_TO_SEE(page, u"node-3|Ready"_s);
        press(page, u"node-1"_s);
        WAIT_TO_SEE(page, u"takes it: node-2, node-3."_s);
        savePictures(console.window, u"alert-simulation"_s);
        press(page, u"node-2"_s);
        press(page, u"node-3"_s);
        WAIT_TO_SEE(page, u"Nobody evaluates, and nobody sends."_s);

        showTab(page, u"Test from each node"_s);
        auto &point = part<QComboBox>(page, u"Contact point"_s);
        QTRY_COMPARE_WITH_TIMEOUT(point.currentText(), u"ops"_s, 15'000);
        press(page, u"Send a test from each node"_s);
        WAIT_TO_SEE(page, u"Test messages that arrived: 3 of 3."_s);
        point.setCurrentText(u"pager"_s);
        press(page, u"Send a test from each node"_s);
        WAIT_TO_SEE(page, u"Test messages that arrived: 0 of 3."_s);
        savePictures(console.window, u"alert-test"_s);
    }

    void aNodeIsLost()
    {
        const Opened console(u"alerting/rules"_s);
        Page &page = console.page(u"rules"_s);
        page.showObject(u"lag"_s);
        WAIT_TO_SEE(page, u"alertname=Lag"_s);
        QTRY_VERIFY_WITH_TIMEOUT(console.cluster->client().nodes().size() >= 3, 15'000);
        press(page, u"Edit"_s);
        WAIT_TO_SEE(page, u"Editing version 1"_s);
        retype(part<QPlainTextEdit>(page, u"Definition"_s), u"\"Lag\""_s, u"\"Lag, saved once\""_s);
        const int node = qEnvironmentVariableIntValue("MDASH_NODE_PID");
        QVERIFY(node > 1 && ::kill(node, SIGSTOP) == 0); // it takes the request, and never answers
        press(page, u"Save"_s);
        WAIT_TO_SEE(page, u"|Lag, saved once|"_s);

        console.window.go(u"alerting/ha"_s);
        QTRY_VERIFY_WITH_TIMEOUT(seenIn(console.page(u"ha"_s)).contains("Gone: node-"_L1), 60'000);
        savePictures(console.window, u"alert-ha-lost"_s);
    }
};

QTEST_MAIN(tst_Alerting)
#include "tst_alerting.moc"

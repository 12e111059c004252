// The alerting pages, driven as by a user. test_alerting.py sets up the data and checks what the nodes stored.
#include "keyboardreach.h"
#include "models/alertingrows.h"
#include "pages/alerting/rules/alertrulerows.h"
#include "pages/overview/clustermap.h"
#include "widgets/chart.h"
#include "windowkit.h"

#include <QCheckBox>
#include <QClipboard>
#include <QDateTime>
#include <QDateTimeEdit>
#include <QFileDialog>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QTabWidget>
#include <QTextBlock>

#include <csignal>

using namespace mdash;
using namespace mdash::console;

namespace {

/// A console that shows one page, with a model tester on each model of the alerting pages.
struct Opened : Started
{
    explicit Opened(const QString &id) : Started({.name = u"lab"_s, .nodes = {nodeUrl()}}, id), window(cluster->window())
    {
        window.resize(1400, 900);
        for (const char *each : {"rules", "instances", "silences", "contact-points", "policies", "ha"}) {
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

/// Selects the first row that has a cell equal to @p text.
bool choose(const QWidget &page, const QString &table, const QString &text)
{
    auto &view = part<RowsView>(page, table);
    for (int column = 0; column < view.model()->columnCount(); ++column) {
        const QModelIndexList found = view.model()->match(view.model()->index(0, column), Qt::DisplayRole, text, 1, Qt::MatchExactly);
        if (!found.isEmpty()) {
            view.selectionModel()->setCurrentIndex(found.first(), QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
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

QAction &action(const QWidget &page, const QString &text)
{
    return part<QAction>(page, [&text](const QAction &each) { return each.text() == text; });
}

void fill(const QWidget &page, const QString &name, const QString &text)
{
    part<QLineEdit>(page, name).setText(text);
}

/// Replaces a text in the routing document, as another writer would. Returns false if the change was not stored.
bool changeConcurrently(const Opened &console, const QByteArray &before, const QByteArray &after)
{
    const QString path = u"/api/alertmanager/grafana/config/api/v1/alerts"_s;
    ClusterClient &client = console.cluster->client();
    std::optional<bool> isStored;
    QObject context;
    client.send({.path = path}, &context, [&](const Result<ApiResponse> &read) {
        const std::string body = read.value_or(ApiResponse()).body.replace(before, after).toStdString();
        client.send(ApiCall::submit("POST", path, body), &context,
                    [&](const Result<ApiResponse> &response) { isStored = response.has_value(); });
    });
    return QTest::qWaitFor([&] { return isStored.has_value(); }, hangLimit) && *isStored;
}

#define WAIT_UNTIL(condition) QTRY_VERIFY2_WITH_TIMEOUT(condition, qPrintable(visibleText(page)), hangLimit)

/// Whether the button @p text is disabled, and @p page shows @p reason.
bool isBlocked(const QWidget &page, const QString &text, const QString &reason)
{
    const auto &button =
        part<QAbstractButton>(page, [&text](const QAbstractButton &each) { return each.isVisible() && each.text() == text; });
    return !button.isEnabled() && visibleText(page).contains(reason);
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
        WAIT_TO_SEE(page, u"Firing|host=a, team=db|9||"_s);
        WAIT_TO_SEE(page, u"|1/1|"_s);
        WAIT_TO_SEE(page, u"|node-"_s);
        QTRY_COMPARE(badge, u"2"_s);
        WAIT_UNTIL(!page.findChildren<Chart *>().isEmpty());
        QVERIFY(std::ranges::count(page.findChild<Chart *>()->visible().thresholds, 5.0, &view::ThresholdBand::value) > 0);
        saveScreenshots(console.window, u"alert-rules"_s);
        showTab(page, u"History"_s);
        WAIT_TO_SEE(page, u"|Firing|host=a, team=db|A=9, B=9, C=1|Normal|"_s);
        const auto &timeline = part<QWidget>(page, [](const QWidget &each) { return each.inherits("mdash::console::StateTimeline"); });
        QVERIFY(timeline.isVisible() && timeline.accessibleDescription().startsWith("Instances: 1. State changes: 1."_L1));
        WAIT_UNTIL(visibleText(page).contains(QRegularExpression(uR"(\|1/1\|Ops › cpu\|0\|.*\|\d+ ms\|in [\d.]+ s\|)"_s)));
        auto &grouping = part<QComboBox>(page, u"Grouping"_s);
        for (const auto &[choice, group] :
             {std::pair(u"By data source"_s, u"Firing|PROM (100)|"_s), std::pair(u"By state"_s, u"|Firing (2)|"_s),
              std::pair(u"By folder and group"_s, u" › cpu (1)|"_s)}) {
            grouping.setCurrentText(choice);
            WAIT_TO_SEE(page, group);
            QCOMPARE(part<RowsView>(page, u"Alert rules"_s).selectedKeys(), QStringList{u"cpu"_s});
        }
        saveScreenshots(console.window, u"alert-history"_s);
        grouping.setCurrentIndex(0);
        showTab(page, u"Notifications"_s);
        WAIT_TO_SEE(page, u"ops|"_s);
        showTab(page, u"Query"_s);
        WAIT_TO_SEE(page, u"C (condition)|Expression|–|threshold B gt [5]|"_s);
        showTab(page, u"YAML"_s);
        QTRY_VERIFY_WITH_TIMEOUT(part<QPlainTextEdit>(page, u"YAML"_s).toPlainText().contains(QRegularExpression(u"uid: .?cpu"_s)),
                                 hangLimit);

        press(page, u"Next"_s);
        WAIT_TO_SEE(page, u"101–104 of 104"_s);
        page.showObject(u"tool007"_s);
        WAIT_TO_SEE(page, u"This rule is provisioned through the API"_s);
        QVERIFY(!action(page, u"Edit JSON"_s).isEnabled());
        enter(page, u"Search"_s, u"team=db mem"_s);
        QTRY_VERIFY_WITH_TIMEOUT(choose(page, u"Alert rules"_s, u"Memory"_s), hangLimit);
        press(page, u"Delete…"_s);
        press(page, u"Delete"_s);
        WAIT_TO_SEE(page, u"Deleted: Memory."_s);
        QTRY_VERIFY_WITH_TIMEOUT(!visibleText(page).contains("|Memory|"_L1), hangLimit);
        press(page, u"Undo"_s);
        QTRY_VERIFY_WITH_TIMEOUT(choose(page, u"Alert rules"_s, u"Memory"_s), hangLimit);

        auto &editor = part<QPlainTextEdit>(page, u"Definition"_s);
        press(page, u"Edit JSON"_s);
        WAIT_TO_SEE(page, u"Editing version"_s);
        retype(editor, u"\"Memory\""_s, u"Mine"_s);
        QVERIFY(isBlocked(page, u"Save"_s, u"is not valid JSON"_s));
        retype(editor, u"Mine"_s, u"\"Mine\""_s);
        QCOMPARE(page.unsavedChanges(), QStringList{u"Alert rule Memory"_s});
        press(page, u"Pause"_s); // a change made after the editor loaded the rule
        WAIT_TO_SEE(page, u"Paused|Memory|"_s);
        press(page, u"Save"_s);
        WAIT_TO_SEE(page, u"isPaused: false → true"_s);
        saveScreenshots(console.window, u"alert-conflict"_s);
        press(page, u"Overwrite"_s);
        WAIT_TO_SEE(page, u"|Mine|"_s);
        showTab(page, u"Versions"_s);
        WAIT_UNTIL(part<QPlainTextEdit>(page, u"Versions"_s).toPlainText().contains(u"  - \"Memory\"\n  + \"Mine\""_s));
    }

    void instancesOfAllRules()
    {
        const Opened console(u"alerting/instances"_s);
        Page &page = console.page(u"instances"_s);
        WAIT_TO_SEE(page, u"Disk is full (1)|Firing|"_s);
        QCOMPARE(part<RowsView>(page, u"Instances of all rules"_s).model()->rowCount(), 2);
        QVERIFY(!action(page, u"Silence…"_s).isEnabled());
        page.showFiltered(u"rule:cpu"_s);
        auto &list = part<RowsView>(page, u"Instances of all rules"_s);
        QVERIFY(list.isExpanded(list.rows().index(0, 0)));
        list.setCurrentIndex(list.rows().index(0, 0, list.rows().index(0, 0)));
        QCOMPARE(list.currentIndex().data().toString(), u"host=a, team=db"_s);
        WAIT_TO_SEE(page, u"Value\n9\n"_s);
        WAIT_TO_SEE(page, u"Summary\nCheck the cpu"_s);
        press(page, u"Copy labels"_s);
        QVERIFY(QGuiApplication::clipboard()->text().startsWith("alertname=<b>CPU</b> & more, "_L1));
        press(page, u"Silence…"_s);
        WAIT_TO_SEE(page, u"Matches one alert now."_s);
        saveScreenshots(console.window, u"alert-instances"_s);
        press(page, u"Go to rule"_s);
        QTRY_COMPARE_WITH_TIMEOUT(part<RowsView>(console.page(u"rules"_s), u"Alert rules"_s).selectedKeys(), QStringList{u"cpu"_s},
                                  hangLimit);
    }

    void instancesAreDistinguishable()
    {
        const auto instance = [](const char *mode, const QString &state, const AlertLabels &measured) {
            return ListedInstance{.labels = {{"alertname", "CPU"}, {"env", "prod"}, {"grafana_folder", "Ops"}, {"mode", mode}},
                                  .state = state,
                                  .value = u"1e+00"_s,
                                  .measured = measured};
        };
        QStringList shown;
        for (const Row &row : alertInstanceRows({instance("idle", u"Alerting"_s, {{"A", "75.25"}, {"B", "75.25"}}),
                                                 instance("user", u"Alerting (NoData)"_s, {{"A", "1"}, {"B", "2"}}),
                                                 instance("nice", u"Error (Error)"_s, {})},
                                                std::nullopt))
            shown.append(u"%1|%2|%3|%4"_s.arg(row.cells[0].text, row.cells[1].chips.join(u' '), row.cells[2].text, row.cells[3].text));
        QCOMPARE(shown, (QStringList{u"Firing|mode=idle env=prod|75.25|Unknown"_s,
                                     u"Firing (No data)|mode=user env=prod|A=1, B=2|Unknown"_s, u"Error|mode=nice env=prod|–|Unknown"_s}));
    }

    void aRuleIsNotShownAsNormalBeforeItsFirstEvaluation()
    {
        RuleListEntry rule;
        rule.state = u"normal"_s;
        QCOMPARE(alertRuleRows({rule}, {}).at(0).cells[0].state, State::Ok);
        rule.notEvaluated = true;
        QCOMPARE(alertRuleRows({rule}, {}).at(0).cells[0].text, u"Not evaluated yet"_s);
        QCOMPARE(alertRuleRows({rule}, {}).at(0).cells[0].state, State::Unknown);
        rule.state = u"paused"_s;
        QCOMPARE(alertRuleRows({rule}, {}).at(0).cells[0].text, u"Paused"_s);
    }

    void aRuleIsCreated()
    {
        const Opened console(u"alerting/rules"_s);
        Page &page = console.page(u"rules"_s);
        WAIT_TO_SEE(page, u"1–100 of 104"_s);
        press(page, u"New rule…"_s);
        WAIT_UNTIL(part<QComboBox>(page, u"Folder"_s).currentText() == "Ops"_L1 && part<QComboBox>(page, u"Data source"_s).count() > 0);
        part<QComboBox>(page, u"Data source"_s).setCurrentText(u"PROM"_s);
        QCOMPARE(keyboardFaultsFrom(field(page, u"Title"_s)), QStringList());
        QVERIFY(isBlocked(page, u"Create rule"_s, u"Title is required."_s));
        for (const auto &[name, text] : {std::pair("Title", "Lag"), {"Group", "zz"}, {"Query", "memory"}, {"Threshold", "1,000"}})
            fill(page, QString::fromLatin1(name), QString::fromLatin1(text));
        QVERIFY(isBlocked(page, u"Create rule"_s, u"The threshold is “1,000”, expected a number"_s));
        fill(page, u"Threshold"_s, u"1.5"_s);
        fill(page, u"Pending period"_s, u"soon"_s);
        QVERIFY(isBlocked(page, u"Create rule"_s, u"Pending period is “soon”"_s));
        fill(page, u"Pending period"_s, u"5m"_s);
        part<QComboBox>(page, u"Condition"_s).setCurrentText(u"Last value is below"_s);
        field(page, u"Label"_s).setText(u"team"_s);
        field(page, u"Value"_s).setText(u"new"_s);
        fill(page, u"Title"_s, QString(191, u'x'));
        press(page, u"Create rule"_s);
        WAIT_TO_SEE(page, u"title has 191 characters"_s);
        saveScreenshots(console.window, u"alert-new-rule"_s);
        fill(page, u"Title"_s, u"<i>Little</i> memory"_s);
        press(page, u"Create rule"_s);
        WAIT_TO_SEE(page, u"|<i>Little</i> memory|"_s);
        WAIT_TO_SEE(page, u"pending period 5 min"_s);
        QCOMPARE(part<RowsView>(page, u"Alert rules"_s).selectedKeys().size(), 1);
    }

    void silences()
    {
        const Opened console(u"alerting/rules"_s);
        Page &rules = console.page(u"rules"_s), &page = console.page(u"silences"_s);
        rules.showObject(u"disk"_s);
        QTRY_VERIFY_WITH_TIMEOUT(choose(rules, u"Instances"_s, u"Firing"_s), hangLimit);
        press(rules, u"Silence…"_s);
        WAIT_TO_SEE(rules, u"Matches one alert now."_s);
        auto &onlyRule = part<QCheckBox>(rules, [](const QCheckBox &each) { return each.text() == u"Only the rule Disk is full"_s; });
        field(rules, u"Label"_s, u"alertname"_s).clear();
        onlyRule.click();
        WAIT_TO_SEE(rules, u"This silences all firing alerts."_s);
        press(rules, u"Create silence"_s);
        WAIT_TO_SEE(rules, u"The value “Disk is full” has no label name."_s);
        saveScreenshots(console.window, u"alert-silence"_s);
        field(rules, u"Label"_s).setText(u"alertname"_s);
        onlyRule.click();
        QVERIFY(isBlocked(rules, u"Create silence"_s, u"A silence needs a comment."_s));
        enter(rules, u"Comment"_s, u"<i>Moving</i> it"_s);
        WAIT_TO_SEE(rules, u"Suppressed|host=a, team=db|9|Silence|"_s);
        WAIT_TO_SEE(rules, u"|1/1|Ops › disk|1|"_s);
        console.window.go(u"alerting/silences"_s);
        QTRY_VERIFY_WITH_TIMEOUT(choose(page, u"Silences"_s, u"Active"_s), hangLimit);
        WAIT_TO_SEE(page, u"Active|Rule: Disk is full, alertname=Disk is full"_s);
        const auto end = [&page] {
            return part<RowsView>(page, u"Silences"_s).model()->index(0, 4).data(KeyedModel::SortRole).toLongLong();
        };
        const qint64 before = end();
        action(page, u"Extend by a day"_s).trigger();
        QTRY_COMPARE_WITH_TIMEOUT(end(), before + 86'400'000, hangLimit);
        press(page, u"Expire…"_s);
        WAIT_TO_SEE(page, u"suppresses them: 1."_s);
        saveScreenshots(console.window, u"alert-silences"_s);
        press(page, u"Expire now"_s);
        WAIT_TO_SEE(page, u"Expired|"_s);

        press(page, u"Duplicate…"_s);
        part<QComboBox>(page, u"Start"_s).setCurrentText(u"At a later time"_s);
        auto &start = part<QDateTimeEdit>(page, u"Local time"_s);
        start.setDate({2020, 6, 1});
        QVERIFY(isBlocked(page, u"Create silence"_s, u"is in the past"_s));
        start.setDate({2090, 6, 1});
        saveScreenshots(console.window, u"alert-silence-later"_s);
        press(page, u"Create silence"_s);
        WAIT_TO_SEE(page, u"Scheduled|Rule: Disk is full, "_s);
    }

    void contactPointsAndPolicies()
    {
        const Opened console(u"alerting/contact-points"_s);
        Page &points = console.page(u"contact-points"_s), &policies = console.page(u"policies"_s);
        WAIT_TO_SEE(points, u"|Delivered|"_s);
        part<RowsView>(points, u"Contact points"_s).selectAll();
        press(points, u"Test"_s);
        WAIT_TO_SEE(points, u"Test notifications delivered: 1 of 2."_s);
        saveScreenshots(console.window, u"alert-contact-points"_s);

        console.window.go(u"alerting/policies"_s);
        showTab(policies, u"Mute timings"_s);
        WAIT_TO_SEE(policies, u"nights|22:00–24:00 · monday:friday|"_s);
        showTab(policies, u"Notification policies"_s);
        field(policies, u"Label"_s).setText(u"team"_s);
        field(policies, u"Value"_s).setText(u"web"_s);
        press(policies, u"Add label"_s);
        QTRY_COMPARE(policies.focusWidget(), &field(policies, u"Label"_s));
        field(policies, u"Label"_s).setText(u"severity"_s);
        field(policies, u"Value"_s).setText(u"high"_s);
        WAIT_TO_SEE(policies, u"pager||0s|2s|4h|muted: nights|"_s);
        const QAbstractItemModel &tree = *part<RowsView>(policies, u"Policies"_s).model();
        QCOMPARE(tree.index(0, 0, tree.index(0, 0, tree.index(0, 0))).data().toString(), u"severity = high (matches)"_s);
        QCOMPARE(tree.index(0, 1, tree.index(0, 0)).data().toString(), u"(ops)"_s);
        QCOMPARE(tree.index(0, 5, tree.index(0, 0)).data().toString(), u"(4h)"_s);
        saveScreenshots(console.window, u"alert-policies"_s);
    }

    void aContactPointIsCreatedAndChanged()
    {
        const Opened console(u"alerting/contact-points"_s);
        Page &page = console.page(u"contact-points"_s);
        WAIT_TO_SEE(page, u"pager|Webhook|"_s);
        action(page, u"New contact point"_s).trigger();
        fill(page, u"Name"_s, u"ops"_s);
        part<QComboBox>(page, u"Type"_s).setCurrentText(u"Slack"_s);
        QCOMPARE(part<QLineEdit>(page, u"Token"_s).echoMode(), QLineEdit::Password);
        console.window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&console.window));
        part<QLineEdit>(page, u"Name"_s).setFocus();
        QTest::keySequence(page.focusWidget(), QKeySequence::Undo);
        QCOMPARE(page.focusWidget(), &field(page, u"Name"_s, u"ops"_s));
        QVERIFY(isBlocked(page, u"Save"_s, u"URL is required."_s));
        fill(page, u"URL (required)"_s, qEnvironmentVariable("MDASH_RECEIVER"));
        fill(page, u"Authorization credentials"_s, u"kept-secret"_s);
        fill(page, u"Signing secret"_s, u"removed-secret"_s);
        press(page, u"Send a test"_s);
        WAIT_TO_SEE(page, u"Test notifications delivered: 1 of 1."_s);
        press(page, u"Save"_s);
        WAIT_TO_SEE(page, u"The name ops is already in use."_s);
        fill(page, u"Name"_s, u"<b>chat</b>"_s);
        press(page, u"Save"_s);
        WAIT_UNTIL(visibleText(page).contains("<b>chat</b>|Webhook|"_L1) && action(page, u"Edit the contact point"_s).isEnabled());

        action(page, u"Edit the contact point"_s).trigger();
        QCOMPARE(field(page, u"Authorization credentials"_s).placeholderText(), u"Stored, and not shown"_s);
        press(page, u"Remove the stored value: Signing secret"_s);
        fill(page, u"Title"_s, u"{{ template \"my.title\" . }}"_s);
        QVERIFY(changeConcurrently(console, R"("disableResolveMessage":false)", R"("disableResolveMessage":true)"));
        press(page, u"Save"_s);
        WAIT_TO_SEE(page, u"admin saved a change at"_s);
        WAIT_TO_SEE(page, u"integrations[0].disableResolveMessage: false → true"_s);
        saveScreenshots(console.window, u"alert-contact-point"_s);
        press(page, u"Overwrite"_s);
        WAIT_UNTIL(!visibleText(page).contains("Integration 1"_L1));

        const qint64 savedAt = QDateTime::currentMSecsSinceEpoch(); // the other writer changed pager, too
        WAIT_UNTIL(page.respondedAt() > savedAt && choose(page, u"Contact points"_s, u"pager"_s));
        action(page, u"Delete the contact point…"_s).trigger();
        WAIT_TO_SEE(page, u"because it is used by: the policy severity = high."_s);
        action(page, u"Edit the contact point"_s).trigger();
        fill(page, u"Name"_s, u"on call"_s);
        press(page, u"Save"_s);
        WAIT_TO_SEE(page, u"on call|Webhook|"_s);
    }

    void aTemplateIsCreatedAndDeleted()
    {
        const Opened console(u"alerting/contact-points"_s);
        Page &page = console.page(u"contact-points"_s);
        showTab(page, u"Templates"_s);
        WAIT_UNTIL(choose(page, u"Templates"_s, u"of a tool"_s));
        WAIT_TO_SEE(page, u"so it is read-only here"_s);
        QVERIFY(!action(page, u"Edit the template"_s).isEnabled() && !action(page, u"Delete the template…"_s).isEnabled());
        action(page, u"New template"_s).trigger();
        QVERIFY(isBlocked(page, u"Save"_s, u"Enter a name."_s));
        fill(page, u"Name"_s, u"mine"_s);
        retype(part<QPlainTextEdit>(page, u"Text"_s), u"{{ end }}"_s, u"{{ end"_s);
        press(page, u"Save"_s);
        WAIT_TO_SEE(page, u"template_files.mine"_s);
        press(page, u"Undo"_s);
        WAIT_TO_SEE(page, u"firing: TestAlert"_s);
        saveScreenshots(console.window, u"alert-template"_s);
        press(page, u"Save"_s);
        WAIT_UNTIL(part<RowsView>(page, u"Templates"_s).selectedKeys() == QStringList{u"mine"_s});

        markProduction(console.window);
        action(page, u"Delete the template…"_s).trigger();
        WAIT_TO_SEE(page, u"It is used by: the contact point &lt;b&gt;chat&lt;/b&gt;.<li>This is a production cluster. Type mine"_s);
        enter(page, u"Name to confirm"_s, u"mine"_s);
        WAIT_UNTIL(visibleText(page).contains("Deleted: mine."_L1) && !visibleText(page).contains("mine|"_L1));
        press(page, u"Undo"_s);
        WAIT_TO_SEE(page, u"mine|{{ define"_s);
    }

    void policiesAndMuteTimingsAreChanged()
    {
        const Opened console(u"alerting/policies"_s);
        Page &page = console.page(u"policies"_s);
        showTab(page, u"Mute timings"_s);
        WAIT_UNTIL(choose(page, u"Mute timings"_s, u"nights"_s));
        action(page, u"Delete mute timing…"_s).trigger();
        WAIT_TO_SEE(page, u"because it is used by: the policy severity = high."_s);
        action(page, u"Edit mute timing"_s).trigger();
        fill(page, u"Name"_s, u"late"_s);
        fill(page, u"Times of day"_s, u"0:00-6:00, 22:00-25:00"_s);
        press(page, u"Save"_s);
        WAIT_TO_SEE(page, u"expected start_time before end_time"_s);
        saveScreenshots(console.window, u"alert-timing"_s);
        fill(page, u"Times of day"_s, u"0:00-6:00"_s);
        press(page, u"Save"_s);
        WAIT_UNTIL(visibleText(page).contains(u"late|00:00–06:00 · monday:friday|"_s) && action(page, u"Edit mute timing"_s).isEnabled());

        showTab(page, u"Notification policies"_s);
        auto &tree = part<RowsView>(page, u"Policies"_s);
        const auto titleAt = [&tree](int position) {
            return tree.model()->index(position, 0, tree.model()->index(0, 0)).data(Qt::DisplayRole).toString().remove(u" (matches)"_s);
        };
        field(page, u"Label"_s).setText(u"team"_s);
        field(page, u"Value"_s).setText(u"web"_s);
        action(page, u"New policy"_s).trigger();
        QCOMPARE(page.focusWidget(), &field(page, u"Label"_s));
        QTest::keyClicks(page.focusWidget(), u"team"_s);
        field(page, u"Value"_s).setText(u"web"_s);
        part<QComboBox>(page, u"Contact point"_s).setCurrentText(u"<b>chat</b>"_s);
        fill(page, u"Group by"_s, u"team, host"_s);
        fill(page, u"Group wait"_s, u"60s"_s);
        part<QListWidget>(page, u"Mute timings"_s).item(0)->setCheckState(Qt::Checked);
        action(page, u"Move policy up"_s).trigger();
        QCOMPARE(page.unsavedChanges(), QStringList{u"Edit policies"_s});
        WAIT_TO_SEE(page, u"<b>chat</b>|team=web|1m|2s|4h|muted: late|"_s); // routed by the draft
        saveScreenshots(console.window, u"alert-policy"_s);
        QVERIFY(tree.selectKey(u"/1/"_s));
        action(page, u"Delete policy…"_s).trigger();
        WAIT_TO_SEE(page, u"or else to ops.<li>Child policies that are also deleted: 1."_s);
        press(page, u"Delete"_s);
        QCOMPARE(titleAt(1), QString());
        press(page, u"Undo"_s);
        press(page, u"Undo"_s);
        QCOMPARE(titleAt(1), u"team = web"_s);
        press(page, u"Redo"_s);
        QCOMPARE(titleAt(1), u"team =~ db|web"_s);
        QVERIFY(changeConcurrently(console, "monday:friday", "monday:thursday")); // a different section, so there is no conflict
        press(page, u"Save"_s);
        WAIT_UNTIL(!visibleText(page).contains("This is a draft"_L1) && page.unsavedChanges().isEmpty());
        showTab(page, u"Mute timings"_s);
        WAIT_TO_SEE(page, u"monday:thursday"_s);

        action(page, u"Edit mute timing"_s).trigger();
        fill(page, u"Days of the week"_s, u"sunday"_s);
        QVERIFY(changeConcurrently(console, "monday:thursday", "sunday")); // as after a save whose response was lost
        press(page, u"Save"_s);
        WAIT_UNTIL(!visibleText(page).contains("Time interval 1"_L1));
    }

    void aNamedTreeIsCreatedAndDeleted()
    {
        const Opened console(u"alerting/policies"_s);
        Page &page = console.page(u"policies"_s);
        const auto isStored = [&] { return !visibleText(page).contains("This is a draft"_L1) && page.unsavedChanges().isEmpty(); };
        WAIT_UNTIL(action(page, u"New policy tree"_s).isEnabled());
        action(page, u"New policy tree"_s).trigger();
        fill(page, u"Name of the tree"_s, u"payments"_s);
        saveScreenshots(console.window, u"alert-named-tree"_s);
        press(page, u"Save"_s);
        WAIT_UNTIL(isStored() && visibleText(page).contains("Policy tree payments"_L1));
        QVERIFY(part<RowsView>(page, u"Policies"_s).selectKey(u"/0/"_s));
        action(page, u"Delete policy…"_s).trigger();
        press(page, u"Delete"_s);
        press(page, u"Save"_s);
        WAIT_UNTIL(isStored() && !visibleText(page).contains("Policy tree payments"_L1));
    }

    void theOverviewPredictsTheLossOfSelectedNodes_byMouseAndByKeyboard()
    {
        const Opened console(u"overview"_s);
        auto &map = part<ClusterMap>(console.window, [](const ClusterMap &) { return true; });
        QTRY_VERIFY_WITH_TIMEOUT(map.accessibleName().contains(u"node-3: Evaluates and sends."_s), hangLimit);
        QVERIFY2(map.accessibleName().contains(QRegularExpression(uR"(PROM: [^,]*\(single point of failure\))"_s)),
                 qPrintable(map.accessibleName()));
        press(console.window, u"Show details"_s);
        WAIT_TO_SEE(console.window, u"node-3|Ready"_s);

        QTest::mouseClick(&map, Qt::LeftButton, {}, map.placeOf(u"node-1"_s).center().toPoint());
        WAIT_TO_SEE(console.window, u"Without node-1:</b> Users are served. Rules are evaluated. Notifications are sent."_s);
        WAIT_TO_SEE(console.window, u"Rules that fail over: "_s);
        saveScreenshots(console.window, u"alert-simulation"_s);
        for (int added = 0; added < 2; ++added) {
            QTest::keyClick(&map, Qt::Key_Down, Qt::ControlModifier);
            QTest::keyClick(&map, Qt::Key_Space);
        }
        WAIT_TO_SEE(console.window, u"node-3:</b> No user is served. No rule is evaluated. No notification is sent."_s);
        QTest::keyClick(&map, Qt::Key_Right);
        WAIT_TO_SEE(console.window, u"The nodes notify from their local copies"_s);
        QTest::keyClick(&map, Qt::Key_Escape);
        QVERIFY(map.selected().empty());
    }

    void aLongColumnOfTheChainKeepsWhatFailsAndWhatIsSelected()
    {
        std::vector<ChainBox> boxes;
        for (int i = 0; i < 50; ++i)
            boxes.push_back(
                {QString::number(i), ChainPart::Kind::Source, QString::number(i), {u"text"_s, {}, i == 40 ? State::Down : State::Ok}});
        const auto titles = [&](const std::set<ChainPart::Kind> &expanded) {
            QStringList all;
            std::ranges::transform(chainColumnsOf(boxes, {u"30"_s}, expanded).front().boxes, std::back_inserter(all), &ChainBox::title);
            return all;
        };
        QCOMPARE(titles({}).join(u'|'), u"0|1|30|40|46 more"_s);
        QCOMPARE(titles({ChainPart::Kind::Source}).size(), 51);
    }

    void aFigureOfTheHaStatusOpensItsNotifications()
    {
        const Opened console(u"alerting/status"_s);
        WAIT_TO_SEE(console.page(u"status"_s), u"2 notifications were due: 1 sent once and on time, 1 failed."_s);
        saveScreenshots(console.window, u"alert-status"_s);
        press(console.page(u"status"_s), u"1\nFailed"_s);
        WAIT_TO_SEE(console.window, u"|<b>CPU</b> & more|ops|Webhook|Delivery unknown|"_s);
        QCOMPARE(part<RowsView>(console.page(u"ha"_s), u"Notifications"_s).model()->rowCount(), 1);
    }

    void ha()
    {
        const Opened console(u"alerting/ha"_s);
        Page &page = console.page(u"ha"_s);
        QTRY_VERIFY_WITH_TIMEOUT(choose(page, u"Notifications"_s, u"Delivery unknown"_s), hangLimit);
        WAIT_TO_SEE(page, u"0 notifications pending, 1 failed."_s);
        WAIT_TO_SEE(page, u"|<b>CPU</b> & more|ops|Webhook|Delivery unknown|"_s);
        WAIT_TO_SEE(page, u"|1|Firing|"_s);
        WAIT_TO_SEE(page, u"Queued for ops (Webhook)\n"_s);
        WAIT_TO_SEE(page, u"Attempt 1 by node-"_s);
        saveScreenshots(console.window, u"alert-ha"_s);
        action(page, u"Mark as delivered"_s).trigger();
        WAIT_TO_SEE(page, u"All notifications delivered."_s);
        const QString incident = qEnvironmentVariable("MDASH_INCIDENT");
        press(page, u"Export incident…"_s);
        auto &dialog = shown<QFileDialog>();
        Q_EMIT dialog.fileSelected(incident);
        dialog.close();
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(incident), hangLimit);
        part<QComboBox>(page, u"Result"_s).setCurrentText(u"Pending (0)"_s);
        QTRY_COMPARE_WITH_TIMEOUT(part<RowsView>(page, u"Notifications"_s).model()->rowCount(), 0, hangLimit);

        showTab(page, u"Test from each node"_s);
        auto &point = part<QComboBox>(page, u"Contact point"_s);
        QTRY_COMPARE_WITH_TIMEOUT(point.currentText(), u"ops"_s, hangLimit);
        press(page, u"Send a test from each node"_s);
        WAIT_TO_SEE(page, u"Test notifications delivered: 3 of 3."_s);
        point.setCurrentText(u"pager"_s);
        press(page, u"Send a test from each node"_s);
        WAIT_TO_SEE(page, u"Test notifications delivered: 0 of 3."_s);
        saveScreenshots(console.window, u"alert-test"_s);
    }

    void failuresBeyondTheFirstPageAreRetriedAndDismissed()
    {
        const Opened console(u"alerting/contact-points"_s);
        Page &points = console.page(u"contact-points"_s), &page = console.page(u"ha"_s);
        WAIT_TO_SEE(points, u"ops|Webhook|2 failed|"_s);
        QVERIFY(choose(points, u"Contact points"_s, u"ops"_s));
        action(points, u"Show problems"_s).trigger();
        WAIT_TO_SEE(page, u"0 notifications pending, 2 failed."_s);
        WAIT_UNTIL(part<RowsView>(page, u"Notifications"_s).model()->rowCount() == 2 &&
                   choose(page, u"Notifications"_s, u"Disk is full"_s));
        WAIT_UNTIL(action(page, u"Retry"_s).isVisible() && action(page, u"Retry"_s).isEnabled());
        action(page, u"Retry"_s).trigger();
        action(page, u"Retry"_s).trigger();
        WAIT_TO_SEE(page, u"0 notifications pending, 1 failed."_s);
        action(page, u"Dismiss all failed…"_s).trigger();
        press(page, u"Dismiss all"_s);
        WAIT_TO_SEE(page, u"Nothing is pending, and no failure needs attention."_s);
        press(page, u"ops"_s); // removes the filter by contact point
    }

    void notificationsAreSearchedOnTheServerAndShowTheirWaits()
    {
        const Opened console(u"alerting/ha"_s);
        Page &page = console.page(u"ha"_s);
        console.window.resize(1280, 720);
        const auto &list = part<RowsView>(page, u"Notifications"_s);
        WAIT_UNTIL(list.model()->rowCount() == 100);
        enter(page, u"Search notifications"_s, u"disk FULL"_s);
        WAIT_UNTIL(list.model()->rowCount() < 100 && choose(page, u"Notifications"_s, u"Disk is full"_s));
        WAIT_TO_SEE(page, u"By cause\n"_s);
        constexpr int nodeColumn = 5;
        QVERIFY(!list.isColumnHidden(nodeColumn) && list.columnViewportPosition(nodeColumn) + list.columnWidth(nodeColumn) <= list.width());
        enter(page, u"To date"_s, u"soon"_s);
        WAIT_TO_SEE(page, u"expected 2026-12-24 or"_s);
        enter(page, u"To date"_s, u"2001-01-01"_s);
        WAIT_UNTIL(!visibleText(page).contains("soon"_L1));
        QCOMPARE(list.model()->rowCount(), 0);
    }

    void aMutedAlertIsMarkedAndAcknowledgedByKeyboard()
    {
        const Opened console(u"alerting/rules"_s);
        WAIT_TO_SEE(console.page(u"rules"_s), u"Muted|Disk is full|"_s);
        Page &page = console.page(u"instances"_s);
        console.window.resize(1280, 720);
        console.window.go(u"alerting/instances"_s);
        WAIT_TO_SEE(page, u"Disk is full (1)|Muted|"_s);
        QVERIFY(!action(page, u"Acknowledge…"_s).isEnabled());
        QVERIFY(QTest::qWaitForWindowActive(&console.window));
        part<RowsView>(page, u"Instances of all rules"_s).setFocus();
        QVERIFY(choose(page, u"Instances of all rules"_s, u"Disk is full (1)"_s));
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_A, Qt::ControlModifier | Qt::ShiftModifier);
        QTest::keyClicks(QApplication::focusWidget(), u"On it"_s);
        saveScreenshots(console.window, u"alert-acknowledge"_s);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        WAIT_TO_SEE(page, u"Disk is full (1)|Acknowledged|"_s);
        press(page, u"Acknowledge…"_s);
        press(page, u"Acknowledge"_s);
        WAIT_TO_SEE(page, u"are already acknowledged"_s);
    }

    void aNodeIsLost()
    {
        const Opened console(u"alerting/rules"_s);
        Page &page = console.page(u"rules"_s);
        page.showObject(u"lag"_s);
        WAIT_TO_SEE(page, u"Normal|host=a, team=db|"_s);
        QTRY_VERIFY_WITH_TIMEOUT(console.cluster->client().nodes().size() >= 3, hangLimit);
        press(page, u"Edit JSON"_s);
        WAIT_TO_SEE(page, u"Editing version 1"_s);
        retype(part<QPlainTextEdit>(page, u"Definition"_s), u"\"Lag\""_s, u"\"Lag, saved once\""_s);
        Page &policies = console.page(u"policies"_s);
        policies.refresh();
        WAIT_UNTIL(action(policies, u"New mute timing"_s).isEnabled());
        action(policies, u"New mute timing"_s).trigger();
        fill(policies, u"Name"_s, u"survivor"_s);
        const int node = qEnvironmentVariableIntValue("MDASH_NODE_PID");
        QVERIFY(node > 1 && ::kill(node, SIGSTOP) == 0); // the node accepts the request but never responds
        press(page, u"Save"_s);
        WAIT_TO_SEE(page, u"|Lag, saved once|"_s);
        console.window.go(u"alerting/policies"_s);
        press(policies, u"Save"_s);
        WAIT_TO_SEE(policies, u"survivor|always|"_s);

        console.window.go(u"alerting/ha"_s);
        QTRY_VERIFY_WITH_TIMEOUT(visibleText(console.page(u"ha"_s)).contains("Nodes that are down: node-"_L1), 60'000);
        saveScreenshots(console.window, u"alert-ha-lost"_s);
    }
};

QTEST_MAIN(tst_Alerting)
#include "tst_alerting.moc"

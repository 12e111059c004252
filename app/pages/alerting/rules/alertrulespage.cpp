#include "pages/alerting/rules/alertrulespage.h"

#include "pages/alerting/common/alertingnotice.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingtexts.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/rules/alertruledetail.h"
#include "pages/alerting/rules/alertruleeditor.h"
#include "pages/alerting/rules/alertrulesearch.h"
#include "pages/alerting/rules/newruleform.h"
#include "pages/alerting/silences/silenceform.h"
#include "widgets/actionbar.h"
#include "widgets/banner.h"
#include "widgets/browserlink.h"
#include "widgets/buttons.h"
#include "widgets/icons.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QSplitter>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

bool mayBePaused(const RuleListEntry &rule)
{
    return rule.provenance.isEmpty() || rule.provenance == "dashboard"_L1;
}

QStringList ruleTitles(const std::vector<RuleListEntry> &rules)
{
    QStringList titles;
    std::ranges::transform(rules, std::back_inserter(titles), &RuleListEntry::title);
    return titles;
}

QString titlesOf(const std::vector<RuleListEntry> &rules)
{
    return firstOfAll(ruleTitles(rules));
}

} // namespace

AlertRulesPage::AlertRulesPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"alerting/rules"_s, tr("Rules"), tr("Alerting"), u"bell"_s}, parent), m_client(client), m_jobs(jobs),
      m_search(new AlertRuleSearch(this)), m_notice(new AlertingNotice(this)), m_incomplete(new Banner(this)),
      m_silence(new SilenceForm(client, jobs, this)), m_newRule(new NewRuleForm(client, jobs, this)), m_list(new AlertRuleList(this)),
      m_detail(new AlertRuleDetail(client, this)), m_editor(new AlertRuleEditor(client, jobs, this))
{
    QSplitter *splitter = listAndDetail(m_list, detailOrForms(m_detail, {m_editor, m_newRule, m_silence}));
    splitter->setSizes({1'150, 1'000});
    createActions();
    m_list->view().enterFrom(*m_search);
    body().addWidget(m_search);
    body().addWidget(m_incomplete);
    body().addWidget(m_notice);
    body().addWidget(splitter, 1);
    connect(m_search, &AlertRuleSearch::changed, this, &AlertRulesPage::refresh);
    connect(m_silence, &SilenceForm::created, this, &AlertRulesPage::refresh);
    connect(m_newRule, &NewRuleForm::created, this, [this](const QString &uid) {
        m_list->view().setFocus();
        m_pendingSelection = uid;
        m_wasSearched = false;
        refresh();
    });
    connect(m_detail, &AlertRuleDetail::messageRequested, this,
            [this](const QString &idempotencyKey) { Q_EMIT pageRequested(u"alerting/ha"_s, idempotencyKey); });
    connect(m_list, &AlertRuleList::selectionMoved, this, [this] {
        const auto rules = selected();
        Q_EMIT objectChanged(rules.size() == 1 ? rules.front().uid : QString(), rules.size() == 1 ? rules.front().title : QString());
        showSelected();
    });
    connect(m_editor, &AlertRuleEditor::closed, this, [this] {
        m_editor->hide();
        m_list->view().setFocus();
        refresh();
    });
    enableActions();
}

void AlertRulesPage::createActions()
{
    QAction *create = new QAction(icon(u"plus"_s), tr("New rule…"), this);
    connect(create, &QAction::triggered, this, [this] {
        const auto rules = selected();
        const RuleListEntry beside = rules.empty() ? RuleListEntry() : rules.front();
        m_newRule->open(beside.folderUid, beside.group);
    });
    addPageAction(primary(needsPermission(changesCluster(create), u"alert.rules:create"_s)));
    m_makeSilence = changesCluster(
        addAction(icon(u"bell-off"_s), tr("Silence…"), this, [this] { m_silence->open(m_detail->matchers(), selected().at(0).title); }));
    m_pause = changesCluster(addAction(icon(u"pause"_s), tr("Pause"), this, [this] { setPaused(true); }));
    m_resume = changesCluster(addAction(icon(u"play"_s), tr("Resume"), this, [this] { setPaused(false); }));
    m_edit = changesCluster(addAction(icon(u"pencil"_s), tr("Edit JSON"), this, &AlertRulesPage::edit));
    m_browse = addAction(icon(u"external-link"_s), tr("Edit in browser"), this, [this] {
        const QString root = m_client.state().node.path(QUrl::FullyEncoded);
        openInBrowser(m_client, m_jobs,
                      root.chopped(root.endsWith(u'/') ? 1 : 0) + u"/alerting/%1/edit"_s.arg(inAlertingPath(selected().at(0).uid)));
    });
    m_delete = changesCluster(addAction(icon(u"trash-2"_s), tr("Delete…"), this, &AlertRulesPage::confirmDelete));
    m_dashboard = addAction(icon(u"layout-dashboard"_s), tr("Open dashboard"), this,
                            [this] { Q_EMIT pageRequested(u"dashboards"_s, selected().at(0).dashboardUid); });
    m_copyLabels = addAction(icon(u"copy"_s), tr("Copy labels"), this,
                             [this] { QGuiApplication::clipboard()->setText(alertLabelsText(m_detail->labels())); });
    for (QAction *action : {m_browse, m_edit, m_makeSilence, m_pause, m_resume, destructive(m_delete), m_dashboard, m_copyLabels}) {
        m_search->actionBar().add(action);
        m_list->view().addRowAction(action);
    }
    for (QAction *action : {m_edit, m_pause, m_resume, m_makeSilence})
        needsPermission(action, u"alert.rules:write"_s);
    needsPermission(m_delete, u"alert.rules:delete"_s);
    m_search->actionBar().showOnlyWithSelection(m_list->view());
    m_list->view().setDefaultAction(m_edit);
}

QStringList AlertRulesPage::unsavedChanges() const
{
    QStringList drafts;
    if (const QString title = m_editor->unsavedRule(); !title.isEmpty())
        drafts.append(tr("Alert rule %1").arg(title));
    if (m_newRule->hasDraft())
        drafts.append(NewRuleForm::tr("New rule"));
    return drafts + m_silence->unsavedDraft();
}

void AlertRulesPage::refresh()
{
    m_silence->refresh();
    const QString query = m_search->query();
    m_client.fetch<RuleListPage>({.path = u"/api/alerting/rules"_s + query}, this, [this, query](const Result<RuleListPage> &page) {
        if (query != m_search->query())
            return;
        if (!page)
            return setFailed(page.error());
        m_rules = page->rules;
        m_search->showCounts(*page);
        showRules();
        findRequested();
        fetchFacts();
    });
    fetchOwners();
    if (m_search->grouping() == RuleGrouping::Source || respondedAt() == 0)
        fetchSourceNames();
    refreshBadge(); // the list's own totals are filtered by the search
}

void AlertRulesPage::refreshBadge()
{
    m_client.fetch<RuleListPage>({.path = u"/api/alerting/rules?limit=0"_s}, this, [this](const Result<RuleListPage> &page) {
        const qint64 firing = page && page->totals.contains(u"firing"_s) ? page->totals.at(u"firing"_s) : 0;
        if (page)
            Q_EMIT badgeChanged(firing > 0 ? Badge{QString::number(firing), State::Firing, u"firing"_s} : Badge{});
    });
}

void AlertRulesPage::showFiltered(const QString &state)
{
    m_search->searchFor({}, state);
}

/// Fetches optional data. The list is still shown if these requests fail.
void AlertRulesPage::fetchFacts()
{
    if (m_rules.empty())
        return setReady();
    QString path = ruleStatesPath + u"?limit_alerts=0"_s;
    for (const RuleListEntry &rule : m_rules)
        path += u"&rule_uid="_s + inAlertingPath(rule.uid);
    m_client.fetch<ListedRuleStates>({.path = path}, this, [this](const Result<ListedRuleStates> &states) {
        m_facts.states.clear();
        for (const ListedRuleStates::Group &group : states ? states->data.groups : std::vector<ListedRuleStates::Group>()) {
            for (const ListedRuleState &state : group.rules)
                m_facts.states[state.uid] = state;
        }
        using Alerts = std::vector<ListedAlert>;
        m_client.fetch<Alerts>(
            {.path = quietAlertsPath}, this, [this, problem = states ? UserText() : states.error().detail](const Result<Alerts> &quiet) {
                m_facts.quiet = quiet ? SuppressedAlerts(*quiet) : std::nullopt;
                const QString missing = quiet || !problem.isEmpty() ? UserText(problem) : quiet.error().detail;
                missing.isEmpty() ? m_incomplete->clear()
                                  : m_incomplete->showMessage(State::Warning, tr("Some columns could not be loaded."), missing);
                showRules();
                showSelected();
                setReady();
            });
    });
}

/// Only server administrators can read the shards. The response covers all organisations.
void AlertRulesPage::fetchOwners()
{
    m_client.fetch<AlertShardsResponse>({.path = u"/api/alerting/shards"_s}, this, [this](const Result<AlertShardsResponse> &shards) {
        if (!shards)
            return;
        m_client.send({.path = u"/api/org"_s}, this, [this, groups = shards->groups](const Result<ApiResponse> &response) {
            const auto org = response.and_then([](const ApiResponse &own) { return JsonDocument::parse(own.body.toStdString()); });
            if (!org)
                return;
            m_facts.owners = groups;
            std::erase_if(m_facts.owners, [id = org->root()["id"].integer()](const AlertGroupOwner &each) { return each.orgId != id; });
            showRules();
        });
    });
}

/// Users who cannot list data sources see uids instead of names.
void AlertRulesPage::fetchSourceNames()
{
    m_client.send({.path = u"/api/datasources"_s}, this, [this](const Result<ApiResponse> &response) {
        const auto sources = response.and_then([](const ApiResponse &good) { return JsonDocument::parse(good.body.toStdString()); });
        for (const JsonValue &source : sources ? sources->root().elements() : std::vector<JsonValue>())
            m_facts.sourceNames.insert(source["uid"].text(), source["name"].text());
        showRules();
    });
}

void AlertRulesPage::showRules()
{
    m_list->showRules(m_rules, m_facts, m_search->grouping());
    enableActions();
}

void AlertRulesPage::showSelected()
{
    const auto rules = selected();
    m_detail->showRule(rules.size() == 1 ? rules.front() : RuleListEntry(), m_facts);
    enableActions();
}

void AlertRulesPage::showObject(const QString &uid)
{
    m_pendingSelection = uid;
    m_wasSearched = false;
    if (respondedAt() > 0)
        findRequested();
}

void AlertRulesPage::findRequested()
{
    if (m_pendingSelection.isEmpty() || m_list->view().selectKey(m_pendingSelection) || m_wasSearched)
        return m_pendingSelection.clear();
    const QString uid = std::exchange(m_pendingSelection, {});
    m_client.fetch<RuleForm>({.path = alertRulePath(uid)}, this, [this, uid](const Result<RuleForm> &form) {
        const auto rule = form.and_then([](const RuleForm &found) { return JsonDocument::parse(found.rule.text); });
        if (!rule)
            return m_notice->showMessage(State::Warning, rule.error().detail);
        m_pendingSelection = uid;
        m_wasSearched = true;
        // otherwise a word could be parsed as a label matcher
        m_search->searchFor(rule->root()["title"].text().replace(u'=', u' ').replace(u'!', u' '));
    });
}

std::vector<RuleListEntry> AlertRulesPage::selected() const
{
    const QStringList keys = m_list->view().selectedKeys();
    std::vector<RuleListEntry> rules;
    std::ranges::copy_if(m_rules, std::back_inserter(rules), [&keys](const RuleListEntry &rule) { return keys.contains(rule.uid); });
    return rules;
}

void AlertRulesPage::enableActions()
{
    const auto rules = selected();
    const bool isOne = rules.size() == 1;
    const bool areOwn = !rules.empty() && std::ranges::all_of(rules, [](const RuleListEntry &rule) { return rule.provenance.isEmpty(); });
    const bool arePausable = std::ranges::all_of(rules, mayBePaused);
    const auto paused = std::ranges::count(rules, u"paused"_s, &RuleListEntry::state);
    m_pause->setEnabled(arePausable && paused < std::ssize(rules));
    m_resume->setEnabled(arePausable && paused > 0);
    m_browse->setEnabled(isOne);
    m_edit->setEnabled(isOne && areOwn && m_editor->isHidden());
    m_delete->setEnabled(areOwn);
    m_makeSilence->setEnabled(isOne);
    m_copyLabels->setEnabled(isOne);
    m_dashboard->setEnabled(isOne && !rules.front().dashboardUid.isEmpty());
}

void AlertRulesPage::submit(const QString &title, std::vector<WriteRequest> requests, const std::function<void(const BatchResults &)> &then)
{
    m_notice->hide();
    runBatch(m_client, m_jobs, this, title, std::move(requests), [this, then](const BatchResults &results) {
        if (then)
            then(results);
        m_notice->showFailure(results);
        refresh();
    });
}

void AlertRulesPage::setPaused(bool isPaused)
{
    const auto rules = selected();
    std::string change;
    JsonWriter json(change);
    json.beginObject().member("paused", isPaused).key("uids").beginArray();
    for (const RuleListEntry &rule : rules)
        json.value(rule.uid);
    json.endArray().endObject();
    submit((isPaused ? tr("Pause %1") : tr("Resume %1")).arg(titlesOf(rules)),
           {{.subject = titlesOf(rules),
             .call = ApiCall::submit("POST", u"/api/alerting/bulk-edit"_s, change),
             .idempotency = WriteRequest::Idempotency::Idempotent}});
}

void AlertRulesPage::edit()
{
    const RuleListEntry rule = selected().at(0);
    m_client.fetch<RuleForm>({.path = alertRulePath(rule.uid)}, this, [this, rule](const Result<RuleForm> &form) {
        if (!form || !form->canEdit)
            return m_notice->showMessage(
                State::Warning, form ? UserText(tr("You do not have permission to edit the rules in the folder %1.").arg(rule.folderTitle))
                                     : form.error().detail);
        if (!m_editor->isHidden()) // the action was triggered twice
            return;
        m_editor->show();
        m_editor->open(rule, *form);
        enableActions();
    });
}

void AlertRulesPage::confirmDelete()
{
    const auto rules = selected();
    qint64 firing = 0;
    for (const RuleListEntry &rule : rules)
        firing += rule.firing;
    QStringList impact{tr("Deleted rules are not evaluated. You can restore them for 30 days.")};
    if (firing > 0)
        impact.append(tr("Firing alerts that will be resolved: %1.").arg(firing));
    m_notice->confirmDestructive(tr("Delete %1?").arg(titlesOf(rules)), impact.join(u'\n'), tr("Delete"), nameToConfirm(ruleTitles(rules)),
                                 [this, rules] { remove(rules); });
}

void AlertRulesPage::remove(const std::vector<RuleListEntry> &rules)
{
    std::vector<WriteRequest> requests;
    for (const RuleListEntry &rule : rules)
        requests.push_back({.subject = rule.title,
                            .call = ApiCall::submit("DELETE", alertRulePath(rule.uid), {}),
                            .idempotency = WriteRequest::Idempotency::NotFoundOnRepeat});
    submit(tr("Delete %1").arg(titlesOf(rules)), requests, [this, rules](const BatchResults &results) {
        std::vector<WriteRequest> back;
        QStringList gone; // incomplete if the job was cancelled
        for (std::size_t i = 0; i < results.size(); ++i) {
            if (!results[i])
                continue;
            const QString path = u"/api/alerting/trash/"_s + inAlertingPath(rules[i].uid) + u"/restore"_s;
            back.push_back({.subject = rules[i].title,
                            .call = ApiCall::submit("POST", path),
                            .idempotency = WriteRequest::Idempotency::NotFoundOnRepeat});
            gone.append(rules[i].title);
        }
        if (gone.isEmpty())
            return;
        m_notice->showMessage(State::Info, tr("Deleted: %1.").arg(firstOfAll(gone)), tr("Undo"),
                              [this, gone, back] { submit(tr("Restore %1").arg(firstOfAll(gone)), back); });
    });
}

} // namespace mdash::console

#include "moc_alertrulespage.cpp"

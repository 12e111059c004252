#include "pages/alerting/silences/silencespage.h"

#include "base/timestamp.h"
#include "models/alertingrows.h"
#include "pages/alerting/common/alertingnotice.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingtexts.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/common/instancelabels.h"
#include "pages/alerting/common/matcherfields.h"
#include "pages/alerting/silences/silenceform.h"
#include "widgets/buttons.h"
#include "widgets/detailpane.h"
#include "widgets/filterbar.h"
#include "widgets/freshness.h"
#include "widgets/icons.h"

#include <QAction>
#include <QMenu>
#include <QSplitter>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

bool isOver(const ListedSilence &silence)
{
    return silence.status.state == "expired"_L1;
}

} // namespace

SilencesPage::SilencesPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"alerting/silences"_s, tr("Silences"), tr("Alerting"), u"bell-off"_s}, parent), m_client(client), m_jobs(jobs),
      m_rows({{u"state"_s, tr("State")},
              {u"matchers"_s, tr("Matchers")},
              {u"alerts"_s, tr("Alerts"), true},
              {.id = u"from"_s, .title = tr("Starts"), .isOptional = true},
              {u"until"_s, tr("Ends")},
              {.id = u"comment"_s, .title = tr("Comment"), .isOptional = true},
              {.id = u"by"_s, .title = tr("Created by"), .isOptional = true}}),
      m_held({{u"labels"_s, tr("Labels")}, {.id = u"since"_s, .title = tr("Since"), .isOptional = true}}),
      m_notice(new AlertingNotice(this)), m_form(new SilenceForm(client, jobs, this)),
      m_view(alertingTable(m_rows, tr("Silences"), 1,
                           tr("No silences. A silence suppresses notifications for a set time. The alerts keep firing."), this)),
      m_heldView(alertingTable(m_held, tr("Silenced alerts"), 0, tr("No firing alert matches."), this)),
      m_detail(new DetailPane(tr("Select a silence to see the alerts that it suppresses."), this))
{
    auto *bar = new FilterBar(*m_view, tr("Filter, such as state:active team"), this);
    createActions(*bar);
    m_detail->addSection(tr("Silenced alerts"), m_heldView, 1);
    body().addWidget(bar);
    body().addWidget(m_notice);
    body().addWidget(listAndDetail(m_view, detailOrForms(m_detail, {m_form})), 1);
    connect(m_view, &RowsView::selectionMoved, this, [this] {
        const auto silences = selected();
        const bool isOne = silences.size() == 1;
        Q_EMIT objectChanged(isOne ? silences.front().id : QString(), isOne ? matchersCell(silences.front()).text : QString());
        showSelected();
    });
    connect(m_form, &SilenceForm::created, this, [this](const QString &id) {
        showObject(id);
        refresh();
    });
    connect(m_heldView, &RowsView::activated, this, [this](const QModelIndex &row) {
        // a uid in parentheses means the alert has no rule
        if (const QString uid = row.data(KeyedModel::ValueRole).toString(); !uid.startsWith(u'('))
            Q_EMIT pageRequested(u"alerting/rules"_s, uid);
    });
    showSelected();
}

void SilencesPage::createActions(FilterBar &bar)
{
    QAction *create = new QAction(icon(u"plus"_s), tr("New silence…"), this);
    connect(create, &QAction::triggered, this, [this] { m_form->open({}); });
    addPageAction(primary(needsPermission(changesCluster(create), u"alert.instances:write"_s)));
    m_again = addAction(icon(u"copy"_s), tr("Duplicate…"), this, [this] {
        const ListedSilence silence = selected().at(0);
        m_form->open(silence.matchers, ruleTitleOf(silence), silence.comment);
    });
    m_extend = new QAction(icon(u"clock"_s), tr("Extend"), this);
    auto *spans = new QMenu(this);
    const std::pair<int, QString> choices[] = {
        {1, tr("Extend by an hour")}, {8, tr("Extend by 8 hours")}, {24, tr("Extend by a day")}, {168, tr("Extend by a week")}};
    for (const auto &choice : choices)
        spans->addAction(needsPermission(
            changesCluster(addAction(choice.second, this, [this, hours = choice.first] { extend(std::chrono::hours(hours)); })),
            u"alert.rules:write"_s));
    m_extend->setMenu(spans);
    m_expire = addAction(icon(u"x"_s), tr("Expire…"), this, &SilencesPage::confirmExpire);
    for (QAction *action : {m_again, m_extend, destructive(m_expire)})
        bar.add(needsPermission(changesCluster(action), u"alert.rules:write"_s));
    m_view->setDefaultAction(m_again);
}

QStringList SilencesPage::unsavedChanges() const
{
    return m_form->unsavedDraft();
}

void SilencesPage::refresh()
{
    using Silences = std::vector<ListedSilence>;
    m_form->refresh();
    m_client.fetch<std::vector<ListedAlert>>({.path = quietAlertsPath}, this, [this](const Result<std::vector<ListedAlert>> &quiet) {
        m_isQuietKnown = quiet.has_value();
        m_suppressed = quiet ? *quiet : std::vector<ListedAlert>();
        showOutcome(*m_heldView, quiet);
        m_client.fetch<Silences>({.path = alertmanagerPath + u"/silences"_s}, this, [this](const Result<Silences> &silences) {
            if (!silences)
                return setFailed(silences.error());
            m_silences = *silences;
            fetchRuleTitles();
        });
    });
}

/// The number of rules per request is limited, so rules whose title is still unknown go first.
void SilencesPage::fetchRuleTitles()
{
    constexpr qsizetype maxPerRequest = 100;
    QStringList uids;
    for (const ListedSilence &silence : m_silences) {
        if (const auto rule = std::ranges::find_if(silence.matchers, namesOneRule); rule != silence.matchers.end())
            m_ruleTitles.contains(rule->value) ? uids.append(rule->value) : uids.prepend(rule->value);
    }
    uids.removeDuplicates();
    uids = uids.mid(0, maxPerRequest);
    if (uids.isEmpty())
        return showSilences();
    QString path = ruleStatesPath + u"?limit_alerts=0"_s;
    for (const QString &uid : std::as_const(uids))
        path += u"&rule_uid="_s + inAlertingPath(uid);
    m_client.fetch<ListedRuleStates>({.path = path}, this, [this, uids](const Result<ListedRuleStates> &states) {
        if (!states)
            return showSilences();
        for (const QString &uid : uids)
            m_ruleTitles.insert(uid, {});
        for (const ListedRuleStates::Group &group : states->data.groups) {
            for (const ListedRuleState &rule : group.rules)
                m_ruleTitles.insert(rule.uid, rule.title);
        }
        showSilences();
    });
}

QString SilencesPage::ruleTitleOf(const ListedSilence &silence) const
{
    const auto rule = std::ranges::find_if(silence.matchers, namesOneRule);
    return rule == silence.matchers.end() ? QString() : m_ruleTitles.value(rule->value);
}

Cell SilencesPage::matchersCell(const ListedSilence &silence) const
{
    QStringList chips;
    for (const ListedMatcher &matcher : silence.matchers) {
        if (!namesOneRule(matcher))
            chips.append(matcher.name + matcherSignOf(matcher) + matcher.value);
        else if (const QString title = m_ruleTitles.value(matcher.value, matcher.value); title.isEmpty())
            chips.prepend(tr("Deleted or hidden rule %1").arg(matcher.value));
        else
            chips.prepend(tr("Rule: %1").arg(title));
    }
    return chipCell(chips);
}

void SilencesPage::showObject(const QString &id)
{
    m_pendingSelection = m_view->selectKey(id) ? QString() : id;
}

void SilencesPage::showSilences()
{
    QHash<QString, qint64> counts;
    for (const ListedAlert &alert : m_suppressed) {
        for (const QString &id : alert.status.silencedBy)
            ++counts[id];
    }
    std::vector<Row> rows;
    for (const ListedSilence &silence : m_silences) {
        const Cell until = alertTimeCell(alertingTimeOf(silence.endsAt));
        const Cell alerts = m_isQuietKnown ? alertCountCell(counts.value(silence.id)) : Cell{tr("Unknown"), -1, State::Unknown};
        rows.push_back({silence.id,
                        {alertStateCell(silence.status.state == "pending"_L1 ? u"scheduled"_s : silence.status.state),
                         matchersCell(silence),
                         silence.status.state == "active"_L1 ? alerts : Cell{u"–"_s, -1},
                         alertTimeCell(alertingTimeOf(silence.startsAt)),
                         silence.isAcknowledgement && !isOver(silence) ? Cell{tr("When resolved"), until.order} : until,
                         {silence.comment.simplified(), {}, State::None, silence.comment},
                         {silence.createdBy, {}}}});
    }
    m_rows.setRows(rows);
    if (!m_pendingSelection.isEmpty())
        showObject(m_pendingSelection);
    showSelected();
    setReady();
}

std::vector<ListedSilence> SilencesPage::selected() const
{
    const QStringList keys = m_view->selectedKeys();
    std::vector<ListedSilence> silences;
    std::ranges::copy_if(m_silences, std::back_inserter(silences), [&keys](const ListedSilence &each) { return keys.contains(each.id); });
    return silences;
}

void SilencesPage::showDetail(const std::vector<ListedSilence> &silences)
{
    std::vector<ListedAlert> held;
    std::ranges::copy_if(m_suppressed, std::back_inserter(held), [&silences](const ListedAlert &alert) {
        return std::ranges::any_of(silences, [&alert](const ListedSilence &each) { return alert.status.silencedBy.contains(each.id); });
    });
    const InstanceLabels shown(held);
    std::vector<Row> rows;
    for (const ListedAlert &alert : held) {
        const Cell labels = held.size() > 1 ? shown.cell(alert.labels) : labelsCell(alert.labels);
        rows.push_back(
            {alert.ruleUid + u'/' + alert.fingerprint, {labels, alertTimeCell(alertingTimeOf(alert.startsAt))}, {}, alert.ruleUid});
    }
    m_held.setRows(rows);
    if (silences.size() != 1)
        return silences.empty() ? m_detail->clear() : m_detail->setDetail(tr("Selected silences: %1").arg(silences.size()), {});
    std::vector<Fact> facts;
    const std::vector<Cell> &cells = m_rows.cells(m_rows.find(silences.front().id));
    for (std::size_t i = 0; i < cells.size(); ++i)
        facts.push_back({m_rows.columns()[i].title, cells[i]});
    const QString rule = ruleTitleOf(silences.front());
    m_detail->setDetail(rule.isEmpty() ? tr("Silence") : rule, facts);
}

void SilencesPage::showSelected()
{
    const auto silences = selected();
    showDetail(silences);
    const bool areRunning = !silences.empty() && std::ranges::none_of(silences, isOver);
    m_again->setEnabled(silences.size() == 1);
    m_expire->setEnabled(areRunning);
    m_extend->setEnabled(areRunning && std::ranges::none_of(silences, &ListedSilence::isAcknowledgement));
    for (QAction *span : m_extend->menu()->actions())
        span->setEnabled(m_extend->isEnabled());
}

void SilencesPage::submit(const QString &title, std::vector<WriteRequest> requests)
{
    m_notice->hide();
    runBatch(m_client, m_jobs, this, title, std::move(requests), [this](const BatchResults &results) {
        m_notice->showFailure(results);
        refresh();
    });
}

void SilencesPage::extend(std::chrono::hours by)
{
    std::vector<WriteRequest> requests;
    for (ListedSilence silence : selected()) {
        silence.endsAt = QString::fromStdString(formatTimestamp(alertingTimeOf(silence.endsAt) + std::chrono::milliseconds(by).count()));
        requests.push_back({matchersCell(silence).text, ApiCall::submit("POST", alertmanagerPath + u"/silences"_s, jsonOf(silence))});
        requests.back().idempotency = WriteRequest::Idempotency::Idempotent;
    }
    submit(tr("Extend silences"), requests);
}

void SilencesPage::confirmExpire()
{
    std::vector<WriteRequest> requests;
    QStringList names;
    for (const ListedSilence &silence : selected()) {
        names.append(u"“%1”"_s.arg(matchersCell(silence).text.left(120)));
        requests.push_back({.subject = matchersCell(silence).text,
                            .call = ApiCall::submit("DELETE", alertmanagerPath + u"/silence/"_s + inAlertingPath(silence.id), {}),
                            .idempotency = WriteRequest::Idempotency::NotFoundOnRepeat});
    }
    const QString impact =
        m_isQuietKnown ? tr("Firing alerts whose notifications resume, unless something else suppresses them: %1.").arg(m_held.rowCount())
                       : tr("Notifications for matching alerts resume. The number of firing alerts is unknown.");
    m_notice->confirmDestructive(tr("Expire the silence of %1?").arg(firstOfAll(names)), impact, tr("Expire now"), {},
                                 [this, requests] { submit(tr("Expire silences"), requests); });
}

} // namespace mdash::console

#include "moc_silencespage.cpp"

#include "pages/alerting/silences/silencespage.h"

#include "base/timestamp.h"
#include "models/alertingrows.h"
#include "pages/alerting/common/alertingnotice.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingtexts.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/common/matcherfields.h"
#include "pages/alerting/silences/silenceform.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"

#include <QAction>
#include <QLabel>
#include <QMenu>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QString matchersOf(const ListedSilence &silence)
{
    QStringList texts;
    std::ranges::transform(silence.matchers, std::back_inserter(texts), listedMatcherText);
    return texts.join(u", "_s);
}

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
              {u"from"_s, tr("From")},
              {u"until"_s, tr("Until")},
              {u"by"_s, tr("Created by")},
              {u"comment"_s, tr("Comment")}}),
      m_held({{u"labels"_s, tr("Labels")}, {u"since"_s, tr("Since")}}), m_notice(new AlertingNotice(this)),
      m_form(new SilenceForm(client, jobs, this)),
      m_view(alertingTable(m_rows, tr("Silences"), 1, tr("No silence is found. A silence keeps alerts from being told for a while."), this))
{
    auto *bar = new FilterBar(*m_view, tr("Filter, such as state:active by:ana web-3"), this);
    RowsView *held =
        alertingTable(m_held, tr("Silenced alerts"), 0, tr("The alerts that the selected silences hold are listed here."), this);
    makeActs(*bar);
    body().addWidget(bar);
    body().addWidget(m_notice);
    body().addWidget(m_form);
    body().addWidget(m_view, 2);
    body().addWidget(alertingHeading(tr("Silenced alerts"), this));
    body().addWidget(held, 1);
    connect(m_view, &RowsView::selectionMoved, this, [this] {
        const auto silences = selected();
        const bool isOne = silences.size() == 1;
        Q_EMIT objectChanged(isOne ? silences.front().id : QString(), isOne ? matchersOf(silences.front()) : QString());
        showSelected();
    });
    connect(m_form, &SilenceForm::made, this, [this](const QString &id) {
        showObject(id);
        refresh();
    });
    connect(held, &RowsView::activated, this, [this](const QModelIndex &row) {
        if (const QString uid = row.data(KeyedModel::ValueRole).toString(); !uid.startsWith(u'(')) // those are alerts without a rule
            Q_EMIT pageWanted(u"alerting/rules"_s, uid);
    });
    showSelected();
}

void SilencesPage::makeActs(FilterBar &bar)
{
    QAction *make = addAction(icon(u"plus"_s), tr("New silence…"), this, [this] { m_form->open({}); });
    m_again = addAction(icon(u"copy"_s), tr("Duplicate…"), this, [this] {
        const ListedSilence silence = selected().at(0);
        m_form->open(silence.matchers, silence.comment);
    });
    m_extend = new QAction(icon(u"clock"_s), tr("Extend"), this);
    auto *spans = new QMenu(this);
    const std::pair<int, QString> choices[] = {
        {1, tr("Extend by an hour")}, {8, tr("Extend by 8 hours")}, {24, tr("Extend by a day")}, {168, tr("Extend by a week")}};
    for (const auto &choice : choices)
        spans->addAction(
            changesCluster(addAction(choice.second, this, [this, hours = choice.first] { extend(std::chrono::hours(hours)); })));
    m_extend->setMenu(spans);
    m_expire = addAction(icon(u"x"_s), tr("Expire…"), this, &SilencesPage::askToExpire);
    for (QAction *action : {make, m_again, m_extend, m_expire})
        bar.add(changesCluster(action));
}

void SilencesPage::refresh()
{
    using Silences = std::vector<ListedSilence>;
    m_form->refresh();
    m_client.ask<std::vector<ListedAlert>>({.path = quietAlertsPath}, this, [this](const Result<std::vector<ListedAlert>> &quiet) {
        m_quiet = quiet.value_or(m_quiet);
        m_client.ask<Silences>({.path = alertmanagerPath + u"/silences"_s}, this, [this](const Result<Silences> &silences) {
            if (!silences)
                return setFailed(silences.error());
            m_silences = *silences;
            showSilences();
            setReady();
        });
    });
}

void SilencesPage::showObject(const QString &id)
{
    m_wanted = m_view->selectKey(id) ? QString() : id;
}

void SilencesPage::showSilences()
{
    constexpr qsizetype longestComment = 60;
    QHash<QString, qint64> counts;
    for (const ListedAlert &alert : m_quiet) {
        for (const QString &id : alert.status.silencedBy)
            ++counts[id];
    }
    std::vector<Row> rows;
    for (const ListedSilence &silence : m_silences) {
        const QString matchers = matchersOf(silence), comment = silence.comment.simplified();
        const Cell until = alertTimeCell(alertingTimeOf(silence.endsAt));
        rows.push_back(
            {silence.id,
             {alertStateCell(silence.status.state == "pending"_L1 ? u"scheduled"_s : silence.status.state),
              {matchers, {}, State::None, matchers},
              alertCountCell(counts.value(silence.id)),
              alertTimeCell(alertingTimeOf(silence.startsAt)),
              silence.isAcknowledgement && !isOver(silence) ? Cell{tr("it resolves"), until.order} : until,
              {silence.createdBy, {}},
              {comment.size() > longestComment ? comment.left(longestComment) + u'…' : comment, {}, State::None, silence.comment}}});
    }
    m_rows.setRows(rows);
    if (!m_wanted.isEmpty())
        showObject(m_wanted);
    showSelected();
}

std::vector<ListedSilence> SilencesPage::selected() const
{
    const QStringList keys = m_view->selectedKeys();
    std::vector<ListedSilence> silences;
    std::ranges::copy_if(m_silences, std::back_inserter(silences), [&keys](const ListedSilence &each) { return keys.contains(each.id); });
    return silences;
}

void SilencesPage::showSelected()
{
    const auto silences = selected();
    std::vector<Row> rows;
    for (const ListedAlert &alert : m_quiet) {
        if (std::ranges::any_of(silences, [&alert](const ListedSilence &each) { return alert.status.silencedBy.contains(each.id); }))
            rows.push_back({alert.ruleUid + u'/' + alert.fingerprint,
                            {{alertLabelsText(alert.labels), {}}, alertTimeCell(alertingTimeOf(alert.startsAt))},
                            {},
                            alert.ruleUid});
    }
    m_held.setRows(rows);
    const bool areRunning = !silences.empty() && std::ranges::none_of(silences, isOver);
    m_again->setEnabled(silences.size() == 1);
    m_expire->setEnabled(areRunning);
    m_extend->setEnabled(areRunning && std::ranges::none_of(silences, &ListedSilence::isAcknowledgement));
    for (QAction *span : m_extend->menu()->actions())
        span->setEnabled(m_extend->isEnabled());
}

void SilencesPage::order(const QString &title, std::vector<Order> orders)
{
    m_notice->hide();
    runOrders(m_client, m_jobs, this, title, std::move(orders), [this](const OrderResults &results) {
        m_notice->tellFailure(results);
        refresh();
    });
}

void SilencesPage::extend(std::chrono::hours by)
{
    std::vector<Order> orders;
    for (ListedSilence silence : selected()) {
        silence.endsAt = QString::fromStdString(formatTimestamp(alertingTimeOf(silence.endsAt) + std::chrono::milliseconds(by).count()));
        orders.push_back({matchersOf(silence), ApiCall::order("POST", alertmanagerPath + u"/silences"_s, jsonOf(silence))});
        orders.back().twice = Order::Twice::Harmless;
    }
    order(tr("Extend silences"), orders);
}

void SilencesPage::askToExpire()
{
    std::vector<Order> orders;
    QStringList comments;
    for (const ListedSilence &silence : selected()) {
        comments.append(silence.comment.isEmpty() ? silence.id : silence.comment);
        orders.push_back({.about = matchersOf(silence),
                          .call = ApiCall::order("DELETE", alertmanagerPath + u"/silence/"_s + inAlertingPath(silence.id), {}),
                          .twice = Order::Twice::FindsNothing});
    }
    m_notice->askToDestroy(tr("Expire %1?").arg(firstOfAll(comments)),
                           tr("Firing alerts that will be told again, unless something else keeps them quiet: %1.").arg(m_held.rowCount()),
                           tr("Expire now"), QString::number(comments.size()), // a silence has no name
                           [this, orders] { order(tr("Expire silences"), orders); });
}

} // namespace mdash::console

#include "moc_silencespage.cpp"

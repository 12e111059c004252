#include "widgets/survivalcard.h"

#include "languages/servertexts.h"
#include "models/writerequests.h"
#include "widgets/actionbar.h"
#include "widgets/freshness.h"
#include "widgets/page.h"
#include "widgets/rowsview.h"
#include "widgets/statelabel.h"

#include <QAction>
#include <QHeaderView>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

namespace {

Cell checkStateCell(CheckState state)
{
    switch (state) {
    case CheckState::Good: return {SurvivalCard::tr("Good"), 2, State::Ok};
    case CheckState::Bad: return {SurvivalCard::tr("At risk"), 0, State::Warning};
    case CheckState::Unknown: break;
    }
    return {SurvivalCard::tr("Unknown"), 1, State::Unknown};
}

/// A group with one check is one row. Each row's value is the id of the check whose evidence it shows.
std::vector<Row> survivalRows(const SurvivalReport &report)
{
    const Cell handled{SurvivalCard::tr("Handled elsewhere"), 3, State::Skipped};
    std::vector<Row> rows;
    int position = 0;
    const auto rowOf = [&](const auto &item, bool isHandled) {
        const QString evidence = serverText(item.evidence);
        return Row{
            item.id,
            {{serverText(item.title), position++}, isHandled ? handled : checkStateCell(item.state), {evidence, {}, State::None, evidence}},
            {},
            item.id};
    };
    for (const SurvivalGroup &group : report.groups) {
        Row row = rowOf(group, std::ranges::all_of(group.checks, [](const SurvivalCheck &check) { return check.handled.has_value(); }));
        for (const SurvivalCheck &check : group.checks)
            row.children.push_back(rowOf(check, check.handled.has_value()));
        const auto worst =
            std::ranges::find_if(group.checks, [&](const SurvivalCheck &check) { return !check.handled && check.state == group.state; });
        if (!group.checks.empty())
            row.value = worst == group.checks.end() ? group.checks.front().id : worst->id;
        if (row.children.size() == 1)
            row.children.clear();
        rows.push_back(std::move(row));
    }
    return rows;
}

} // namespace

SurvivalCard::SurvivalCard(ClusterClient &client, const ClusterStatusFeed &statusFeed, Jobs &jobs, QWidget *parent)
    : Card({}, parent), m_client(client), m_statusFeed(statusFeed), m_jobs(jobs),
      m_rows({{u"check"_s, tr("Check")}, {u"state"_s, tr("State")}, {u"evidence"_s, tr("Evidence")}}), m_summary(new StateLabel(this)),
      m_view(new RowsView(m_rows, this)), m_detail(new QWidget(this)), m_explanation(hintLabel({}, m_detail)),
      m_note(new QLineEdit(m_detail)), m_expected(new QSpinBox(m_detail))
{
    m_view->setAccessibleName(tr("Would it survive?"));
    m_view->setWideColumn(2);
    m_view->setRootIsDecorated(true);
    m_view->setSelectionMode(QAbstractItemView::SingleSelection);
    m_view->sortByColumn(0, Qt::AscendingOrder);
    m_view->showInFull();
    m_view->hide();
    m_summary->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto *head = new QHBoxLayout;
    head->setSpacing(16);
    head->addWidget(new Heading(m_view->accessibleName(), this));
    head->addWidget(m_summary, 1);
    body().addLayout(head);
    body().addWidget(m_view);
    body().addWidget(m_detail);
    createActions();
    createDetail();
    showSelected();
    connect(m_view, &RowsView::selectionMoved, this, &SurvivalCard::showSelected);
}

void SurvivalCard::createActions()
{
    m_setExpected = changesCluster(addAction(tr("Set number"), this, [this] {
        submit(tr("Set the expected number of nodes"),
               {ApiCall::submit("PUT", u"/api/cluster/expected-nodes"_s, jsonOf(ExpectedNodes{m_expected->value()}))});
    }));
    m_retire = changesCluster(addAction(tr("Retire stopped nodes"), this, &SurvivalCard::retireStoppedNodes));
    m_handle = changesCluster(addAction(tr("Mark as handled elsewhere"), this, &SurvivalCard::toggleHandled));
    connect(m_note, &QLineEdit::returnPressed, m_handle, &QAction::trigger);
}

void SurvivalCard::createDetail()
{
    m_explanation->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_note->setAccessibleName(tr("Where it is handled (optional)"));
    m_note->setPlaceholderText(m_note->accessibleName());
    m_note->setMaxLength(200);
    m_expected->setAccessibleName(tr("Expected nodes"));
    m_expected->setRange(0, ExpectedNodes::most);
    m_expected->setPrefix(m_expected->accessibleName() + ": "_L1);
    m_expected->setSpecialValueText(m_expected->prefix() + tr("automatic"));
    auto *bar = new ActionBar(m_detail);
    for (QAction *action : {m_setExpected, m_retire, m_handle})
        bar->add(action);
    auto *row = new QHBoxLayout;
    row->addWidget(m_note, 1);
    row->addWidget(m_expected);
    row->addWidget(bar);
    auto *column = new QVBoxLayout(m_detail);
    column->setContentsMargins({});
    column->addWidget(m_explanation);
    column->addLayout(row);
}

void SurvivalCard::showReport(const Result<SurvivalReport> &report)
{
    showOutcome(*this, report);
    if (!report)
        return m_summary->showMessage(State::Unknown, tr("Unknown"));
    if (report->expectedNodes != m_report.expectedNodes)
        m_expected->setValue(report->expectedNodes);
    m_report = *report;
    m_summary->showMessage(m_report.groups.size() > 1 ? checkStateCell(m_report.state).state : State::None,
                           m_report.summary.isEmpty() ? checkStateCell(m_report.state).text : serverText(m_report.summary));
    m_rows.setRows(survivalRows(m_report));
    m_view->setVisible(!m_report.groups.empty());
    showSelected();
}

const SurvivalCheck *SurvivalCard::selected() const
{
    const QString id = m_view->selectedValues().value(0).toString();
    for (const SurvivalGroup &group : m_report.groups) {
        if (const auto check = std::ranges::find(group.checks, id, &SurvivalCheck::id); check != group.checks.end())
            return &*check;
    }
    return nullptr;
}

void SurvivalCard::showSelected()
{
    const SurvivalCheck *check = selected();
    const bool isAboutNodes = check && check->id == "nodes"_L1;
    m_detail->setVisible(check != nullptr);
    m_handle->setVisible(check != nullptr);
    m_expected->setVisible(isAboutNodes);
    m_setExpected->setVisible(isAboutNodes);
    m_retire->setVisible(isAboutNodes && !stoppedNodes().empty());
    if (!check)
        return;
    const QString advice = check->handled ? tr("%1 marked this as handled elsewhere. %2").arg(check->handled->by, check->handled->note)
                                          : serverText(check->advice);
    m_explanation->setText(u"%1: %2 %3"_s.arg(serverText(check->title), serverText(check->evidence), advice));
    m_note->setVisible(!check->handled);
    m_handle->setText(check->handled ? tr("Check here again") : tr("Mark as handled elsewhere"));
}

void SurvivalCard::toggleHandled()
{
    const SurvivalCheck *check = selected();
    if (!check)
        return;
    const QString path = u"/api/cluster/checks/%1/handled"_s.arg(check->id);
    submit(u"%1: %2"_s.arg(serverText(check->title), m_handle->text()),
           {ApiCall::submit(check->handled ? "DELETE" : "PUT", path, jsonOf(CheckHandling{.note = m_note->text()}))});
    m_note->clear();
}

std::vector<MemberReport> SurvivalCard::stoppedNodes() const
{
    std::vector<MemberReport> nodes = m_statusFeed.cluster().value_or(ClusterReport()).nodes;
    std::erase_if(nodes, [](const MemberReport &node) { return node.state != "gone"_L1; });
    return nodes;
}

void SurvivalCard::retireStoppedNodes()
{
    std::vector<ApiCall> calls;
    for (const MemberReport &node : stoppedNodes())
        calls.push_back(ApiCall::submit("POST", u"/api/cluster/nodes/%1/retire"_s.arg(node.id)));
    submit(m_retire->text(), calls);
}

void SurvivalCard::submit(const QString &title, const std::vector<ApiCall> &calls)
{
    std::vector<WriteRequest> requests;
    requests.reserve(calls.size());
    for (const ApiCall &call : calls)
        requests.push_back({.subject = title, .call = call, .idempotency = WriteRequest::Idempotency::Idempotent});
    m_view->setFocus();
    runBatch(m_client, m_jobs, this, title, std::move(requests), [this](const BatchResults &) { Q_EMIT changeStored(); });
}

} // namespace mdash::console

#include "moc_survivalcard.cpp"

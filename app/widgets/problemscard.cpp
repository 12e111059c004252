#include "widgets/problemscard.h"

#include "languages/servertexts.h"
#include "models/clusterrows.h"
#include "models/writerequests.h"
#include "widgets/actionbar.h"
#include "widgets/buttons.h"
#include "widgets/freshness.h"
#include "widgets/page.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

namespace {

bool isFailedNode(const ClusterProblem &problem)
{
    return problem.id.startsWith("node-failed:"_L1);
}

bool mayBeCrash(const ClusterProblem &problem)
{
    return isFailedNode(problem) || problem.id == "repeated-crashes"_L1 || problem.id == "work-refused"_L1;
}

Row problemRow(const ClusterProblem &problem, int position)
{
    const QStringList levels{ProblemsCard::tr("Critical"), ProblemsCard::tr("At risk"),           ProblemsCard::tr("Unknown"),
                             ProblemsCard::tr("Advice"),   ProblemsCard::tr("Handled elsewhere"), ProblemsCard::tr("Good")};
    const QString subject = problem.check.isEmpty() ? problem.nodes.join(u", "_s) : serverText(problem.check);
    const QString advice = problem.handled
                               ? ProblemsCard::tr("%1 marked this as handled elsewhere. %2").arg(problem.handled->by, problem.handled->note)
                               : serverText(problem.advice);
    return {problem.id,
            {{levels.at(static_cast<int>(problem.level)), position, stateOfLevel(problem.level)},
             {subject, {}},
             {serverText(problem.text), {}},
             {advice, {}}}};
}

} // namespace

ProblemsCard::ProblemsCard(ClusterClient &client, const ClusterStatusFeed &statusFeed, Jobs &jobs, QWidget *parent, QString group)
    : Card({}, parent), m_client(client), m_statusFeed(statusFeed), m_jobs(jobs), m_group(std::move(group)),
      m_rows({{u"state"_s, tr("State")}, {u"subject"_s, tr("Subject")}, {u"finding"_s, tr("Finding")}, {u"advice"_s, tr("What to do")}}),
      m_view(new RowsView(m_rows, this)), m_showsGood(new QCheckBox(tr("Show good checks"), this)), m_detail(new QWidget(this)),
      m_note(new QLineEdit(m_detail)), m_expected(new QSpinBox(m_detail))
{
    m_view->setAccessibleName(m_group.isEmpty() ? tr("Problems") : tr("Checks"));
    m_view->setSelectionMode(QAbstractItemView::SingleSelection);
    m_view->sortByColumn(0, Qt::AscendingOrder);
    m_view->showInFull();
    m_view->hide();
    m_showsGood->setChecked(!m_group.isEmpty());
    m_showsGood->setVisible(m_group.isEmpty());
    createActions();
    createDetail();
    auto *bar = new ActionBar(this);
    bar->add(m_crashes);
    bar->add(m_notify);
    auto *head = new QHBoxLayout;
    head->setSpacing(16);
    head->addWidget(new Heading(m_view->accessibleName(), this), 1);
    head->addWidget(m_showsGood);
    head->addWidget(bar);
    body().addLayout(head);
    m_absence = hintLabel(absenceText(Freshness::NoDatabase), this);
    m_absence->hide();
    body().addWidget(m_absence);
    body().addWidget(m_view);
    body().addWidget(m_detail);
    showSelected();
    connect(m_view, &RowsView::selectionMoved, this, &ProblemsCard::showSelected);
    connect(m_showsGood, &QCheckBox::toggled, this, &ProblemsCard::showRows);
}

void ProblemsCard::createActions()
{
    m_setExpected = changesCluster(addAction(tr("Set number"), this, [this] {
        submit(tr("Set the expected number of nodes"),
               {ApiCall::submit("PUT", u"/api/cluster/expected-nodes"_s, jsonOf(ExpectedNodes{m_expected->value()}))});
    }));
    m_retire = changesCluster(addAction(tr("Retire stopped nodes"), this, &ProblemsCard::retireStoppedNodes));
    m_handle = changesCluster(addAction(tr("Mark as handled elsewhere"), this, &ProblemsCard::toggleHandled));
    m_crashes = addAction(tr("Show crash reports"), this, &ProblemsCard::crashesRequested);
    m_notify = changesCluster(addAction(tr("Notify of problems…"), this, [this] {
        m_client.fetch<ClusterContactPoint>(
            {.path = u"/api/cluster/contact-point"_s}, this, [this](const Result<ClusterContactPoint> &stored) {
                stored ? chooseContactPoint(*stored) : m_jobs.fail(m_jobs.start(tr("Notify of problems")), stored.error());
            });
    }));
    m_notify->setVisible(m_group.isEmpty());
    connect(m_note, &QLineEdit::returnPressed, m_handle, &QAction::trigger);
}

void ProblemsCard::createDetail()
{
    m_note->setAccessibleName(tr("Where it is handled (optional)"));
    m_note->setPlaceholderText(m_note->accessibleName());
    m_note->setMaxLength(200);
    m_expected->setAccessibleName(tr("Expected nodes"));
    m_expected->setRange(0, ExpectedNodes::most);
    m_expected->setPrefix(m_expected->accessibleName() + ": "_L1);
    m_expected->setSpecialValueText(m_expected->prefix() + tr("automatic"));
    auto *bar = new ActionBar(m_detail);
    for (QAction *action : {m_setExpected, m_retire, m_handle}) {
        bar->add(action);
        m_view->addRowAction(action);
    }
    auto *row = new QHBoxLayout(m_detail);
    row->setContentsMargins({});
    row->addWidget(m_note, 1);
    row->addWidget(m_expected);
    row->addWidget(bar);
}

void ProblemsCard::showList(const Result<ProblemList> &list)
{
    const bool lacksDatabase = !m_statusFeed.databaseFault().isEmpty();
    showOutcome(*this, list);
    if (!list && lacksDatabase) { // the last list may be from long before, and contradict what the nodes say now
        m_list.problems.clear();
        showRows();
    }
    m_absence->setVisible(!list && lacksDatabase);
    if (!list)
        return;
    if (list->expectedNodes != m_list.expectedNodes)
        m_expected->setValue(list->expectedNodes);
    m_list = *list;
    m_list.problems.insert(m_list.problems.end(), list->good.begin(), list->good.end());
    showRows();
}

void ProblemsCard::showRows()
{
    std::vector<Row> rows;
    for (const ClusterProblem &problem : m_list.problems) {
        if ((m_group.isEmpty() || problem.group == m_group) && (problem.level != ProblemLevel::Good || m_showsGood->isChecked()))
            rows.push_back(problemRow(problem, static_cast<int>(rows.size())));
    }
    m_rows.setRows(rows);
    m_view->setVisible(!rows.empty());
    setVisible(m_group.isEmpty() || !rows.empty());
    showSelected();
}

const ClusterProblem *ProblemsCard::selected() const
{
    const auto found = std::ranges::find(m_list.problems, m_view->selectedKeys().value(0), &ClusterProblem::id);
    return found == m_list.problems.end() ? nullptr : &*found;
}

void ProblemsCard::showSelected()
{
    const ClusterProblem problem = selected() ? *selected() : ClusterProblem();
    const bool isCheck = !problem.check.isEmpty(), isAboutNodes = problem.id == "nodes"_L1 || isFailedNode(problem);
    m_crashes->setVisible(m_group.isEmpty() && std::ranges::any_of(m_list.problems, mayBeCrash));
    m_detail->setVisible(isCheck || isAboutNodes);
    m_handle->setVisible(isCheck);
    m_expected->setVisible(isAboutNodes);
    m_setExpected->setVisible(isAboutNodes);
    m_retire->setVisible(isAboutNodes && !stoppedNodes().empty());
    m_note->setVisible(isCheck && !problem.handled);
    m_handle->setText(problem.handled ? tr("Check here again") : tr("Mark as handled elsewhere"));
}

void ProblemsCard::toggleHandled()
{
    const ClusterProblem *problem = selected();
    if (!problem)
        return;
    const QString path = u"/api/cluster/checks/%1/handled"_s.arg(problem->id);
    submit(u"%1: %2"_s.arg(serverText(problem->check), m_handle->text()),
           {ApiCall::submit(problem->handled ? "DELETE" : "PUT", path, jsonOf(CheckHandling{.note = m_note->text()}))});
    m_note->clear();
}

void ProblemsCard::chooseContactPoint(const ClusterContactPoint &stored)
{
    const QString now = stored.name.isEmpty()
                            ? tr("Nobody is notified of problems that endanger availability or delivery.")
                            : tr("The contact point %1 of %2 is notified of problems that endanger availability or delivery.")
                                  .arg(stored.name, stored.orgName);
    const QString next = stored.isProvisioned ? tr("A provisioning file makes this choice, so change it there.")
                                              : tr("Choose a contact point of your current organisation.");
    auto *dialog = new QDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Notify of problems"));
    dialog->setMinimumWidth(fontMetrics().averageCharWidth() * 70);
    auto *choice = new QComboBox(dialog);
    choice->setAccessibleName(tr("Contact point"));
    choice->addItem(tr("Nobody"), u""_s);
    for (const QString &name : stored.choices)
        choice->addItem(name, name);
    choice->setCurrentIndex(std::max(0, choice->findData(stored.name)));
    auto *save = new QPushButton(tr("Save"), dialog), *cancel = new QPushButton(tr("Cancel"), dialog);
    save->setEnabled(!stored.isProvisioned);
    auto *column = new QVBoxLayout(dialog);
    column->addWidget(hintLabel(now + u' ' + next, dialog));
    column->addWidget(
        hintLabel(tr("A database outage has its own alert, DatabaseUnavailable, which follows the notification policies."), dialog));
    column->addWidget(choice);
    column->addLayout(buttonRow(save, cancel));
    connect(cancel, &QPushButton::clicked, dialog, &QDialog::reject);
    connect(save, &QPushButton::clicked, dialog, &QDialog::accept);
    connect(dialog, &QDialog::accepted, this, [this, choice] {
        submit(tr("Notify of problems"),
               {ApiCall::submit("PUT", u"/api/cluster/contact-point"_s, jsonOf(ClusterContactPoint{choice->currentData().toString()}))});
    });
    dialog->open();
}

std::vector<MemberReport> ProblemsCard::stoppedNodes() const
{
    std::vector<MemberReport> nodes = m_statusFeed.cluster().value_or(ClusterReport()).nodes;
    std::erase_if(nodes, [](const MemberReport &node) { return node.state != "gone"_L1; });
    return nodes;
}

void ProblemsCard::retireStoppedNodes()
{
    std::vector<ApiCall> calls;
    for (const MemberReport &node : stoppedNodes())
        calls.push_back(ApiCall::submit("POST", u"/api/cluster/nodes/%1/retire"_s.arg(node.id)));
    submit(m_retire->text(), calls);
}

void ProblemsCard::submit(const QString &title, const std::vector<ApiCall> &calls)
{
    std::vector<WriteRequest> requests;
    requests.reserve(calls.size());
    for (const ApiCall &call : calls)
        requests.push_back({.subject = title, .call = call, .idempotency = WriteRequest::Idempotency::Idempotent});
    m_view->setFocus();
    runBatch(m_client, m_jobs, this, title, std::move(requests), [this](const BatchResults &) { Q_EMIT changeStored(); });
}

} // namespace mdash::console

#include "moc_problemscard.cpp"

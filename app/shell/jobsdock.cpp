#include "shell/jobsdock.h"

#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QHBoxLayout>
#include <QToolButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// The selected ones that can be cancelled; while none is selected, the newest that can.
QList<Jobs::Number> jobsToCancel(const Jobs &jobs, const RowsView &view)
{
    QList<Jobs::Number> numbers;
    for (const QVariant &value : view.selectedValues())
        numbers.append(value.toInt());
    const KeyedModel &all = view.rows().source();
    for (int row = all.rowCount() - 1; numbers.isEmpty() && row >= 0; --row) {
        if (const int number = all.index(row, 0).data(KeyedModel::ValueRole).toInt(); jobs.canCancel(number))
            numbers.append(number);
    }
    numbers.removeIf([&jobs](Jobs::Number number) { return !jobs.canCancel(number); });
    return numbers;
}

} // namespace

JobsDock::JobsDock(Jobs &jobs, QWidget *parent) : QDockWidget(tr("Jobs"), parent)
{
    setObjectName(u"jobs"_s);
    auto *view = new RowsView(jobs.rows(), this);
    view->setWideColumn(2);
    view->sortByColumn(0, Qt::DescendingOrder);
    view->setAccessibleName(tr("What was ordered"));
    view->setEmptyText(tr("What you order is listed here with its result."));
    QAction *cancel = addAction(icon(u"circle-x"_s), tr("Cancel the job"), this, [&jobs, view] {
        for (const Jobs::Number number : jobsToCancel(jobs, *view))
            jobs.cancel(number);
    });
    auto *button = new QToolButton(this);
    button->setDefaultAction(cancel);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    auto *content = new QWidget(this);
    auto *row = new QHBoxLayout(content);
    row->setContentsMargins(0, 0, 6, 0);
    row->addWidget(view, 1);
    row->addWidget(button, 0, Qt::AlignTop);
    setWidget(content);
    const auto enable = [&jobs, view, cancel] { cancel->setEnabled(!jobsToCancel(jobs, *view).isEmpty()); };
    connect(view, &RowsView::selectionMoved, this, enable);
    connect(&jobs, &Jobs::changed, this, enable);
    connect(&jobs, &Jobs::changed, this, &QWidget::show);
    enable();
}

} // namespace mdash::console

#include "moc_jobsdock.cpp"

#include "shell/jobsdock.h"

#include "models/errortext.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QBoxLayout>
#include <QClipboard>
#include <QGuiApplication>
#include <QToolButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

JobsDock::JobsDock(Jobs &jobs, QWidget *parent)
    : QDockWidget(tr("Jobs"), parent), m_jobs(jobs), m_view(new RowsView(jobs.rows(), this)), m_buttons(new QVBoxLayout)
{
    setObjectName(u"jobs"_s);
    m_view->setWideColumn(2);
    m_view->sortByColumn(0, Qt::DescendingOrder);
    m_view->setAccessibleName(tr("What was ordered"));
    m_view->setEmptyText(tr("What you order is listed here with its result."));
    auto *content = new QWidget(this);
    auto *row = new QHBoxLayout(content);
    row->setContentsMargins(0, 0, 6, 0);
    row->addWidget(m_view, 1);
    row->addLayout(m_buttons);
    offer(
        u"circle-x"_s, tr("Cancel the job"), [](const Jobs::Job &job) { return bool(job.cancel); },
        [&jobs](const Chosen &chosen) {
            for (const Jobs::Job &job : chosen)
                jobs.cancel(job.number);
        });
    offer(
        u"rotate-ccw"_s, tr("Retry the job"), [](const Jobs::Job &job) { return bool(job.retry); },
        [&jobs](const Chosen &chosen) {
            for (const Jobs::Job &job : chosen)
                jobs.retry(job.number);
        });
    offer(
        u"copy"_s, tr("Copy details"), [](const Jobs::Job &job) { return job.state == State::Down; },
        [](const Chosen &chosen) {
            QStringList texts;
            for (const Jobs::Job &job : chosen)
                texts.append(job.title + u'\n' + errorDetails(job.error));
            QGuiApplication::clipboard()->setText(texts.join(u"\n\n"_s));
        });
    m_buttons->addStretch();
    setWidget(content);
    connect(&jobs, &Jobs::changed, this, &QWidget::show);
    connect(&jobs, &Jobs::changed, this, &QWidget::raise); // it may share its place with the log
}

/// The selected ones that fit; while none is selected, the newest that does.
JobsDock::Chosen JobsDock::chosen(Fits fits) const
{
    const QVariantList selected = m_view->selectedValues();
    Chosen found;
    for (const Jobs::Job &job : m_jobs.all()) {
        if (fits(job) && selected.isEmpty())
            found = {job};
        else if (fits(job) && selected.contains(job.number))
            found.push_back(job);
    }
    return found;
}

void JobsDock::offer(const QString &iconName, const QString &text, Fits fits, std::function<void(const Chosen &)> act)
{
    QAction *action = addAction(icon(iconName), text, this, [this, fits, act = std::move(act)] { act(chosen(fits)); });
    auto *button = new QToolButton(this);
    button->setDefaultAction(action);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    button->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    m_buttons->addWidget(button);
    const auto enable = [this, action, fits] { action->setEnabled(!chosen(fits).empty()); };
    connect(m_view, &RowsView::selectionMoved, this, enable);
    connect(&m_jobs, &Jobs::changed, this, enable);
    enable();
}

} // namespace mdash::console

#include "moc_jobsdock.cpp"

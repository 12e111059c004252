#include "shell/jobsdock.h"

#include "client/clusterclient.h"
#include "models/errortext.h"
#include "shell/receipt.h"
#include "widgets/actionbar.h"
#include "widgets/banner.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QBoxLayout>
#include <QClipboard>
#include <QGuiApplication>
#include <QPlainTextEdit>
#include <QTimer>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

bool hasJobFailed(const Jobs::Job &job)
{
    return job.state == State::Down;
}

} // namespace

JobsDock::JobsDock(Jobs &jobs, Receipt &receipt, QWidget *parent)
    : QDockWidget(tr("Jobs"), parent), m_jobs(jobs), m_receipt(receipt), m_view(new RowsView(jobs.rows(), this)),
      m_buttons(new ActionBar(this))
{
    setObjectName(u"jobs"_s);
    m_view->setWideColumn(2);
    m_view->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored); // its size hint grows with each job
    m_view->setMinimumHeight(m_view->sizeHint().height());
    m_view->sortByColumn(0, Qt::DescendingOrder);
    m_view->setAccessibleName(tr("Jobs"));
    m_view->setEmptyText(tr("Your changes and their results appear here."));
    auto *content = new QWidget(this);
    auto *column = new QVBoxLayout(content);
    column->setContentsMargins(6, 4, 6, 6);
    auto *head = new QHBoxLayout;
    head->addWidget(createReason(), 1);
    head->addWidget(m_buttons);
    column->addLayout(head);
    column->addWidget(m_view, 1);
    addJobAction(
        u"circle-x"_s, tr("Cancel job"), [](const Jobs::Job &job) { return bool(job.cancel); },
        [&jobs](const Chosen &chosen) {
            for (const Jobs::Job &job : chosen)
                jobs.cancel(job.number);
        });
    addJobAction(
        u"rotate-ccw"_s, tr("Retry job"), [](const Jobs::Job &job) { return bool(job.retry); },
        [&jobs](const Chosen &chosen) {
            for (const Jobs::Job &job : chosen)
                jobs.retry(job.number);
        });
    addJobAction(u"copy"_s, tr("Copy details"), &hasJobFailed, [](const Chosen &chosen) {
        QStringList texts;
        for (const Jobs::Job &job : chosen)
            texts.append(job.title + u'\n' + errorDetails(job.error));
        QGuiApplication::clipboard()->setText(texts.join(u"\n\n"_s));
    });
    setWidget(content);
    connect(&jobs, &Jobs::changed, this, &JobsDock::report);
    connect(&receipt, &Receipt::actionTriggered, this, [this] {
        show();
        raise(); // the dock may be tabbed with the log
        m_view->setFocus();
    });
    connect(this, &QDockWidget::visibilityChanged, &receipt, [&receipt](bool isShown) {
        if (isShown)
            receipt.hide();
    });
}

/// Shows in full why the chosen jobs failed, because a cell may be too narrow for that.
QWidget *JobsDock::createReason()
{
    auto *reason = new QPlainTextEdit(this);
    reason->setAccessibleName(tr("Why the job failed"));
    reason->setReadOnly(true);
    reason->setTabChangesFocus(true);
    reason->setFrameShape(QFrame::NoFrame);
    reason->viewport()->setAutoFillBackground(false);
    reason->document()->setDocumentMargin(1);
    reason->setFixedHeight(2 * fontMetrics().lineSpacing() + 8);
    const auto follow = [this, reason] {
        QStringList lines;
        for (const Jobs::Job &job : chosen([](const Jobs::Job &) { return true; })) {
            if (hasJobFailed(job))
                lines.append(tr("%1: %2").arg(job.title, job.result));
        }
        if (const QString text = lines.join(u'\n'); text != reason->toPlainText())
            reason->setPlainText(text);
    };
    connect(m_view, &RowsView::selectionMoved, reason, follow);
    connect(&m_jobs, &Jobs::changed, reason, follow);
    return reason;
}

void JobsDock::showFailure(const Jobs::Job &job)
{
    constexpr qsizetype maxReason = 240; // the dock shows all of it
    const auto showsIt = [&](const Banner *banner) {
        return banner->isVisible() && !m_receipt.isAncestorOf(banner) && banner->accessibleName().contains(job.result.left(maxReason));
    };
    if (job.error.messageId == Jobs::shownByPage || std::ranges::any_of(parentWidget()->findChildren<Banner *>(), showsIt))
        return;
    m_failures = m_receipt.hasFailure() ? m_failures + 1 : 1;
    m_failedTitle = job.title;
    const QString reason = job.result.size() > maxReason ? QString(job.result.left(maxReason) + u'…') : job.result;
    m_receipt.showFailure(tr("Failed: %1.").arg(job.title), reason,
                          m_failures == 1 ? tr("Show jobs") : tr("Show jobs (%1 failed)").arg(m_failures));
}

void JobsDock::report()
{
    QHash<Jobs::Number, QString> results;
    for (const Jobs::Job &job : m_jobs.all()) {
        results.insert(job.number, job.result);
        if (m_results.value(job.number) == job.result)
            continue;
        const bool isUnseenFailure = hasJobFailed(job) && job.error.messageId != ClusterClient::notSent && visibleRegion().isEmpty();
        if (isUnseenFailure)
            QTimer::singleShot(0, this, [this, job] { showFailure(job); }); // after the page has had its turn
        else if (job.isAnnounced && (!m_receipt.hasFailure() || job.title == m_failedTitle))
            m_receipt.showSuccess({}, job.result);
        else if (!m_results.contains(job.number) && job.title == m_failedTitle && m_failures == 1) // the user tries again
            m_receipt.hide();
        Q_EMIT reported(job.state == State::Info && job.hasProgress ? tr("%1: %2").arg(job.title, job.result) : QString());
    }
    m_results = results;
}

/// Returns the selected jobs that satisfy @p fits. Without a selection, returns the newest job that does.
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

void JobsDock::addJobAction(const QString &iconName, const QString &text, Fits fits, std::function<void(const Chosen &)> actionText)
{
    QAction *action = addAction(icon(iconName), text, this, [this, fits, actionText = std::move(actionText)] { actionText(chosen(fits)); });
    m_buttons->add(action);
    m_view->addRowAction(action);
    const auto enable = [this, action, fits] { action->setEnabled(!chosen(fits).empty()); };
    connect(m_view, &RowsView::selectionMoved, this, enable);
    connect(&m_jobs, &Jobs::changed, this, enable);
    enable();
}

} // namespace mdash::console

#include "moc_jobsdock.cpp"

#include "shell/writebar.h"

#include "models/texts.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"

#include <QBoxLayout>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

WriteBar::WriteBar(WriteGuard &guard, const Jobs &jobs, QString cluster, QWidget *parent)
    : QWidget(parent), m_guard(guard), m_jobs(jobs), m_cluster(std::move(cluster)), m_enabled(new Banner(this)),
      m_prompt(new QDialog(this)), m_banner(new Banner(m_prompt)), m_reason(new QLineEdit(m_prompt))
{
    m_reason->setObjectName(u"reason"_s);
    m_reason->setMaxLength(WriteGuard::maxReasonLength);
    m_reason->setPlaceholderText(tr("For example, a ticket number"));
    auto *label = new QLabel(tr("Reas&on"), m_prompt);
    label->setBuddy(m_reason);
    auto *open = primary(new QPushButton(tr("Enable write access for 15 minutes"), m_prompt));
    auto *cancel = new QPushButton(tr("Cancel"), m_prompt);
    auto *column = new QVBoxLayout(m_prompt);
    column->addWidget(m_banner);
    column->addWidget(label);
    column->addWidget(m_reason);
    column->addLayout(buttonRow(open, cancel));
    open->setDefault(true);
    m_prompt->setWindowTitle(tr("Enable write access"));
    m_prompt->setWindowModality(Qt::WindowModal);
    m_prompt->setMinimumWidth(fontMetrics().averageCharWidth() * 80);
    (new QVBoxLayout(this))->addWidget(m_enabled);
    layout()->setContentsMargins({});
    connect(open, &QPushButton::clicked, this, [this] { m_guard.open(m_reason->text()); });
    connect(m_prompt, &QDialog::rejected, &guard, &WriteGuard::decline);
    connect(cancel, &QPushButton::clicked, &guard, &WriteGuard::decline);
    connect(m_enabled, &Banner::actionTriggered, &guard, &WriteGuard::close);
    connect(&guard, &WriteGuard::changed, this, &WriteBar::follow);
    follow();
}

QString WriteBar::prompt() const
{
    if (!m_guard.hasPendingWrites())
        return tr("Enter a reason to enable write access.");
    QStringList titles = m_guard.waitingTitles();
    // fallback for pages that send without a ticket
    if (titles.isEmpty() && !m_jobs.all().empty() && m_jobs.all().back().state == State::Info)
        titles.append(m_jobs.all().back().title);
    return titles.isEmpty() ? tr("Your change has not been applied yet. Enter a reason first.")
                            : tr("Your change has not been applied yet: %1. Enter a reason first.").arg(titles.join(u"; "_s));
}

void WriteBar::follow()
{
    const bool begins = m_guard.isFetching() && m_prompt->isHidden();
    setVisible(m_guard.isOpen());
    const QString keeper = m_guard.isAlone() ? tr("With a token, only the console enforces this, and the reason is not recorded.")
                                             : tr("The reason is recorded in the audit log with each change.");
    if (!m_guard.problem().isEmpty()) {
        m_banner->showMessage(State::Down, tr("Write access was not enabled."), m_guard.problem());
    } else if (m_guard.isFetching()) {
        m_banner->showMessage(State::Warning, tr("%1 is a production cluster.").arg(m_cluster), prompt() + u' ' + keeper);
    } else {
        m_banner->clear();
    }
    if (!m_guard.isOpen() || m_banner->hasMessage()) {
        m_enabled->clear();
    } else {
        m_enabled->showMessage(State::Info, tr("Write access is enabled until %1.").arg(timeText(m_guard.closesAt())),
                               tr("Reason: \"%1\". %2").arg(m_guard.reason(), keeper), tr("Disable write access"));
    }
    m_prompt->setVisible(m_guard.isFetching());
    if (begins) {
        m_reason->setFocus();
        m_reason->selectAll();
    }
}

} // namespace mdash::console

#include "moc_writebar.cpp"

#include "pages/dashboards/dashboarddraft.h"

#include "pages/dashboards/jsoneditor.h"

#include <QTextBlock>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

DashboardDraft::DashboardDraft(ClusterClient &client, Jobs &jobs, const StoredDashboard &stored, QObject *parent)
    : QObject(parent), m_client(client), m_jobs(jobs), m_base(stored), m_newest(stored),
      m_document(JsonEditor::makeDocument(QString::fromStdString(stored.text), this))
{
    connect(m_document, &QTextDocument::modificationChanged, this,
            [this](bool isModified) { set(isModified && m_phase == Phase::Saved ? Phase::Editing : m_phase, m_problem); });
}

/// toPlainText() would make spaces of no-break spaces.
QString DashboardDraft::text() const
{
    return m_document->toRawText().replace(QChar::ParagraphSeparator, u'\n');
}

bool DashboardDraft::isPrecious() const
{
    return m_document->isModified() || m_phase == Phase::Saving;
}

void DashboardDraft::set(Phase phase, const QString &problem)
{
    m_phase = phase;
    m_problem = problem;
    Q_EMIT changed();
}

void DashboardDraft::follow(const StoredDashboard &stored)
{
    const bool isSameDashboard = m_base.id == 0 || stored.id == m_base.id;
    if (m_phase == Phase::Saving || (isSameDashboard && stored.meta.version < m_newest.meta.version))
        return;
    m_newest = stored;
    if (isSameDashboard && stored.meta.version == m_base.meta.version)
        m_base = stored;
    else if (m_document->isModified() && text().toStdString() != stored.text)
        set(Phase::Overtaken);
    else
        takeNewest();
}

/// Replaces only what differs, so that the cursor and the view stay where they are.
void DashboardDraft::takeNewest()
{
    const QString old = text(), now = QString::fromStdString(m_newest.text);
    const auto head = std::mismatch(old.begin(), old.end(), now.begin(), now.end()).first - old.begin();
    const auto tail = std::mismatch(old.rbegin(), old.rend() - head, now.rbegin(), now.rend() - head).first - old.rbegin();
    QTextCursor cursor(m_document);
    cursor.setPosition(static_cast<int>(head));
    cursor.setPosition(static_cast<int>(old.size() - tail), QTextCursor::KeepAnchor);
    cursor.insertText(now.sliced(head, now.size() - head - tail));
    m_document->setModified(false);
    m_base = m_newest;
    set(Phase::Editing);
}

void DashboardDraft::save()
{
    const QString typed = text();
    const auto order = saveOrder(m_base, typed.toStdString(), message);
    if (!order)
        return set(Phase::Failed, order.error().detail);
    set(Phase::Saving);
    const Jobs::Number job = m_jobs.start(tr("Save %1").arg(m_base.title));
    giveOnce(m_client, this, *order, [this, job, typed](const Result<void> &result) {
        if (!result) {
            m_jobs.fail(job, result.error());
            return onRefused(result.error());
        }
        m_jobs.finish(job);
        onSaved(typed);
    });
}

void DashboardDraft::overwrite()
{
    if (m_phase == Phase::Deleted) {
        m_newest.id = m_newest.meta.version = 0;
    }
    m_base = m_newest;
    save();
}

void DashboardDraft::onSaved(const QString &typed)
{
    ++m_base.meta.version;
    m_base.text = typed.toStdString();
    m_newest = m_base;
    message.clear();
    m_document->setModified(false);
    m_document->setModified(text() != typed);
    set(Phase::Saved);
    Q_EMIT saved();
}

void DashboardDraft::onRefused(const Error &error)
{
    if (error.messageId == "dashboards.notFound"_L1)
        return set(Phase::Deleted);
    if (error.messageId != "dashboards.versionMismatch"_L1)
        return set(Phase::Failed, error.detail);
    readStoredDashboard(m_client, this, m_base.uid, [this, error](const Result<StoredDashboard> &stored) {
        set(Phase::Failed, error.detail);
        if (!stored)
            return;
        m_newest = *stored; // also with a lower version: it may have been deleted and made anew
        follow(*stored);
    });
}

} // namespace mdash::console

#include "moc_dashboarddraft.cpp"

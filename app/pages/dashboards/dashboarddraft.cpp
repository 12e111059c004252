#include "pages/dashboards/dashboarddraft.h"

#include "pages/dashboards/jsoneditor.h"

#include <QDateTime>
#include <QTextBlock>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

DashboardDraft::DashboardDraft(ClusterClient &client, Jobs &jobs, DraftFiles &files, const StoredDashboard &stored, QObject *parent)
    : QObject(parent), m_client(client), m_jobs(jobs), m_files(files), m_base(stored), m_newest(stored),
      m_document(JsonEditor::createDocument(QString::fromStdString(stored.text), this)), m_file(DraftFiles::newFileFor(stored.uid))
{
    m_keeping.setSingleShot(true);
    m_keeping.setInterval(500);
    connect(&m_keeping, &QTimer::timeout, this, &DashboardDraft::keep);
    connect(m_document, &QTextDocument::contentsChanged, this, &DashboardDraft::onTyped);
    connect(m_document, &QTextDocument::modificationChanged, this, [this](bool isModified) {
        const bool isOver = isModified ? m_phase == Phase::Saved : m_phase == Phase::Resumed;
        set(isOver ? Phase::Editing : m_phase, m_problem);
    });
}

DashboardDraft::DashboardDraft(ClusterClient &client, Jobs &jobs, DraftFiles &files, const SavedDraft &kept, QObject *parent)
    : DashboardDraft(client, jobs, files,
                     StoredDashboard{kept.uid, kept.title, kept.id, {.version = kept.version, .folderUid = kept.folderUid}, kept.base},
                     parent)
{
    replaceText(kept.text);
    m_document->setModified(true);
    m_phase = Phase::Resumed;
    m_message = kept.message;
    m_file = kept.file;
    m_typedAt = kept.typedAt;
    m_keptHash = qHashMulti(0, kept.text, kept.message, kept.version);
}

void DashboardDraft::onTyped()
{
    while (!m_previousBases.empty() && m_document->availableUndoSteps() < m_previousBases.back().first) {
        m_base = m_previousBases.back().second; // otherwise saving would silently revert the other user's changes
        m_previousBases.pop_back();
        set(Phase::Outdated);
    }
    if (!m_keeping.isActive())
        m_keeping.start();
}

void DashboardDraft::setMessage(const QString &message)
{
    m_message = message;
    onTyped();
}

void DashboardDraft::keep()
{
    m_keeping.stop();
    if (!hasUnsavedWork()) {
        if (std::exchange(m_keptHash, 0) != 0)
            m_files.drop(m_file);
        return;
    }
    const QString typed = text();
    if (const std::size_t hash = qHashMulti(0, typed, m_message, m_base.meta.version); std::exchange(m_keptHash, hash) == hash)
        return;
    m_typedAt = QDateTime::currentMSecsSinceEpoch();
    m_files.keep({m_base.uid, m_base.title, m_base.meta.folderUid, m_base.id, m_base.meta.version, m_base.text, typed, m_message, m_typedAt,
                  m_file});
}

/// Uses the raw text, because toPlainText() replaces no-break spaces with spaces.
QString DashboardDraft::text() const
{
    return m_document->toRawText().replace(QChar::ParagraphSeparator, u'\n');
}

bool DashboardDraft::hasUnsavedWork() const
{
    return m_document->isModified() || m_phase == Phase::Saving;
}

void DashboardDraft::set(Phase phase, const QString &problem)
{
    m_phase = phase;
    m_problem = problem;
    if (!hasUnsavedWork())
        keep();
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
        set(Phase::Outdated);
    else
        takeNewest();
}

/// Replaces only the part that differs, so that the cursor and the scroll position are kept.
void DashboardDraft::replaceText(const QString &now)
{
    const QString old = text();
    const auto head = std::mismatch(old.begin(), old.end(), now.begin(), now.end()).first - old.begin();
    const auto tail = std::mismatch(old.rbegin(), old.rend() - head, now.rbegin(), now.rend() - head).first - old.rbegin();
    QTextCursor cursor(m_document);
    cursor.setPosition(static_cast<int>(head));
    cursor.setPosition(static_cast<int>(old.size() - tail), QTextCursor::KeepAnchor);
    cursor.beginEditBlock();
    cursor.insertText(now.sliced(head, now.size() - head - tail));
    cursor.endEditBlock();
}

void DashboardDraft::rebase(const StoredDashboard &base, const std::string &now)
{
    const int steps = m_document->availableUndoSteps();
    const bool wasSuperseded = m_phase == Phase::Outdated;
    replaceText(QString::fromStdString(now));
    if (wasSuperseded && m_document->availableUndoSteps() > steps)
        m_previousBases.emplace_back(steps + 1, m_base);
    m_base = base;
    m_document->setModified(now != base.text);
    onTyped();
}

void DashboardDraft::takeNewest()
{
    rebase(m_newest, m_newest.text);
    set(Phase::Editing);
}

void DashboardDraft::takeMerged(const StoredDashboard &theirs, const std::string &merged)
{
    rebase(theirs, merged);
    set(theirs.meta.version == m_newest.meta.version ? Phase::Merged : Phase::Outdated);
}

void DashboardDraft::save()
{
    const QString typed = text();
    auto request = saveRequest(m_base, typed.toStdString(), m_message);
    if (!request)
        return set(Phase::Failed, request.error().detail);
    set(Phase::Saving);
    const ChangeJob change = startChangeJob(m_client, m_jobs, tr("Save %1").arg(m_base.title));
    request->call.ticket = change.ticket;
    sendIdempotent(m_client, this, *request, [this, job = change.number, typed](const Result<void> &result) {
        if (!result) {
            Error failure = result.error();
            if (failure.messageId == "dashboards.versionMismatch"_L1)
                failure.messageId = Jobs::shownByPage;
            m_jobs.fail(job, failure);
            return onRejected(result.error());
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
    m_message.clear();
    m_previousBases.clear();
    m_document->setModified(false);
    m_document->setModified(text() != typed);
    set(Phase::Saved);
    keep();
    Q_EMIT saved();
}

void DashboardDraft::onRejected(const Error &error)
{
    if (error.messageId == "dashboards.notFound"_L1)
        return set(Phase::Deleted);
    if (error.messageId != "dashboards.versionMismatch"_L1)
        return set(Phase::Failed, error.detail);
    readStoredDashboard(m_client, this, m_base.uid, [this, error](const Result<StoredDashboard> &stored) {
        set(Phase::Failed, error.detail);
        if (!stored)
            return;
        m_newest = *stored; // even if its version is lower: it may have been deleted and recreated
        follow(*stored);
    });
}

} // namespace mdash::console

#include "moc_dashboarddraft.cpp"

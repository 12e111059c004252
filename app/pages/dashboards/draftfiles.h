#pragma once

#include <QLockFile>
#include <QSet>
#include <QThreadPool>

#include <map>
#include <memory>

namespace mdash::console {

struct SavedDraft
{
    QString uid, title, folderUid;
    qint64 id = 0;
    int version = 0; // version that the edits are based on
    std::string base; // text of that version
    QString text, message;
    qint64 typedAt = 0; // epoch ms
    QString file = {}; // file name; not stored in the file
};

/// Stores the drafts of one cluster on disk, one file each, readable only by its owner. A tab or console locks the file of each draft that
/// it has open, so that no other one claims it. All file operations run in order on a dedicated thread. The destructor waits for them.
class DraftFiles final : public QObject
{
    Q_OBJECT

public:
    /// An empty @p directory disables storage.
    explicit DraftFiles(QString directory);
    ~DraftFiles() override;

    [[nodiscard]] static QString newFileFor(const QString &uid);
    /// Claims unlocked drafts and emits found(). Claims only the newest draft of each dashboard, and none if this object already holds one
    /// for that dashboard.
    void findAbandoned();
    void keep(SavedDraft draft);
    void drop(const QString &file);

Q_SIGNALS:
    void found(const std::vector<mdash::console::SavedDraft> &drafts);
    /// The message names the file or directory.
    void failed(const QString &message);

private:
    [[nodiscard]] bool lock(const QString &file);
    [[nodiscard]] std::vector<SavedDraft> claimAbandoned();
    void report(const QString &message);

    const QString m_directory;
    std::map<QString, std::unique_ptr<QLockFile>> m_held; // m_held and m_unreadable are used only on m_thread
    QSet<QString> m_unreadable;
    QThreadPool m_thread;
};

} // namespace mdash::console

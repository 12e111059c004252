#pragma once

#include <QLockFile>
#include <QSet>
#include <QThreadPool>

#include <map>
#include <memory>

namespace mdash::console {

struct KeptDraft
{
    QString uid, title, folderUid;
    qint64 id = 0;
    int version = 0; // that was edited,
    std::string base; // and its text
    QString text, message;
    qint64 typedAt = 0; // epoch ms
    QString file = {}; // its name; not in it
};

/// The drafts of one cluster on the disk, a file each that only its owner reads. Whoever shows a draft holds a lock on its file, so
/// tabs and consoles do not take each other's. All happens in order on a thread of its own, and is done when this is destroyed.
class DraftFiles final : public QObject
{
    Q_OBJECT

public:
    /// An empty @p directory keeps nothing.
    explicit DraftFiles(QString directory);
    ~DraftFiles() override;

    [[nodiscard]] static QString newFileFor(const QString &uid);
    /// Takes those that nobody holds; of a dashboard the newest, and none while this holds one of it.
    void findLeft();
    void keep(KeptDraft draft);
    void drop(const QString &file);

Q_SIGNALS:
    void found(const std::vector<mdash::console::KeptDraft> &drafts);
    /// A sentence that names the file.
    void failed(const QString &sentence);

private:
    [[nodiscard]] bool hold(const QString &file);
    [[nodiscard]] std::vector<KeptDraft> takeLeft();
    void report(const QString &sentence);

    const QString m_directory;
    std::map<QString, std::unique_ptr<QLockFile>> m_held; // this and the next: used on m_thread only
    QSet<QString> m_unreadable;
    QThreadPool m_thread;
};

} // namespace mdash::console

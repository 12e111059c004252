#include "pages/dashboards/draftfiles.h"

#include "api/describedjson.h"
#include "client/wholefile.h"

#include <QDir>
#include <QUrl>
#include <QUuid>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

using console::KeptDraft;

template<>
inline constexpr auto members<KeptDraft> =
    std::tuple{member("uid", &KeptDraft::uid),         member("title", &KeptDraft::title),     member("folderUid", &KeptDraft::folderUid),
               member("id", &KeptDraft::id),           member("version", &KeptDraft::version), member("typedAt", &KeptDraft::typedAt),
               member("message", &KeptDraft::message), member("text", &KeptDraft::text),       member("base", &KeptDraft::base)};

} // namespace mdash

namespace mdash::console {

DraftFiles::DraftFiles(QString directory) : m_directory(std::move(directory))
{
    m_thread.setMaxThreadCount(1);
}

DraftFiles::~DraftFiles()
{
    m_thread.waitForDone();
}

QString DraftFiles::newFileFor(const QString &uid)
{
    return u"%1.%2.json"_s.arg(QString::fromLatin1(QUrl::toPercentEncoding(uid, {}, ".")).left(160),
                               QUuid::createUuid().toString(QUuid::Id128));
}

bool DraftFiles::hold(const QString &file)
{
    if (m_held.contains(file))
        return true;
    auto lock = std::make_unique<QLockFile>(QDir(m_directory).filePath(file + ".lock"_L1));
    lock->setStaleLockTime(0); // only when its process is gone
    if (!lock->tryLock())
        return false;
    m_held.emplace(file, std::move(lock));
    return true;
}

void DraftFiles::report(const QString &sentence)
{
    QMetaObject::invokeMethod(
        this, [this, sentence] { Q_EMIT failed(sentence); }, Qt::QueuedConnection);
}

std::vector<KeptDraft> DraftFiles::takeLeft()
{
    std::vector<KeptDraft> drafts;
    for (const QFileInfo &place : QDir(m_directory).entryInfoList({u"*.json"_s}, QDir::Files, QDir::Time)) {
        const QString name = place.fileName(), ofDashboard = place.baseName() + u'.';
        const auto isOfDashboard = [&ofDashboard](const auto &held) { return held.first.startsWith(ofDashboard); };
        if (m_unreadable.contains(name) || std::ranges::any_of(m_held, isOfDashboard) || !hold(name))
            continue;
        QFile file(place.filePath());
        auto draft = readAnswer<KeptDraft>(file.open(QIODevice::ReadOnly) ? file.read(32 << 20).toStdString() : std::string());
        if (draft && !draft->uid.isEmpty()) {
            draft->file = name;
            drafts.push_back(std::move(*draft));
            continue;
        }
        m_held.erase(name);
        m_unreadable.insert(name);
        if (file.exists()) // else its holder has just dropped it
            report(tr("%1 cannot be read as a draft. It stays as it is.").arg(place.filePath()));
    }
    return drafts;
}

void DraftFiles::findLeft()
{
    if (m_directory.isEmpty())
        return;
    m_thread.start([this] {
        if (const auto drafts = takeLeft(); !drafts.empty())
            QMetaObject::invokeMethod(
                this, [this, drafts] { Q_EMIT found(drafts); }, Qt::QueuedConnection);
    });
}

void DraftFiles::keep(KeptDraft draft)
{
    if (m_directory.isEmpty())
        return;
    m_thread.start([this, kept = std::move(draft)] {
        const QString path = QDir(m_directory).filePath(kept.file);
        const QFile::Permissions owner = QFile::ReadOwner | QFile::WriteOwner;
        if (!QDir().mkpath(m_directory) || !QFile::setPermissions(m_directory, owner | QFile::ExeOwner) || !hold(kept.file))
            return report(tr("Drafts cannot be kept in %1, so they end with this window.").arg(m_directory));
        if (const auto written = writeWhole(path, jsonOf(kept)); !written)
            return report(written.error().detail);
        QFile::setPermissions(path, owner);
    });
}

void DraftFiles::drop(const QString &file)
{
    m_thread.start([this, file] {
        if (m_held.contains(file))
            QFile::remove(QDir(m_directory).filePath(file));
        m_held.erase(file);
    });
}

} // namespace mdash::console

#include "moc_draftfiles.cpp"

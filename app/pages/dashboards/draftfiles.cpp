#include "pages/dashboards/draftfiles.h"

#include "api/codec/describedjson.h"
#include "client/fileio.h"

#include <QDir>
#include <QUrl>
#include <QUuid>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

using console::SavedDraft;

template<>
inline constexpr auto members<SavedDraft> = MemberList{
    member("uid", &SavedDraft::uid),         member("title", &SavedDraft::title),     member("folderUid", &SavedDraft::folderUid),
    member("id", &SavedDraft::id),           member("version", &SavedDraft::version), member("typedAt", &SavedDraft::typedAt),
    member("message", &SavedDraft::message), member("text", &SavedDraft::text),       member("base", &SavedDraft::base)};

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

bool DraftFiles::lock(const QString &file)
{
    if (m_held.contains(file))
        return true;
    auto lock = std::make_unique<QLockFile>(QDir(m_directory).filePath(file + ".lock"_L1));
    lock->setStaleLockTime(0); // the lock is stale only if its process has exited
    if (!lock->tryLock())
        return false;
    m_held.emplace(file, std::move(lock));
    return true;
}

void DraftFiles::report(const QString &message)
{
    QMetaObject::invokeMethod(this, [this, message] { Q_EMIT failed(message); }, Qt::QueuedConnection);
}

std::vector<SavedDraft> DraftFiles::claimAbandoned()
{
    std::vector<SavedDraft> drafts;
    for (const QFileInfo &place : QDir(m_directory).entryInfoList({u"*.json"_s}, QDir::Files, QDir::Time)) {
        const QString name = place.fileName(), ofDashboard = place.baseName() + u'.';
        const auto isOfDashboard = [&ofDashboard](const auto &held) { return held.first.startsWith(ofDashboard); };
        if (m_unreadable.contains(name) || std::ranges::any_of(m_held, isOfDashboard) || !lock(name))
            continue;
        QFile file(place.filePath());
        auto draft = readResponse<SavedDraft>(file.open(QIODevice::ReadOnly) ? file.read(32 << 20).toStdString() : std::string());
        if (draft && !draft->uid.isEmpty()) {
            draft->file = name;
            drafts.push_back(std::move(*draft));
            continue;
        }
        m_held.erase(name);
        m_unreadable.insert(name);
        if (file.exists()) // otherwise its owner has just deleted it
            report(tr("%1 is not a valid draft file and was left unchanged.").arg(place.filePath()));
    }
    return drafts;
}

void DraftFiles::findAbandoned()
{
    if (m_directory.isEmpty())
        return;
    m_thread.start([this] {
        if (const auto drafts = claimAbandoned(); !drafts.empty())
            QMetaObject::invokeMethod(this, [this, drafts] { Q_EMIT found(drafts); }, Qt::QueuedConnection);
    });
}

void DraftFiles::keep(SavedDraft draft)
{
    if (m_directory.isEmpty())
        return;
    m_thread.start([this, kept = std::move(draft)] {
        const QString path = QDir(m_directory).filePath(kept.file);
        const QFile::Permissions owner = QFile::ReadOwner | QFile::WriteOwner;
        if (!QDir().mkpath(m_directory) || !QFile::setPermissions(m_directory, owner | QFile::ExeOwner) || !lock(kept.file))
            return report(tr("Drafts cannot be stored in %1, so they are lost when you close this window.").arg(m_directory));
        if (const auto written = writeAtomically(path, jsonOf(kept)); !written)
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

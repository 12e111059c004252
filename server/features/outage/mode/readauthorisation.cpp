#include "features/outage/mode/readauthorisation.h"

#include "base/try.h"
#include "features/operations/audit/auditstore.h"
#include "features/outage/journal/outageentries.h"
#include "platform/crypto/digest.h"

#include <QDateTime>
#include <QFileInfo>
#include <QSaveFile>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<void> writeMarker(const QString &path, const QString &content)
{
    QSaveFile marker(path);
    if (marker.open(QIODevice::WriteOnly) && marker.write(content.toUtf8()) >= 0 && marker.commit())
        return {};
    return fail(ErrorCode::InvalidInput,
                u"%1 cannot be created: %2; expected the [paths] data of a node with outage mode"_s.arg(path, marker.errorString()));
}

/// After a restart, the working copy has the event already.
Result<OutageEntries> auditAuthorisation(Database &copy, const AuditEvent &event)
{
    OutageEntries entries = TRY(entriesOfAuditEvent(copy, event.traceId));
    if (entries.empty()) {
        TRY(AuditStore(copy).insert(event));
        entries = TRY(entriesOfAuditEvent(copy, event.traceId));
    }
    entries.push_back(entryOfEvent(u"outage-reads-authorised"_s, event.node, fromEpochMillis(entries.at(0).time), event.actor));
    return entries;
}

} // namespace

Result<void> authoriseOutageReads(const OutageFiles &files, const QString &operatorName)
{
    if (!QFile::exists(files.workingCopy))
        return fail(ErrorCode::PreconditionFailed,
                    u"%1 does not exist; expected the [paths] data of a node that is in outage mode"_s.arg(files.workingCopy));
    if (QFile::exists(files.readsEnded))
        return fail(ErrorCode::PreconditionFailed, u"end-outage-reads was run on this node, and applies until the database is back"_s);
    return writeMarker(files.readsAuthorised, operatorName);
}

Result<void> endOutageReads(const OutageFiles &files)
{
    return writeMarker(files.readsEnded, {});
}

void ReadAuthorisation::update(OutageJournal &journal, const RunOnWorker &workers)
{
    QFile marker(m_context.files.readsAuthorised);
    if (m_isGiven || !marker.exists() || !marker.open(QIODevice::ReadOnly))
        return;
    AuditEvent event = localAuditEvent(m_context.settings.nodeName, u"command-line"_s, u"admin authorise-outage-reads"_s, u"node"_s);
    event.actor = QString::fromUtf8(marker.read(190));
    event.object = m_context.host.nodeId;
    event.objectName = event.node;
    const QByteArray identity = event.object.toUtf8() + QByteArray::number(QFileInfo(marker).lastModified().toMSecsSinceEpoch());
    event.traceId = QString::fromLatin1(sha256Hex(identity).left(32));
    const auto entries = m_audit.poll(workers, [event](OutageWork &work) { return auditAuthorisation(work.database, event); });
    if (!entries || !*entries || !journal.add(**entries))
        return;
    qWarning().noquote() << "reads without a majority were authorised" << "by" << event.actor;
    m_isGiven = true;
}

void ReadAuthorisation::end()
{
    if (QFile::remove(m_context.files.readsAuthorised))
        qWarning() << "the authorisation of reads has ended, because a node has the database";
    m_audit.forget();
    m_isGiven = false;
}

} // namespace mdash

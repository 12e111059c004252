#include "features/operations/provisioning/provisioningturn.h"

#include "base/try.h"
#include "features/operations/provisioning/provisioningfiles.h"
#include "platform/cluster/mustmatch.h"
#include "platform/cluster/previousrelease.h"
#include "platform/crypto/digest.h"
#include "platform/storage/affectedobjects.h"

#include <QDeadlineTimer>
#include <QLoggingCategory>

#include <thread>

using namespace Qt::Literals::StringLiterals;

Q_LOGGING_CATEGORY(lcProvisioning, "mdash.provisioning")

namespace mdash {
namespace {

const QString leaseName = u"provisioning"_s;
constexpr std::chrono::milliseconds leaseTime{60'000};

/// What provisioning_state holds instead of @p hash while not all of those files is applied.
QString hashWithFaults(const QString &hash)
{
    return QString::fromLatin1(sha256Hex(hash.toLatin1() + " with faults"));
}

} // namespace

ProvisioningTurn::ProvisioningTurn(Database &database, ProvisioningService &provisioning, Leases &leases, QString nodeId, Print print,
                                   ProvisioningHash &hash)
    : m_database(database), m_provisioning(provisioning), m_leases(leases), m_nodeId(std::move(nodeId)), m_print(std::move(print)),
      m_hash(hash), m_nodes(database), m_store(database)
{
}

/// A node that has told nothing yet does not vote, but nothing is deleted before it has.
Result<ProvisioningTurn::Votes> ProvisioningTurn::votes(const QString &print)
{
    const auto state = m_nodes.state();
    if (!state)
        return tl::unexpected(state.error());
    QMap<QString, int> others;
    Votes votes;
    for (const ClusterNode &node : state->nodes) {
        const QString theirs = readFingerprints(node.fingerprints).value(provisioningFilesName());
        if (!node.isLive() || node.id == m_nodeId)
            continue;
        ++votes.all;
        if (theirs == print)
            ++votes.mine;
        else if (!theirs.isEmpty())
            votes.most = std::max(votes.most, ++others[theirs]);
    }
    return votes;
}

Result<ProvisioningTurn::Outcome> ProvisioningTurn::run(bool again)
{
    if (m_hash.previousReleaseMayRun)
        m_hash.previousReleaseMayRun = TRY(previousReleaseMayRun(m_database));
    const std::vector<ScannedFile> files = m_provisioning.scan();
    const std::function former = [&] { return m_provisioning.formerHashOf(files); };
    m_hash.set(files, m_hash.previousReleaseMayRun ? former : nullptr);
    return resume(again);
}

Result<ProvisioningTurn::Outcome> ProvisioningTurn::reload()
{
    auto outcome = run(true);
    for (const QDeadlineTimer deadline(maxWait); outcome == Outcome::Busy && !deadline.hasExpired(); outcome = resume(true))
        std::this_thread::sleep_for(pause);
    return outcome;
}

Result<ProvisioningTurn::Outcome> ProvisioningTurn::resume(bool again)
{
    const QString print = m_print(m_hash.value());
    const QString kept = m_hash.toKeep(m_print);
    const auto applied = m_store.applied();
    const auto isDeletionDue = applied.and_then([&](const auto &) { return m_provisioning.isDeletionDue(); });
    if (!isDeletionDue)
        return tl::unexpected(isDeletionDue.error());
    // Each node tries files with faults once, so that each logs them and raises the cluster warning.
    // A directory that returns empty leaves the hash as it is.
    const ProvisioningHash::Faults faults = m_hash.faults();
    const bool isSettled = applied->hash == hashWithFaults(kept) && applied->hash == faults.settledHash &&
                           std::ranges::none_of(faults.directories, isReadableDirectory);
    const bool isDone = !again && (applied->hash == kept || isSettled);
    if (isDone && !isSettled)
        m_hash.setFaults({});
    if (applied->hash == kept && applied->hasDeleted && m_hash.caughtUp == ProvisioningHash::CaughtUp::No)
        m_hash.settle(kept); // catchUp() reads all files; later, what another node has applied must stay due for reading here
    if (isDone && applied->hasDeleted && !*isDeletionDue)
        return catchUp();
    const auto votes = this->votes(print);
    if (!votes)
        return tl::unexpected(votes.error());
    if (votes->mine <= votes->most)
        return Outcome::Outvoted;
    const bool mayDelete = votes->mine == votes->all && !isFilling();
    if (isDone && !mayDelete)
        return catchUp();
    const auto lease = m_leases.take(m_database, leaseName, leaseTime);
    if (!lease || !*lease)
        return lease.map([](const auto &) { return Outcome::Busy; });
    auto outcome = m_store.applied().and_then([&](const ProvisioningStore::Applied &latest) { // another node may have been quicker
        return apply({kept, mayDelete}, **lease, again && latest.hash == kept ? std::nullopt : m_hash.changedSince(latest.hash));
    });
    const auto released = m_leases.release(m_database, **lease);
    return outcome && !released ? tl::unexpected(released.error()) : outcome;
}

/// For files that are applied already. While another node has the lease, it waits for the next turn.
Result<ProvisioningTurn::Outcome> ProvisioningTurn::catchUp()
{
    using CaughtUp = ProvisioningHash::CaughtUp;
    if (m_hash.caughtUp == CaughtUp::Yes)
        return Outcome::Applied;
    const CaughtUp wanted =
        TRY(m_provisioning.mayMoveFlattened().map([](bool may) { return may ? CaughtUp::Yes : CaughtUp::ExceptFlattened; }));
    if (m_hash.caughtUp == wanted)
        return Outcome::Applied;
    const auto lease = TRY(m_leases.take(m_database, leaseName, leaseTime));
    if (!lease)
        return Outcome::Applied;
    const AuditScope audit(PendingEvent::Provisioning);
    const auto done = m_provisioning.catchUp({.publish = [](const QString &sentence) { qCWarning(lcProvisioning).noquote() << sentence; }});
    TRY(m_leases.release(m_database, *lease));
    TRY(done);
    m_hash.caughtUp = wanted;
    return Outcome::Applied;
}

/// What could not be saved is tried again; what could not be read waits for other files.
Result<ProvisioningTurn::Outcome> ProvisioningTurn::apply(const ProvisioningStore::Applied &wanted, const Lease &lease,
                                                          std::optional<QSet<QString>> changedFiles)
{
    const AuditScope audit(PendingEvent::Provisioning);
    ProvisioningHash::Faults faults;
    const auto tell = [&](const QString &sentence) {
        if (m_hash.isNews(sentence))
            qCWarning(lcProvisioning).noquote() << sentence;
    };
    const auto report = [&](const QString &text) {
        tell(text);
        faults.texts.append(text);
    };
    const auto reportFile = [&](const QString &text) {
        report(text);
        if (faults.ofFile.isEmpty())
            faults.ofFile = text;
    };
    const auto reportDirectory = [&](const QString &path) {
        report(unreadableDirectoryText(path));
        faults.directories.append(path);
    };
    const ProvisioningService::Rules rules{.mayDelete = wanted.hasDeleted,
                                           .mayDeleteAll = m_hash.hasChanged(),
                                           .continuesOnError = [&] { return m_leases.isHeld(lease); },
                                           .publish = tell,
                                           .report = report,
                                           .reportFile = reportFile,
                                           .reportDirectory = reportDirectory,
                                           .changedFiles = std::move(changedFiles)};
    const bool mayMoveFlattened = TRY(m_provisioning.mayMoveFlattened());
    const bool isSaved = TRY(m_provisioning.apply(rules));
    const QString hash = isSaved && faults.texts.isEmpty() ? wanted.hash : hashWithFaults(wanted.hash);
    faults.texts.removeDuplicates();
    faults.directories.removeDuplicates();
    faults.settledHash = isSaved ? hash : QString();
    m_hash.setFaults(faults);
    if (isSaved && mayMoveFlattened)
        m_hash.caughtUp = ProvisioningHash::CaughtUp::Yes;
    if (!isSaved && !rules.continuesOnError())
        return Outcome::Applied;
    TRY(record({hash, wanted.hasDeleted}, lease, isSaved));
    if (wanted.hasDeleted)
        m_hash.settle(hash);
    return Outcome::Applied;
}

Result<void> ProvisioningTurn::record(const ProvisioningStore::Applied &applied, const Lease &lease, bool isAudited)
{
    return m_database.transact([&](Transaction &) {
        const auto recorded = m_leases.guard(m_database, lease).and_then([&] { return m_store.record(applied); });
        return recorded && isAudited ? onApplied() : recorded;
    });
}

} // namespace mdash

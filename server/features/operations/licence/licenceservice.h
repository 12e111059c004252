#pragma once

#include "base/clock.h"
#include "features/licence/licencerequest.h"
#include "features/licence/licencestore.h"

#include <mutex>

namespace mdash {

/// How the cluster's licence stands.
struct LicenceStatus
{
    bool isInstalled = false;
    std::optional<Licence> licence; // as far as this program can read it
    std::optional<LicenceState> state; // set with licence
    QString sentence;
    QString warning; // about the database's clock; usually empty
    qint64 version = 0;
    qint64 installedAt = 0; // or removed, ms
    QString installedBy;
    qint64 graceUntil = 0; // s; 0 unless the licence is for a host that this installation had before
    std::optional<qint64> daysLeft; // while it is valid

    [[nodiscard]] bool isValid() const { return state == LicenceState::Valid; }
    [[nodiscard]] bool endsSoon() const { return daysLeft && *daysLeft <= licenceWarningDays; }
    /// As LicenceReport::state.
    [[nodiscard]] QString stateName() const;
};

/// What installing a genuine licence would do.
struct LicenceProspect
{
    LicenceStatus status;
    std::optional<Error> refusal;
};

/// What a node has just read of the licence, so that pages that are opened cost the database nothing. One per node; thread-safe.
class LicenceMemory
{
public:
    explicit LicenceMemory(const Clock &clock) : m_clock(clock) {}

    /// Read less than a second ago.
    [[nodiscard]] std::optional<LicenceStatus> recent() const;
    /// However old.
    [[nodiscard]] std::optional<LicenceStatus> last() const;
    /// Unless a later version is recent: a slow reader does not undo what a quick one has seen.
    void put(const LicenceStatus &status);

private:
    const Clock &m_clock;
    mutable std::mutex m_mutex; // guards the rest
    std::optional<LicenceStatus> m_status;
    TimePoint m_readAt;
};

/// The licence of the installation: one for all nodes, in the database, judged by the database's clock. It allows what is sold and never
/// takes anything away. One per worker.
class LicenceService
{
public:
    /// @p rootUrl and @p trusted are what it must be for and signed by.
    LicenceService(LicenceStore &store, LicenceMemory &memory, QString rootUrl, const std::vector<VerifyingKey> &trusted)
        : m_store(store), m_memory(memory), m_rootUrl(std::move(rootUrl)), m_trusted(trusted)
    {}

    [[nodiscard]] const std::vector<VerifyingKey> &trustedKeys() const { return m_trusted; }

    /// At most a second old.
    [[nodiscard]] Result<LicenceStatus> current();
    [[nodiscard]] Result<LicenceStatus> fresh();

    /// Changes nothing. Fails with InvalidInput for what is no genuine licence.
    [[nodiscard]] Result<LicenceProspect> preview(const QString &token);
    /// For a licence for this address, with the proof of the one that is installed.
    [[nodiscard]] Result<LicenceRequest> request();
    [[nodiscard]] Result<LicenceHistory> history() { return m_store.history(); }

    /// Makes @p token the licence of all nodes, in the name of @p by. Fails with InvalidInput for one that is not valid here and now, with
    /// Conflict if a newer one holds; then nothing changes.
    Result<LicenceStatus> install(const QString &token, const QString &by);
    /// The same for what a node's settings name. True if it is the licence now; an older one is no mistake there.
    Result<bool> offer(const QString &token, const QString &by);
    /// @p instance names the installation, against mistakes. Fails with Unprocessable if it is another one, with NotFound if there is no
    /// licence.
    Result<void> remove(const QString &instance, const QString &by);

private:
    [[nodiscard]] Result<LicenceProspect> prospectOf(const QString &token, const StoredLicence &held);
    [[nodiscard]] Result<Licence> admit(const QString &token, const StoredLicence &held);
    [[nodiscard]] Result<LicenceStatus> statusOf(const StoredLicence &stored);
    [[nodiscard]] Result<qint64> renamedAt(const Licence &licence);
    [[nodiscard]] LicenceStatus judged(const Licence &licence, const StoredLicence &stored, qint64 renamedAt) const;
    [[nodiscard]] bool isForOtherHost(const Licence &licence) const { return licensedHost(licence.url) != licensedHost(m_rootUrl); }

    LicenceStore &m_store;
    LicenceMemory &m_memory;
    QString m_rootUrl;
    const std::vector<VerifyingKey> &m_trusted;
};

} // namespace mdash

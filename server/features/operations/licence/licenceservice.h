#pragma once

#include "base/clock.h"
#include "features/operations/licence/licencerequest.h"
#include "features/operations/licence/licencestore.h"

#include <mutex>

namespace mdash {

/// The status of the cluster's licence.
struct LicenceStatus
{
    bool isInstalled = false;
    std::optional<Licence> licence; // set if this program can read it
    std::optional<LicenceState> state; // set together with licence
    UserText message;
    UserText warning; // about the database's clock; usually empty
    qint64 version = 0;
    qint64 installedAt = 0; // time of installation or removal, ms
    QString installedBy;
    qint64 graceUntil = 0; // s; 0 unless the licence is for a former host of this installation
    std::optional<qint64> daysLeft; // set while it is valid
    std::optional<NextLicence> next;

    [[nodiscard]] bool isValid() const { return state == LicenceState::Valid; }
    [[nodiscard]] bool expiresSoon() const { return daysLeft && *daysLeft <= licenceWarningDays && !(next && next->isSeamless); }
    /// As in LicenceReport::state.
    [[nodiscard]] QString stateName() const;
};

/// The effect that installing an authentic licence would have.
struct LicenceInstallPreview
{
    LicenceStatus status;
    std::optional<Error> rejection;
};

/// Caches the licence status, so that opening a page needs no database query. One per node. Thread-safe.
class LicenceCache
{
public:
    explicit LicenceCache(const Clock &clock) : m_clock(clock) {}

    /// The status if it was read less than a second ago.
    [[nodiscard]] std::optional<LicenceStatus> recent() const;
    /// The status regardless of its age.
    [[nodiscard]] std::optional<LicenceStatus> last() const;
    /// Ignored if a later version was cached recently, so a slow reader cannot overwrite a newer result.
    void put(const LicenceStatus &status);

private:
    const Clock &m_clock;
    mutable std::mutex m_mutex; // guards the members below
    std::optional<LicenceStatus> m_status;
    TimePoint m_readAt;
};

/// The installation's licence. It is stored in the database, shared by all nodes and validated by the database's clock. It only enables
/// paid features and never disables anything. One per worker.
class LicenceService
{
public:
    /// A licence must be issued for @p rootUrl and signed by one of the @p trusted keys.
    LicenceService(LicenceStore &store, LicenceCache &cache, QString rootUrl, const std::vector<VerifyingKey> &trusted)
        : m_store(store), m_cache(cache), m_rootUrl(std::move(rootUrl)), m_trusted(trusted)
    {}

    [[nodiscard]] const std::vector<VerifyingKey> &trustedKeys() const { return m_trusted; }

    /// At most a second old.
    [[nodiscard]] Result<LicenceStatus> current();
    [[nodiscard]] Result<LicenceStatus> fresh();

    /// Changes nothing. Fails with InvalidInput if the token is not an authentic licence.
    [[nodiscard]] Result<LicenceInstallPreview> preview(const QString &token);
    /// A request for a licence for this URL, with proof of the installed licence.
    [[nodiscard]] Result<LicenceRequest> request();
    [[nodiscard]] Result<LicenceHistory> history() { return m_store.history(); }

    /// Installs @p token for all nodes on behalf of @p by. One that is not valid yet becomes the next licence. Fails with
    /// InvalidInput if it is otherwise invalid here, and with Conflict if a newer licence is installed. Nothing changes on failure.
    Result<LicenceStatus> install(const QString &token, const QString &by);
    /// Like install(), for a licence from a node's settings. Returns true if it is now the installed licence. An older licence is not an
    /// error.
    Result<bool> installIfNewer(const QString &token, const QString &by);
    /// @p instance names the installation, as a confirmation. Fails with Unprocessable if it does not match, and with NotFound if there is
    /// no licence.
    Result<void> remove(const QString &instance, const QString &by);

private:
    [[nodiscard]] Result<LicenceInstallPreview> previewOf(const QString &token, const StoredLicence &installed);
    [[nodiscard]] Result<LicenceStatus> admit(const QString &token, const StoredLicence &installed);
    [[nodiscard]] Result<LicenceStatus> statusOf(const StoredLicence &stored);
    [[nodiscard]] Result<LicenceStatus> withNext(LicenceStatus status, StoredLicence stored);
    [[nodiscard]] Result<qint64> renamedAt(const Licence &licence);
    [[nodiscard]] LicenceStatus validated(const Licence &licence, const StoredLicence &stored, qint64 renamedAt) const;
    [[nodiscard]] bool isForOtherHost(const Licence &licence) const { return licensedHost(licence.url) != licensedHost(m_rootUrl); }

    LicenceStore &m_store;
    LicenceCache &m_cache;
    QString m_rootUrl;
    const std::vector<VerifyingKey> &m_trusted;
};

} // namespace mdash

#pragma once

#include "base/clock.h"
#include "features/licence/licencestore.h"
#include "features/licence/licencetoken.h"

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

    [[nodiscard]] bool isValid() const { return state == LicenceState::Valid; }
};

/// What a node has just read of the licence, so that pages that are opened cost the database nothing. One per node; thread-safe.
class LicenceMemory
{
public:
    explicit LicenceMemory(const Clock &clock) : m_clock(clock) {}

    /// Read less than a second ago.
    [[nodiscard]] std::optional<LicenceStatus> recent() const;
    void put(const LicenceStatus &status);
    void clear();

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
    LicenceService(LicenceStore &store, LicenceMemory &memory, QString rootUrl,
                   const std::vector<VerifyingKey> &trusted = trustedLicenceKeys())
        : m_store(store), m_memory(memory), m_rootUrl(std::move(rootUrl)), m_trusted(trusted)
    {}

    /// At most a second old.
    [[nodiscard]] Result<LicenceStatus> current();

    /// Makes @p token the licence of all nodes, in the name of @p by. Fails with InvalidInput for one that is not valid here and now, with
    /// Conflict if a newer one holds; then nothing changes.
    Result<LicenceStatus> install(const QString &token, const QString &by);
    /// The same for what a node's settings name. True if it is the licence now; an older one is no mistake there.
    Result<bool> offer(const QString &token, const QString &by);
    /// @p instance names the installation, against mistakes. Fails with Unprocessable if it is another one, with NotFound if there is no
    /// licence.
    Result<void> remove(const QString &instance, const QString &by);

private:
    [[nodiscard]] Result<Licence> admit(const QString &token, const StoredLicence &held) const;
    [[nodiscard]] LicenceStatus statusOf(const StoredLicence &stored) const;

    LicenceStore &m_store;
    LicenceMemory &m_memory;
    QString m_rootUrl;
    const std::vector<VerifyingKey> &m_trusted;
};

} // namespace mdash

#include "features/licence/licenceservice.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::chrono::seconds memoryLasts{1};
constexpr qint64 hour = 3'600'000, day = 24 * hour; // ms

bool wentBack(const StoredLicence &stored)
{
    return stored.now < stored.latestTime - day;
}

/// By which a licence is judged, s. Who sets the clock back does not get more time.
qint64 timeFor(const StoredLicence &stored)
{
    return (wentBack(stored) ? stored.latestTime : stored.now) / 1'000;
}

tl::unexpected<Error> olderThanHeld()
{
    return fail(ErrorCode::Conflict,
                u"The licence that holds was issued later than this one. To go back to this one, remove the other first."_s,
                u"licence.older"_s);
}

} // namespace

std::optional<LicenceStatus> LicenceMemory::recent() const
{
    const TimePoint now = m_clock.now();
    const std::lock_guard lock(m_mutex);
    return m_status && now >= m_readAt && now < m_readAt + memoryLasts ? m_status : std::nullopt;
}

void LicenceMemory::put(const LicenceStatus &status)
{
    const TimePoint now = m_clock.now();
    const std::lock_guard lock(m_mutex);
    m_status = status;
    m_readAt = now;
}

void LicenceMemory::clear()
{
    const std::lock_guard lock(m_mutex);
    m_status.reset();
}

LicenceStatus LicenceService::statusOf(const StoredLicence &stored) const
{
    LicenceStatus status;
    status.version = stored.version;
    status.installedAt = stored.installedAt;
    status.installedBy = stored.installedBy;
    if (wentBack(stored))
        status.warning =
            u"The database's clock was set back by more than a day. Until it is right again, the licence is judged by the latest time that it has shown."_s;
    if (stored.token.isEmpty()) {
        status.sentence = u"No licence is installed. The open edition works without one."_s;
        return status;
    }
    status.isInstalled = true;
    const auto licence = readLicence(stored.token.toStdString(), m_trusted);
    if (!licence) {
        status.sentence = licence.error().detail;
        return status;
    }
    status.licence = *licence;
    status.state = judge(*licence, m_rootUrl, timeFor(stored));
    status.sentence = sentenceOf(*status.state, *licence, m_rootUrl);
    return status;
}

Result<LicenceStatus> LicenceService::current()
{
    if (auto known = m_memory.recent())
        return *std::move(known);
    const auto stored = m_store.find();
    if (!stored)
        return tl::unexpected(stored.error());
    if (!stored->token.isEmpty() && stored->now > stored->latestTime + hour)
        static_cast<void>(m_store.noteTime()); // the next one who looks does it
    const LicenceStatus status = statusOf(*stored);
    m_memory.put(status);
    return status;
}

/// A licence that is newer than all before knows the time better than a clock that once was wrong.
Result<Licence> LicenceService::admit(const QString &token, const StoredLicence &held) const
{
    return readLicence(token.toStdString(), m_trusted).and_then([&](const Licence &licence) -> Result<Licence> {
        const qint64 now = licence.issuedAt > held.newestIssuedAt ? held.now / 1'000 : timeFor(held);
        if (const LicenceState state = judge(licence, m_rootUrl, now); state != LicenceState::Valid)
            return fail(ErrorCode::InvalidInput, sentenceOf(state, licence, m_rootUrl), u"licence.refused"_s);
        return licence;
    });
}

Result<LicenceStatus> LicenceService::install(const QString &token, const QString &by)
{
    const auto held = m_store.find();
    if (!held)
        return tl::unexpected(held.error());
    const auto licence = admit(token.trimmed(), *held);
    if (!licence)
        return tl::unexpected(licence.error());
    const auto installed = m_store.install({token.trimmed(), licence->issuedAt, licence->customer, by});
    if (!installed)
        return tl::unexpected(installed.error());
    if (!*installed)
        return olderThanHeld();
    m_memory.clear();
    return current();
}

Result<bool> LicenceService::offer(const QString &token, const QString &by)
{
    const auto held = m_store.find();
    if (!held)
        return tl::unexpected(held.error());
    const auto licence = readLicence(token.trimmed().toStdString(), m_trusted);
    if (licence && licence->issuedAt <= held->newestIssuedAt && licensedHost(licence->url) == licensedHost(m_rootUrl))
        return held->token == token.trimmed();
    return admit(token.trimmed(), *held).and_then([&](const Licence &good) {
        m_memory.clear();
        return m_store.offer({token.trimmed(), good.issuedAt, good.customer, by});
    });
}

Result<void> LicenceService::remove(const QString &instance, const QString &by)
{
    if (normalRootUrl(instance).isEmpty() || normalRootUrl(instance) != normalRootUrl(m_rootUrl))
        return fail(ErrorCode::Unprocessable,
                    u"instance is \"%1\": expected the address of this installation, %2"_s.arg(instance, m_rootUrl));
    return m_store.remove(by).and_then([&](bool isRemoved) -> Result<void> {
        m_memory.clear();
        if (!isRemoved)
            return fail(ErrorCode::NotFound, u"No licence is installed"_s);
        return {};
    });
}

} // namespace mdash

#include "features/licence/licenceservice.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::chrono::seconds memoryLasts{1};
constexpr qint64 hour = 3'600'000, day = 24 * hour; // ms
constexpr qint64 renameGrace = 30 * day;

bool wentBack(const StoredLicence &stored)
{
    return stored.now < stored.latestTime - day;
}

/// By which a licence is judged, s. Who sets the clock back does not get more time.
qint64 timeFor(const StoredLicence &stored)
{
    return (wentBack(stored) ? stored.latestTime : stored.now) / 1'000;
}

Error olderThanHeld()
{
    return {ErrorCode::Conflict,
            u"The licence that holds was issued later than this one. To go back to this one, remove the other first."_s,
            u"licence.older"_s,
            {}};
}

} // namespace

QString LicenceStatus::stateName() const
{
    if (!state)
        return isInstalled ? u"unreadable"_s : u"none"_s;
    switch (*state) {
    case LicenceState::Valid: return u"valid"_s;
    case LicenceState::NotYetValid: return u"notYetValid"_s;
    case LicenceState::Expired: return u"expired"_s;
    case LicenceState::OtherHost: break;
    }
    return u"otherHost"_s;
}

std::optional<LicenceStatus> LicenceMemory::recent() const
{
    const TimePoint now = m_clock.now();
    const std::lock_guard lock(m_mutex);
    return m_status && now >= m_readAt && now < m_readAt + memoryLasts ? m_status : std::nullopt;
}

std::optional<LicenceStatus> LicenceMemory::last() const
{
    const std::lock_guard lock(m_mutex);
    return m_status;
}

void LicenceMemory::put(const LicenceStatus &status)
{
    const TimePoint now = m_clock.now();
    const std::lock_guard lock(m_mutex);
    if (m_status && m_status->version > status.version && now >= m_readAt && now < m_readAt + memoryLasts)
        return;
    m_status = status;
    m_readAt = now;
}

/// A clock that went back stands still for the licence, and would do so for the days of a renamed host: they do not count then.
LicenceStatus LicenceService::judged(const Licence &licence, const StoredLicence &stored, qint64 renamedAt) const
{
    const qint64 now = timeFor(stored);
    LicenceStatus status;
    status.isInstalled = true;
    status.licence = licence;
    status.graceUntil = renamedAt > 0 ? (renamedAt + renameGrace) / 1'000 : 0;
    const bool isInGrace = now < status.graceUntil && stored.now > renamedAt - day && !wentBack(stored);
    status.state = judge(licence, isInGrace ? licence.url : m_rootUrl, now);
    status.sentence = sentenceOf(*status.state, licence, m_rootUrl);
    if (!status.isValid())
        return status;
    constexpr qint64 secondsOfDay = day / 1'000;
    const qint64 end = isInGrace ? std::min(status.graceUntil, licence.validUntil) : licence.validUntil;
    status.daysLeft = (end - now + secondsOfDay - 1) / secondsOfDay;
    if (isInGrace)
        status.sentence = sentenceOfRenamed(licence, m_rootUrl, end);
    return status;
}

Result<qint64> LicenceService::renamedAt(const Licence &licence)
{
    return isForOtherHost(licence) ? m_store.renamedAt(licence) : Result<qint64>(0);
}

/// A licence is stored only where it is valid, so one that is for another host tells that this one was renamed.
Result<LicenceStatus> LicenceService::statusOf(const StoredLicence &stored)
{
    LicenceStatus status;
    if (stored.token.isEmpty()) {
        status.sentence = m_trusted.empty() ? noTrustedKeyText() : u"No licence is installed. Dashboards and alerts work without one."_s;
    } else if (const auto licence = readLicence(stored.token.toStdString(), m_trusted)) {
        auto since = renamedAt(*licence);
        if (since && *since == 0 && isForOtherHost(*licence)) {
            const qint64 now = std::max(stored.now, stored.latestTime);
            Licence moved = *licence;
            moved.url = m_rootUrl;
            moved.validUntil = std::min(moved.validUntil, (now + renameGrace) / 1'000);
            since = m_store.noteRename(moved, now);
        }
        if (!since)
            return tl::unexpected(since.error());
        status = judged(*licence, stored, *since);
    } else {
        status.isInstalled = true;
        status.sentence = licence.error().detail;
    }
    status.version = stored.version;
    status.installedAt = stored.installedAt;
    status.installedBy = stored.installedBy;
    if (wentBack(stored))
        status.warning =
            u"The database's clock was set back by more than a day. Until it is right again, the licence is judged by the latest time that it has shown."_s;
    return status;
}

Result<LicenceStatus> LicenceService::current()
{
    if (auto known = m_memory.recent())
        return *std::move(known);
    return fresh();
}

Result<LicenceStatus> LicenceService::fresh()
{
    const auto stored = m_store.find();
    if (!stored)
        return tl::unexpected(stored.error());
    if (!stored->token.isEmpty() && stored->now > stored->latestTime + hour)
        static_cast<void>(m_store.noteTime()); // the next one who looks does it
    auto status = statusOf(*stored);
    if (status)
        m_memory.put(*status);
    return status;
}

/// A licence that is newer than all before knows the time better than a clock that once was wrong.
Result<LicenceProspect> LicenceService::prospectOf(const QString &token, const StoredLicence &held)
{
    const auto licence = readLicence(token.toStdString(), m_trusted);
    if (!licence)
        return tl::unexpected(licence.error());
    StoredLicence after = held;
    if (licence->issuedAt > held.newestIssuedAt)
        after.latestTime = held.now;
    return renamedAt(*licence).map([&](qint64 since) {
        LicenceProspect prospect{judged(*licence, after, since), std::nullopt};
        if (!prospect.status.isValid())
            prospect.refusal = Error{ErrorCode::InvalidInput, prospect.status.sentence, u"licence.refused"_s, {}};
        else if (licence->issuedAt < held.issuedAt)
            prospect.refusal = olderThanHeld();
        return prospect;
    });
}

Result<Licence> LicenceService::admit(const QString &token, const StoredLicence &held)
{
    return prospectOf(token, held).and_then([](const LicenceProspect &prospect) -> Result<Licence> {
        if (prospect.refusal)
            return tl::unexpected(*prospect.refusal);
        return prospect.status.licence.value_or(Licence{});
    });
}

Result<LicenceProspect> LicenceService::preview(const QString &token)
{
    return m_store.find().and_then([&](const StoredLicence &held) { return prospectOf(token.trimmed(), held); });
}

Result<LicenceRequest> LicenceService::request()
{
    return m_store.find().map([this](const StoredLicence &held) { return licenceRequestFor(m_rootUrl, held.token); });
}

Result<LicenceStatus> LicenceService::install(const QString &token, const QString &by)
{
    const auto held = m_store.find();
    if (!held)
        return tl::unexpected(held.error());
    const auto licence = admit(token.trimmed(), *held);
    if (!licence)
        return tl::unexpected(licence.error());
    const auto installed = m_store.install({token.trimmed(), *licence, by});
    if (!installed)
        return tl::unexpected(installed.error());
    if (!*installed)
        return tl::unexpected(olderThanHeld());
    return fresh();
}

Result<bool> LicenceService::offer(const QString &token, const QString &by)
{
    const auto held = m_store.find();
    if (!held)
        return tl::unexpected(held.error());
    const auto licence = readLicence(token.trimmed().toStdString(), m_trusted);
    if (licence && held->token == token.trimmed())
        return true;
    if (licence && licence->issuedAt <= held->newestIssuedAt && (!isForOtherHost(*licence) || renamedAt(*licence).value_or(0) > 0))
        return false;
    return admit(token.trimmed(), *held).and_then([&](const Licence &good) {
        auto offered = m_store.offer({token.trimmed(), good, by});
        static_cast<void>(fresh()); // else it is read a second later
        return offered;
    });
}

Result<void> LicenceService::remove(const QString &instance, const QString &by)
{
    if (normalRootUrl(instance).isEmpty() || normalRootUrl(instance) != normalRootUrl(m_rootUrl))
        return fail(ErrorCode::Unprocessable,
                    u"instance is \"%1\": expected the address of this installation, %2"_s.arg(instance, m_rootUrl));
    const auto held = m_store.find();
    if (!held)
        return tl::unexpected(held.error());
    return m_store.remove(claimsOf(held->token.toStdString()).value_or(Licence{}), by).and_then([&](bool isRemoved) -> Result<void> {
        static_cast<void>(fresh());
        if (!isRemoved)
            return fail(ErrorCode::NotFound, u"No licence is installed"_s);
        return {};
    });
}

} // namespace mdash

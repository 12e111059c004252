#include "features/operations/licence/licenceservice.h"

#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::chrono::seconds cacheLifetime{1};
constexpr qint64 hour = 3'600'000, day = 24 * hour; // ms
constexpr qint64 renameGrace = 30 * day;

bool clockWentBack(const StoredLicence &stored)
{
    return stored.now < stored.latestTime - day;
}

/// The time used to validate a licence, in seconds. Setting the clock back does not extend a licence.
qint64 timeFor(const StoredLicence &stored)
{
    return (clockWentBack(stored) ? stored.latestTime : stored.now) / 1'000;
}

Error olderThanInstalled()
{
    return {
        ErrorCode::Conflict,
        userText("licence.olderThanInstalled",
                 u"The installed licence was issued later than this one. To go back to this one, remove the installed licence first."_s),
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

std::optional<LicenceStatus> LicenceCache::recent() const
{
    const TimePoint now = m_clock.now();
    const std::lock_guard lock(m_mutex);
    return m_status && now >= m_readAt && now < m_readAt + cacheLifetime ? m_status : std::nullopt;
}

std::optional<LicenceStatus> LicenceCache::last() const
{
    const std::lock_guard lock(m_mutex);
    return m_status;
}

void LicenceCache::put(const LicenceStatus &status)
{
    const TimePoint now = m_clock.now();
    const std::lock_guard lock(m_mutex);
    if (m_status && m_status->version > status.version && now >= m_readAt && now < m_readAt + cacheLifetime)
        return;
    m_status = status;
    m_readAt = now;
}

/// If the clock was set back, time stops for the licence. The grace period of a renamed host would then never end, so it does not apply.
LicenceStatus LicenceService::validated(const Licence &licence, const StoredLicence &stored, qint64 renamedAt) const
{
    const qint64 now = timeFor(stored);
    LicenceStatus status;
    status.isInstalled = true;
    status.licence = licence;
    status.graceUntil = renamedAt > 0 ? (renamedAt + renameGrace) / 1'000 : 0;
    const bool isInGrace = now < status.graceUntil && stored.now > renamedAt - day && !clockWentBack(stored);
    status.state = validateLicence(licence, isInGrace ? licence.url : m_rootUrl, now);
    status.message = messageOf(*status.state, licence, m_rootUrl);
    if (!status.isValid())
        return status;
    constexpr qint64 secondsOfDay = day / 1'000;
    const qint64 end = isInGrace ? std::min(status.graceUntil, licence.validUntil) : licence.validUntil;
    status.daysLeft = (end - now + secondsOfDay - 1) / secondsOfDay;
    if (isInGrace)
        status.message = messageOfRenamed(licence, m_rootUrl, end);
    return status;
}

Result<qint64> LicenceService::renamedAt(const Licence &licence)
{
    return isForOtherHost(licence) ? m_store.renamedAt(licence) : Result<qint64>(0);
}

/// A licence is stored only if it is valid here, so a licence for another host means that this host was renamed.
Result<LicenceStatus> LicenceService::statusOf(const StoredLicence &stored)
{
    LicenceStatus status;
    if (stored.token.isEmpty()) {
        status.message = m_trusted.empty() ? noTrustedKeyText()
                                           : userText("licence.noneInstalledNotice",
                                                      u"No licence is installed. Dashboards and alerts work without one."_s);
    } else if (const auto licence = readLicence(stored.token.toStdString(), m_trusted)) {
        auto since = renamedAt(*licence);
        if (since && *since == 0 && isForOtherHost(*licence)) {
            const qint64 now = std::max(stored.now, stored.latestTime);
            Licence moved = *licence;
            moved.url = m_rootUrl;
            moved.validUntil = std::min(moved.validUntil, (now + renameGrace) / 1'000);
            since = m_store.recordRename(moved, now);
        }
        TRY(since);
        status = validated(*licence, stored, *since);
    } else {
        status.isInstalled = true;
        status.message = licence.error().detail;
    }
    status.version = stored.version;
    status.installedAt = stored.installedAt;
    status.installedBy = stored.installedBy;
    if (clockWentBack(stored))
        status.warning = userText(
            "licence.clockSetBack",
            u"The database clock was set back by more than a day. Until it is corrected, the licence is checked against the latest time seen."_s);
    return status;
}

/// Adds the next licence to @p status, or lets it take over if it is due.
Result<LicenceStatus> LicenceService::withNext(LicenceStatus status, StoredLicence stored)
{
    const auto next = readLicence(stored.nextToken.toStdString(), m_trusted);
    if (!next)
        return status;
    const auto stateAt = [&](qint64 time) { return validateLicence(*next, m_rootUrl, time); };
    if (!status.isValid() && stateAt(timeFor(stored)) == LicenceState::Valid) {
        // On failure, as in a database outage, the licence applies all the same and the next reader retries.
        static_cast<void>(m_store.activate({stored.nextToken, *next, stored.nextInstalledBy}, stored.version));
        stored.token = stored.nextToken;
        stored.installedBy = stored.nextInstalledBy;
        stored.installedAt = stored.now;
        return statusOf(stored);
    }
    const qint64 end = status.licence.value_or(Licence{}).validUntil;
    const bool isSeamless = status.isValid() && status.graceUntil == 0 && next->validUntil > end && stateAt(end) == LicenceState::Valid;
    if (stateAt(timeFor(stored)) != LicenceState::Expired)
        status.next = NextLicence{next->id, next->customer, next->validFrom, next->validUntil, isSeamless};
    return status;
}

Result<LicenceStatus> LicenceService::current()
{
    if (auto known = m_cache.recent())
        return *std::move(known);
    return fresh();
}

Result<LicenceStatus> LicenceService::fresh()
{
    const auto stored = TRY(m_store.find());
    if (!stored.token.isEmpty() && stored.now > stored.latestTime + hour)
        static_cast<void>(m_store.recordTime()); // on failure, the next reader retries
    auto status = statusOf(stored);
    if (status && !stored.nextToken.isEmpty())
        status = withNext(*status, stored);
    if (status)
        m_cache.put(*status);
    return status;
}

/// A licence that is newer than all earlier ones resets the latest recorded time, which may come from a wrong clock.
Result<LicenceInstallPreview> LicenceService::previewOf(const QString &token, const StoredLicence &installed)
{
    const auto licence = TRY(readLicence(token.toStdString(), m_trusted));
    StoredLicence after = installed;
    if (licence.issuedAt > installed.newestIssuedAt)
        after.latestTime = installed.now;
    return renamedAt(licence).map([&](qint64 since) {
        LicenceInstallPreview preview{validated(licence, after, since), std::nullopt};
        const bool isInAdvance = preview.status.state == LicenceState::NotYetValid && !clockWentBack(installed);
        if (!preview.status.isValid() && !isInAdvance)
            preview.rejection = Error{ErrorCode::InvalidInput, preview.status.message, u"licence.refused"_s, {}};
        else if (licence.issuedAt < installed.issuedAt && !isInAdvance)
            preview.rejection = olderThanInstalled();
        return preview;
    });
}

Result<LicenceStatus> LicenceService::admit(const QString &token, const StoredLicence &installed)
{
    const LicenceInstallPreview preview = TRY(previewOf(token, installed));
    if (preview.rejection)
        return tl::unexpected(*preview.rejection);
    return preview.status;
}

Result<LicenceInstallPreview> LicenceService::preview(const QString &token)
{
    return m_store.find().and_then([&](const StoredLicence &installed) { return previewOf(token.trimmed(), installed); });
}

Result<LicenceRequest> LicenceService::request()
{
    return m_store.find().map([this](const StoredLicence &installed) { return licenceRequestFor(m_rootUrl, installed.token); });
}

Result<LicenceStatus> LicenceService::install(const QString &token, const QString &by)
{
    const auto held = TRY(m_store.find());
    const LicenceStatus admitted = TRY(admit(token.trimmed(), held));
    const LicenceStore::Given given{token.trimmed(), admitted.licence.value_or(Licence{}), by};
    if (!admitted.isValid())
        return m_store.schedule(given).and_then([this] { return fresh(); });
    const auto installed = TRY(m_store.install(given));
    if (!installed)
        return tl::unexpected(olderThanInstalled());
    return fresh();
}

Result<bool> LicenceService::installIfNewer(const QString &token, const QString &by)
{
    const auto installed = TRY(m_store.find());
    const auto licence = readLicence(token.trimmed().toStdString(), m_trusted);
    if (licence && installed.token == token.trimmed())
        return true;
    if (licence && installed.nextToken == token.trimmed())
        return false;
    if (licence && licence->issuedAt <= installed.newestIssuedAt && (!isForOtherHost(*licence) || renamedAt(*licence).value_or(0) > 0))
        return false;
    const LicenceStatus admitted = TRY(admit(token.trimmed(), installed));
    const LicenceStore::Given given{token.trimmed(), admitted.licence.value_or(Licence{}), by};
    if (!admitted.isValid() && given.licence.issuedAt <= installed.nextIssuedAt)
        return false;
    auto offered = admitted.isValid() ? m_store.installIfNewer(given) : m_store.schedule(given).map([] { return false; });
    static_cast<void>(fresh()); // on failure, it is read a second later
    return offered;
}

Result<void> LicenceService::remove(const QString &instance, const QString &by)
{
    if (normalRootUrl(instance).isEmpty() || normalRootUrl(instance) != normalRootUrl(m_rootUrl))
        return fail(
            ErrorCode::Unprocessable,
            userText("licence.wrongInstance", u"instance is \"%1\": expected the URL of this installation, %2"_s, instance, m_rootUrl));
    const auto installed = TRY(m_store.find());
    const QString &token = installed.token.isEmpty() ? installed.nextToken : installed.token;
    const bool isRemoved = TRY(m_store.remove(claimsOf(token.toStdString()).value_or(Licence{}), by));
    static_cast<void>(fresh());
    if (!isRemoved)
        return fail(ErrorCode::NotFound, userText("licence.noneInstalled", u"No licence is installed"_s));
    return {};
}

} // namespace mdash

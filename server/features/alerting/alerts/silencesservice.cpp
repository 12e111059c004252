#include "features/alerting/alerts/silencesservice.h"

#include <QUuid>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 dayMs = 24 * 3'600'000;
constexpr qint64 listedMs = 5 * dayMs, keptMs = 30 * dayMs; // after its end

tl::unexpected<Error> silenceNotFound()
{
    return fail(ErrorCode::NotFound, u"silence not found"_s);
}

Result<void> checkSilence(const Silence &silence, qint64 now)
{
    const auto invalid = [](const QString &problem) { return fail(ErrorCode::InvalidInput, u"silence failed validation: "_s + problem); };
    if (silence.matchers.empty())
        return invalid(u"matchers: expected at least one"_s);
    if (std::ranges::all_of(silence.matchers, [](const LabelMatcher &each) { return matches(each, {}); }))
        return invalid(u"matchers: expected one that an alert without labels does not match, else everything would be silenced"_s);
    if (silence.endsAt <= silence.startsAt)
        return invalid(u"endsAt: expected a time after startsAt"_s);
    return silence.endsAt <= now ? invalid(u"endsAt: expected a time in the future"_s) : Result<void>();
}

/// The API has whole seconds.
bool isSameSecond(qint64 a, qint64 b)
{
    return a / 1'000 == b / 1'000;
}

bool canChange(const Silence &stored, const Silence &wanted, qint64 now)
{
    if (stored.isExpiredAt(now) || stored.matchers != wanted.matchers)
        return false;
    return stored.isActiveAt(now) ? isSameSecond(stored.startsAt, wanted.startsAt) : wanted.startsAt >= now;
}

} // namespace

Result<SilencesService::Known> SilencesService::list(OrgId orgId)
{
    const auto now = m_store.now();
    if (!now)
        return tl::unexpected(now.error());
    return m_store.list(orgId, *now - listedMs).map([&](std::vector<Silence> silences) { return Known{std::move(silences), *now}; });
}

Result<SilencesService::Known> SilencesService::find(OrgId orgId, const QString &id)
{
    const auto now = m_store.now();
    auto silence = now.and_then([&](qint64) { return m_store.find(orgId, id); });
    if (!silence)
        return tl::unexpected(silence.error());
    if (!*silence)
        return silenceNotFound();
    return Known{{**std::move(silence)}, *now};
}

Result<QString> SilencesService::put(const Principal &caller, Silence wanted)
{
    if (wanted.createdBy.isEmpty())
        wanted.createdBy = caller.login;
    const QString newId = QUuid::createUuid().toString(QUuid::WithoutBraces);
    return m_database.transact([&](Transaction &) -> Result<QString> {
        Silence silence = wanted;
        const auto now = m_store.now();
        if (!now)
            return tl::unexpected(now.error());
        const auto stored = silence.id.isEmpty() ? Result<std::optional<Silence>>(std::nullopt) : m_store.find(caller.orgId, silence.id);
        if (!stored)
            return tl::unexpected(stored.error());
        if (!silence.id.isEmpty() && !*stored)
            return silenceNotFound();
        const bool staysItself = *stored && canChange(**stored, silence, *now);
        silence.startsAt = staysItself && (*stored)->isActiveAt(*now) ? (*stored)->startsAt : std::max(silence.startsAt, *now);
        if (auto good = checkSilence(silence, *now); !good)
            return tl::unexpected(good.error());
        if (!staysItself)
            silence.id = newId;
        else if (isSameSecond((*stored)->endsAt, silence.endsAt)) // who gives it an end of his own makes it a usual silence
            silence.acknowledgement = (*stored)->acknowledgement;
        const auto ended = *stored && !staysItself ? expireAt(caller.orgId, **stored, *now) : Result<void>();
        return ended.and_then([&] { return m_store.put(caller.orgId, silence); })
            .and_then([&] { return m_store.removeOld(caller.orgId, *now - keptMs); })
            .map([&] { return silence.id; });
    });
}

Result<void> SilencesService::expire(OrgId orgId, const QString &id)
{
    return m_database.transact([&](Transaction &) -> Result<void> {
        const auto found = find(orgId, id);
        return found ? expireAt(orgId, found->silences.front(), found->now) : tl::unexpected(found.error());
    });
}

Result<void> SilencesService::expireAt(OrgId orgId, Silence silence, qint64 now)
{
    if (silence.isExpiredAt(now))
        return {};
    silence.endsAt = now;
    silence.startsAt = std::min(silence.startsAt, now);
    return m_store.put(orgId, silence);
}

} // namespace mdash

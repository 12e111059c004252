#include "features/alerting/alerts/silencesservice.h"

#include "base/commontexts.h"
#include "base/try.h"

#include <QUuid>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::chrono::days silenceListedFor{5}, silenceRetention{30}; // counted from the end of a silence

tl::unexpected<Error> silenceNotFound()
{
    return fail(ErrorCode::NotFound, userText("silences.notFound", u"silence not found"_s));
}

Result<void> checkSilence(const Silence &silence, TimePoint now)
{
    const auto invalid = [](const UserText &problem) {
        return fail(ErrorCode::InvalidInput, userText("silences.invalid", u"silence failed validation: %1"_s, problem));
    };
    if (silence.matchers.empty())
        return invalid(withLabel(u"matchers"_s, userText("validation.atLeastOne", u"expected at least one"_s)));
    const auto acceptsEmpty = [](const LabelMatcher &each) { // negative matchers express "everything except", which Alertmanager allows
        return (each.op == LabelMatcher::Operator::Equal || each.op == LabelMatcher::Operator::Matches) && matches(each, {});
    };
    if (std::ranges::all_of(silence.matchers, acceptsEmpty))
        return invalid(withLabel(
            u"matchers"_s,
            userText("silences.matchesEverything",
                     u"expected at least one matcher that does not match the empty string, otherwise all alerts would be silenced"_s)));
    if (silence.endsAt <= silence.startsAt)
        return invalid(withLabel(u"endsAt"_s, userText("silences.endBeforeStart", u"expected a time after startsAt"_s)));
    return silence.endsAt <= now ? invalid(withLabel(u"endsAt"_s, userText("silences.endInPast", u"expected a time in the future"_s)))
                                 : Result<void>();
}

/// The API has whole seconds.
bool isSameSecond(TimePoint a, TimePoint b)
{
    return std::chrono::floor<std::chrono::seconds>(a) == std::chrono::floor<std::chrono::seconds>(b);
}

bool canChange(const Silence &stored, const Silence &wanted, TimePoint now)
{
    if (stored.isExpiredAt(now) || stored.matchers != wanted.matchers)
        return false;
    return stored.isActiveAt(now) ? isSameSecond(stored.startsAt, wanted.startsAt) : wanted.startsAt >= now;
}

/// The matchers of an acknowledgement are the labels of its alert, which stay as private as the rule.
void keepRuleLink(Silence &silence, const Silence &previous)
{
    if (previous.acknowledgement && !previous.acknowledgement->ruleUid.startsWith(u'('))
        silence.matchers.push_back({ruleUidLabel, LabelMatcher::Operator::Equal, previous.acknowledgement->ruleUid.toStdString()});
}

} // namespace

Result<SilencesService::Known> SilencesService::list(const Principal &caller)
{
    const auto now = TRY(m_store.now());
    std::vector<Silence> all = TRY(m_store.list(caller.orgId, now - silenceListedFor));
    return m_access.allowed(caller, std::move(all), Right::View).map([&](std::vector<Silence> silences) {
        return Known{std::move(silences), now};
    });
}

Result<SilencesService::Details> SilencesService::details(const Principal &caller, const std::vector<Silence> &silences)
{
    const auto writable = TRY(m_access.allowed(caller, silences, Right::Edit));
    return m_access.rulesOf(caller, silences).map([&](std::map<QString, AlertRule> rules) {
        Details found{std::move(rules), {}};
        for (const Silence &each : writable)
            found.writable.insert(each.id);
        return found;
    });
}

Result<SilencesService::Known> SilencesService::find(const Principal &caller, const QString &id, Right minPermission)
{
    Known known = TRY(read(caller.orgId, id));
    return m_access.require(caller, known.silences.front(), minPermission).map([&] { return std::move(known); });
}

Result<void> SilencesService::requireWrite(const Principal &caller, Silence wanted)
{
    const QString id = std::exchange(wanted.id, {}); // its matchers are checked like those of a new silence
    TRY(m_access.require(caller, wanted, Right::Edit));
    return id.isEmpty() ? Result<void>() : find(caller, id, Right::Edit).map([](const Known &) {});
}

Result<SilencesService::Known> SilencesService::read(OrgId orgId, const QString &id)
{
    const auto now = TRY(m_store.now());
    auto silence = TRY(m_store.find(orgId, id));
    if (!silence)
        return silenceNotFound();
    return Known{{*std::move(silence)}, now};
}

Result<QString> SilencesService::put(const Principal &caller, Silence wanted)
{
    TRY(requireWrite(caller, wanted));
    if (wanted.createdBy.isEmpty())
        wanted.createdBy = caller.login;
    const QString newId = QUuid::createUuid().toString(QUuid::WithoutBraces);
    return m_database.transact([&](Transaction &) -> Result<QString> {
        Silence silence = wanted;
        const auto now = TRY(m_store.now());
        const auto stored =
            TRY(silence.id.isEmpty() ? Result<std::optional<Silence>>(std::nullopt) : m_store.find(caller.orgId, silence.id));
        if (!silence.id.isEmpty() && !stored)
            return silenceNotFound();
        const bool staysItself = stored && canChange(*stored, silence, now);
        silence.startsAt = staysItself && stored->isActiveAt(now) ? stored->startsAt : std::max(silence.startsAt, now);
        TRY(checkSilence(silence, now));
        if (!staysItself)
            silence.id = newId;
        else if (isSameSecond(stored->endsAt, silence.endsAt)) // setting an explicit end turns it into an ordinary silence
            silence.acknowledgement = stored->acknowledgement;
        if (stored && stored->matchers == silence.matchers && !silence.acknowledgement)
            keepRuleLink(silence, *stored);
        if (stored && !staysItself)
            TRY(expireAt(caller.orgId, *stored, now));
        TRY(m_store.put(caller.orgId, silence));
        if (!staysItself || silence.endsAt > stored->endsAt + std::chrono::seconds(1)) // whoever extends it answers for it
            TRY(m_store.setCreator(silence.id, caller.userId, silence.createdBy));
        return m_store.removeOld(caller.orgId, now - silenceRetention).map([&] { return silence.id; });
    });
}

Result<void> SilencesService::expire(const Principal &caller, const QString &id)
{
    TRY(find(caller, id, Right::Edit));
    return m_database.transact([&](Transaction &) -> Result<void> {
        const auto found = TRY(read(caller.orgId, id));
        return expireAt(caller.orgId, found.silences.front(), found.now);
    });
}

Result<void> SilencesService::expireAt(OrgId orgId, Silence silence, TimePoint now)
{
    if (silence.isExpiredAt(now))
        return {};
    silence.endsAt = now;
    silence.startsAt = std::min(silence.startsAt, now);
    return m_store.put(orgId, silence);
}

} // namespace mdash

#include "platform/http/effect.h"

namespace mdash {

Effect Effect::reads()
{
    return Effect(Kind::Read);
}

Effect Effect::writes(AuditedObject object)
{
    return Effect(Kind::Write).withObject(std::move(object));
}

Effect Effect::withObject(AuditedObject object) const
{
    Effect effect = *this;
    effect.m_audited = std::make_shared<const AuditedObject>(std::move(object));
    return effect;
}

Effect Effect::command(std::string kind, std::string keys)
{
    return writes({std::move(kind), std::move(keys), {}, AuditedObject::Recording::Body});
}

Effect Effect::writesUnrecorded()
{
    return Effect(Kind::Write);
}

Effect Effect::unless(Predicate onlyReads) const
{
    Effect effect = *this;
    effect.m_kind = Kind::PerRequest;
    effect.m_onlyReads = std::move(onlyReads);
    return effect;
}

Effect Effect::wideningAccess() const
{
    Effect effect = *this;
    effect.m_mayWidenAccess = true;
    return effect;
}

Effect Effect::evenIfReadOnly() const
{
    Effect effect = *this;
    effect.m_isAllowedIfReadOnly = true;
    return effect;
}

Effect Effect::worded(UserText text, std::string field, std::optional<std::string> value) const
{
    AuditedObject object = *m_audited;
    object.wordings.push_back({std::move(text), std::move(field), std::move(value)});
    return withObject(std::move(object));
}

Effect Effect::wordedAttempt(UserText text) const
{
    AuditedObject object = *m_audited;
    object.attempt = std::move(text);
    return withObject(std::move(object));
}

bool Effect::isWrite(const Request &request, const Principal &caller) const
{
    if (m_kind == Kind::PerRequest)
        return !caller.isSignedIn() || !m_onlyReads(request, caller);
    return m_kind == Kind::Write;
}

bool hasDryRunField(const Request &request, const Principal &)
{
    const auto body = request.json();
    return body && body->root().member("dryRun").boolean();
}

} // namespace mdash

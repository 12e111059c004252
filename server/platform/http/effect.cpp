#include "platform/http/effect.h"

#include "base/textfile.h"
#include "base/utf8.h"

#include <QUrlQuery>

using namespace Qt::Literals::StringLiterals;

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

Effect Effect::passingOnDryRun() const
{
    Effect effect = *this;
    effect.m_passesOnDryRun = true;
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

Result<void> Effect::refuseDryRun(const Request &request) const
{
    static const QStringList off{u"false"_s, u"f"_s, u"0"_s, u"no"_s, u"off"_s, u"none"_s, u"null"_s, u"[]"_s};
    if (m_passesOnDryRun)
        return {};
    auto given = QUrlQuery(fromUtf8(request.rawQuery)).queryItems(QUrl::FullyDecoded);
    if (QLatin1StringView(request.body.data(), std::ssize(request.body)).contains("dry"_L1, Qt::CaseInsensitive)) { // saves a second parse
        const auto body = JsonDocument::parse(decodeText(request.body).value_or("")); // of any content type, which deletions do not check
        if (!body && request.headerList("content-type").contains("x-www-form-urlencoded"))
            given += QUrlQuery(fromUtf8(request.body)).queryItems(QUrl::FullyDecoded);
        for (const auto &[name, value] : body ? body->root().members() : std::vector<JsonMember>()) {
            if (fromUtf8(name).startsWith("dry"_L1, Qt::CaseInsensitive))
                given.append({fromUtf8(name), value.text(fromUtf8(value.json()))});
        }
    }
    for (const auto &[name, value] : given) {
        if (name.section(u'[', 0, 0).remove(u'-').remove(u'_').toLower() == "dryrun"_L1 && !off.contains(value, Qt::CaseInsensitive))
            return fail(ErrorCode::InvalidInput,
                        userText("http.dryRunUnsupported",
                                 u"%1 is \"%2\", but this route does not support a dry run in that form. Nothing was changed."_s,
                                 name.left(40), value.left(40)));
    }
    return {};
}

bool hasDryRunField(const Request &request, const Principal &)
{
    const auto body = request.json();
    return body && body->root().member("dryRun").boolean();
}

} // namespace mdash

#include "features/operations/provisioning/filemistakes.h"

#include "base/commontexts.h"
#include "platform/config/spelling.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// The rest of a password with a dollar sign looks like a variable, so only a name in the usual style is shown.
UserText unsetVariableProblem(const YamlValue &value, const QString &name)
{
    static const QRegularExpression usual(uR"((?:\$(?:__env)?\{|(?<!\w)\$(?=[A-Z][A-Z_\d]*\b))([\w.]+))"_s);
    for (const QRegularExpressionMatch &match : usual.globalMatch(value.verbatim().text().value_or(QString()))) {
        if (match.captured(1) == name)
            return userText("provisioning.variableUnset",
                            u"the environment variable %1 is not set: set it, or write $$ for a dollar sign"_s, name);
    }
    return userText("provisioning.unnamedVariableUnset",
                    u"a $ in this value names an environment variable that is not set: set it, or write $$ for a dollar sign"_s);
}

/// Deeper in `jsonData` are links with variables of their own.
bool isSecretOrAddress(const QString &field)
{
    static const QRegularExpression secured(uR"(\.(secureJsonData|secure_?settings|headers)\b)"_s,
                                            QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression link(uR"(\.correlations\b|\.jsonData\.[^.]+\.)"_s, QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression key(
        u"password|secret|token|key|credentials|url|endpoint|host|server|address|recipient|chat_?id|topic|replicas"_s,
        QRegularExpression::CaseInsensitiveOption);
    return field.contains(secured) || (!field.contains(link) && field.section(u'.', -1).contains(key));
}

struct UnsetVariableSearch
{
    NeededVariables needed;
    int visits = 20'000; // aliases can make a value contain itself

    Result<void> in(const YamlValue &value, int levels)
    {
        static const QStringList verbatimKeys{u"annotations"_s, u"model"_s, u"template"_s};
        if (--visits < 0 || levels < 0)
            return {};
        const bool isAll = needed == NeededVariables::All;
        const QStringList unset = value.unsetVariables(!isAll || value.field().contains(".labels."_L1));
        if (!unset.isEmpty() && (isAll || isSecretOrAddress(value.field())))
            return value.failWith(unsetVariableProblem(value, unset.front()));
        Result<void> found;
        for (const YamlValue &element : value.elements())
            found = found ? in(element, levels - 1) : found;
        for (const auto &[key, member] : value.members())
            found = found && !verbatimKeys.contains(key, Qt::CaseInsensitive) ? in(member, levels - 1) : found;
        return found;
    }
};

} // namespace

Result<void> requireVariables(const YamlValue &item, NeededVariables needed)
{
    constexpr int levels = 64;
    const auto found = UnsetVariableSearch{needed}.in(item, levels);
    return found ? found : fail(ErrorCode::InvalidInput, found.error().detail, harmfulMistake);
}

EntryOrigin EntryOrigin::of(const QString &path, const YamlValue &item, int levels)
{
    EntryOrigin origin{path, withLabel(path, item.withLine(item.field())), {}};
    if (const auto found = UnsetVariableSearch{NeededVariables::All}.in(item, levels + 1); !found)
        origin.doubt = found.error().detail;
    for (const UnreadKey &key : item.unreadKeys(levels)) {
        const bool isMisspelt = !key.nearest.isEmpty() && isMistyped(key.field.section(u'.', -1), key.nearest);
        if (isMisspelt || key.cause == UnreadKey::Cause::NoSpaceAfterColon)
            origin.doubt = withLabel(key.field, key.text());
    }
    return origin;
}

Result<void> EntryOrigin::requireNoDoubt() const
{
    return doubt.isEmpty() ? Result<void>() : fail(ErrorCode::InvalidInput, doubt);
}

UserText EntryOrigin::notApplied(const UserText &what, const Error &error) const
{
    const UserText text = userText("provisioning.notApplied", u"%1 was not applied: %2"_s, what, error.detail);
    return place.isEmpty() ? text : withLabel(place, text);
}

} // namespace mdash

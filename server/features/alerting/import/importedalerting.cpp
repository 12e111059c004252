#include "features/alerting/import/importedalerting.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

template<class Value>
Value readOrSkip(const ImportReader &reader, const YamlValue &yaml, Result<Value> read)
{
    if (!read)
        reader.skip(yaml, yaml.withLine(read.error().detail));
    return std::move(read).value_or(Value());
}

} // namespace

QStringList namesDefinedIn(const NotificationTemplate &text)
{
    static const QRegularExpression definition(uR"(\{\{-?\s*(?:define|block)\s+["`]([^"`]+))"_s);
    QStringList names;
    const QString whole = QString::fromStdString(text.text);
    for (const QRegularExpressionMatch &match : definition.globalMatch(whole))
        names.append(match.captured(1));
    return names;
}

void ImportedAlerting::record(const ImportLocation &place, const UserText &text)
{
    constexpr std::size_t maxNotes = 2'000;
    constexpr qsizetype maxLength = 600;
    auto &notes = report.files.at(place.file).notes;
    if (notes.size() < maxNotes)
        notes.push_back({place.field.left(maxLength), text.size() <= maxLength ? text : UserText(text.left(maxLength))});
    else if (notes.size() == maxNotes)
        notes.push_back({{}, userText("import.notesTruncated", u"only the first %1 notes are shown"_s, maxNotes)});
}

void ImportedAlerting::skip(const ImportLocation &place, UserText reason)
{
    if (constexpr std::size_t maxRemembered = 2'000; skippedFields.size() < maxRemembered)
        skippedFields.emplace(place.file, place.field);
    for (const QLatin1StringView prefix : {"invalid object specification: "_L1, "invalid alert rule: "_L1}) {
        if (!reason.contains(prefix))
            continue;
        const QString rest = QString(reason).remove(prefix);
        const UserTextList parts = reason.arguments(); // one of them may be the rest, with its translation
        reason = parts.value(parts.indexOf(rest), rest);
    }
    record(place, userText("import.notImported", u"not imported: %1"_s, reason));
}

void ImportedAlerting::recordReplaced(const ImportLocation &place, const QString &name)
{
    record(place, userText("import.replacesEarlier", u"replaces \"%1\" of an earlier import"_s, name));
}

void ImportReader::skipUnlessMapping(const YamlValue &yaml) const
{
    if (!yaml.exists() || yaml.isMapping())
        return;
    // The message does not quote the value, which may be a line with a password that was not parsed as a field.
    const bool hasNoBreakSpace = yaml.text().value_or(QString()).contains(QChar::Nbsp);
    skip(yaml, hasNoBreakSpace ? userText("import.noBreakSpace", u"expected a mapping, got text with a no-break space (U+00A0)"_s)
                               : userText("validation.notMapping", u"expected a mapping"_s));
}

void ImportReader::skipOthers(const YamlValue &yaml, const QString &known) const
{
    const QStringList names = known.split(u' ');
    skipUnlessMapping(yaml);
    std::map<QString, YamlValue> seen; // the parser accepts a repeated key in JSON, or in another letter case
    for (const auto &[name, value] : yaml.members()) {
        UnreadKey key = value.exists() && !names.contains(name, Qt::CaseInsensitive) ? value.asUnread(names) : UnreadKey();
        if (!key.field.isEmpty()) {
            skip(value, key.withDetails(userText("import.unsupportedSetting", u"this setting is not supported"_s)));
        } else if (const auto [first, isNew] = seen.try_emplace(name.toLower(), value);
                   !isNew && first->second.json().value_or("") != value.json().value_or("?")) {
            key = value.asUnread({});
            key.cause = UnreadKey::Cause::Repeated;
            skip(value, key.text());
        }
    }
}

void ImportReader::recordUnreadKeys(const YamlValue &yaml) const
{
    for (const UnreadKey &key : yaml.unreadKeys()) {
        // The reader of a skipped object may have stopped before a valid key.
        const bool isOfSkipped = key.nearest.isEmpty() && all.skippedFields.contains({file, prefix + key.field.section(u'.', 0, -2)});
        if (!isOfSkipped && !all.skippedFields.contains({file, prefix + key.field}))
            all.record({file, prefix + key.field}, key.text());
    }
}

void ImportReader::recordVariables(const YamlValue &yaml) const
{
    static const QRegularExpression variable(uR"(\$(__env|__file)?\{[\w/]|^\$[A-Z][A-Z0-9_]+$)"_s);
    if (variable.match(yaml.text().value_or(QString())).hasMatch())
        record(yaml, userText("import.variableUnsupported",
                              u"contains a variable, which is not expanded on import: replace it with its value"_s));
    for (const auto &[name, value] : yaml.members())
        recordVariables(value);
}

std::vector<YamlValue> ImportReader::list(const YamlValue &yaml) const
{
    return readOrSkip(*this, yaml, yaml.list());
}

QString ImportReader::text(const YamlValue &yaml) const
{
    return readOrSkip(*this, yaml, yaml.text());
}

Millis ImportReader::duration(const YamlValue &yaml) const
{
    return readOrSkip(*this, yaml, readYamlDuration(yaml, Millis(0)));
}

} // namespace mdash

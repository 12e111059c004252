#include "features/alerting/import/importedalerting.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

template<class Value>
Value readOrLeftOut(const ImportReading &reading, const YamlValue &yaml, Result<Value> read)
{
    if (!read)
        reading.leaveOut(yaml, read.error().detail);
    return std::move(read).value_or(Value());
}

} // namespace

QStringList namesDefinedIn(const MessageTemplate &text)
{
    static const QRegularExpression definition(uR"(\{\{-?\s*(?:define|block)\s+["`]([^"`]+))"_s);
    QStringList names;
    const QString whole = QString::fromStdString(text.text);
    for (const QRegularExpressionMatch &match : definition.globalMatch(whole))
        names.append(match.captured(1));
    return names;
}

void ImportedAlerting::note(const ImportPlace &place, const QString &text)
{
    constexpr std::size_t mostNotes = 2'000;
    constexpr qsizetype longest = 600;
    auto &notes = report.files.at(place.file).notes;
    if (notes.size() < mostNotes)
        notes.push_back({place.field.left(longest), text.left(longest)});
    else if (notes.size() == mostNotes)
        notes.push_back({{}, u"there is more to say than these %1 notes"_s.arg(mostNotes)});
}

void ImportedAlerting::leaveOut(const ImportPlace &place, QString why)
{
    note(place, u"not taken over: "_s + why.remove("invalid object specification: "_L1).remove("invalid alert rule: "_L1));
}

void ImportReading::leaveOutUnlessMapping(const YamlValue &yaml) const
{
    if (!yaml.exists() || yaml.isMapping())
        return;
    // The value is not quoted: it may be a line with a password that was not read as a field.
    const bool hasNoBreakSpace = yaml.text().value_or(QString()).contains(QChar::Nbsp);
    leaveOut(yaml, hasNoBreakSpace ? u"expected a mapping, got text with a no-break space (U+00A0)"_s : u"expected a mapping"_s);
}

void ImportReading::leaveOutOthers(const YamlValue &yaml, const QString &known) const
{
    const QStringList names = known.split(u' ');
    leaveOutUnlessMapping(yaml);
    for (const auto &[name, value] : yaml.members()) {
        if (value.exists() && !names.contains(name, Qt::CaseInsensitive))
            leaveOut(value, u"there is no such setting here"_s);
    }
}

void ImportReading::noteVariables(const YamlValue &yaml) const
{
    static const QRegularExpression variable(uR"(\$(__env|__file)?\{[\w/]|^\$[A-Z][A-Z0-9_]+$)"_s);
    if (variable.match(yaml.text().value_or(QString())).hasMatch())
        note(yaml, u"names a variable, which an import does not fill in: expected its value"_s);
    for (const auto &[name, value] : yaml.members())
        noteVariables(value);
}

std::vector<YamlValue> ImportReading::list(const YamlValue &yaml) const
{
    return readOrLeftOut(*this, yaml, yaml.list());
}

QString ImportReading::text(const YamlValue &yaml) const
{
    return readOrLeftOut(*this, yaml, yaml.text());
}

Millis ImportReading::duration(const YamlValue &yaml) const
{
    return readOrLeftOut(*this, yaml, readYamlDuration(yaml, Millis(0)));
}

} // namespace mdash

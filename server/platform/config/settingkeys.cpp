#include "platform/config/settingkeys.h"

#include "base/duration.h"
#include "base/try.h"
#include "platform/config/inifile.h"
#include "platform/config/spelling.h"

#include <QFile>
#include <QHostAddress>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString readable(qint64 millis)
{
    constexpr qint64 day = 86'400'000;
    if (millis > 0 && millis % day == 0)
        return u"%1d"_s.arg(millis / day);
    return QString::fromStdString(formatDuration(Millis(millis)));
}

Result<std::pair<QString, QString>> splitLimits(const QString &text)
{
    const qsizetype dots = text.indexOf(".."_L1);
    if (dots < 0)
        return fail(ErrorCode::Internal, u"defaults.ini: expected limits such as 1..10, got \"%1\""_s.arg(text));
    return std::pair{text.left(dots), text.mid(dots + 2)};
}

Result<void> readLimits(SettingKey &key, const QString &text)
{
    const auto limits = splitLimits(text);
    if (!limits)
        return tl::unexpected(limits.error());
    if (key.type == SettingKey::Type::Integer) {
        key.least = limits->first.toLongLong();
        key.most = limits->second.toLongLong();
        return {};
    }
    const auto least = parseDuration(limits->first.toStdString());
    const auto most = parseDuration(limits->second.toStdString());
    if (!least || !most)
        return fail(ErrorCode::Internal, u"defaults.ini: limits of %1"_s.arg(key.key));
    key.least = least->count();
    key.most = most->count();
    return {};
}

Result<void> readType(SettingKey &key, const QString &annotation)
{
    using Type = SettingKey::Type;
    static const QHash<QString, Type> types{{u"text"_s, Type::Text},         {u"secret"_s, Type::Secret},
                                            {u"path"_s, Type::Path},         {u"host"_s, Type::Host},
                                            {u"url"_s, Type::Url},           {u"boolean"_s, Type::Boolean},   {u"integer"_s, Type::Integer},
                                            {u"duration"_s, Type::Duration}, {u"enum"_s, Type::Enum},
                                            {u"list"_s, Type::List},         {u"networks"_s, Type::Networks}};
    const QString word = annotation.section(u' ', 0, 0);
    const QString rest = annotation.section(u' ', 1);
    if (!types.contains(word))
        return fail(ErrorCode::Internal, u"defaults.ini: unknown type \"%1\" of %2"_s.arg(word, key.key));
    key.type = types.value(word);
    if (key.type == Type::Enum)
        key.choices = rest.split(u'|');
    if (key.type == Type::Integer || key.type == Type::Duration)
        return readLimits(key, rest);
    return {};
}

Result<void> readMark(SettingKey &key, const QString &mark)
{
    if (mark == "per node"_L1)
        key.comparison = SettingKey::Comparison::PerNode;
    else if (mark == "critical"_L1)
        key.comparison = SettingKey::Comparison::Critical;
    else if (mark == "raised"_L1)
        key.isRaised = true;
    else if (!mark.isEmpty())
        return fail(ErrorCode::Internal, u"defaults.ini: unknown mark \"%1\" of %2"_s.arg(mark, key.key));
    return {};
}

/// How many letters to change, whatever their case.
bool isSame(const QString &one, const QString &other)
{
    return one.compare(other, Qt::CaseInsensitive) == 0;
}

bool isNetwork(const QString &text)
{
    return text.contains(u'/') ? QHostAddress::parseSubnet(text).second >= 0 : !QHostAddress(text).isNull();
}

/// The lines of defaults.ini that apply to the rest of their section.
class SectionMarks
{
public:
    explicit SectionMarks(const QString &defaultsIni)
    {
        QString section = u"DEFAULT"_s;
        int number = 0;
        for (const QString &line : defaultsIni.split(u'\n')) {
            ++number;
            if (line.startsWith(u'['))
                section = line.mid(1, line.indexOf(u']') - 1);
            else if (line.trimmed() == ";@ any"_L1)
                freeSections.append(section);
            else if (line.startsWith(";@ like "_L1))
                parents.insert(section, line.section(u' ', 2).trimmed());
            else if (line.startsWith(";@ lenient"_L1))
                m_lenientFrom.insert(section, number);
            else if (line.startsWith(";@ own"_L1))
                m_ownFrom.insert(section, number);
            if (line.startsWith(";@ lenient, critical"_L1))
                m_criticalFrom.insert(section, number);
        }
    }

    [[nodiscard]] SettingKey keyOf(const IniEntry &entry) const
    {
        const bool isCritical = m_criticalFrom.value(parents.value(entry.section, entry.section), entry.line) < entry.line;
        return {.section = entry.section,
                .key = entry.key,
                .defaultValue = entry.value,
                .isLenient = m_lenientFrom.value(parents.value(entry.section, entry.section), entry.line) < entry.line,
                .isInheritable = m_ownFrom.value(entry.section, entry.line) >= entry.line,
                .comparison = isCritical ? SettingKey::Comparison::Critical : SettingKey::Comparison::Warning};
    }

    QStringList freeSections;
    QHash<QString, QString> parents;

private:
    QHash<QString, int> m_lenientFrom, m_ownFrom, m_criticalFrom; // line numbers
};

} // namespace

QString settingName(const QString &section, const QString &key)
{
    return section == "DEFAULT"_L1 ? key : section + u'.' + key;
}

QString settingVariable(QString name)
{
    return name.replace(u'.', u'_').replace(u'-', u'_').toUpper();
}

std::optional<bool> settingBoolean(const QString &value)
{
    static const QStringList on = u"true t 1 yes y on"_s.split(u' '), off = u"false f 0 no n off"_s.split(u' ');
    if (on.contains(value, Qt::CaseInsensitive))
        return true;
    return off.contains(value, Qt::CaseInsensitive) ? std::optional(false) : std::nullopt;
}

QString canonicalChoice(const SettingKey &key, const QString &value)
{
    const auto choice = std::ranges::find_if(key.choices, [&](const QString &each) { return isSame(each, value); });
    return choice == key.choices.end() ? value : *choice;
}

QString SettingKey::variable() const
{
    return settingVariable(section + u'_' + key);
}

QString SettingKey::expectation() const
{
    switch (type) {
    case Type::Boolean: return u"true or false"_s;
    case Type::Integer: return u"a whole number from %1 to %2"_s.arg(*least).arg(*most);
    case Type::Duration: return u"a duration between %1 and %2, such as %3"_s.arg(readable(*least), readable(*most), defaultValue);
    case Type::Enum: {
        QStringList named = choices;
        const bool mayBeEmpty = named.removeAll(QString()) > 0;
        return (mayBeEmpty ? u"empty or "_s : u"one of "_s) + named.join(u", "_s);
    }
    case Type::Host: return u"a host name such as metrics.example.org"_s;
    case Type::Url: return (defaultValue.isEmpty() ? u"empty or "_s : QString()) + u"a URL such as https://metrics.example.org/"_s;
    case Type::Networks: return u"networks such as 10.0.0.0/8, ::1"_s;
    case Type::List: return u"values separated by commas or spaces"_s;
    case Type::Text:
    case Type::Secret:
    case Type::Path: break;
    }
    return u"text"_s;
}

std::optional<QString> problemWith(const SettingKey &key, const QString &value)
{
    using Type = SettingKey::Type;
    bool good = true;
    switch (key.type) {
    case Type::Boolean: good = settingBoolean(value).has_value(); break;
    case Type::Integer: {
        const qint64 number = value.toLongLong(&good);
        good = good && number >= *key.least && number <= *key.most;
        break;
    }
    case Type::Duration: {
        const auto duration = parseDuration(value.toStdString());
        good = duration && duration->count() >= *key.least && duration->count() <= *key.most;
        break;
    }
    case Type::Enum: good = key.choices.contains(value, Qt::CaseInsensitive); break;
    case Type::Host: {
        QUrl url;
        url.setHost(value, QUrl::StrictMode);
        good = !url.host().isEmpty();
        break;
    }
    case Type::Url: {
        const QUrl url(value, QUrl::StrictMode);
        good = (value.isEmpty() && key.defaultValue.isEmpty()) ||
               (url.isValid() && !url.host().isEmpty() && (url.scheme() == "http"_L1 || url.scheme() == "https"_L1));
        break;
    }
    case Type::Networks: {
        const QStringList parts = QString(value).replace(u' ', u',').split(QChar(u','), Qt::SkipEmptyParts);
        good = std::all_of(parts.begin(), parts.end(), [](const QString &part) { return isNetwork(part.trimmed()); });
        break;
    }
    case Type::Text:
    case Type::Secret:
    case Type::Path:
    case Type::List: break;
    }
    return good ? std::nullopt : std::optional(key.expectation());
}

QString SettingKeys::embeddedDefaults()
{
    QFile file(u":/config/defaults.ini"_s);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

Result<SettingKeys> SettingKeys::parse(const QString &defaultsIni)
{
    SettingKeys keys;
    const SectionMarks marks(defaultsIni);
    keys.m_freeSections = marks.freeSections;
    const auto entries = parseIni(defaultsIni);
    if (!entries)
        return tl::unexpected(entries.error());
    for (const IniEntry &entry : *entries) {
        if (marks.parents.contains(entry.section)) {
            keys.inherit(entry.section, marks.parents.value(entry.section));
            if (const SettingKey *inherited = keys.find(entry.section, entry.key)) {
                keys.m_keys[static_cast<std::size_t>(inherited - keys.m_keys.data())].defaultValue = entry.value;
                continue;
            }
        }
        SettingKey key = marks.keyOf(entry);
        if (entry.comments.isEmpty() || !entry.comments.last().startsWith(u'@'))
            return fail(ErrorCode::Internal, u"defaults.ini line %1: %2 has no type"_s.arg(entry.line).arg(entry.key));
        key.sentence = entry.comments.mid(0, entry.comments.size() - 1).join(u' ');
        const QString annotation = entry.comments.last().mid(1).section(u',', 0, 0).trimmed();
        TRY(readMark(key, entry.comments.last().section(u',', 1).trimmed()));
        TRY(readType(key, annotation));
        keys.m_keys.push_back(std::move(key));
    }
    return keys;
}

void SettingKeys::inherit(const QString &section, const QString &parent)
{
    if (hasSection(section))
        return;
    for (SettingKey &key : ofSection(parent)) {
        key.inheritedFrom = std::exchange(key.section, section);
        if (key.isInheritable)
            m_keys.push_back(std::move(key));
    }
}

bool SettingKeys::hasSection(const QString &section) const
{
    return std::ranges::any_of(m_keys, [&](const SettingKey &known) { return isSame(known.section, section); });
}

std::vector<SettingKey> SettingKeys::ofSection(const QString &section) const
{
    static const QRegularExpression provider(uR"(\A(auth\.generic_oauth)_([a-z0-9_-]{1,40})\z)"_s);
    const auto named = provider.match(section);
    const QString declared = named.hasMatch() ? named.captured(1) : section;
    std::vector<SettingKey> keys;
    std::ranges::copy_if(m_keys, std::back_inserter(keys), [&](const SettingKey &key) { return key.section == declared; });
    for (SettingKey &key : keys) {
        key.section = section;
        if (named.hasMatch() && key.key == "name"_L1)
            key.defaultValue = named.captured(2);
    }
    return keys;
}

void SettingKeys::addProvider(const QString &section)
{
    if (!hasSection(section))
        std::ranges::move(ofSection(section.toLower()), std::back_inserter(m_keys));
}

const SettingKey *SettingKeys::find(const QString &section, const QString &key) const
{
    const auto found = std::ranges::find_if(m_keys, [&](const SettingKey &each) {
        return each.key.size() == key.size() && isSame(each.key, key) && isSame(each.section, section);
    });
    return found == m_keys.end() ? nullptr : &*found;
}

/// A key of the same section, mistyped or shortened; or one that only another section has, unless it is a single word such as
/// "timeout".
const SettingKey *SettingKeys::nearest(const QString &section, const QString &key) const
{
    const bool isKnownSection = hasSection(section);
    const bool isUnique = std::ranges::count_if(m_keys, [&](const SettingKey &known) { return isSame(known.key, key); }) == 1;
    const SettingKey *best = nullptr;
    int bestDistance = 0;
    for (const SettingKey &known : m_keys) {
        const bool isShortened = known.key.split(u'_').contains(key, Qt::CaseInsensitive);
        const bool isInSection = isKnownSection ? isSame(section, known.section) : isMistyped(section, known.section);
        const bool isNear = isInSection ? isMistyped(key, known.key) || isShortened
                                        : isKnownSection && isUnique && key.contains(u'_') && isSame(known.key, key);
        if (!isNear)
            continue;
        const int away = editDistance(section, known.section) + editDistance(key, known.key);
        if (!best || away < bestDistance) {
            bestDistance = away;
            best = &known;
        }
    }
    return best;
}

QString SettingKeys::sectionOfVariable(const QString &name) const
{
    QString section, longest;
    for (const SettingKey &known : m_keys) {
        const QString prefix = known.variable().chopped(known.key.size());
        if (name.startsWith(prefix) && prefix.size() > longest.size()) {
            longest = prefix;
            section = known.section;
        }
    }
    return section;
}

const SettingKey *SettingKeys::nearestVariable(const QString &name) const
{
    constexpr int typingError = 2;
    const auto away = [&](const SettingKey &known) {
        const bool isFar = std::abs(known.section.size() + 1 + known.key.size() - name.size()) > typingError;
        return isFar ? typingError + 1 : editDistance(name, known.variable());
    };
    if (const auto nearest = std::ranges::min_element(m_keys, {}, away); away(*nearest) <= typingError)
        return &*nearest;
    const QString section = sectionOfVariable(name);
    return section.isEmpty() ? nullptr : this->nearest(section, name.mid(section.size() + 1));
}

/// Describes all inherited keys of the section that starts with @p first.
QString SettingKeys::inheritanceNote(const SettingKey &first) const
{
    QStringList defaults;
    QString last;
    for (const SettingKey &key : ofSection(first.section)) {
        const SettingKey *parent = find(key.inheritedFrom, key.key);
        if (!parent)
            break;
        last = key.key;
        if (key.defaultValue != parent->defaultValue)
            defaults.append(u"%1 = %2\n"_s.arg(key.key, key.defaultValue));
    }
    return u"This section has the keys of `[%1]` from `%2` to `%3`. These defaults differ:\n\n```ini\n%4```\n"_s.arg(
        first.inheritedFrom, first.key, last, defaults.join(QString()));
}

QString SettingKeys::markdown() const
{
    QString text;
    QString section, tableSection;
    for (const SettingKey &key : m_keys) {
        if (key.section != section || text.isEmpty()) {
            section = key.section;
            text += section == "DEFAULT"_L1 ? u"## Top-level settings\n\n"_s : u"\n## [%1]\n\n"_s.arg(section);
            if (!key.inheritedFrom.isEmpty())
                text += inheritanceNote(key);
        }
        if (!key.inheritedFrom.isEmpty())
            continue;
        if (std::exchange(tableSection, section) != section) {
            if (!text.endsWith("\n\n"_L1))
                text += u'\n';
            text += u"| key | default | description | valid values |\n| --- | --- | --- | --- |\n"_s;
        }
        const auto cell = [](QString content) { return content.replace(u'|', u"\\|"_s); };
        const QString shown = key.defaultValue.isEmpty() ? u"empty"_s : u"`%1`"_s.arg(key.defaultValue);
        const QString sentence = key.sentence + (key.comparison == SettingKey::Comparison::PerNode ? u" Per node."_s : QString());
        text += u"| `%1` | %2 | %3 | %4 |\n"_s.arg(key.key, cell(shown), cell(sentence), cell(key.expectation()));
    }
    return text;
}

} // namespace mdash

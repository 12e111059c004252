#include "shell/preferences.h"

#include "languages/language.h"
#include "shell/commands.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

std::vector<Preference> knownPreferences()
{
    std::vector<Preference::Choice> sizes, intervals, languages{{{}, Preferences::tr("&System language")}};
    for (const int percent : {80, 90, 100, 110, 125, 150, 175, 200})
        sizes.push_back({QString::number(percent), u"%1 %"_s.arg(percent)});
    for (const int seconds : {1, 5, 10, 30})
        intervals.push_back({QString::number(seconds), Preferences::tr("%1 s").arg(seconds)});
    for (const QString &tag : Language::tags())
        languages.push_back({tag, Language({tag}).name()});
    return {{u"look"_s,
             Preferences::tr("T&heme"),
             u"system"_s,
             {{u"system"_s, Preferences::tr("&System theme")},
              {u"light"_s, Preferences::tr("&Light")},
              {u"dark"_s, Preferences::tr("D&ark")},
              {u"contrast"_s, Preferences::tr("High &contrast")}}},
            {u"density"_s,
             Preferences::tr("&Density"),
             u"comfortable"_s,
             {{u"comfortable"_s, Preferences::tr("C&omfortable")}, {u"compact"_s, Preferences::tr("&Compact")}}},
            {u"font"_s, Preferences::tr("Text &size"), u"100"_s, sizes},
            {u"language"_s, Preferences::tr("La&nguage"), {}, languages},
            {u"zone"_s,
             Preferences::tr("Time &zone"),
             u"local"_s,
             {{u"local"_s, Preferences::tr("&Local time")}, {u"utc"_s, Preferences::tr("&UTC")}}},
            {u"refresh"_s, Preferences::tr("Refresh in&terval"), u"5"_s, intervals}};
}

bool isForTyping(const QKeySequence &keys)
{
    for (const auto editing : {QKeySequence::Paste, QKeySequence::Cut, QKeySequence::Undo, QKeySequence::Redo}) {
        if (QKeySequence::keyBindings(editing).contains(keys))
            return true;
    }
    const bool isFunctionKey = keys[0].key() >= Qt::Key_F1 && keys[0].key() <= Qt::Key_F35;
    return !isFunctionKey && !(keys[0].keyboardModifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier));
}

} // namespace

Preferences::Preferences(QString folder)
    : m_folder(std::move(folder)), m_file(fileIn(m_folder), QSettings::IniFormat), m_all(knownPreferences())
{
    for (const Preference &each : m_all) {
        const QString kept = m_file.value(each.id).toString();
        m_values.insert(each.id, std::ranges::count(each.choices, kept, &Preference::Choice::value) > 0 ? kept : each.defaultValue);
    }
    readKeys();
}

void Preferences::readKeys()
{
    for (const WindowCommand &command : windowCommands())
        m_keys.insert(command.id, QKeySequence(m_file.value(u"keys/"_s + command.id, command.keys).toString()));
}

void Preferences::write()
{
    m_file.sync();
    if (m_file.status() == QSettings::AccessError)
        Q_EMIT saveFailed(tr("%1 cannot be written.").arg(m_file.fileName()));
}

void Preferences::choose(const QString &id, const QString &value)
{
    chooseForThisRun(id, value);
    m_file.setValue(id, value);
    write();
}

void Preferences::chooseForThisRun(const QString &id, const QString &value)
{
    if (std::exchange(m_values[id], value) != value)
        Q_EMIT changed(id);
}

void Preferences::step(const QString &id, int steps)
{
    const auto preference = std::ranges::find(m_all, id, &Preference::id);
    if (preference == m_all.end())
        return;
    const auto &choices = preference->choices;
    const auto it = std::ranges::find(choices, value(id), &Preference::Choice::value) - choices.begin() + steps;
    if (it >= 0 && it < std::ssize(choices))
        choose(id, choices[static_cast<std::size_t>(it)].value);
}

Result<void> Preferences::setKeys(const QString &command, const QKeySequence &keys)
{
    std::vector<FixedKeys> taken = fixedKeys();
    for (const WindowCommand &other : windowCommands()) {
        if (other.id != command)
            taken.push_back({bareTitle(other.title), {m_keys.value(other.id)}});
    }
    const QString text = keys.toString(QKeySequence::NativeText);
    for (const FixedKeys &other : taken) {
        if (!keys.isEmpty() && other.keys.contains(keys))
            return fail(ErrorCode::Conflict, tr("%1 is already assigned to \"%2\".").arg(text, other.title));
    }
    if (!keys.isEmpty() && isForTyping(keys))
        return fail(ErrorCode::InvalidInput, tr("%1 is needed for typing. Use a combination with Ctrl or Alt, or F1 to F12.").arg(text));
    m_keys.insert(command, keys);
    m_file.setValue(u"keys/"_s + command, keys.toString());
    write();
    Q_EMIT keysChanged();
    return {};
}

void Preferences::resetKeys()
{
    m_file.remove(u"keys"_s);
    write();
    readKeys();
    Q_EMIT keysChanged();
}

} // namespace mdash::console

#include "moc_preferences.cpp"

#include "shell/appearance.h"

#include "widgets/rowdelegate.h"

#include <QApplication>

#include <ctime>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

void scaleText(double factor)
{
    static const QFont desktops = QApplication::font();
    QFont font = desktops;
    if (font.pointSizeF() > 0)
        font.setPointSizeF(font.pointSizeF() * factor);
    else
        font.setPixelSize(qRound(font.pixelSize() * factor));
    if (font != QApplication::font())
        QApplication::setFont(font);
}

/// Sets the time zone for the whole process, so that tables, chart axes and time input all agree.
void useUtc(bool isUtc)
{
    static const QByteArray desktops = qgetenv("TZ");
    const QByteArray wanted = isUtc ? QByteArray("UTC") : desktops;
    if (wanted == qgetenv("TZ"))
        return;
    if (wanted.isEmpty())
        qunsetenv("TZ");
    else
        qputenv("TZ", wanted);
    tzset();
}

} // namespace

Appearance::Appearance(const Preferences &preferences)
{
    for (const Preference &each : preferences.all())
        apply(each.id, preferences.value(each.id));
    connect(&preferences, &Preferences::changed, this, [this, &preferences](const QString &id) { apply(id, preferences.value(id)); });
}

void Appearance::apply(const QString &id, const QString &value)
{
    if (id == "look"_L1)
        m_themeManager.choose(value == "light"_L1      ? ThemeManager::Choice::Light
                              : value == "dark"_L1     ? ThemeManager::Choice::Dark
                              : value == "contrast"_L1 ? ThemeManager::Choice::Contrast
                                                       : ThemeManager::Choice::System);
    else if (id == "density"_L1)
        setRowsCompact(value == "compact"_L1);
    else if (id == "font"_L1)
        scaleText(value.toDouble() / 100);
    else if (id == "zone"_L1)
        useUtc(value == "utc"_L1);
}

} // namespace mdash::console

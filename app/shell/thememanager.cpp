#include "shell/thememanager.h"

#include <QApplication>
#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

const auto service = u"org.freedesktop.portal.Desktop"_s;
const auto object = u"/org/freedesktop/portal/desktop"_s;
const auto interface = u"org.freedesktop.portal.Settings"_s;
const auto area = u"org.freedesktop.appearance"_s;
const auto setting = u"color-scheme"_s;

/// The portal returns a variant nested in a variant.
QVariant innermost(QVariant value)
{
    while (value.canConvert<QDBusVariant>())
        value = value.value<QDBusVariant>().variant();
    return value;
}

} // namespace

ThemeManager::ThemeManager(QObject *parent) : QObject(parent)
{
    const QPalette palette = QApplication::palette();
    m_desktop = palette.color(QPalette::Window).lightnessF() < 0.5F ? ColourTheme::Dark : ColourTheme::Light;
    if (qEnvironmentVariableIsSet("DBUS_SESSION_BUS_ADDRESS")) // without the variable, D-Bus would block while searching for a bus
        queryDesktop();
    apply();
}

void ThemeManager::queryDesktop()
{
    QDBusConnection bus = QDBusConnection::sessionBus();
    bus.connect(service, object, interface, u"SettingChanged"_s, this, SLOT(onDesktopSetting(QString, QString, QDBusVariant)));
    QDBusMessage prompt = QDBusMessage::createMethodCall(service, object, interface, u"Read"_s);
    prompt << area << setting;
    auto *response = new QDBusPendingCallWatcher(bus.asyncCall(prompt, 2'000), this);
    connect(response, &QDBusPendingCallWatcher::finished, this, [this, response] {
        const QDBusPendingReply<QDBusVariant> reply = *response;
        if (!reply.isError())
            onDesktopSetting(area, setting, reply.value());
        response->deleteLater();
    });
}

void ThemeManager::onDesktopSetting(const QString &changedArea, const QString &name, const QDBusVariant &value)
{
    if (changedArea != area || name != setting)
        return;
    const uint wanted = innermost(value.variant()).toUInt(); // 0: no preference, 1: dark, 2: light
    if (wanted > 0)
        m_desktop = wanted == 1 ? ColourTheme::Dark : ColourTheme::Light;
    apply();
}

void ThemeManager::choose(Choice choice)
{
    m_choice = choice;
    apply();
}

void ThemeManager::apply()
{
    const ColourTheme theme = m_choice == Choice::Light      ? ColourTheme::Light
                              : m_choice == Choice::Dark     ? ColourTheme::Dark
                              : m_choice == Choice::Contrast ? ColourTheme::Contrast
                                                             : m_desktop;
    QApplication::setPalette(paletteOf(theme));
}

} // namespace mdash::console

#include "moc_thememanager.cpp"

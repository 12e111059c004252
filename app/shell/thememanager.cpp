#include "shell/looks.h"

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

/// The portal answers with a variant within a variant.
QVariant innermost(QVariant value)
{
    while (value.canConvert<QDBusVariant>())
        value = value.value<QDBusVariant>().variant();
    return value;
}

} // namespace

Looks::Looks(QObject *parent) : QObject(parent)
{
    const QPalette palette = QApplication::palette();
    m_desktop = palette.color(QPalette::Window).lightnessF() < 0.5F ? Look::Dark : Look::Light;
    if (qEnvironmentVariableIsSet("DBUS_SESSION_BUS_ADDRESS")) // without one the library would look for a bus, and wait
        askDesktop();
    apply();
}

void Looks::askDesktop()
{
    QDBusConnection bus = QDBusConnection::sessionBus();
    bus.connect(service, object, interface, u"SettingChanged"_s, this, SLOT(onDesktopSetting(QString, QString, QDBusVariant)));
    QDBusMessage question = QDBusMessage::createMethodCall(service, object, interface, u"Read"_s);
    question << area << setting;
    auto *answer = new QDBusPendingCallWatcher(bus.asyncCall(question, 2'000), this);
    connect(answer, &QDBusPendingCallWatcher::finished, this, [this, answer] {
        const QDBusPendingReply<QDBusVariant> reply = *answer;
        if (!reply.isError())
            onDesktopSetting(area, setting, reply.value());
        answer->deleteLater();
    });
}

void Looks::onDesktopSetting(const QString &changedArea, const QString &name, const QDBusVariant &value)
{
    if (changedArea != area || name != setting)
        return;
    const uint wanted = innermost(value.variant()).toUInt(); // 0: no preference, 1: dark, 2: light
    if (wanted > 0)
        m_desktop = wanted == 1 ? Look::Dark : Look::Light;
    apply();
}

void Looks::choose(Choice choice)
{
    m_choice = choice;
    apply();
}

void Looks::apply()
{
    const Look look = m_choice == Choice::Light      ? Look::Light
                      : m_choice == Choice::Dark     ? Look::Dark
                      : m_choice == Choice::Contrast ? Look::Contrast
                                                     : m_desktop;
    QApplication::setPalette(paletteOf(look));
}

} // namespace mdash::console

#include "moc_looks.cpp"

#include "widgets/readonly.h"

#include <QAction>
#include <QCoreApplication>
#include <QEvent>
#include <QWidget>

namespace mdash::console {
namespace {

constexpr const char *readOnlyReason = "readOnlyReason";
constexpr const char *isProduction = "isProduction";
constexpr const char *grantedPermissions = "grantedPermissions";
constexpr const char *neededPermission = "neededPermission";
constexpr const char *isWriteAction = "isWriteAction";
constexpr QLatin1StringView disabledGuardName("keptGrey");

/// The property @p name of @p part, or of its nearest ancestor that has it.
QVariant inheritedProperty(const QObject &part, const char *name)
{
    const QObject *above = &part;
    while (above && !above->property(name).isValid())
        above = above->parent();
    return above ? above->property(name) : QVariant();
}

/// Why @p action is disabled, or an empty string if it is allowed.
QString disabledReason(const QObject &action)
{
    if (const QVariant reason = inheritedProperty(action, readOnlyReason); reason.isValid() && action.property(isWriteAction).toBool())
        return reason.toString();
    const QString needed = action.property(neededPermission).toString();
    const QVariant granted = inheritedProperty(action, grantedPermissions);
    const QStringList sufficient = needed.split(u'|'); // as routes declare them
    const auto isGranted = [all = granted.toStringList()](const QString &each) { return all.contains(each); };
    if (needed.isEmpty() || !granted.isValid() || std::ranges::any_of(sufficient, isGranted))
        return {};
    return QCoreApplication::translate("Permissions", "You need the permission %1 for this. Ask an administrator.").arg(sufficient.front());
}

/// Keeps its parent disabled even if the page enables it on a selection change. Restores the parent's state once the reason no longer
/// applies.
class DisabledGuard final : public QObject
{
public:
    explicit DisabledGuard(QObject &control) : QObject(&control)
    {
        setObjectName(disabledGuardName);
        if (const auto *action = qobject_cast<QAction *>(&control))
            connect(action, &QAction::changed, this, &DisabledGuard::disable);
        else
            control.installEventFilter(this);
    }

    void follow()
    {
        const QString before = std::exchange(m_reason, disabledReason(*parent()));
        if (before.isEmpty()) {
            m_ownTip = parent()->property("toolTip");
        } else if (m_reason.isEmpty()) {
            parent()->setProperty("toolTip", m_ownTip);
            parent()->setProperty("enabled", std::exchange(m_wasEnabled, false));
        }
        disable();
    }

protected:
    bool eventFilter(QObject *, QEvent *event) override
    {
        if (event->type() == QEvent::EnabledChange || event->type() == QEvent::ToolTipChange)
            disable();
        return false;
    }

private:
    void disable()
    {
        if (m_reason.isEmpty())
            return;
        if (parent()->property("enabled").toBool()) {
            m_wasEnabled = true;
            parent()->setProperty("enabled", false);
        }
        if (parent()->property("toolTip") != m_reason)
            parent()->setProperty("toolTip", m_reason);
    }

    QString m_reason;
    QVariant m_ownTip;
    bool m_wasEnabled = false;
};

void keepDisabled(QObject &action)
{
    const auto follow = [&action] {
        QObject *known = action.findChild<QObject *>(disabledGuardName, Qt::FindDirectChildrenOnly);
        (known ? static_cast<DisabledGuard *>(known) : new DisabledGuard(action))->follow();
    };
    QMetaObject::invokeMethod(&action, follow, Qt::QueuedConnection); // a page under construction has no window yet
}

} // namespace

void markReadOnly(QObject &window, const QString &reason)
{
    window.setProperty(readOnlyReason, reason);
}

void markProduction(QObject &window)
{
    window.setProperty(isProduction, true);
}

bool isInProduction(const QObject &part)
{
    return inheritedProperty(part, isProduction).toBool();
}

void disableWhenReadOnly(QObject &action)
{
    action.setProperty(isWriteAction, true);
    keepDisabled(action);
}

void markPermissions(QObject &window, const QStringList &permissions)
{
    window.setProperty(grantedPermissions, permissions);
    for (QObject *each : window.findChildren<QObject *>(disabledGuardName))
        static_cast<DisabledGuard *>(each)->follow();
}

void disableWithoutPermission(QObject &action, const QString &permission)
{
    action.setProperty(neededPermission, permission);
    keepDisabled(action);
}

} // namespace mdash::console

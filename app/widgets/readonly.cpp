#include "widgets/readonly.h"

#include <QAction>
#include <QEvent>
#include <QWidget>

namespace mdash::console {
namespace {

constexpr const char *readOnlyReason = "readOnlyReason";
constexpr const char *isProduction = "isProduction";

/// @p name of the nearest object from @p part upwards that has it.
QVariant inheritedProperty(const QObject &part, const char *name)
{
    const QObject *above = &part;
    while (above && !above->property(name).isValid())
        above = above->parent();
    return above ? above->property(name) : QVariant();
}

/// Undoes what a page sets on its parent when the selection moves.
class KeptGrey final : public QObject
{
public:
    KeptGrey(QObject &act, QString reason) : QObject(&act), m_reason(std::move(reason))
    {
        if (const auto *action = qobject_cast<QAction *>(&act))
            connect(action, &QAction::changed, this, &KeptGrey::grey);
        else
            act.installEventFilter(this);
        grey();
    }

protected:
    bool eventFilter(QObject *, QEvent *event) override
    {
        if (event->type() == QEvent::EnabledChange || event->type() == QEvent::ToolTipChange)
            grey();
        return false;
    }

private:
    void grey()
    {
        if (parent()->property("enabled").toBool())
            parent()->setProperty("enabled", false);
        if (parent()->property("toolTip") != m_reason)
            parent()->setProperty("toolTip", m_reason);
    }

    QString m_reason;
};

} // namespace

void markReadOnly(QObject &window, const QString &reason)
{
    window.setProperty(readOnlyReason, reason);
}

void markProduction(QObject &window)
{
    window.setProperty(isProduction, true);
}

bool standsInProduction(const QObject &part)
{
    return inheritedProperty(part, isProduction).toBool();
}

void greyWhereReadOnly(QObject &act)
{
    const auto look = [&act] {
        if (const QVariant reason = inheritedProperty(act, readOnlyReason); reason.isValid())
            new KeptGrey(act, reason.toString());
    };
    QMetaObject::invokeMethod(&act, look, Qt::QueuedConnection); // a page that is being made has no window yet
}

} // namespace mdash::console

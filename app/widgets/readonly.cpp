#include "widgets/readonly.h"

#include <QAction>
#include <QEvent>
#include <QWidget>

namespace mdash::console {
namespace {

constexpr const char *readOnlyReason = "readOnlyReason";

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

void greyWhereReadOnly(QObject &act)
{
    const auto look = [&act] {
        const QObject *above = &act;
        while (above && !above->property(readOnlyReason).isValid())
            above = above->parent();
        if (above)
            new KeptGrey(act, above->property(readOnlyReason).toString());
    };
    QMetaObject::invokeMethod(&act, look, Qt::QueuedConnection); // a page that is being made has no window yet
}

} // namespace mdash::console

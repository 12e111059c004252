#include "widgets/freshness.h"

#include <QCoreApplication>
#include <QWidget>

namespace mdash::console {
namespace {

constexpr const char *freshnessProperty = "freshness";
constexpr const char *detachedProperty = "hasDetachedFreshness";

std::optional<Freshness> ownFreshness(const QWidget &widget)
{
    const QVariant value = widget.property(freshnessProperty);
    return value.isValid() ? std::optional(static_cast<Freshness>(value.toInt())) : std::nullopt;
}

} // namespace

void setFreshness(QWidget &widget, Freshness freshness)
{
    if (ownFreshness(widget) == freshness)
        return;
    widget.setProperty(freshnessProperty, static_cast<int>(freshness));
    widget.update();
    for (QWidget *child : widget.findChildren<QWidget *>())
        child->update();
}

void detachFreshness(QWidget &widget)
{
    widget.setProperty(detachedProperty, true);
}

Freshness freshnessOf(const QWidget &widget)
{
    bool isFresh = false;
    for (const QWidget *each = &widget; each; each = each->parentWidget()) {
        const std::optional<Freshness> own = ownFreshness(*each);
        if (own == Freshness::Fresh)
            isFresh = true;
        else if (own && (!isFresh || own == Freshness::Stale))
            return *own;
        if (each->property(detachedProperty).toBool())
            break;
    }
    return Freshness::Fresh;
}

void showFailure(QWidget &widget, const Error &error)
{
    const std::optional<Freshness> before = ownFreshness(widget);
    const bool wasLoaded = before == Freshness::Fresh || before == Freshness::Stale;
    const Freshness empty = error.messageId == u"database.unavailable" ? Freshness::NoDatabase : Freshness::Failed;
    setFreshness(widget, error.code == ErrorCode::Forbidden ? Freshness::Forbidden : wasLoaded ? Freshness::Stale : empty);
}

State shownState(const QWidget &widget, State state)
{
    return state == State::Ok && freshnessOf(widget) != Freshness::Fresh ? State::Unknown : state;
}

QString absenceText(Freshness freshness)
{
    switch (freshness) {
    case Freshness::Fresh: break;
    case Freshness::Loading: return QCoreApplication::translate("Freshness", "Loading…");
    case Freshness::Stale: return QCoreApplication::translate("Freshness", "The current data is not available.");
    case Freshness::Failed: return QCoreApplication::translate("Freshness", "The data could not be loaded.");
    case Freshness::NoDatabase: return QCoreApplication::translate("Freshness", "This cannot be shown until the database is back.");
    case Freshness::Forbidden: return QCoreApplication::translate("Freshness", "You do not have permission to see this.");
    }
    return {};
}

} // namespace mdash::console

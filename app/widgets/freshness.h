#pragma once

#include "base/error.h"
#include "models/keyedmodel.h"

class QWidget;

namespace mdash::console {

/// Whether a widget's data is up to date. Tables, state labels, banners and detail panes indicate this themselves.
enum class Freshness {
    Fresh,
    Loading, // the first response has not arrived
    Stale, // an earlier response is still shown
    Failed, // there is nothing to show
    NoDatabase, // as Failed, for this reason
    Forbidden,
};

/// Applies to @p widget and to all its children that have no freshness of their own.
void setFreshness(QWidget &widget, Freshness freshness);
/// Makes @p widget ignore the freshness of its parents. Use it for data that does not come from the page's requests, such as local
/// settings.
void detachFreshness(QWidget &widget);
/// The freshness of @p widget or its nearest ancestor that has one, and Fresh by default. A fresh section of a stale page is stale.
[[nodiscard]] Freshness freshnessOf(const QWidget &widget);

/// Records that the request for @p widget failed. The widget becomes stale if it was loaded before.
void showFailure(QWidget &widget, const Error &error);
template<class Type>
void showOutcome(QWidget &widget, const Result<Type> &result)
{
    if (result)
        setFreshness(widget, Freshness::Fresh);
    else
        showFailure(widget, result.error());
}

/// Returns the state that @p widget should draw. Ok becomes Unknown unless the widget is fresh.
[[nodiscard]] State shownState(const QWidget &widget, State state);
/// The text that replaces an empty widget's usual placeholder. Empty for Fresh.
[[nodiscard]] QString absenceText(Freshness freshness);

} // namespace mdash::console

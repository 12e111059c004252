#pragma once

#include "base/error.h"
#include "models/keyedmodel.h"
#include "widgets/freshness.h"
#include "widgets/readonly.h"

#include <QVBoxLayout>
#include <QWidget>

class QLabel;
class QTabBar;

namespace mdash::console {

class ActionBar;
class Banner;
class StateLabel;

/// A page's entry in the navigation.
struct PagePlacement
{
    QString id; // value for --page, such as `alerting/ha`
    QString title;
    QString group; // navigation heading; may be empty
    QString icon;
    QString sectionOf = {}; // the id of the page whose entry and title bar it shares

    [[nodiscard]] const QString &entryId() const { return sectionOf.isEmpty() ? id : sectionOf; }
};

/// The status that the navigation shows next to a page.
struct Badge
{
    QString text;
    State state = State::None;
    QString filter = {}; // selects the counted rows in Page::showFiltered(); empty for the whole page
    int drafts = 0; // number of unsaved drafts
    friend bool operator==(const Badge &, const Badge &) = default;
};

/// Marks @p action, a QAction or a button, as changing the cluster. A read-only window keeps it disabled.
template<class Action>
Action *changesCluster(Action *action)
{
    action->setProperty("changesCluster", true);
    disableWhenReadOnly(*action);
    return action;
}

/// Base class of pages. A page requests data when refresh() is called, shows the data it has immediately, and reports errors inline.
class Page : public QWidget
{
    Q_OBJECT

public:
    enum class Progress { Loading, Ready, Failed };

    explicit Page(PagePlacement place, QWidget *parent = nullptr);

    [[nodiscard]] const PagePlacement &place() const { return m_place; }
    [[nodiscard]] Progress progress() const { return m_progress; }
    /// Why loading failed.
    [[nodiscard]] const Error &error() const { return m_error; }
    /// When the shown data was received, in epoch ms, or 0 for never.
    [[nodiscard]] qint64 respondedAt() const { return m_respondedAt; }
    /// Requests the data again. Called when the page is shown, periodically while it is visible, and after a failover.
    virtual void refresh() = 0;
    /// Requests only the data for the badge. Called periodically while another page is shown.
    virtual void refreshBadge() {}
    /// Selects an object by its identifier in a link, such as a UID, login or node name. May be called before the first response.
    virtual void showObject(const QString & /*object*/) {}
    /// Shows the rows that the badge counts. By default, puts @p filter into the page's first FilterBar.
    virtual void showFiltered(const QString &filter);
    /// Short descriptions of what would be lost if the page were closed now, such as "Draft of the rule Disk full".
    [[nodiscard]] virtual QStringList unsavedChanges() const { return {}; }
    /// The visible actions added with addPageAction().
    [[nodiscard]] QList<QAction *> pageActions() const;

    /// Shows a tab beside the title for each section of the same page. @p places are all known pages, in order.
    void showSections(const QList<PagePlacement> &places);
    /// How long the page waits between two loads, in ms, if that is longer than the window's interval.
    [[nodiscard]] virtual qint64 refreshPauseMs() const { return 0; }
    /// Marks the data as stale and shows its age until the next response. Call it again to update the age.
    virtual void markStale();
    /// While the window reports an outage, the page does not show its own error as well. It counts as outdated at once, unless
    /// the node @p servesReads in outage mode.
    void setOutage(bool isOutage, bool servesReads);

Q_SIGNALS:
    void progressChanged();
    void badgeChanged(const mdash::console::Badge &badge);
    /// @p object is the showObject() argument for the current selection, and @p title its display name. Both are empty if nothing is
    /// selected.
    void objectChanged(const QString &object, const QString &title);
    /// Requests that the window shows an object on another page. @p object may be empty.
    void pageRequested(const QString &id, const QString &object);

protected:
    /// The layout for the page's content, below its error banner.
    [[nodiscard]] QVBoxLayout &body() { return *m_body; }
    /// Adds a button for a page-level action to the right of the title. Does not take ownership.
    void addPageAction(QAction *action);
    void setReady();
    /// Shows @p error inline and keeps the current data.
    void setFailed(const Error &error);

private:
    void showError();
    void showAge();

    PagePlacement m_place;
    Progress m_progress = Progress::Loading;
    Error m_error;
    qint64 m_respondedAt = 0;
    QVBoxLayout *m_body;
    QHBoxLayout *m_titles;
    QLabel *m_title = nullptr;
    QTabBar *m_sections = nullptr; // created once the page has another section
    StateLabel *m_age;
    ActionBar *m_actions;
    Banner *m_banner;
    bool m_isOutage = false;
};

} // namespace mdash::console

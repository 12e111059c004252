#pragma once

#include "pages/alerting/routing/routingeditor.h"

#include <QAction>

namespace mdash::console {

class Banner;
class FilterBar;
class RowsView;

/// The Edit and Delete actions shown above a table of contact points, mute timings or templates. New is a page action.
class RoutingActions final : public QWidget
{
    Q_OBJECT

public:
    struct Kind
    {
        RoutingKind kind;
        QString heading, create, edit, remove; // the last three are action labels
        std::function<JsonTree()> blank;
        RoutingEditor::Fill fill;
    };
    /// The actions are added to @p page. @p document refers to the page's latest routing document.
    RoutingActions(Kind kind, ClusterClient &client, Jobs &jobs, const JsonTree &document, RoutingEditor &editor, QWidget *page);

    /// Also call this after the document is reloaded.
    void setSelected(const QStringList &names);
    /// For Page::addPageAction().
    [[nodiscard]] QAction *newAction() const { return m_create; }
    /// Adds the actions to the context menu of @p view, and makes Edit its double-click action.
    void attachTo(RowsView &view);
    /// Overload for a view with a filter bar. Moves Edit and Delete into @p bar.
    void attachTo(RowsView &view, FilterBar &bar);
    /// Puts @p list between the buttons and the notices, and returns this widget.
    [[nodiscard]] QWidget *around(QWidget *list);

Q_SIGNALS:
    void changed();

private:
    void fetchRules(const QStringList &names, qsizetype next, const QStringList &users);
    void confirmDelete(const QStringList &names, const QStringList &users);
    void remove(const QStringList &names, const std::vector<RoutingChange> &changes);
    void store(const QString &title, const std::vector<RoutingChange> &changes, const std::function<void()> &then);

    const Kind m_kind;
    ClusterClient &m_client;
    Jobs &m_jobs;
    const JsonTree &m_document;
    QWidget *m_row; // heading and buttons
    Banner *m_note;
    AlertingNotice *m_notice;
    QAction *m_create, *m_edit, *m_delete;
    QStringList m_selected;
};

} // namespace mdash::console

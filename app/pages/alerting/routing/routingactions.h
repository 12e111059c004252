#pragma once

#include "pages/alerting/routing/routingeditor.h"

#include <QAction>

namespace mdash::console {

class Banner;
class RowsView;

/// Edit and Delete for the contact points, timings or templates that a table lists; stands above it. New is an action of the page.
class RoutingActs final : public QWidget
{
    Q_OBJECT

public:
    struct Kind
    {
        RoutingKind kind;
        QString heading, make, edit, remove; // the last three name the actions
        std::function<JsonTree()> blank;
        RoutingEditor::Fill fill;
    };
    /// The actions are added to @p page. @p document is the newest that it has read.
    RoutingActs(Kind kind, ClusterClient &client, Jobs &jobs, const JsonTree &document, RoutingEditor &editor, QWidget *page);

    /// Also after the document was read anew.
    void setSelected(const QStringList &names);
    /// For Page::addPageAction().
    [[nodiscard]] QAction *newAction() const { return m_make; }
    /// Right click and double click in @p view.
    void attachTo(RowsView &view);
    void editSelected() { m_edit->trigger(); }

Q_SIGNALS:
    void changed();

private:
    void askForRules(const QStringList &names, qsizetype next, const QStringList &users);
    void askToDelete(const QStringList &names, const QStringList &users);
    void remove(const QStringList &names, const std::vector<RoutingChange> &changes);
    void store(const QString &title, const std::vector<RoutingChange> &changes, const std::function<void()> &then);

    const Kind m_kind;
    ClusterClient &m_client;
    Jobs &m_jobs;
    const JsonTree &m_document;
    Banner *m_note;
    AlertingNotice *m_notice;
    QAction *m_make, *m_edit, *m_delete;
    QStringList m_selected;
};

} // namespace mdash::console

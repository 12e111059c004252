#pragma once

#include "pages/access/changeplan.h"
#include "pages/access/pagination.h"
#include "widgets/factlist.h"
#include "widgets/page.h"

class QTabWidget;

namespace mdash::console {

class AccessForm;
class DetailPane;
class FilterBar;
class RelatedRows;
class RowActions;
class RowsView;
class TaskView;

/// Base class of the access pages: a list with actions, a detail pane or form beside it, and the results of changes below it. A row's key
/// is the object's id. Its first cell is the name that identifies the object in page URLs.
class AccessPage : public Page
{
    Q_OBJECT

public:
    ~AccessPage() override;

    void refresh() override;
    [[nodiscard]] qint64 refreshPauseMs() const override;
    void showObject(const QString &object) override;
    [[nodiscard]] QStringList unsavedChanges() const override;

protected:
    struct Listing
    {
        QString path; // API path of the paginated list
        std::vector<Column> columns;
        QString filterHint, emptyText;
    };
    AccessPage(PagePlacement place, const Listing &listing, ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// Fetches the whole list. Must end by calling showRows() or loadFailed().
    virtual void load() = 0;
    /// @p create runs on a worker thread.
    void showRows(std::function<std::vector<Row>()> create);
    /// A complete implementation of load() for pages whose rows depend only on the paginated list.
    template<class Response, class Entry>
    void loadPages(std::vector<Entry> Response::*entries, std::vector<Row> (*rowsOf)(const std::vector<Entry> &))
    {
        fetchAllPages(m_client, this, m_path, entries, [this, rowsOf](Result<std::vector<Entry>> read) {
            if (!read)
                return loadFailed(read.error());
            showRows([rowsOf, all = std::make_shared<const std::vector<Entry>>(std::move(*read))] { return rowsOf(*all); });
        });
    }
    void loadFailed(const Error &error);
    virtual void showBadge(const std::vector<Row> & /*rows*/) {}

    /// Adds a button beside the page title.
    QAction *addListAction(const QString &iconName, const QString &text, const std::function<void()> &run);
    /// Adds @p action to the detail pane and the context menu. The first action added also runs on double click.
    void addDetailAction(QAction *action);
    /// Shows @p facts after the cells of the selected row until the selection changes.
    void setFurtherFacts(std::vector<Fact> facts);
    AccessForm *addForm(const QString &actionText);
    void addAboveList(QWidget *widget);
    void addTaskView(TaskView *view);
    RelatedRows *addTab(RelatedRows *tab);
    /// Adds a tab with the audit events of the selected object. @p kind is the object's kind in the audit log.
    void addHistoryTab(const QString &kind);
    /// Adds a list that is independent of the selection as a tab beside the page's main list.
    RelatedRows *addSecondList(RelatedRows *list);
    void showList(RelatedRows *list);
    /// Makes Enter on a row of @p view open page @p id at the object named in the row's first cell.
    void link(RowsView &view, const QString &id);
    /// Applies @p change for @p form. The form keeps its input if the change fails before anything was written.
    void perform(AccessForm &form, const AccessChange &change, const std::function<void()> &succeeded = {});

    [[nodiscard]] ClusterClient &client() const { return m_client; }
    [[nodiscard]] ChangePlan &plan() { return m_plan; }
    [[nodiscard]] RowActions &rowActions() const { return *m_rowActions; }
    [[nodiscard]] RowsView &list() const { return *m_view; }
    /// Invalid unless exactly one row is selected.
    [[nodiscard]] QVariant selectedValue() const;

private:
    void reload();
    /// Shows @p view instead of the lists, or the lists if it is null.
    void showTaskView(TaskView *view);
    void loadEnded();
    void onSelection();
    void showFacts();
    void showDetails();
    void selectRequested();
    [[nodiscard]] QModelIndex selectedRow() const;

    ClusterClient &m_client;
    Jobs &m_jobs;
    QString m_path;
    KeyedModel m_rows;
    ChangePlan m_plan;
    QAction *m_reload = nullptr; // for a long list
    RowsView *m_view;
    FilterBar *m_bar;
    RowActions *m_rowActions;
    DetailPane *m_pane;
    QTabWidget *m_lists, *m_tabs;
    QVBoxLayout *m_side; // holds the detail pane and the forms
    std::vector<Fact> m_furtherFacts;
    QString m_detailKey;
    bool m_hasDefaultAction = false;
    TaskView *m_task = nullptr; // the open one
    QList<AccessForm *> m_forms;
    QList<RelatedRows *> m_details;
    QString m_pendingSelection; // requested by showObject(); kept until the list contains it
    bool m_isLoading = false, m_isOutdated = false;
};

} // namespace mdash::console

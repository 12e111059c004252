#pragma once

#include <QAbstractItemModel>

#include <memory>
#include <vector>

namespace mdash::console {

/// A status, drawn as an icon, a label and a colour.
enum class State { None, Ok, Degraded, Warning, Down, Unknown, Info, Firing, Disabled, Planned, Skipped };

struct Cell
{
    QString text;
    QVariant order; // sort key; if invalid, the text is used
    State state = State::None;
    QString tip = {};
    int series = -1; // zero-based index of the matching chart series
    QString icon = {}; // icon name in resources/data/icons; may be empty
    QStringList chips = {}; // drawn instead of the text, which is still used for filtering and copying
    friend bool operator==(const Cell &, const Cell &) = default;
};

/// A cell that shows labels or tags.
[[nodiscard]] Cell chipCell(const QStringList &chips);

struct Row
{
    QString key; // unique among siblings, and stable across updates
    std::vector<Cell> cells;
    std::vector<Row> children = {};
    QVariant value = {}; // payload for actions on the row
};

struct Column
{
    QString id; // column name in filter expressions
    QString title;
    bool isNumber = false;
    bool isOptional = false; // hidden when the table is too narrow
};

/// A model that is updated by row key and never reset, so views keep their selection, scroll position and expanded branches during live
/// updates. New rows are appended, and views sort them.
class KeyedModel final : public QAbstractItemModel
{
    Q_OBJECT

public:
    enum Role { SortRole = Qt::UserRole, StateRole, SeriesRole, IconRole, KeyRole, ValueRole, ChipsRole };

    explicit KeyedModel(std::vector<Column> columns, QObject *parent = nullptr);
    ~KeyedModel() override;

    void setRows(const std::vector<Row> &rows);
    [[nodiscard]] const std::vector<Column> &columns() const { return m_columns; }
    /// Finds the row with @p key at any depth. Returns an invalid index if there is none.
    [[nodiscard]] QModelIndex find(const QString &key, const QModelIndex &below = {}) const;
    /// All cells in the row of @p index. There may be fewer cells than columns.
    [[nodiscard]] const std::vector<Cell> &cells(const QModelIndex &index) const;

    [[nodiscard]] QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    [[nodiscard]] QModelIndex parent(const QModelIndex &child) const override;
    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

private:
    struct Item;

    [[nodiscard]] Item &itemOf(const QModelIndex &index) const;
    void update(const QModelIndex &parent, const std::vector<Row> &rows);
    void removeMissing(const QModelIndex &parent, const std::vector<Row> &rows);
    void setCells(const QModelIndex &first, const Row &row);

    std::vector<Column> m_columns;
    std::unique_ptr<Item> m_root;
};

} // namespace mdash::console

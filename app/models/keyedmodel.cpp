#include "models/keyedmodel.h"

#include "models/texts.h"

#include <QHash>
#include <QSet>

#include <algorithm>

namespace mdash::console {

struct KeyedModel::Item
{
    QString key;
    std::vector<Cell> cells;
    QVariant value;
    Item *parent = nullptr;
    int row = 0;
    std::vector<std::unique_ptr<Item>> children;

    Item(const Row &from, Item *above, int position) : key(from.key), cells(from.cells), value(from.value), parent(above), row(position)
    {
        for (const Row &child : from.children)
            children.push_back(std::make_unique<Item>(child, this, static_cast<int>(children.size())));
    }
};

Cell chipCell(const QStringList &chips)
{
    return {.text = chips.join(QLatin1StringView(", ")), .order = {}, .chips = chips};
}

KeyedModel::KeyedModel(std::vector<Column> columns, QObject *parent)
    : QAbstractItemModel(parent), m_columns(std::move(columns)), m_root(std::make_unique<Item>(Row{}, nullptr, 0))
{}

KeyedModel::~KeyedModel() = default;

KeyedModel::Item &KeyedModel::itemOf(const QModelIndex &index) const
{
    return index.isValid() ? *static_cast<Item *>(index.internalPointer()) : *m_root;
}

void KeyedModel::setRows(const std::vector<Row> &rows)
{
    update({}, rows);
}

void KeyedModel::update(const QModelIndex &parent, const std::vector<Row> &rows)
{
    removeMissing(parent, rows);
    Item &item = itemOf(parent);
    QHash<QString, int> places;
    for (const auto &child : item.children)
        places.insert(child->key, child->row);
    std::vector<const Row *> added;
    for (const Row &row : rows) {
        if (const auto it = places.constFind(row.key); it == places.cend())
            added.push_back(&row);
        else
            setCells(index(*it, 0, parent), row);
    }
    if (added.empty())
        return;
    const int count = static_cast<int>(item.children.size());
    beginInsertRows(parent, count, count + static_cast<int>(added.size()) - 1);
    for (const Row *row : added)
        item.children.push_back(std::make_unique<Item>(*row, &item, static_cast<int>(item.children.size())));
    endInsertRows();
}

void KeyedModel::removeMissing(const QModelIndex &parent, const std::vector<Row> &rows)
{
    QSet<QString> wanted;
    for (const Row &row : rows)
        wanted.insert(row.key);
    auto &children = itemOf(parent).children;
    for (int last = static_cast<int>(children.size()) - 1; last >= 0; --last) {
        int first = last;
        while (first >= 0 && !wanted.contains(children[static_cast<std::size_t>(first)]->key))
            --first;
        if (first == last)
            continue;
        beginRemoveRows(parent, first + 1, last);
        children.erase(children.begin() + first + 1, children.begin() + last + 1);
        for (std::size_t row = static_cast<std::size_t>(first + 1); row < children.size(); ++row)
            children[row]->row = static_cast<int>(row);
        endRemoveRows();
        last = first + 1;
    }
}

/// Emits dataChanged() only for the range of cells that changed.
void KeyedModel::setCells(const QModelIndex &first, const Row &row)
{
    Item &item = itemOf(first);
    item.value = row.value;
    int from = -1, to = -1;
    for (std::size_t column = 0; column < row.cells.size(); ++column) {
        if (column < item.cells.size() && item.cells[column] == row.cells[column])
            continue;
        from = from < 0 ? static_cast<int>(column) : from;
        to = static_cast<int>(column);
    }
    if (from >= 0) {
        item.cells = row.cells;
        Q_EMIT dataChanged(first.siblingAtColumn(from), first.siblingAtColumn(to));
    }
    if (!row.children.empty() || !item.children.empty())
        update(first, row.children);
}

QModelIndex KeyedModel::find(const QString &key, const QModelIndex &below) const
{
    for (const auto &child : itemOf(below).children) {
        const QModelIndex here = index(child->row, 0, below);
        if (child->key == key)
            return here;
        if (const QModelIndex deeper = find(key, here); deeper.isValid())
            return deeper;
    }
    return {};
}

const std::vector<Cell> &KeyedModel::cells(const QModelIndex &index) const
{
    return itemOf(index).cells;
}

QModelIndex KeyedModel::index(int row, int column, const QModelIndex &parent) const
{
    const auto &children = itemOf(parent).children; // avoids hasIndex(), because sorting calls this twice per comparison
    if (row < 0 || row >= std::ssize(children) || column < 0 || column >= std::ssize(m_columns) || parent.column() > 0)
        return {};
    return createIndex(row, column, children[static_cast<std::size_t>(row)].get());
}

QModelIndex KeyedModel::parent(const QModelIndex &child) const
{
    Item *above = child.isValid() ? itemOf(child).parent : nullptr;
    return above && above != m_root.get() ? createIndex(above->row, 0, above) : QModelIndex();
}

int KeyedModel::rowCount(const QModelIndex &parent) const
{
    return parent.column() > 0 ? 0 : static_cast<int>(itemOf(parent).children.size());
}

int KeyedModel::columnCount(const QModelIndex &) const
{
    return static_cast<int>(m_columns.size());
}

QVariant KeyedModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const Item &item = itemOf(index);
    if (role == KeyRole)
        return item.key;
    if (role == ValueRole)
        return item.value;
    const auto column = static_cast<std::size_t>(index.column());
    if (column >= item.cells.size())
        return {};
    const Cell &cell = item.cells[column];
    switch (role) {
    case Qt::DisplayRole: return cell.text;
    case Qt::ToolTipRole: return cell.tip.isEmpty() ? QVariant() : plainTip(cell.tip);
    case Qt::TextAlignmentRole:
        return QVariant::fromValue((m_columns[column].isNumber ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
    case SortRole: return cell.order.isValid() ? cell.order : cell.text;
    case StateRole: return static_cast<int>(cell.state);
    case SeriesRole: return cell.series;
    case IconRole: return cell.icon;
    case ChipsRole: return cell.chips;
    default: return {};
    }
}

QVariant KeyedModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || section < 0 || section >= columnCount())
        return {};
    const Column &column = m_columns[static_cast<std::size_t>(section)];
    if (role == Qt::DisplayRole)
        return column.title;
    if (role == Qt::TextAlignmentRole)
        return QVariant::fromValue((column.isNumber ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
    return {};
}

} // namespace mdash::console

#include "moc_keyedmodel.cpp"

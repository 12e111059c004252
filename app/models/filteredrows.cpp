#include "models/filteredrows.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr int manyRows = 500; // Qt takes each run of rows out by itself, in time that grows with their square

/// The words of @p text; "two words" in quotation marks are one.
QStringList wordsOf(const QString &text)
{
    QStringList words{QString()};
    bool isQuoted = false;
    for (const QChar character : text) {
        if (character == u'"')
            isQuoted = !isQuoted;
        else if (character.isSpace() && !isQuoted)
            words.append(QString());
        else
            words.last().append(character);
    }
    words.removeAll(QString());
    return words;
}

int columnCalled(const KeyedModel &model, const QString &name)
{
    const auto found = std::ranges::find_if(model.columns(), [&name](const Column &column) {
        return column.title.compare(name, Qt::CaseInsensitive) == 0 || column.id == name.toLower();
    });
    return found == model.columns().end() ? -1 : static_cast<int>(found - model.columns().begin());
}

const Cell &cellAt(const std::vector<Cell> &cells, int column)
{
    static const Cell none;
    return column >= 0 && column < std::ssize(cells) ? cells[static_cast<std::size_t>(column)] : none;
}

} // namespace

FilteredRows::FilteredRows(KeyedModel &source, QObject *parent) : QSortFilterProxyModel(parent), m_source(source)
{
    const auto forgetRanks = [this] { m_ranks = {}; }; // before the base class hears of the change
    connect(&source, &KeyedModel::dataChanged, this, forgetRanks);
    connect(&source, &KeyedModel::rowsInserted, this, forgetRanks);
    connect(&source, &KeyedModel::rowsRemoved, this, forgetRanks);
    setSourceModel(&source);
    setRecursiveFilteringEnabled(true);
    setAutoAcceptChildRows(true); // a folder that matches shows what is in it
    setSortCaseSensitivity(Qt::CaseInsensitive);
    setDynamicSortFilter(true);
}

void FilteredRows::setFilter(const QString &text)
{
    m_words.clear();
    for (QString word : wordsOf(text)) {
        Word one;
        one.isUnwanted = word.size() > 1 && word.startsWith(u'-');
        if (one.isUnwanted)
            word.remove(0, 1);
        if (const qsizetype colon = word.indexOf(u':'); colon > 0)
            one.column = columnCalled(m_source, word.left(colon));
        one.text = one.column < 0 ? word : word.section(u':', 1);
        m_words.push_back(one);
    }
    if (m_source.rowCount() > manyRows)
        invalidate();
    else
        invalidateFilter();
}

const Cell &FilteredRows::cell(const QModelIndex &index) const
{
    return cellAt(m_source.cells(mapToSource(index)), index.column());
}

bool FilteredRows::filterAcceptsRow(int row, const QModelIndex &parent) const
{
    const std::vector<Cell> &cells = m_source.cells(m_source.index(row, 0, parent));
    return std::ranges::all_of(m_words, [&cells](const Word &word) {
        const auto hasIt = [&word](const Cell &each) { return each.text.contains(word.text, Qt::CaseInsensitive); };
        return (word.column >= 0 ? hasIt(cellAt(cells, word.column)) : std::ranges::any_of(cells, hasIt)) != word.isUnwanted;
    });
}

/// Qt compares rows where they lie, with a miss of the processor's cache each time; who sorts many pays for ranks once.
bool FilteredRows::lessThan(const QModelIndex &left, const QModelIndex &right) const
{
    if (m_ranks.column != left.column())
        m_ranks = {left.column()};
    if (m_ranks.places.empty() && ++m_ranks.comparisons == 4 * manyRows)
        m_ranks.places = placesIn(left.column());
    if (!m_ranks.places.empty() && !m_source.parent(left).isValid())
        return m_ranks.places[static_cast<std::size_t>(left.row())] < m_ranks.places[static_cast<std::size_t>(right.row())];
    return comesBefore(cellAt(m_source.cells(left), left.column()), cellAt(m_source.cells(right), right.column()));
}

std::vector<int> FilteredRows::placesIn(int column) const
{
    struct Key
    {
        std::optional<QCollatorSortKey> text; // unless it sorts by something else
        const Cell *cell;
        std::size_t row;
    };
    std::vector<Key> keys;
    for (int row = 0, count = m_source.rowCount(); row < count; ++row) {
        const Cell &cell = cellAt(m_source.cells(m_source.index(row, 0)), column);
        keys.push_back({cell.order.isValid() ? std::nullopt : std::optional(m_collator.sortKey(cell.text)), &cell, keys.size()});
    }
    const auto isBefore = [this](const Key &a, const Key &b) {
        return a.text && b.text ? *a.text < *b.text : comesBefore(*a.cell, *b.cell);
    };
    std::ranges::stable_sort(keys, isBefore);
    std::vector<int> places(keys.size());
    for (std::size_t i = 1; i < keys.size(); ++i)
        places[keys[i].row] = places[keys[i - 1].row] + (isBefore(keys[i - 1], keys[i]) ? 1 : 0);
    return places;
}

bool FilteredRows::comesBefore(const Cell &one, const Cell &other) const
{
    if (!one.order.isValid() && !other.order.isValid())
        return m_collator.compare(one.text, other.text) < 0;
    const QVariant a = one.order.isValid() ? one.order : one.text, b = other.order.isValid() ? other.order : other.text;
    if (a.typeId() == QMetaType::QString && b.typeId() == QMetaType::QString)
        return m_collator.compare(a.toString(), b.toString()) < 0;
    return QVariant::compare(a, b) == QPartialOrdering::Less;
}

} // namespace mdash::console

#include "moc_filteredrows.cpp"

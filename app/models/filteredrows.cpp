#include "models/filteredrows.h"

#include <algorithm>
#include <numeric>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr int manyRows = 500;
/// Qt signals each contiguous range of inserted or removed rows separately, and a view measures its columns each time. Above this number of
/// rows, the change is signalled once.
constexpr int fewRows = 30;

/// Splits @p text into words. Quoted text counts as one word.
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

int columnNamed(const KeyedModel &model, const QString &name)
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
    const auto forgetRanks = [this] { m_ranks = {}; }; // connected first, so that it runs before the base class handles the change
    connect(&source, &KeyedModel::dataChanged, this, forgetRanks);
    connect(&source, &KeyedModel::rowsInserted, this, forgetRanks);
    connect(&source, &KeyedModel::rowsRemoved, this, forgetRanks);
    connect(&source, &KeyedModel::rowsAboutToBeInserted, this, [this](const QModelIndex &above, int first, int last) {
        if (first > 0 && last - first >= fewRows && !above.isValid())
            setDynamicSortFilter(false); // append the rows as one range
    });
    setSourceModel(&source);
    connect(&source, &KeyedModel::rowsInserted, this, [this] {
        if (!dynamicSortFilter())
            setDynamicSortFilter(true); // this also sorts
    });
    if (m_collator.locale().language() == QLocale::C) // which cannot compare numbers
        m_collator.setLocale(QLocale::English);
    m_collator.setNumericMode(true);
    setRecursiveFilteringEnabled(true);
    setAutoAcceptChildRows(true); // a matching folder shows its contents
    setSortCaseSensitivity(Qt::CaseInsensitive);
    setDynamicSortFilter(true);
}

void FilteredRows::setFilter(const QString &text)
{
    m_words.clear();
    for (QString word : wordsOf(text)) {
        Word one;
        one.isNegated = word.size() > 1 && word.startsWith(u'-');
        if (one.isNegated)
            word.remove(0, 1);
        if (const qsizetype colon = word.indexOf(u':'); colon > 0)
            one.column = columnNamed(m_source, word.left(colon));
        one.text = one.column < 0 ? word : word.section(u':', 1);
        m_words.push_back(one);
    }
    if (m_source.rowCount() > fewRows)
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
        const auto hasIt = [&word](const Cell &each) {
            if (word.column >= 0 && word.text == u'!')
                return each.state == State::Degraded || each.state == State::Warning || each.state == State::Down;
            return each.text.contains(word.text, Qt::CaseInsensitive);
        };
        return (word.column >= 0 ? hasIt(cellAt(cells, word.column)) : std::ranges::any_of(cells, hasIt)) != word.isNegated;
    });
}

/// Comparing cells directly causes a CPU cache miss each time, so a large sort computes the ranks once.
bool FilteredRows::lessThan(const QModelIndex &left, const QModelIndex &right) const
{
    if (m_ranks.column != left.column())
        m_ranks = {left.column()};
    if (m_ranks.places.empty() && ++m_ranks.comparisons == 4 * manyRows)
        m_ranks = ranksIn(left.column());
    if (!m_ranks.places.empty() && (m_ranks.isFlat || !m_source.parent(left).isValid()))
        return m_ranks.places[static_cast<std::size_t>(left.row())] < m_ranks.places[static_cast<std::size_t>(right.row())];
    return comesBefore(cellAt(m_source.cells(left), left.column()), cellAt(m_source.cells(right), right.column()));
}

FilteredRows::Ranks FilteredRows::ranksIn(int column) const
{
    struct Key
    {
        std::optional<QCollatorSortKey> text; // set if the cell sorts by text
        std::optional<qint64> number; // set if the cell sorts by an integer
        const Cell *cell;
    };
    Ranks ranks{column};
    std::vector<Key> keys;
    for (int row = 0, count = m_source.rowCount(); row < count; ++row) {
        const QModelIndex index = m_source.index(row, 0);
        const Cell &cell = cellAt(m_source.cells(index), column);
        const bool isInteger = cell.order.typeId() == QMetaType::Int || cell.order.typeId() == QMetaType::LongLong;
        keys.push_back({cell.order.isValid() ? std::nullopt : std::optional(m_collator.sortKey(cell.text)),
                        isInteger ? std::optional(cell.order.toLongLong()) : std::nullopt, &cell});
        ranks.isFlat = ranks.isFlat && m_source.rowCount(index) == 0;
    }
    const auto isBefore = [&](std::size_t one, std::size_t other) {
        const Key &a = keys[one], &b = keys[other];
        return a.number && b.number ? *a.number < *b.number : a.text && b.text ? *a.text < *b.text : comesBefore(*a.cell, *b.cell);
    };
    std::vector<std::size_t> rows(keys.size());
    std::iota(rows.begin(), rows.end(), 0);
    std::ranges::stable_sort(rows, isBefore);
    ranks.places.resize(rows.size());
    for (std::size_t i = 1; i < rows.size(); ++i)
        ranks.places[rows[i]] = ranks.places[rows[i - 1]] + (isBefore(rows[i - 1], rows[i]) ? 1 : 0);
    return ranks;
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

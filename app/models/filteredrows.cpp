#include "models/filteredrows.h"

#include "models/keyedmodel.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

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

int columnCalled(const QAbstractItemModel &model, const QString &name)
{
    const auto *keyed = qobject_cast<const KeyedModel *>(&model);
    for (int column = 0; column < model.columnCount(); ++column) {
        const QString title = model.headerData(column, Qt::Horizontal).toString();
        if (title.compare(name, Qt::CaseInsensitive) == 0 ||
            (keyed && keyed->columns()[static_cast<std::size_t>(column)].id == name.toLower()))
            return column;
    }
    return -1;
}

} // namespace

FilteredRows::FilteredRows(QAbstractItemModel &source, QObject *parent) : QSortFilterProxyModel(parent)
{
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
            one.column = columnCalled(*sourceModel(), word.left(colon));
        one.text = one.column < 0 ? word : word.section(u':', 1);
        m_words.push_back(one);
    }
    invalidateFilter();
}

bool FilteredRows::filterAcceptsRow(int row, const QModelIndex &parent) const
{
    const QAbstractItemModel &model = *sourceModel();
    const auto contains = [&](int column, const QString &text) {
        return model.index(row, column, parent).data().toString().contains(text, Qt::CaseInsensitive);
    };
    return std::all_of(m_words.begin(), m_words.end(), [&](const Word &word) {
        bool isFound = word.column >= 0 && contains(word.column, word.text);
        for (int column = 0; word.column < 0 && !isFound && column < model.columnCount(parent); ++column)
            isFound = contains(column, word.text);
        return isFound != word.isUnwanted;
    });
}

bool FilteredRows::lessThan(const QModelIndex &left, const QModelIndex &right) const
{
    const QVariant a = left.data(KeyedModel::OrderRole), b = right.data(KeyedModel::OrderRole);
    if (a.typeId() == QMetaType::QString && b.typeId() == QMetaType::QString)
        return QString::localeAwareCompare(a.toString(), b.toString()) < 0;
    return QVariant::compare(a, b) == QPartialOrdering::Less;
}

} // namespace mdash::console

#include "moc_filteredrows.cpp"

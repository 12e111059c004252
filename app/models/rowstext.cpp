#include "models/rowstext.h"

#include "base/csvtext.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QString tabbedLine(QStringList cells)
{
    static const QRegularExpression breaks(u"[\t\r\n]+"_s), signedNumber(uR"(\A\s*[-+][\d.,]*\z)"_s);
    for (QString &cell : cells) {
        cell.replace(breaks, u" "_s);
        if (cell.trimmed().startsWith(u'"')) // a spreadsheet would read across cells up to the closing quote
            cell.prepend(u'\'');
        else if (!cell.contains(signedNumber))
            cell = withoutFormulas(cell);
    }
    return cells.join(u'\t');
}

QString markdownLine(QStringList cells)
{
    static const QRegularExpression marks(uR"(([\\|`*_~<>\[\]&]))"_s);
    for (QString &cell : cells)
        cell = cell.simplified().replace(marks, uR"(\\1)"_s);
    return u"| %1 |"_s.arg(cells.join(u" | "_s));
}

QString objectsText(const std::vector<Column> &columns, const std::vector<QStringList> &lines)
{
    QJsonArray objects;
    for (const QStringList &line : lines) {
        QJsonObject object;
        for (qsizetype position = 0; const Column &column : columns)
            object.insert(column.id, line.value(position++));
        objects.append(object);
    }
    return QString::fromUtf8(QJsonDocument(objects).toJson());
}

} // namespace

QString rowsText(RowsFormat format, const std::vector<Column> &columns, const std::vector<QStringList> &lines)
{
    if (format == RowsFormat::Json)
        return objectsText(columns, lines);
    QStringList titles, rules, text;
    for (const Column &column : columns) {
        titles.append(column.title);
        rules.append(column.isNumber ? u"---:"_s : u"---"_s);
    }
    if (format == RowsFormat::Markdown)
        text = {markdownLine(titles), markdownLine(rules)};
    else if (format == RowsFormat::Tsv)
        text.append(tabbedLine(titles));
    for (const QStringList &line : lines)
        text.append(format == RowsFormat::Markdown ? markdownLine(line) : tabbedLine(line));
    return text.join(u'\n');
}

} // namespace mdash::console

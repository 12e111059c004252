#include "base/utf8.h"
#include "drawing/bodies.h"

#include <QAbstractTextDocumentLayout>
#include <QTextDocument>

#include <span>

using namespace Qt::Literals::StringLiterals;

namespace mdash::drawing {
namespace {

/// Omits attributes and images, which could make Qt read files.
QString markupOf(const std::vector<view::TextNode> &nodes)
{
    QString markup;
    for (const view::TextNode &node : nodes) {
        if (node.tag.empty())
            markup += fromUtf8(node.text).toHtmlEscaped();
        else if (node.tag != "img")
            markup += (node.children.empty() ? u"<%1/>%2"_s : u"<%1>%2</%1>"_s).arg(fromUtf8(node.tag), markupOf(node.children));
    }
    return markup;
}

} // namespace

void drawBody(const Canvas &canvas, QRectF area, const view::TextBody &body)
{
    constexpr qsizetype maxLength = 100'000;
    QTextDocument document;
    document.setDefaultFont(fontOf({13}));
    document.setDocumentMargin(0);
    document.setTextWidth(area.width());
    document.setDefaultStyleSheet(u"table { border-collapse: collapse; margin: 4px 0 } th { text-align: left }"
                                  " th, td { padding: 4px 8px; border: 1px solid %1 }"_s.arg(canvas.theme.token("borderSubtle").name()));
    document.setHtml(markupOf(body.nodes).left(maxLength));
    QAbstractTextDocumentLayout::PaintContext context;
    context.palette.setColor(QPalette::Text, canvas.theme.token("text"));
    context.clip = {{}, area.size()};
    const Clip clip(canvas, area);
    canvas.painter.translate(area.topLeft());
    document.documentLayout()->draw(&canvas.painter, context);
}

void drawBody(const Canvas &canvas, QRectF area, const view::LogsBody &body)
{
    static const QMap<std::string, std::string> colours{
        {"critical", "purple"}, {"error", "red"}, {"warning", "orange"}, {"info", "green"}, {"debug", "blue"}};
    for (const view::LogLine &line : std::span(body.lines).subspan(std::min(canvas.firstRow, body.lines.size()))) {
        if (area.height() < logRow)
            return;
        QRectF row = cut(area, Qt::TopEdge, logRow);
        canvas.painter.fillRect(cut(row, Qt::LeftEdge, 9).adjusted(0, 1, -6, -1),
                                canvas.theme.fill(colours.value(line.level, "transparent")));
        const std::string time = QDateTime::fromMSecsSinceEpoch(line.time, canvas.zone).toString(u"yyyy-MM-dd HH:mm:ss").toStdString();
        canvas.text(cut(row, Qt::LeftEdge, body.showTime ? textWidth(time) + 8 : 0), time, {12, canvas.theme.token("text3")});
        canvas.text(cut(row, Qt::LeftEdge, line.detail.empty() ? 0 : textWidth(line.detail) + 8), line.detail);
        if (body.showLabels) {
            std::string labels;
            for (const auto &[name, value] : line.labels)
                labels.append(name).append("=").append(value).append("  ");
            canvas.text(cut(row, Qt::LeftEdge, std::min(textWidth(labels), row.width() / 2)), labels, {12, canvas.theme.token("text2")});
        }
        canvas.text(row, line.text, {body.largeFont ? 14.0 : 12.0});
    }
}

} // namespace mdash::drawing

#include "pages/overview/paperreport.h"

#include "client/wholefile.h"
#include "widgets/colours.h"

#include <QBuffer>
#include <QPdfWriter>
#include <QTextDocument>
#include <QWidget>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr int paperDpi = 96, paperPictureWidth = 1020; // across A4, within its margins

} // namespace

PaperReport::PaperReport(const QString &title) : m_title(title), m_html(u"<h2>%1</h2>"_s.arg(title.toHtmlEscaped())) {}

void PaperReport::addText(const QString &text)
{
    m_html += u"<p>%1</p>"_s.arg(text.toHtmlEscaped());
}

void PaperReport::addPicture(QWidget &widget)
{
    if (widget.size().isEmpty())
        return;
    QImage picture(widget.size() * 2, QImage::Format_RGB32);
    picture.setDevicePixelRatio(2);
    picture.fill(Qt::white);
    widget.setPalette(paletteOf(Look::Light));
    widget.render(&picture, {}, {}, QWidget::DrawChildren);
    widget.setPalette({});
    const int width = std::min(widget.width(), paperPictureWidth);
    m_html += u"<p><img src='picture:%1' width='%2' height='%3'></p>"_s.arg(m_pictures.size())
                  .arg(width)
                  .arg(widget.height() * width / widget.width());
    m_pictures.append(picture);
}

void PaperReport::addTable(const QString &heading, const QAbstractItemModel &rows)
{
    if (rows.rowCount() == 0)
        return;
    m_html += u"<h3>%1</h3><table width='100%' border='1' cellpadding='3' style='border-collapse: collapse'><thead><tr>"_s.arg(
        heading.toHtmlEscaped());
    for (int column = 0; column < rows.columnCount(); ++column)
        m_html += u"<th align='left'>%1</th>"_s.arg(rows.headerData(column, Qt::Horizontal).toString().toHtmlEscaped());
    m_html += "</tr></thead>"_L1;
    for (int row = 0; row < rows.rowCount(); ++row) {
        m_html += "<tr>"_L1;
        for (int column = 0; column < rows.columnCount(); ++column)
            m_html += u"<td>%1</td>"_s.arg(rows.index(row, column).data().toString().toHtmlEscaped());
        m_html += "</tr>"_L1;
    }
    m_html += "</table>"_L1;
}

Result<void> PaperReport::savePdf(const QString &path) const
{
    QBuffer file;
    file.open(QIODevice::WriteOnly);
    QPdfWriter paper(&file);
    paper.setTitle(m_title);
    paper.setResolution(paperDpi);
    paper.setPageLayout(QPageLayout(QPageSize(QPageSize::A4), QPageLayout::Landscape, {12, 12, 12, 12}, QPageLayout::Millimeter));
    QTextDocument document;
    document.setHtml(m_html);
    for (int number = 0; const QImage &picture : m_pictures)
        document.addResource(QTextDocument::ImageResource, QUrl(u"picture:%1"_s.arg(number++)), picture);
    document.setPageSize(paper.pageLayout().paintRectPixels(paperDpi).size());
    document.print(&paper);
    return writeWhole(path, file.data().toStdString());
}

} // namespace mdash::console

#include "pages/overview/printablereport.h"

#include "client/fileio.h"
#include "widgets/colours.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QPdfWriter>
#include <QPointer>
#include <QTextDocument>
#include <QThreadPool>
#include <QWidget>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr int paperDpi = 96, paperImageWidth = 1020; // printable width of landscape A4, in pixels

} // namespace

PrintableReport::PrintableReport(const QString &title) : m_title(title), m_html(u"<h2>%1</h2>"_s.arg(title.toHtmlEscaped())) {}

void PrintableReport::addText(const QString &text)
{
    m_html += u"<p>%1</p>"_s.arg(text.toHtmlEscaped());
}

void PrintableReport::addImage(QWidget &widget)
{
    if (widget.size().isEmpty())
        return;
    QImage image(widget.size() * 2, QImage::Format_RGB32);
    image.setDevicePixelRatio(2);
    image.fill(Qt::white);
    widget.setPalette(paletteOf(ColourTheme::Light));
    widget.render(&image, {}, {}, QWidget::DrawChildren);
    widget.setPalette({});
    const int width = std::min(widget.width(), paperImageWidth);
    m_html += u"<p><img src='picture:%1' width='%2' height='%3'></p>"_s.arg(m_images.size())
                  .arg(width)
                  .arg(widget.height() * width / widget.width());
    m_images.append(image);
}

void PrintableReport::addTable(const QString &heading, const QAbstractItemModel &rows)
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

void PrintableReport::saveAsJob(Jobs &jobs, const QString &title, const QString &path) const
{
    const auto end = [jobs = QPointer(&jobs), path, job = jobs.start(title)](const Result<void> &saved) {
        if (jobs)
            saved ? jobs->finish(job, QCoreApplication::translate("PrintableReport", "Saved to %1.").arg(path))
                  : jobs->fail(job, saved.error());
    };
    QThreadPool::globalInstance()->start([report = *this, path, end] {
        QMetaObject::invokeMethod(QCoreApplication::instance(), [end, saved = report.savePdf(path)] { end(saved); }, Qt::QueuedConnection);
    });
}

Result<void> PrintableReport::savePdf(const QString &path) const
{
    QBuffer file;
    file.open(QIODevice::WriteOnly);
    QPdfWriter paper(&file);
    paper.setTitle(m_title);
    paper.setResolution(paperDpi);
    paper.setPageLayout(QPageLayout(QPageSize(QPageSize::A4), QPageLayout::Landscape, {12, 12, 12, 12}, QPageLayout::Millimeter));
    QTextDocument document;
    document.setHtml(m_html);
    for (int number = 0; const QImage &image : m_images)
        document.addResource(QTextDocument::ImageResource, QUrl(u"picture:%1"_s.arg(number++)), image);
    document.setPageSize(paper.pageLayout().paintRectPixels(paperDpi).size());
    document.print(&paper);
    return writeAtomically(path, file.data().toStdString());
}

} // namespace mdash::console

#include "renderer/files.h"

#include "base/utf8.h"
#include "languages/language.h"
#include "languages/servertexts.h"
#include "renderer/sheet.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QImage>
#include <QLocale>
#include <QPdfWriter>

using namespace Qt::Literals::StringLiterals;

namespace mdash::drawing {
namespace {

Result<QByteArray> pngOf(const RenderRequest &request, const Sheet &sheet)
{
    constexpr int quickCompression = 80;
    const double height = request.height == RenderRequest::fullHeight ? sheet.height() : request.height;
    const QSizeF size = QSizeF(request.width, height) * request.scale;
    if (size.width() * size.height() > RenderRequest::maxPixels || std::max(size.width(), size.height()) > 2 * RenderRequest::maxSideLength)
        return fail(ErrorCode::InvalidInput,
                    userText("rendering.imageTooLarge",
                             u"width, height and scale result in %1 × %2 pixels: the limit is %3 million pixels, and %4 per side"_s,
                             size.width(), size.height(), RenderRequest::maxPixels / 1e6, 2 * RenderRequest::maxSideLength));
    QImage image(size.toSize(), QImage::Format_RGB32);
    image.fill(Theme(request.theme).token("canvas"));
    QPainter painter(&image);
    painter.scale(request.scale, request.scale);
    sheet.draw(sheet.canvasOn(painter), 0, height);
    painter.end();
    QBuffer file;
    if (!image.save(&file, "png", quickCompression))
        return fail(ErrorCode::Unavailable, userText("rendering.outOfMemory", u"the renderer is out of memory"_s));
    return file.data();
}

Result<QByteArray> pdfOf(const RenderRequest &request, const Sheet &sheet, const std::string &title)
{
    constexpr double footHeight = 24;
    constexpr std::size_t maxPages = 500;
    QBuffer file;
    file.open(QIODevice::WriteOnly);
    QPdfWriter pdf(&file);
    pdf.setTitle(fromUtf8(title));
    pdf.setCreator(u"Metrics Dashboard"_s);
    pdf.setResolution(96);
    pdf.setPageLayout({QPageSize(QPageSize::A4),
                       request.isPortrait ? QPageLayout::Portrait : QPageLayout::Landscape,
                       {10, 10, 10, 8},
                       QPageLayout::Millimeter});
    const double scale = static_cast<double>(pdf.width()) / request.width, remaining = pdf.height() - footHeight;
    std::vector<double> ends{0};
    while (ends.back() < sheet.height()) {
        if (ends.size() > maxPages)
            return fail(
                ErrorCode::InvalidInput,
                userText("rendering.tooManyPages", u"width %1 results in too many pages: the limit is %2"_s, request.width, maxPages));
        ends.push_back(sheet.pageEnd(ends.back(), remaining / scale));
    }
    QPainter painter(&pdf);
    const Canvas canvas = sheet.canvasOn(painter);
    const bool isOnWhite = request.theme == "light";
    const QColor footInk = isOnWhite ? QColor(Qt::black) : canvas.theme.token("text");
    for (std::size_t page = 1; page < ends.size(); ++page) {
        if (page > 1)
            pdf.newPage();
        if (!isOnWhite) // including the margins
            painter.fillRect(pdf.pageLayout().fullRectPixels(pdf.resolution()).marginsAdded({100, 100, 0, 0}),
                             canvas.theme.token("canvas"));
        painter.scale(scale, scale);
        sheet.draw(canvas, ends[page - 1], ends[page]);
        painter.resetTransform();
        QRectF foot(0, remaining, pdf.width(), footHeight);
        canvas.text(cut(foot, Qt::RightEdge, 120), Canvas::tr("Page %1 of %2").arg(page).arg(ends.size() - 1).toStdString(),
                    {10, footInk, alignedRight});
        canvas.text(foot, title, {10, footInk});
    }
    painter.end();
    return file.data();
}

void translateMessages(DashboardContent &content)
{
    const auto translate = [](UserText &text) { text = serverText(text); };
    for (Notice &notice : content.dashboard.notices)
        translate(notice.text);
    for (auto &[key, view] : content.views) {
        translate(view.timeInfo);
        for (Notice &notice : view.notices)
            translate(notice.text);
        if (view.error)
            translate(view.error->message);
    }
}

} // namespace

Result<QByteArray> renderFile(const RenderRequest &request, const QByteArray &lines)
{
    auto content = readDashboardContent(lines);
    if (!content || !content->problem.isEmpty())
        return fail(ErrorCode::BadGateway, content ? content->problem : content.error().detail);
    Language language({fromUtf8(request.language)});
    QCoreApplication::installTranslator(&language.translator()); // until `language` is destroyed
    QLocale::setDefault(QLocale(language.tag()));
    translateMessages(*content);
    const Sheet sheet(request, *content);
    if (request.panelId && sheet.isEmpty())
        return fail(ErrorCode::NotFound,
                    userText("rendering.panelNotFound", u"panelId is %1: expected a panel that this dashboard shows"_s, *request.panelId));
    return request.isPdf ? pdfOf(request, sheet, content->dashboard.title) : pngOf(request, sheet);
}

} // namespace mdash::drawing

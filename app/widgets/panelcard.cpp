#include "widgets/panelcard.h"

#include "base/utf8.h"
#include "drawing/seriesparts.h"
#include "languages/servertexts.h"
#include "models/texts.h"
#include "widgets/chart.h"
#include "widgets/colours.h"
#include "widgets/paneldrawing.h"

#include <QBoxLayout>
#include <QEvent>
#include <QLabel>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr int narrowCard = 160;

/// Bars, candles, bands between lines and colour schemes are left to shared/drawing.
bool consistsOfLines(const view::TimeSeriesBody &body)
{
    const auto isLine = [](const view::Series &each) {
        return each.draw == "line" && each.fillBelowTo.empty() && each.gradient != "scheme";
    };
    const auto axesAt = [&body](const char *side) { return std::ranges::count(body.axes, side, &view::Axis::side); };
    return !body.candles && std::ranges::all_of(body.series, isLine) && axesAt("left") < 2 && axesAt("right") < 2;
}

ChartLine lineOfSeries(view::Series series, const view::Numbers &times, const view::Legend &legend)
{
    view::Numbers values = std::exchange(series.values, {});
    values.resize(times.size(), NAN);
    ChartLine line{fromUtf8(series.name), fromUtf8(series.colour), {}, series.width, series.fill, series};
    for (std::size_t i = 0; i < times.size(); ++i)
        line.points.emplace_back(times[i], values[i]);
    QStringList calculations;
    for (std::size_t i = 0; i < std::min(series.legend.size(), legend.columns.size()); ++i)
        calculations.append(fromUtf8(legend.columns[i].title + ": " + series.legend[i]));
    line.legendValues = calculations.join(u"   "_s);
    return line;
}

QWidget *chartOfPanel(const view::TimeSeriesBody &body, const std::vector<view::Annotation> &annotations, QWidget *parent)
{
    ChartContent content{.from = body.range.from,
                         .to = body.range.to,
                         .lines = {},
                         .unit = {},
                         .hasLegend = body.legend.shown,
                         .axes = body.axes,
                         .thresholds = body.thresholds,
                         .regions = body.timeRegions};
    for (const view::Annotation &mark : annotations)
        content.annotations.push_back({mark.time, mark.timeEnd.value_or(mark.time), mark.colour});
    const view::Numbers times = drawing::timesOf(body.x);
    for (const view::Series &series : body.series) {
        if (!series.hidden.viz)
            content.lines.push_back(lineOfSeries(series, times, body.legend));
    }
    Chart *chart = Chart::build(parent);
    chart->setMinimumSize(1, 1); // the dashboard grid sets the size
    chart->show(content);
    return chart;
}

/// Returns the errors and warnings of @p view, or an empty string if there are none.
QString warningOf(const PanelView &view)
{
    QStringList warnings = view.error ? QStringList{serverText(view.error->message)} : QStringList();
    for (const Notice &notice : view.notices) {
        if (notice.severity != "info")
            warnings.append(serverText(notice.text));
    }
    return warnings.join(u' ');
}

/// A centred plain-text label whose colour follows the theme.
class ColouredLabel : public QLabel
{
public:
    using TextColour = std::function<QColor(const QPalette &)>;

    ColouredLabel(const QString &words, TextColour textColour, QWidget *parent) : QLabel(words, parent), m_textColour(std::move(textColour))
    {
        setTextFormat(Qt::PlainText);
        setAlignment(Qt::AlignCenter);
        setForegroundRole(QPalette::WindowText);
        applyTextColour();
    }

protected:
    void changeEvent(QEvent *event) override
    {
        if (event->type() == QEvent::PaletteChange)
            applyTextColour();
        QLabel::changeEvent(event);
    }

private:
    void applyTextColour()
    {
        const QColor textColour = m_textColour(parentWidget()->palette());
        if (palette().color(QPalette::WindowText) == textColour)
            return;
        QPalette own;
        own.setColor(QPalette::WindowText, textColour);
        setPalette(own);
    }

    TextColour m_textColour;
};

} // namespace

PanelCard::PanelCard(const QString &title, QWidget *parent)
    : QFrame(parent), m_layout(new QVBoxLayout(this)), m_head(new QHBoxLayout), m_title(new QLabel(this))
{
    setFrameShape(StyledPanel);
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    m_title->setTextFormat(Qt::PlainText);
    QFont strong;
    strong.setWeight(QFont::DemiBold);
    m_title->setFont(strong);
    m_title->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_head->addWidget(m_title, 1);
    m_layout->setSpacing(2);
    m_layout->addLayout(m_head);
    m_layout->addStretch();
    setTitle(title);
}

void PanelCard::setTitleButton(QWidget *button)
{
    m_button = button;
    m_head->addWidget(button);
    fitTitle();
}

void PanelCard::setTitle(const QString &title)
{
    m_fullTitle = title;
    m_title->setToolTip(plainTip(title));
    fitTitle();
}

void PanelCard::fitTitle()
{
    const bool isNarrow = width() < narrowCard;
    const int margin = isNarrow ? 3 : 8;
    m_layout->setContentsMargins(margin, 4, margin, 4);
    if (m_button)
        m_button->setHidden(isNarrow);
    const int remaining = contentsRect().width() - 2 * margin - (m_button && !isNarrow ? m_button->width() + m_layout->spacing() : 0);
    m_title->setText(m_title->fontMetrics().elidedText(m_fullTitle, Qt::ElideRight, remaining));
}

void PanelCard::resizeEvent(QResizeEvent *)
{
    fitTitle();
}

void PanelCard::setContent(QWidget *content)
{
    delete std::exchange(m_notice, nullptr);
    delete std::exchange(m_content, content);
    if (m_layout->count() > 1)
        delete m_layout->takeAt(1);
    m_layout->addWidget(content, 1);
    content->setAccessibleName(m_fullTitle);
}

void PanelCard::showMessage(const QString &message, bool isError)
{
    const auto textColour = [isError](const QPalette &palette) {
        return isError ? stateColours(palette, State::Down).text : palette.color(QPalette::PlaceholderText);
    };
    auto *label = new ColouredLabel(isError && width() < narrowCard ? tr("Error") : message, textColour, this);
    label->setAccessibleDescription(message);
    label->setWordWrap(true);
    label->setToolTip(plainTip(message));
    label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    setContent(label);
}

void PanelCard::show(const PanelView &view, const std::vector<view::Annotation> &annotations)
{
    if (!view.title.empty())
        setTitle(fromUtf8(view.title) + (view.timeInfo.isEmpty() ? QString() : u" · "_s + serverText(view.timeInfo)));
    const QString warning = warningOf(view);
    const bool isEmpty = std::holds_alternative<std::monostate>(view.body) || view.state == view::PanelState::NoData;
    if (isEmpty && (view.error || view.state == view::PanelState::Error))
        return showMessage(warning.isEmpty() ? tr("The node could not compute this panel.") : warning, true);
    const auto *overTime = std::get_if<view::TimeSeriesBody>(&view.body);
    if (isEmpty)
        showMessage(view.noValue.empty() ? tr("No data") : fromUtf8(view.noValue), false);
    else if (overTime && consistsOfLines(*overTime))
        setContent(chartOfPanel(*overTime, annotations, this));
    else
        setContent(new PanelDrawing(view, annotations, this));
    if (warning.isEmpty())
        return;
    auto *notice = new ColouredLabel(warning, [](const QPalette &palette) { return stateColours(palette, State::Warning).text; }, this);
    notice->setAlignment(Qt::AlignLeft);
    notice->setToolTip(plainTip(warning));
    notice->setWordWrap(true);
    notice->setMinimumWidth(1);
    notice->setMaximumHeight((height() > narrowCard ? 2 : 1) * fontMetrics().lineSpacing());
    m_layout->addWidget(m_notice = notice);
}

} // namespace mdash::console

#include "moc_panelcard.cpp"

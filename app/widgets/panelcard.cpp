#include "widgets/panelcard.h"

#include "client/servertext.h"
#include "models/texts.h"
#include "widgets/chart.h"
#include "widgets/colours.h"

#include <QEvent>
#include <QGridLayout>
#include <QHeaderView>
#include <QLabel>
#include <QTableWidget>

#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr int mostRows = 200;

QString text(const std::string &utf8)
{
    return QString::fromStdString(utf8);
}

std::vector<QPointF> pointsOf(const view::Times &times, const view::Numbers &values)
{
    std::vector<QPointF> points;
    const auto add = [&](std::size_t count, const auto &timeOf) {
        for (std::size_t i = 0; i < std::min(values.size(), count); ++i)
            points.emplace_back(static_cast<double>(timeOf(i)), values[i]);
    };
    if (const auto *even = std::get_if<view::EvenTimes>(&times))
        add(even->count, [even](std::size_t i) { return even->start + static_cast<std::int64_t>(i) * even->step; });
    else if (const auto *single = std::get_if<std::vector<std::int64_t>>(&times))
        add(single->size(), [single](std::size_t i) { return (*single)[i]; });
    return points;
}

QWidget *drawn(const view::TimeSeriesBody &body, QWidget *parent)
{
    ChartContent content{.from = body.range.from, .to = body.range.to, .lines = {}, .unit = {}};
    for (const view::Series &series : body.series) {
        if (!series.hidden.viz)
            content.lines.push_back(
                {text(series.name), text(series.colour), pointsOf(body.x, series.values), std::max(1.0, series.width), series.fill});
    }
    if (!body.axes.empty()) {
        content.unit = body.axes.front().unit;
        content.min = body.axes.front().min;
        content.max = body.axes.front().max;
    }
    content.hasLegend = content.lines.size() > 1;
    Chart *chart = Chart::make(parent);
    chart->show(content);
    return chart;
}

/// Plain text in the middle, whose colour follows the look.
class InkedLabel : public QLabel
{
public:
    using Ink = std::function<QColor(const QPalette &)>;

    InkedLabel(const QString &words, Ink ink, QWidget *parent) : QLabel(words, parent), m_ink(std::move(ink))
    {
        setTextFormat(Qt::PlainText);
        setAlignment(Qt::AlignCenter);
        setForegroundRole(QPalette::WindowText);
        takeInk();
    }

protected:
    void changeEvent(QEvent *event) override
    {
        if (event->type() == QEvent::PaletteChange)
            takeInk();
        QLabel::changeEvent(event);
    }

private:
    void takeInk()
    {
        const QColor ink = m_ink(parentWidget()->palette());
        if (palette().color(QPalette::WindowText) == ink)
            return;
        QPalette own;
        own.setColor(QPalette::WindowText, ink);
        setPalette(own);
    }

    Ink m_ink;
};

/// A large value whose letters shrink until it fits: with a digit cut off it would be another number.
class StatLabel : public InkedLabel
{
public:
    StatLabel(const QString &value, Ink ink, double scale, QWidget *parent) : InkedLabel(value, std::move(ink), parent), m_largest(font())
    {
        m_largest.setPointSizeF(m_largest.pointSizeF() * scale);
        m_largest.setWeight(QFont::DemiBold);
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    }

protected:
    void resizeEvent(QResizeEvent *) override
    {
        const double needed = QFontMetricsF(m_largest).horizontalAdvance(text() + u' ');
        QFont fitting = m_largest;
        fitting.setPointSizeF(m_largest.pointSizeF() * std::clamp(width() / needed, 0.1, 1.0));
        setFont(fitting);
    }

private:
    QFont m_largest;
};

QWidget *drawn(const view::StatsBody &body, QWidget *parent)
{
    auto *stats = new QWidget(parent);
    auto *grid = new QGridLayout(stats);
    const int columns = std::max(1, static_cast<int>(std::ceil(std::sqrt(static_cast<double>(body.items.size())))));
    int place = 0;
    for (const view::StatItem &item : body.items) {
        const auto ink = [name = text(item.colour)](const QPalette &palette) { return panelColour(palette, name, true); };
        auto *label = new StatLabel(text(item.prefix + item.text + item.suffix), ink, body.items.size() > 4 ? 1.3 : 2, stats);
        label->setToolTip(plainTip(text(item.name)));
        grid->addWidget(label, place / columns, place % columns);
        ++place;
    }
    return stats;
}

QTableWidget *makeTable(const QStringList &columns, int rows, QWidget *parent)
{
    auto *table = new QTableWidget(std::min(rows, mostRows), static_cast<int>(columns.size()), parent);
    table->setHorizontalHeaderLabels(columns);
    table->verticalHeader()->hide();
    table->setEditTriggers(QAbstractItemView::NoEditTriggers);
    table->setFrameShape(QFrame::NoFrame);
    table->setShowGrid(false);
    table->setTabKeyNavigation(false);
    table->setWordWrap(false);
    table->horizontalHeader()->setDefaultSectionSize(table->fontMetrics().horizontalAdvance(u'0') * 20);
    table->horizontalHeader()->setStretchLastSection(true);
    return table;
}

QWidget *drawn(const view::TableBody &body, QWidget *parent)
{
    QStringList names;
    for (const view::TableColumn &column : body.columns)
        names.append(text(column.name));
    QTableWidget *table = makeTable(names, static_cast<int>(body.rows.size()), parent);
    for (int row = 0; row < table->rowCount(); ++row) {
        const auto &cells = body.rows[static_cast<std::size_t>(row)];
        for (std::size_t column = 0; column < cells.size(); ++column)
            table->setItem(row, static_cast<int>(column), new QTableWidgetItem(text(cells[column].text)));
    }
    return table;
}

/// Names and their values, where a shape would need more than this program draws.
QWidget *listed(const std::vector<std::pair<std::string, std::string>> &values, QWidget *parent)
{
    QTableWidget *table = makeTable({PanelCard::tr("Name"), PanelCard::tr("Value")}, static_cast<int>(values.size()), parent);
    for (int row = 0; row < table->rowCount(); ++row) {
        table->setItem(row, 0, new QTableWidgetItem(text(values[static_cast<std::size_t>(row)].first)));
        table->setItem(row, 1, new QTableWidgetItem(text(values[static_cast<std::size_t>(row)].second)));
    }
    return table;
}

QWidget *drawn(const view::SlicesBody &body, QWidget *parent)
{
    std::vector<std::pair<std::string, std::string>> values;
    for (const view::Slice &slice : body.items)
        values.emplace_back(slice.name, slice.text);
    return listed(values, parent);
}

QWidget *drawn(const view::BarsBody &body, QWidget *parent)
{
    std::vector<std::pair<std::string, std::string>> values;
    for (const view::BarSeries &series : body.series) {
        for (std::size_t i = 0; i < std::min(series.texts.size(), body.categories.size()); ++i)
            values.emplace_back(body.series.size() > 1 ? body.categories[i] + ", " + series.name : body.categories[i], series.texts[i]);
    }
    return listed(values, parent);
}

QWidget *drawn(const view::SpansBody &body, QWidget *parent)
{
    std::vector<std::pair<std::string, std::string>> newest;
    for (const view::SpanRow &row : body.rows)
        newest.emplace_back(row.name, row.spans.empty() ? std::string() : row.spans.back().text);
    return listed(newest, parent);
}

QWidget *drawn(const view::LogsBody &body, QWidget *parent)
{
    std::vector<std::pair<std::string, std::string>> lines;
    for (const view::LogLine &line : body.lines)
        lines.emplace_back(timeText(line.time).toStdString(), line.text);
    return listed(lines, parent);
}

QWidget *drawn(const view::TextBody &body, QWidget *parent)
{
    auto *label = new QLabel(text(body.plain), parent);
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    label->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    return label;
}

/// Heat maps, and lists that a page fills itself.
template<class Other>
QWidget *drawn(const Other &, QWidget *)
{
    return nullptr;
}

} // namespace

PanelCard::PanelCard(const QString &title, QWidget *parent) : QFrame(parent), m_title(new QLabel(this)), m_layout(new QVBoxLayout(this))
{
    setFrameShape(StyledPanel);
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    m_title->setTextFormat(Qt::PlainText);
    m_title->setText(title);
    QFont strong = m_title->font();
    strong.setWeight(QFont::DemiBold);
    m_title->setFont(strong);
    m_title->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_layout->setContentsMargins(8, 4, 8, 4);
    m_layout->setSpacing(2);
    m_layout->addWidget(m_title);
    m_layout->addStretch();
}

void PanelCard::setContent(QWidget *content)
{
    delete m_content;
    m_content = content;
    if (m_layout->count() > 1)
        delete m_layout->takeAt(1);
    m_layout->addWidget(content, 1);
    content->setAccessibleName(m_title->text());
}

void PanelCard::say(const QString &sentence, bool isError)
{
    const auto ink = [isError](const QPalette &palette) {
        return isError ? stateColours(palette, State::Down).text : palette.color(QPalette::PlaceholderText);
    };
    auto *label = new InkedLabel(sentence, ink, this);
    label->setWordWrap(true);
    setContent(label);
}

void PanelCard::show(const PanelView &view)
{
    if (!view.title.empty())
        m_title->setText(text(view.title));
    if (view.state == view::PanelState::Error)
        return say(view.error ? serverText(text(view.error->message)) : tr("The node could not work it out."), true);
    if (view.state == view::PanelState::NoData)
        return say(view.noValue.empty() ? tr("No data in this range") : text(view.noValue), false);
    QWidget *content = std::visit([this](const auto &body) { return drawn(body, this); }, view.body);
    if (content)
        setContent(content);
    else
        say(tr("Shown in the browser only: %1").arg(text(view.type)), false);
}

} // namespace mdash::console

#include "moc_panelcard.cpp"
